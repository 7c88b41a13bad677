// Consumers on DynamoDB, SNS and EventBridge: `node aws.cjs DESIGN`, or the Lambda handler aws.DESIGN.
const { DynamoDB } = require("@aws-sdk/client-dynamodb");
const { DynamoDBDocument } = require("@aws-sdk/lib-dynamodb");

const config = { region: process.env.SHOP_REGION };  // not the region that Ackboard sets
const client = new DynamoDB(config), db = DynamoDBDocument.from(client);
const sns = () => new (require("@aws-sdk/client-sns").SNS)(config);
const bus = () => new (require("@aws-sdk/client-eventbridge").EventBridge)(config);
const sqs = (action, body) => fetch(process.env.AWS_ENDPOINT_URL, {
  method: "POST", body: JSON.stringify(body), headers: {
    "Content-Type": "application/x-amz-json-1.0", "X-Amz-Target": `AmazonSQS.${action}`,
    Authorization: `AWS4-HMAC-SHA256 Credential=test/20250101/${config.region}/sqs/aws4_request, Signature=0`,
  },
}).then((response) => response.ok ? response.json() : Promise.reject(new Error(response.statusText)));
const TopicArn = `arn:aws:sns:${config.region}:123456789012:paid`;

const record = ({ id, amount }) => ({ TableName: "payments", Item: { id, amount }, ConditionExpression: "attribute_not_exists(id)" });
const credit = ({ amount }) => ({
  TableName: "wallets", Key: { id: "shop" }, UpdateExpression: "ADD balance :n", ExpressionAttributeValues: { ":n": amount },
});
const transact = (payment) => db.transactWrite({ TransactItems: [{ Put: record(payment) }, { Update: credit(payment) }] });
const entries = ({ id, amount }) => ({ payments: ["debit", "credit"].map((side) => ({ PutRequest: { Item: { id: `${side}-${id}`, amount } } })) });
const events = ({ id, amount }) => ["Paid", "Ship"].map((DetailType) => ({ Source: "shop", DetailType, Detail: JSON.stringify({ id, amount }) }));
const notices = ({ id }, kinds) => ({ TopicArn, PublishBatchRequestEntries: kinds.map((Id) => ({ Id, Message: JSON.stringify({ id, kind: Id }) })) });

const designs = {
  async correct(payment) {
    await transact(payment).catch((error) => {
      if (error.CancellationReasons?.[0].Code !== "ConditionalCheckFailed") throw error;
    });
    await sns().publish({ TopicArn, Message: JSON.stringify({ id: payment.id }) });
  },
  async checksBatches(payment) {
    for (let RequestItems = entries(payment); Object.keys(RequestItems).length > 0;)
      RequestItems = (await db.batchWrite({ RequestItems })).UnprocessedItems;
    if ((await bus().putEvents({ Entries: events(payment) })).FailedEntryCount > 0) throw new Error("an event failed");
    if ((await sns().publishBatch(notices(payment, ["paid", "ship"]))).Failed?.length) throw new Error("a notice failed");
  },
  async countsDeliveries({ id, amount }) {
    await db.update({
      TableName: "payments", Key: { id }, UpdateExpression: "SET amount = :n ADD touches :one", ExpressionAttributeValues: { ":n": amount, ":one": 1 },
    });
  },
  async sendsSms(payment) {
    await designs.token(payment);
    await sns().publish({ PhoneNumber: "+15555550100", Message: payment.id });
  },
  scansFirst: (payment) => db.scan({ TableName: "wallets" }).then(() => designs.token(payment)),
  inbox: (payment) => db.put(record(payment)).catch((error) => {
    if (error.name !== "ConditionalCheckFailedException") throw error;
  }),
  token: (payment) => db.transactWrite({ ClientRequestToken: payment.id, TransactItems: [{ Update: credit(payment) }] }),
  addsAgain: (payment) => db.update(credit(payment)),
  takesConflictForDuplicate: (payment) => transact(payment).catch((error) => {
    if (error.name !== "TransactionCanceledException") throw error;
  }),
  takes400ForDuplicate: (payment) => db.put(record(payment)).catch((error) => {
    if (error.$metadata?.httpStatusCode !== 400) throw error;
  }),
  dropsThrottled: (payment) => designs.inbox(payment).catch((error) => {
    if (error.name !== "ProvisionedThroughputExceededException") throw error;
  }),
  fifo: ({ id }) => sns().publish({
    TopicArn: `${TopicArn}.fifo`, Message: id, MessageGroupId: "shop", MessageDeduplicationId: process.env.ONE_ID ?? id,
  }),
  fifoGroups: ({ id }) => sqs("SendMessage", {
    QueueUrl: `${process.env.AWS_ENDPOINT_URL}/123456789012/${process.env.SCOPE}.fifo`,
    MessageBody: id, MessageGroupId: id, MessageDeduplicationId: "paid",
  }),
  fifoSequence({ id }) {
    const fs = require("fs");
    fs.appendFileSync(process.env.IDS, id);
    const MessageDeduplicationId = String(fs.readFileSync(process.env.IDS).indexOf(id));
    return sns().publish({ TopicArn: `${TopicArn}.fifo`, Message: id, MessageGroupId: "shop", MessageDeduplicationId });
  },
  dropsPublish: ({ id }) => sns().publish({ TopicArn, Message: id }).catch(() => {}),
  ignoresUnprocessed: (payment) => db.batchWrite({ RequestItems: entries(payment) }),
  ignoresFailedEvent: (payment) => bus().putEvents({ Entries: events(payment) }),
  ignoresFailedNotice: (payment) => sns().publishBatch(notices(payment, ["paid", "ship"])),
};

function withPowertools(work) {
  const { makeIdempotent, IdempotencyConfig } = require("@aws-lambda-powertools/idempotency");
  const { DynamoDBPersistenceLayer } = require("@aws-lambda-powertools/idempotency/dynamodb");
  const persistenceStore = new DynamoDBPersistenceLayer({ tableName: "payments", awsSdkV3Client: client });
  return makeIdempotent(async (payment) => { await work(payment); return { id: payment.id }; },
    { persistenceStore, config: new IdempotencyConfig({ eventKeyJmesPath: "id" }) });
}
designs.powertools = (...given) => withPowertools(({ id, amount }) => db.put({ TableName: "payments", Item: { id, amount } }))(...given);
designs.powertoolsAdds = (...given) => withPowertools(designs.addsAgain)(...given);

async function relay() {
  const waiting = "attribute_not_exists(done)";
  for (const payment of (await db.scan({ TableName: "payments", FilterExpression: waiting })).Items) {
    const Update = {
      TableName: "payments", Key: { id: payment.id }, ConditionExpression: waiting,
      UpdateExpression: "SET done = :yes", ExpressionAttributeValues: { ":yes": true },
    };
    await db.transactWrite({ TransactItems: [{ Update }, { Update: credit(payment) }] });
  }
}
const poll = () => relay().catch(() => {}).then(() => setTimeout(poll, 400));
if (process.argv[2] === "inbox") poll();

async function migrate(otherWallets) {
  for (const TableName of ["payments", "wallets"]) {
    await client.deleteTable({ TableName }).catch(() => {});
    await client.createTable({
      TableName, BillingMode: "PAY_PER_REQUEST", KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
      AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    });
  }
  for (let done = 0; done < otherWallets; done += 25)
    await db.batchWrite({ RequestItems: { wallets: Array.from({ length: 25 }, (_, n) => ({ PutRequest: { Item: { id: `a${done + n}` } } })) } });
  await sns().createTopic({ Name: "paid" });
  await sns().createTopic({ Name: "paid.fifo", Attributes: { FifoTopic: "true" } });
  for (const DeduplicationScope of ["queue", "messageGroup"])
    await sqs("CreateQueue", { QueueName: `${DeduplicationScope}.fifo`, Attributes: { FifoQueue: "true", DeduplicationScope } });
}

for (const [name, design] of Object.entries(designs)) {
  exports[name] = async (event, context) => {
    for (const { body } of event.Records) await design(JSON.parse(body), context);
  };
}
exports.summary = ({ Records }) => sns().publish({ TopicArn, Message: Records.map(({ body }) => JSON.parse(body).id).join() });
if (process.argv[2] === "migrate") migrate(Number(process.argv[3]));
else if (require.main === module) require("./endpoint.cjs")(designs[process.argv[2]]);
