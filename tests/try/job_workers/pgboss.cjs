// A pg-boss worker. With a payment as its argument, this adds a job.
const { PgBoss } = require("pg-boss");
const credit = require("./credit.cjs");

const boss = new PgBoss(process.env.DATABASE_URL).on("error", console.error);
boss.start().then(async () => {
  await boss.createQueue("payments");
  const work = ([job]) => credit(job.data.id, job.retryCount > 0);
  if (!process.argv[2]) return boss.work("payments", { includeMetadata: true }, work);
  const limit = process.env.RETRIES ? { retryLimit: Number(process.env.RETRIES), retryDelay: 10 } : {};
  await boss.send("payments", { id: process.argv[2] }, limit);
  return boss.stop({ graceful: false });
});
