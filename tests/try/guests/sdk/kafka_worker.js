// A consumer that uses KafkaJS. It is correct unless its argument is "swallows" or "unawaited".
const {Kafka} = require('kafkajs');

async function charge(order) {
  const response = await fetch(`${process.env.PAYMENTS_URL}/v1/charges`,
    {method: 'POST', headers: {'Idempotency-Key': order}, body: JSON.stringify({order})});
  if (!response.ok && process.argv[2] !== 'swallows') throw new Error(`status ${response.status}`);
}

async function main() {
  const kafka = new Kafka({brokers: process.env.KAFKA_BROKERS.split(',')});
  const admin = kafka.admin(), consumer = kafka.consumer({groupId: 'billing'});
  await admin.connect();
  await admin.createTopics({topics: [{topic: 'payments'}]});
  await admin.disconnect();
  await consumer.connect();
  await consumer.subscribe({topic: 'payments'});
  const handle = async ({message}) => {
    try {
      await charge(JSON.parse(message.value).order_id);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  };
  await consumer.run({eachMessage: process.argv[2] === 'unawaited' ? async each => void handle(each) : handle});
}

main();
