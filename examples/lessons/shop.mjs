// A webhook endpoint and a client for the payment provider. The lessons are in the files that import this one.
import { createServer } from "node:http";
import { basename } from "node:path";
import { text } from "node:stream/consumers";

/** @typedef {{id: string, amount: number, eventId: string}} Payment `eventId` names the message that announced it. */

/**
 * Sends one request to the payment provider. Rejects after an error response or a timeout.
 * `isReplay` is true if the provider knew the idempotency key, and repeated its first response.
 * @param {string} path
 * @param {Record<string, string>} params
 * @param {Record<string, string>} headers
 */
export async function post(path, params, headers = {}) {
  const request = { method: "POST", headers, body: new URLSearchParams(params), signal: AbortSignal.timeout(10_000) };
  const response = await fetch(process.env.PAYMENTS_URL + path, request);
  const body = await response.text();
  if (!response.ok) throw new Error(`The provider responded ${response.status}.`);
  return { id: String(JSON.parse(body).id), isReplay: response.headers.has("Idempotent-Replayed") };
}

/** @param {Payment} payment */
export function paramsOf(payment) {
  return { amount: String(payment.amount), currency: "usd", "metadata[order_id]": payment.id };
}

/**
 * Opens an SQLite file. The result is a `DatabaseSync` of node:sqlite.
 * @param {string} file
 */
export async function openDatabase(file) {
  const module = "node:sqlite";
  const { DatabaseSync } = await import(module).catch(() => {
    console.error(`This exercise needs ${module}, which is in Node 22.13 and later. This is Node ${process.version}.`);
    process.exit(1);
  });
  const db = new DatabaseSync(file);
  db.exec("PRAGMA busy_timeout = 10000");
  return db;
}

/**
 * The innermost line of the main program in the error's stack.
 * @param {unknown} error
 */
function lineOf(error) {
  const file = basename(process.argv[1]);
  const position = error instanceof Error ? error.stack?.split(`/${file}:`)[1] : undefined;
  return position ? `${file}:${parseInt(position)}: ` : "";
}

/**
 * Calls `handle` for each Stripe event that announces a payment, and acknowledges it with 200 when `handle` has
 * finished. If it fails, the 500 makes the sender redeliver. An endpoint on the internet must also verify the signature.
 * @param {(payment: Payment) => unknown} handle
 */
export function serve(handle) {
  createServer(async (request, response) => {
    try {
      const event = JSON.parse(await text(request));
      const intent = event.data.object;
      if (event.type === "payment_intent.succeeded")
        await handle({ id: intent.metadata.order_id, amount: intent.amount, eventId: event.id });
      response.writeHead(200).end();
    } catch (error) {
      console.error(lineOf(error) + String(error));
      response.writeHead(500).end();
    }
  }).listen(Number(process.env.PORT), "127.0.0.1");
}
