// After an error, this worker closes its channel and opens a new one. It exits if the broker breaks the protocol.
const amqp = require("amqplib");

async function consume(connection) {
  const channel = await connection.createChannel();
  let isClosed = false;
  await channel.assertQueue("payments", { durable: true });
  await channel.consume("payments", async (message) => {
    const order = JSON.parse(message.content).order_id;
    const request = { method: "POST", headers: { "Idempotency-Key": order }, body: order };
    const response = await fetch(`${process.env.PAYMENTS_URL}/v1/charges`, request);
    if (isClosed) return;
    if (response.ok) return channel.ack(message);
    isClosed = true;
    await channel.close();
    await consume(connection);
  });
}

amqp.connect(process.env.AMQP_URL).then(consume);
