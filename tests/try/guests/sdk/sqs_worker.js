// Workers that read SQS with the AWS SDK: sqs_worker.js DESIGN.
const assert = require("node:assert/strict");
const sqs = require("@aws-sdk/client-sqs");

assert(process.env.AWS_ENDPOINT_URL.startsWith("http://127.0.0.1:") && process.env.AWS_EC2_METADATA_DISABLED === "true");
const client = new sqs.SQSClient({});
let QueueUrl = process.env.SQS_QUEUE_URL;

async function charge(order, key) {
  const headers = key ? { "Idempotency-Key": key } : {};
  const response = await fetch(process.env.PAYMENTS_URL + "/v1/charges", { method: "POST", headers, body: JSON.stringify({ order }) });
  if (!response.ok) throw new Error(`status ${response.status}`);
}

const remove = ({ ReceiptHandle }) => client.send(new sqs.DeleteMessageCommand({ QueueUrl, ReceiptHandle }));

// A stand-in for any other AWS service at the same address.
async function dynamodb(action, request) {
  const headers = {
    "Content-Type": "application/x-amz-json-1.0",
    "X-Amz-Target": `DynamoDB_20120810.${action}`,
    Authorization: "AWS4-HMAC-SHA256 Credential=ackboard/20250101/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=0",
  };
  const body = JSON.stringify({ TableName: "seen", ...request });
  return (await fetch(process.env.AWS_ENDPOINT_URL, { method: "POST", headers, body })).ok;
}

const designs = {
  naive: async (order, message) => (await charge(order), remove(message)),
  keyed: async (order, message) => (await charge(order, order), remove(message)),
  keyed_by_message: async (order, message) => (await charge(order, message.MessageId), remove(message)),
  deletes_first: async (order, message) => (await remove(message), charge(order, order)),
  marks_first: async (order, message) => {
    const isNew = await dynamodb("PutItem", { Item: { id: { S: order } }, ConditionExpression: "attribute_not_exists(id)" });
    if (isNew) await charge(order, order);
    await remove(message);
  },
  // Gives a failed message back, and deletes in batches.
  batches: async (order, { ReceiptHandle }) => {
    const Entries = [{ Id: "0", ReceiptHandle }];
    await charge(order, order).then(
      () => client.send(new sqs.DeleteMessageBatchCommand({ QueueUrl, Entries })),
      () => client.send(new sqs.ChangeMessageVisibilityCommand({ QueueUrl, ReceiptHandle, VisibilityTimeout: 0 })),
    );
  },
  retries_by_sending: async (order, message) => {
    await charge(order, order).catch(() => client.send(new sqs.SendMessageCommand({ QueueUrl, MessageBody: message.Body, DelaySeconds: 600 })));
    await remove(message);
  },
  swallows_send_error: async (order, message) => {
    await charge(order, order);
    const receipts = await client.send(new sqs.CreateQueueCommand({ QueueName: "receipts" }));
    await client.send(new sqs.SendMessageCommand({ QueueUrl: receipts.QueueUrl, MessageBody: order })).catch(console.error);
    await remove(message);
  },
  ignores_failed_entries: async (order, message) => {
    await charge(order, order);
    const receipts = await client.send(new sqs.CreateQueueCommand({ QueueName: "receipts" }));
    await client.send(new sqs.SendMessageBatchCommand({ QueueUrl: receipts.QueueUrl, Entries: [{ Id: "0", MessageBody: order }] }));
    await remove(message);
  },
  notifies_last: async (order, message) => {
    await designs.keyed(order, message);
    const receipts = await client.send(new sqs.CreateQueueCommand({ QueueName: "receipts" }));
    await client.send(new sqs.SendMessageCommand({ QueueUrl: receipts.QueueUrl, MessageBody: order }));
  },
};

async function main() {
  const design = process.argv[2];
  if (design === "batches") ({ QueueUrl } = await client.send(new sqs.GetQueueUrlCommand({ QueueName: QueueUrl.split("/").pop() })));
  if (design === "marks_first") {
    const key = { KeySchema: [{ AttributeName: "id", KeyType: "HASH" }], AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }] };
    await dynamodb("CreateTable", { ...key, BillingMode: "PAY_PER_REQUEST" });
  }
  for (;;) {
    const receive = new sqs.ReceiveMessageCommand({ QueueUrl, MaxNumberOfMessages: 10, WaitTimeSeconds: design === "batches" ? 0 : 20 });
    const { Messages = [] } = await client.send(receive).catch(() => ({}));
    const handle = async (message) => designs[design](JSON.parse(message.Body).order_id, message);
    await Promise.all(Messages.map((message) => handle(message).catch(console.error)));
  }
}

main();
