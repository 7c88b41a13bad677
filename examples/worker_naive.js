// A worker for Node that reads payments from RabbitMQ as it is often written: charge, then acknowledge.
//
//   npm install amqplib
//   ackboard try --queue payments -- node examples/worker_naive.js
const amqp = require("amqplib");

async function charge(order) {
  const body = JSON.stringify({ order, amount: 999 });
  const answer = await fetch(process.env.PAYMENTS_URL + "/v1/charges", { method: "POST", body });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
}

async function main() {
  const channel = await (await amqp.connect(process.env.AMQP_URL)).createChannel();
  await channel.assertQueue("payments", { durable: true });
  await channel.consume("payments", (message) =>
    charge(JSON.parse(message.content).order_id).then(
      () => channel.ack(message),
      () => channel.nack(message), // it comes again
    ),
  );
}

main();
