// Consumers on MongoDB's driver: node mongo.cjs DESIGN
const client = new (require("mongodb").MongoClient)(process.env.MONGODB_URI);
const payments = client.db().collection("payments"), wallets = client.db().collection("wallets");

const record = ({ id, amount }, session) => payments.insertOne({ _id: id, amount, at: new Date() }, { session });
const credit = ({ amount }, session) => wallets.updateOne({ _id: "shop" }, { $inc: { balance: amount } }, { session, upsert: true });
const both = (payment, session) => record(payment, session).then(() => credit(payment, session));
const transaction = (work) => client.withSession((session) => session.withTransaction(work));
const unlessDuplicate = (error) => { if (error.code !== 11000) throw error; };

const designs = {
  correct: (payment) => transaction((session) => both(payment, session)).catch(unlessDuplicate),
  inbox: (payment) => record(payment).catch(unlessDuplicate),
  split: (payment) => both(payment).catch(unlessDuplicate),
  swallowsErrors: (payment) => transaction((session) => both(payment, session)).catch(() => {}),
  forgetsSession: (payment) => transaction((session) => record(payment, session).then(() => credit(payment))).catch(unlessDuplicate),
  upsert: ({ id, amount }) => payments.updateOne({ intent: id }, { $setOnInsert: { amount } }, { upsert: true }),
  findsAndUpserts: ({ id, amount }) => payments.findOneAndUpdate({ intent: id }, { $set: { amount } }, { upsert: true }),
  upsertsRandomId: ({ id }) => payments.updateOne({ intent: id }, { $setOnInsert: { _id: require("crypto").randomUUID() } }, { upsert: true }),
  upsertsOwnId: ({ id }) => payments.updateOne({ intent: id }, { $setOnInsert: { _id: id } }, { upsert: true }),
  uniqueUpsert: (payment) => payments.createIndex({ intent: 1 }, { unique: true }).then(() => designs.upsert(payment)),
  async writesElsewhere(payment) {
    await designs.correct(payment);
    await client.db(process.env.OTHER ?? "other_test").collection("credits").insertOne({ payment: payment.id });
  },
};

async function relay() {
  for (const payment of await payments.find({ done: null }).toArray()) {
    await transaction(async (session) => {
      const { modifiedCount } = await payments.updateOne({ _id: payment._id, done: null }, { $set: { done: true } }, { session });
      if (modifiedCount > 0) await credit(payment, session);
    });
  }
}
const poll = () => relay().catch(() => {}).then(() => setTimeout(poll, 400));
if (process.argv[2] === "inbox") poll();

// The wallet of the shop comes after several batches of a cursor.
async function migrate() {
  await client.db().createCollection("payments");
  await wallets.insertMany(Array.from({ length: 700 }, () => ({ balance: 0 })));
}

async function initiate(hosts) {
  const admin = client.db("admin");
  await admin.command({ replSetInitiate: { _id: "rs0", members: hosts.map((host, _id) => ({ _id, host, priority: 1 - _id, votes: 1 - _id })) } });
  while (!(await admin.command({ hello: 1 })).isWritablePrimary) await require("node:timers/promises").setTimeout(200);
  const roles = ["readWriteAnyDatabase"];
  await admin.command({ createUser: "shop", pwd: "s3cret-pw", roles, writeConcern: { w: hosts.length } });
}

const command = { migrate, initiate }[process.argv[2]];
if (command) command(process.argv.slice(3)).finally(() => client.close());
else client.connect().then(() => require("./endpoint.cjs")(designs[process.argv[2]]));
