// A webhook endpoint on PostgreSQL (pg) or MySQL (mysql2): sql_shop.js DESIGN. The body is the payment's ID.
// A comment "place: NAME" marks a line that a test expects in a report.
"use strict";
const http = require("node:http");

const url = process.env.DATABASE_URL;
const isMysql = url.startsWith("mysql");
const pool = isMysql ? require("mysql2/promise").createPool(url) : new (require("pg").Pool)({ connectionString: url });
if (!isMysql) pool.on("error", () => {});

// MySQL gets prepared statements. Returns the number of rows.
async function run(client, sql, ...values) {
  if (!isMysql) return (await client.query(sql.replace("?", "$$1"), values)).rowCount;
  const [result] = await client.execute(sql, values);
  return result.affectedRows ?? result.length;
}

const MARK = isMysql ? "insert ignore into seen values (?)" : "insert into seen values (?) on conflict do nothing";

const designs = {
  async two_commits(id) {
    if (await run(pool, MARK, id)) { // place: mark
      await run(pool, "insert into credits (id) values (?)", id); // place: credit
    }
  },
  async one_commit(id) {
    const client = await (isMysql ? pool.getConnection() : pool.connect());
    try {
      await client.query("begin");
      if (await run(client, MARK, id)) await run(client, "insert into credits (id) values (?)", id);
      await client.query("commit");
    } catch (error) {
      await client.query("rollback").catch(() => {});
      throw error;
    } finally {
      client.release();
    }
  },
  // The number goes to MySQL in binary form.
  async number(id) {
    await run(pool, "insert into credits (id) values (floor(?))", Number(id));
  },
  async charge(id) {
    await run(pool, MARK, id);
    const body = JSON.stringify({ amount: 999, order: id });
    await fetch(`${process.env.PAYMENTS_URL}/v1/charges`, { method: "POST", body }); // place: charge
  },
};

http
  .createServer(async (request, response) => {
    let id = "";
    for await (const chunk of request) id += chunk;
    await designs[process.argv[2]](id).catch((error) => {
      console.log(`error ${error.errno ?? error.code}`);
      response.statusCode = 500;
    });
    response.end();
  })
  .listen(process.env.PORT, "127.0.0.1");
