// A stand-in for PostgREST: node rest_server.cjs PORT DATABASE_URL. It has inserts, `eq` filters and functions.
const { Pool, escapeIdentifier } = require("pg");
const { json } = require("node:stream/consumers");

const pool = new Pool({ connectionString: process.argv[3] });

async function execute(request) {
  const url = new URL(request.url, "http://localhost");
  if (!url.pathname.startsWith("/rest/v1/")) return [200, {}];
  const target = escapeIdentifier(url.pathname.split("/").pop());
  const filters = [...url.searchParams].filter(([, value]) => value.startsWith("eq.")).map(([name, value]) => [name, value.slice(3)]);
  const fields = request.method === "GET" ? filters : Object.entries(await json(request));
  const each = (form) => fields.map(([name], index) => form(escapeIdentifier(name), `$${index + 1}`));
  const run = async (sql) => (await pool.query(sql, fields.map(([, value]) => value))).rows;
  if (request.method === "GET") return [200, await run(`select * from ${target} where ${each((name, value) => `${name} = ${value}`).join(" and ")}`)];
  if (url.pathname.includes("/rpc/")) return [200, await run(`select ${target}(${each((name, value) => `${name} => ${value}`)})`)];
  return [201, await run(`insert into ${target} (${each((name) => name)}) values (${each((_, value) => value)})`)];
}

require("node:http").createServer(async (request, response) => {
  const [status, body] = await execute(request).catch(({ code, message }) => [code === "23505" ? 409 : 400, { code, message }]);
  response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(body));
}).listen(process.argv[2], "127.0.0.1");
