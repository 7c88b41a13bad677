// Workers of BullMQ and pg-boss: job_worker.js bullmq|pg-boss DESIGN. With the design `add URL`, it adds $PAYLOAD instead.
// The design `web` is an endpoint that adds each event.
const [library, design, store] = process.argv.slice(2);
const shortened = (timers) => (process.env.DEFAULT_TIMERS ? {} : timers);

async function charge({ order_id: order }) {
  const headers = design === "keyed" ? { "Idempotency-Key": order } : {};
  const response = await fetch(process.env.PAYMENTS_URL + "/v1/charges", { method: "POST", headers, body: JSON.stringify({ order }) });
  if (!response.ok) throw new Error(`status ${response.status}`);
}

function serve(add) {
  require("node:http").createServer(async (request, response) => {
    const added = await require("node:stream/consumers").json(request).then(add).then(() => true, console.error);
    response.writeHead(added ? 200 : 500).end();
  }).listen(process.env.PORT);
}

async function bullmq() {
  const { Queue, Worker } = require("bullmq");
  const connection = { host: "127.0.0.1", port: Number(new URL(store ?? process.env.REDIS_URL).port) };
  if (design === "web") {
    const queue = new Queue("payments", { connection }).on("error", console.error);
    return serve((payment) => queue.add("pay", payment, { attempts: 5 }));
  }
  if (design === "add") {
    const queue = new Queue("payments", { connection });
    await queue.add("pay", JSON.parse(process.env.PAYLOAD), { attempts: Number(process.env.ATTEMPTS ?? 5) });
    return queue.close();
  }
  const options = { connection, lockDuration: Number(process.env.LOCK ?? 1000), stalledInterval: Number(process.env.STALLED_INTERVAL ?? 500), maxStalledCount: 5 };
  new Worker("payments", (job) => charge(job.data), options).on("error", console.error);
}

async function pgBoss() {
  const { PgBoss } = require("pg-boss");
  const boss = new PgBoss({ connectionString: store ?? process.env.DATABASE_URL, schedule: false, supervise: design !== "add", ...shortened({ superviseIntervalSeconds: 1, monitorIntervalSeconds: 1 }) });
  boss.on("error", console.error);
  await boss.start();
  await boss.createQueue("payments");
  if (design === "web") return serve((payment) => boss.send("payments", payment, { retryLimit: 5 }));
  if (design === "add") {
    await boss.send("payments", JSON.parse(process.env.PAYLOAD), { retryLimit: 5, ...shortened({ expireInSeconds: 2 }) });
    return boss.stop({ graceful: false });
  }
  await boss.work("payments", shortened({ pollingIntervalSeconds: 0.5 }), ([job]) => charge(job.data));
}

(library === "bullmq" ? bullmq : pgBoss)();
