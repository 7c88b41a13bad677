// The work of every job. BROKEN=1 leaves out the deduplication.
const { Client } = require("pg");

const once = "with new as (insert into applied values ($1) on conflict do nothing returning payment) " +
  "insert into ledger (payment, amount) select payment, 999 from new";
const always = "insert into ledger (payment, amount) values ($1, 999)";

module.exports = async (payment, isRetry) => {
  const db = new Client(process.env.DATABASE_URL).on("error", () => {});
  try {
    await db.connect();
    await db.query(process.env.BROKEN ? always : once, [payment]);
  } catch (error) {
    if (!(isRetry && process.env.DROPS)) throw error;
  } finally {
    await db.end();
  }
};
