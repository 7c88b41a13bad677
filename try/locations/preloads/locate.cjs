// Preloaded by `ackboard try` in a run that is not judged. Logs which lines of the consumer send each request.
"use strict";
const { createHook, executionAsyncResource } = require("node:async_hooks");
const fs = require("node:fs");
const Module = require("node:module");
const net = require("node:net");
const path = require("node:path");
const { fileURLToPath } = require("node:url");

/** @typedef {[file: string, line: number]} Frame */

const LOG = fs.openSync(path.join(__dirname, "../locations.log"), "a");
const TRIAL_FOLDER = path.dirname(__dirname) + path.sep;
const MOST_FRAMES = 6;
// The code that started a server did not cause the requests that arrive there.
const SERVER_RESOURCES = new Set(["TCPSERVERWRAP", "HTTPINCOMINGMESSAGE"]);

/** @type {Map<string, Frame | null>} */
const mappedFrames = new Map();
/** @type {WeakMap<object, Frame[]>} The user's stack at the creation of each promise, timer and socket. */
const origins = new WeakMap();
/** @type {{text: string, stack: Frame[]}[]} Statements that wait in a client's queue or pool. */
const queued = [];

/** @param {string} file */
function isLibrary(file) {
  return !path.isAbsolute(file) || file.includes("/node_modules/") || file.startsWith(TRIAL_FOLDER);
}

/**
 * Bundlers name a source "webpack://package/./src/file.ts", relative to the project.
 * @param {string} source
 */
function sourcePath(source) {
  if (source.startsWith("file://")) return fileURLToPath(source);
  const bundled = /^[a-z-]+:\/\/[^/]*\/(?:\[project\]\/)?(.*?)(?:\?.*)?$/.exec(source);
  const file = bundled ? path.resolve(decodeURI(bundled[1])) : source;
  return bundled && !fs.existsSync(file) ? "" : file;
}

/**
 * @param {string} name
 * @param {number} line
 * @param {number} column
 * @returns {Frame | null}
 */
function originalFrame(name, line, column) {
  /** @type {Partial<import("node:module").SourceMapping> | undefined} */
  const entry = Module.findSourceMap(name)?.findEntry(line - 1, column - 1);
  // A line without a mapping belongs to a compiler's helper, such as __awaiter.
  if (entry !== undefined && entry.generatedLine !== line - 1) return null;
  const file = sourcePath(entry?.originalSource ?? name);
  return isLibrary(file) ? null : [file, entry?.originalLine === undefined ? line : entry.originalLine + 1];
}

/** @returns {NodeJS.CallSite[]} */
function callSites() {
  const { prepareStackTrace, stackTraceLimit } = Error;
  try {
    Error.stackTraceLimit = 50;
    Error.prepareStackTrace = (_, sites) => sites;
    const sites = new Error().stack;
    return Array.isArray(sites) ? sites : [];
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

/** @returns {Frame[]} */
function userStack() {
  /** @type {Frame[]} */
  const stack = [];
  for (const site of callSites()) {
    const name = site.getFileName();
    if (!name || name.startsWith("node:") || name.includes("/node_modules/") || name === __filename) continue;
    const [line, column] = [site.getLineNumber() ?? 1, site.getColumnNumber() ?? 1];
    const key = `${name}:${line}:${column}`;
    if (!mappedFrames.has(key)) mappedFrames.set(key, originalFrame(name, line, column));
    const frame = mappedFrames.get(key);
    if (frame && stack.push(frame) === MOST_FRAMES) break;
  }
  return stack;
}

function currentOrigin() {
  const stack = userStack();
  return stack.length > 0 ? stack : (origins.get(executionAsyncResource()) ?? []);
}

/** @param {() => void} action */
function ignoringErrors(action) {
  try {
    action();
  } catch {
    // A missing location must not disturb the consumer.
  }
}

/**
 * Calls `observe` with the object and the first argument, before each call of a method.
 * @param {any} prototype
 * @param {string} name
 * @param {(self: any, first: any) => void} observe
 */
function before(prototype, name, observe) {
  const method = prototype?.[name];
  if (typeof method !== "function") return;
  /** @param {any[]} values */
  prototype[name] = function (...values) {
    ignoringErrors(() => observe(this, values[0]));
    return Reflect.apply(method, this, values);
  };
}

/**
 * @param {net.Socket & {_handle?: object}} socket
 * @param {string | Uint8Array} data
 */
function logWrite(socket, data) {
  const text = typeof data === "string" ? data.slice(0, 2000) : Buffer.from(data.subarray(0, 2000)).toString();
  const waiting = queued.findIndex((each) => text.includes(each.text));
  const stack = waiting < 0 ? currentOrigin() : queued.splice(waiting, 1)[0].stack;
  // A client may answer the response with a further message, as it does after it has prepared a statement.
  if (socket._handle) origins.set(socket._handle, socket.localPort === Number(process.env.PORT) ? [] : stack);
  const log = () => {
    const record = { ports: [socket.localPort, socket.remotePort], text: text.slice(0, 400), stack };
    if (socket.remotePort) fs.writeSync(LOG, JSON.stringify(record) + "\n");
  };
  if (socket.connecting) socket.prependOnceListener("connect", () => ignoringErrors(log));
  else log();
}

/**
 * A pool sends a statement when another caller releases a connection, so the stack is taken at the first call.
 * @param {unknown} _
 * @param {any} statement
 */
function rememberStatement(_, statement) {
  const sql = statement?.text ?? statement?.sql ?? statement;
  if (typeof sql !== "string") return;
  // mysql2 puts the values in place of the question marks.
  const text = sql.split("?")[0].slice(0, 1000);
  if (text === "" || queued.some((each) => each.text === text)) return;
  if (queued.push({ text, stack: currentOrigin() }) > 100) queued.shift();
}

/** @param {unknown} sql */
function logSqlite(sql) {
  if (typeof sql !== "string") return;
  fs.writeSync(LOG, JSON.stringify({ ports: [0, 0], text: sql.slice(0, 400), stack: currentOrigin() }) + "\n");
}

/**
 * SQLite uses no socket, so its statements are logged when they are run.
 * @param {any} prototype Of the class for a database in node:sqlite, better-sqlite3 or sqlite3.
 */
function watchSqlite(prototype) {
  const methods = ["exec", "run", "get", "all", "each", "iterate"];
  for (const method of methods) before(prototype, method, (_, sql) => logSqlite(sql));
  const { prepare } = prototype;
  /** @param {any[]} values */
  prototype.prepare = function (...values) {
    const statement = Reflect.apply(prepare, this, values);
    for (const method of methods) ignoringErrors(() => before(statement, method, () => logSqlite(values[0])));
    return statement;
  };
}

const SQLITE_CLIENTS = /\/(better-sqlite3\/lib\/database|sqlite3\/lib\/sqlite3)\.js$/;
/** The files of clients whose exported class queues statements. */
const QUEUING_CLIENTS = /\/node_modules\/(pg-pool\/index|pg\/lib\/client|mysql2?\/lib\/(base\/)?(pool|connection))\.js$/i;

/** Patches each client when its file has been loaded, whether by `require` or by `import`. */
function watchClients() {
  /** @type {any} */
  const { prototype } = Module;
  const load = prototype.load;
  /** @param {string} file */
  prototype.load = function (file) {
    const result = Reflect.apply(load, this, [file]);
    for (const method of QUEUING_CLIENTS.test(file) ? ["query", "execute"] : [])
      before(this.exports?.prototype, method, rememberStatement);
    if (SQLITE_CLIENTS.test(file)) ignoringErrors(() => watchSqlite((this.exports.Database ?? this.exports).prototype));
    return result;
  };
  ignoringErrors(() => watchSqlite(module.require("node:sqlite").DatabaseSync.prototype));
}

const hook = createHook({
  init(_id, type, _trigger, resource) {
    if (!SERVER_RESOURCES.has(type)) ignoringErrors(() => origins.set(resource, currentOrigin()));
  },
});

process.setSourceMapsEnabled(true);
watchClients();
// The hook slows down every promise, so it stays off while the consumer loads its modules.
before(net.Server.prototype, "listen", () => hook.enable());
before(net.Socket.prototype, "connect", () => hook.enable());
before(net.Socket.prototype, "write", logWrite);
