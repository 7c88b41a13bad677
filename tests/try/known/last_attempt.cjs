// A BullMQ worker. With a payment as its argument, this adds a job.
// Bug: it only logs the error of its last attempt, so the job completes without its ledger row.
// BUG=patient has enough attempts for an outage.
const { Queue, Worker } = require("bullmq");
const { Client } = require("pg");

const connection = { url: process.env.REDIS_URL };
const attempts = process.env.BUG === "patient" ? 40 : 4;

async function book(job) {
  const db = new Client(process.env.DATABASE_URL).on("error", () => {});
  try {
    await db.connect();
    await db.query("insert into ledger (payment, amount) values ($1, 999) on conflict do nothing", [job.data.id]);
  } catch (error) {
    if (!process.env.BUG || job.attemptsMade + 1 < attempts) throw error;
    console.error("giving up", error.message);
  } finally {
    await db.end();
  }
}

if (process.argv[2]) {
  const queue = new Queue("payments", { connection });
  queue.add("book", { id: process.argv[2] }, { attempts, backoff: 3000 }).then(() => queue.close());
} else {
  new Worker("payments", book, { connection }).on("error", console.error);
}
