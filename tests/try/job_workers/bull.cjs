// Bull 4 with default timers. With an argument, this adds a job for each line of its input.
const Queue = require("bull");
const { createInterface } = require("node:readline");
const credit = require("./credit.cjs");

const queue = new Queue("payments", process.env.REDIS_URL).on("error", console.error);
if (process.argv[2]) {
  const retries = { attempts: 10, backoff: { type: "exponential", delay: 1000 } };
  createInterface({ input: process.stdin }).on("line", (id) => {
    queue.add({ id }, retries).then(() => console.log(id));
  });
} else {
  queue.process((job) => credit(job.data.id));
}
