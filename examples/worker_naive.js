// A RabbitMQ worker for Node with a common bug: it charges without an idempotency key, so a redelivery charges twice.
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
      () => channel.nack(message), // requeue it
    ),
  );
}

main();
