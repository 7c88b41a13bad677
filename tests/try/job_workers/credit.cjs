// The work of every job. BROKEN=1 leaves out the deduplication.
const { Client } = require("pg");

const once = "with new as (insert into applied values ($1) on conflict do nothing returning payment) " +
  "insert into ledger (payment, amount) select payment, 999 from new";
const always = "insert into ledger (payment, amount) values ($1, 999)";

module.exports = async (payment) => {
  const db = new Client(process.env.DATABASE_URL).on("error", () => {});
  await db.connect();
  try {
    await db.query(process.env.BROKEN ? always : once, [payment]);
  } finally {
    await db.end();
  }
};
