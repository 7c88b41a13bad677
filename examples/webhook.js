// A webhook endpoint for Node, with no dependencies. It has a bug: it deduplicates events in memory, so it charges twice
// after a restart or when two deliveries overlap.
//
//   ackboard try --webhook /webhook -- node examples/webhook.js
const http = require("node:http");

const handled = new Set();

function charge(order) {
  return new Promise((resolve, reject) => {
    const request = http.request(process.env.PAYMENTS_URL + "/v1/charges", { method: "POST" }, (answer) => {
      answer.resume();
      answer.on("end", () => (answer.statusCode === 200 ? resolve() : reject(new Error(`status ${answer.statusCode}`))));
    });
    request.on("error", reject);
    request.end(JSON.stringify({ order, amount: 999 }));
  });
}

async function handle(event) {
  if (handled.has(event.id)) return;
  await charge(event.data.object.metadata.order_id);
  handled.add(event.id);
}

http
  .createServer((request, response) => {
    const parts = [];
    request.on("data", (part) => parts.push(part));
    request.on("end", () => {
      handle(JSON.parse(Buffer.concat(parts))).then(
        () => response.writeHead(200).end(),
        () => response.writeHead(500).end(),
      );
    });
  })
  .listen(Number(process.env.PORT), "127.0.0.1");
