// Webhook endpoints, each broken in a way that people break them: endpoint.js DESIGN.
const fs = require("node:fs");
const http = require("node:http");
const { randomUUID } = require("node:crypto");

function charge(order, key, looks = true, path = "/v1/charges") {
  return new Promise((resolve, reject) => {
    const headers = key ? { "Idempotency-Key": key } : {};
    const request = http.request(process.env.PAYMENTS_URL + path, { method: "POST", headers }, (answer) => {
      answer.resume();
      answer.on("end", () => (answer.statusCode < 300 || !looks ? resolve() : reject(new Error(`status ${answer.statusCode}`))));
    });
    request.on("error", reject);
    request.end(JSON.stringify({ order, amount: 999 }));
  });
}

const handled = new Set();
const running = new Map();
let count = 0;
let queue = Promise.resolve();

// Each gets the event and the order, and answers with a status.
const designs = {
  // what is broken
  naive: async (event, order) => (await charge(order), 200),
  answer_first: async (event, order) => (void charge(order, order).catch(() => {}), 200),
  answer_soon: async (event, order) => (setTimeout(() => charge(order, order).catch(() => {}), 30), 200),
  later_without_key: async (event, order) => (setTimeout(() => charge(order), 100), 200),
  answer_late: async (event, order) => (setTimeout(() => charge(order, order).catch(() => {}), 700), 200),
  // Its first payment after a start is answered before it is done, as where a connection has to be made first.
  late_at_first: async (event, order) => {
    const done = new Promise((resolve) => setTimeout(resolve, count === 0 ? 30 : 0)).then(() => charge(order, order));
    if (count++ === 0) done.catch(() => {});
    else await done;
    return 200;
  },
  // Its third payment after a start has no key, as where something is cleared now and then.
  careless_at_third: async (event, order) => (await charge(order, handled.add(order).size === 3 ? undefined : order), 200),
  swallow: async (event, order) => {
    try {
      await charge(order, order);
    } catch (error) {
      console.error(error.message);
    }
    return 200;
  },
  never_looks: async (event, order) => (await charge(order, order, false), 200),
  fresh_key: async (event, order) => (await charge(order, randomUUID()), 200),
  counter_key: async (event, order) => (await charge(order, `charge-${++count}`), 200),
  // Writes events down and does them soon, but forgets on its start what still lies there.
  inbox_from_now: async (event, order) => (fs.writeFileSync(`${process.env.LEASES}/${order}`, ""), 200),
  // The same key, but another request each time.
  other_body: async (event, order) => (await charge(`${order} at ${Date.now()}`, order), 200),
  retry: async (event, order) => {
    for (let i = 0; i < 3; ++i) {
      try {
        await charge(order);
        return 200;
      } catch {}
    }
    return 500;
  },
  remember_first: async (event, order) => {
    if (handled.has(event.id)) return 200;
    handled.add(event.id);
    await charge(order, order);
    return 200;
  },
  // Accepts a repeat of what is still running, and may yet fail.
  running_is_done: async (event, order) => (running.has(order) ? 200 : designs.shared(event, order)),
  remember_last: async (event, order) => {
    if (handled.has(event.id)) return 200;
    await charge(order);
    handled.add(event.id);
    return 200;
  },
  // An error is taken for proof that nothing was charged, so the next request has a new key.
  new_key_after_error: async (event, order) => {
    const again = (error) => (error.message.startsWith("status 5") ? charge(order, `${order}-2`) : Promise.reject(error));
    return await charge(order, order).catch(again), 200;
  },
  // The same where no answer comes in time.
  new_key_after_timeout: async (event, order) => {
    const late = new Promise((resolve) => setTimeout(resolve, 1000, "late"));
    if ((await Promise.race([charge(order, order), late])) === "late") await charge(order, `${order}-2`);
    return 200;
  },
  // Has the event come again after an error, and also tries again by itself.
  tries_again_later: async (event, order) => {
    const later = () => setTimeout(() => charge(order, `${order}-2`), Number(process.argv[3]));
    return charge(order, order).then(() => 200, () => (later(), 500));
  },
  // Asks first whether it has charged already, and takes an error for a no.
  asks_first: async (event, order) => {
    const list = await (await fetch(`${process.env.PAYMENTS_URL}/v1/charges?order=${order}`)).json();
    return list.data?.length || (await charge(order)), 200;
  },
  // Its second request names the payment only by what the first has made.
  two_steps: async (event, order) => {
    const asked = { method: "POST", headers: { "Idempotency-Key": order }, body: "{}" };
    const { id } = await (await fetch(`${process.env.PAYMENTS_URL}/v1/payment_intents`, asked)).json();
    return id ? (await charge(undefined, id, true, `/v1/payment_intents/${id}/capture`), 200) : 500;
  },
  // A 409 is taken for "done already".
  conflict_is_done: async (event, order) => {
    const book = () => fs.writeFileSync(`${process.env.BOOKS}/${order}`, "");
    return await charge(order, order).then(book, (error) => error.message === "status 409" || Promise.reject(error)), 200;
  },
  // All share one transaction, so whoever commits writes down what others have only begun.
  one_transaction_for_all: async (event, order) => {
    if (fs.existsSync(`${process.env.BOOKS}/${order}`)) return 200;
    handled.add(order);
    await charge(order, order).catch((error) => (handled.delete(order), Promise.reject(error)));
    handled.forEach((each) => fs.writeFileSync(`${process.env.BOOKS}/${each}`, ""));
    return 200;
  },
  // Holds as long as there is only one process of it.
  locks_in_memory: async (event, order) => {
    const booked = () => fs.readFileSync(process.env.BOOKS, "utf8").includes(order);
    const book = async () => booked() || (await charge(order, order), fs.appendFileSync(process.env.BOOKS, `${order}\n`));
    await (queue = queue.then(book, book));
    return 200;
  },
  // After an error it calls the path that follows its name: a refund, or another way to charge.
  second_call: (event, order) => charge(order, order).then(() => 200, () => charge(order, "", true, process.argv[3]).then(() => 500)),
  // what holds
  // Writes events down, and books them when it looks there.
  inbox: async (event, order) => (fs.writeFileSync(`${process.env.LEASES}/${order}`, ""), 200),
  // Its relay rests after an error, for the milliseconds that follow its name.
  resting_relay: (event, order) => designs.inbox(event, order),
  keyed: async (event, order) => (await charge(order, `charge-${order}`), 200),
  keyed_by_event: async (event, order) => (await charge(order, event.id), 200),
  // Whoever has the lease does it; all others are to come later. It ends by itself.
  lease: async (event, order) => {
    const lease = `${process.env.LEASES}/${order}`;
    const since = fs.existsSync(lease) ? Number(fs.readFileSync(lease, "utf8")) : 0;
    if (Date.now() < since + Number(process.argv[4] ?? 3000)) return Number(process.argv[3]);
    fs.writeFileSync(lease, String(Date.now()));
    await charge(order, order);
    fs.writeFileSync(lease, "0");
    return 200;
  },
  // Broken: books what it has done although its lease has ended meanwhile.
  unfenced_lease: async (event, order) => {
    const status = handled.has(order) ? 204 : await designs.lease(event, order);
    if (status === 200) fs.appendFileSync(`${process.env.LEASES}/books`, `${order}\n`), handled.add(order);
    return status;
  },
  shared: async (event, order) => {
    if (!running.has(order)) running.set(order, charge(order, order).finally(() => running.delete(order)));
    await running.get(order);
    return 200;
  },
};

const design = designs[process.argv[2]];
if (process.env.METRICS_PORT) http.createServer().listen(Number(process.env.METRICS_PORT), "127.0.0.1");
if (process.argv[2] === "inbox_from_now") {
  const known = new Set(fs.readdirSync(process.env.LEASES));
  const take = (order) => known.has(order) || (known.add(order), charge(order, order).catch(() => known.delete(order)));
  setInterval(() => fs.readdirSync(process.env.LEASES).forEach(take), 200);
}
if (process.argv[2] === "inbox") {
  const book = (order) => fs.renameSync(`${process.env.LEASES}/${order}`, `${process.env.BOOKS}/${order}`);
  setInterval(() => fs.readdirSync(process.env.LEASES).forEach(book), 800);
}
if (process.argv[2] === "resting_relay") {
  const take = (order) => charge(order, order).then(() => fs.rmSync(`${process.env.LEASES}/${order}`));
  const look = () => Promise.all(fs.readdirSync(process.env.LEASES).map(take)).then(() => rest(100), () => rest(process.argv[3]));
  const rest = (time) => setTimeout(look, Number(time));
  look();
}
http
  .createServer((request, response) => {
    const parts = [];
    request.on("data", (part) => parts.push(part));
    request.on("end", () => {
      const event = JSON.parse(Buffer.concat(parts));
      design(event, event.data.object.metadata.order_id).then(
        (status) => response.writeHead(status).end(),
        () => response.writeHead(500).end(),
      );
    });
  })
  .listen(Number(process.env.PORT), "127.0.0.1");
