// The fixed version of worker_naive.js: it sends an idempotency key, so a redelivery does not charge again.
//
//   npm install amqplib
//   ackboard try --queue payments -- node examples/worker_mended.js
const amqp = require("amqplib");

async function charge(order) {
  const body = JSON.stringify({ order, amount: 999 });
  const headers = { "Idempotency-Key": "charge-" + order };
  const answer = await fetch(process.env.PAYMENTS_URL + "/v1/charges", { method: "POST", headers, body });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
}

async function main() {
  const channel = await (await amqp.connect(process.env.AMQP_URL)).createChannel();
  await channel.assertQueue("payments", { durable: true });
  await channel.consume("payments", (message) => {
    let order;
    try {
      order = JSON.parse(message.content).order_id;
    } catch {
      return channel.reject(message, false); // no retry makes it readable
    }
    charge(order).then(
      () => channel.ack(message),
      () => channel.nack(message), // requeue it
    );
  });
}

main();
