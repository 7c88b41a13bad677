// A BullMQ worker. With a payment as its argument, this adds a job.
const { Queue, Worker } = require("bullmq");
const credit = require("./credit.cjs");

const connection = { url: process.env.REDIS_URL };
if (process.argv[2]) {
  const queue = new Queue("payments", { connection });
  const retries = { attempts: Number(process.env.RETRIES ?? 4) + 1, backoff: { type: "exponential", delay: 1000 } };
  queue.add("credit", { id: process.argv[2] }, retries).then(() => queue.close());
} else {
  new Worker("payments", (job) => credit(job.data.id, job.attemptsMade > 0), { connection }).on("error", console.error);
}
