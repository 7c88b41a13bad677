// A pg-boss worker. With a payment as its argument, this adds a job.
const PgBoss = require("pg-boss");
const credit = require("./credit.cjs");

const boss = new PgBoss(process.env.DATABASE_URL).on("error", console.error);
boss.start().then(async () => {
  await boss.createQueue("payments");
  if (!process.argv[2]) return boss.work("payments", ([job]) => credit(job.data.id));
  await boss.send("payments", { id: process.argv[2] });
  return boss.stop({ graceful: false });
});
