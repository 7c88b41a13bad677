// A BullMQ job that adds one without the payment's ID. IGNORES=1 ignores an error of Redis there.
const { Queue, Worker } = require("bullmq");
const { Client } = require("pg");
const credit = require("./credit.cjs");

const connection = { url: process.env.REDIS_URL };
const defaultJobOptions = { attempts: 5, backoff: { type: "exponential", delay: 1000 } };
const queue = new Queue("payments", { connection, defaultJobOptions }).on("error", console.error);

async function book() {
  const db = new Client(process.env.DATABASE_URL).on("error", () => {});
  try {
    await db.connect();
    await db.query("select book_next()");
  } finally {
    await db.end();
  }
}

async function pay(payment) {
  await credit(payment);
  await queue.add("book", {}).catch((error) => {
    if (!process.env.IGNORES) throw error;
  });
}

if (process.argv[2]) {
  queue.add("pay", { id: process.argv[2] }).then(() => queue.close());
} else {
  new Worker("payments", (job) => (job.name === "pay" ? pay(job.data.id) : book()), { connection }).on("error", console.error);
}
