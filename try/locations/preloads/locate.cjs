// Preloaded by `ackboard try` in a run that is not judged. Logs which lines of the consumer send each request.
"use strict";
const { createHook, executionAsyncResource } = require("node:async_hooks");
const fs = require("node:fs");
const Module = require("node:module");
const net = require("node:net");
const path = require("node:path");
const { fileURLToPath } = require("node:url");

/**
 * In the code as it runs, `at` is the frame's "file:line:", and `within` is its function's "file:line:column".
 * @typedef {{file: string, line: number, at: string, within: string, awaits?: boolean}} Frame
 */

/**
 * The call stack at the creation of a promise, timer or socket. It is read only if a request descends from it.
 * @typedef {object} Origin
 * @property {{stack?: unknown}} [trace]
 * @property {Origin} [parent] The origin of the code that was running then.
 * @property {number} depth
 * @property {Frame[]} [frames]
 * @property {Frame[]} [earlier] The stack of the request whose response woke that code.
 */

const LOG = fs.openSync(path.join(__dirname, "../locations.log"), "a");
const TRIAL_FOLDER = path.dirname(__dirname) + path.sep;
const WORKING_FOLDER = process.cwd() + path.sep;
const [MOST_FRAMES, MOST_LIBRARY_FRAMES, MOST_ANCESTORS] = [80, 60, 1000];
// The code that started a server did not cause the requests that arrive there.
const SERVER_RESOURCES = new Set(["TCPSERVERWRAP", "HTTPINCOMINGMESSAGE"]);

/** @type {Map<string, Frame | null>} */
const mappedFrames = new Map();
/** @type {WeakMap<object, Origin>} */
const origins = new WeakMap();
/** @type {{text: string, stack: Frame[]}[]} Statements that wait in a client's queue or pool. */
const queued = [];
/** @type {any[]} Instances of a subclass of Promise. Each query of postgres.js is one, and is sent later. */
let lazyQueries = [];

/** @param {string} file */
function isLibrary(file) {
  return file.includes("/node_modules/", file.startsWith(WORKING_FOLDER) ? WORKING_FOLDER.length - 1 : 0);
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
 * @param {NodeJS.CallSite} site
 * @returns {Frame | null}
 */
function originalFrame(name, site) {
  const [line, column] = [site.getLineNumber() ?? 1, site.getColumnNumber() ?? 1];
  // A library seldom ships the sources that its maps name.
  const map = isLibrary(sourcePath(name)) ? undefined : Module.findSourceMap(name);
  /** @type {Partial<import("node:module").SourceMapping> | undefined} */
  const entry = map?.findEntry(line - 1, column - 1);
  // A line without a mapping belongs to a compiler's helper, such as __awaiter.
  if (entry !== undefined && entry.generatedLine !== line - 1) return null;
  const file = sourcePath(entry?.originalSource ?? name);
  if (!path.isAbsolute(file) || file.startsWith(TRIAL_FOLDER)) return null;
  const within = `${name}:${site.getEnclosingLineNumber()}:${site.getEnclosingColumnNumber()}`;
  return { file, line: entry?.originalLine === undefined ? line : entry.originalLine + 1, at: `${name}:${line}:`, within };
}

/**
 * @param {Origin["trace"]} trace
 * @returns {Frame[]}
 */
function framesIn(trace) {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, sites) => sites;
  /** @type {NodeJS.CallSite[]} */
  const sites = Array.isArray(trace?.stack) ? trace.stack : [];
  Error.prepareStackTrace = prepareStackTrace;
  return sites.flatMap((site) => {
    const name = site.getFileName();
    if (!name || name.startsWith("node:") || name === __filename) return [];
    const key = `${name}:${site.getPosition()}`;
    if (!mappedFrames.has(key)) mappedFrames.set(key, originalFrame(name, site));
    const frame = mappedFrames.get(key);
    return frame ? { ...frame, awaits: site.isAsync() } : [];
  });
}

/** @returns {Origin} */
function currentOrigin() {
  const { stackTraceLimit } = Error;
  const trace = {};
  Error.stackTraceLimit = MOST_FRAMES;
  Error.captureStackTrace(trace);
  Error.stackTraceLimit = stackTraceLimit;
  const parent = origins.get(executionAsyncResource());
  return parent && parent.depth < MOST_ANCESTORS ? { trace, parent, depth: parent.depth + 1 } : { trace, depth: 0 };
}

/**
 * Continues a stack with an older one. If that has the same function, its inner frames are calls that have ended.
 * @param {Frame[]} frames
 * @param {Frame[]} older
 */
function joined(frames, older) {
  const running = new Set(frames.map((frame) => frame.within));
  const last = frames.at(-1);
  let start = older.findIndex((frame) => frame.within === last?.within) + 1;
  // The line that only passes a callback, as in on("data", () => ...), is no caller worth showing.
  if (start === 0 && older[0] && last?.file === older[0].file && last.within.startsWith(older[0].at)) start = 1;
  return [...frames, ...older.slice(start).filter((frame) => !running.has(frame.within))]
    .filter((frame, index) => index < MOST_LIBRARY_FRAMES || !isLibrary(frame.file))
    .slice(0, MOST_FRAMES);
}

/**
 * A function that returns a library's promise without awaiting it is only in the stack from the start of that call.
 * @param {Frame[]} frames
 * @param {Frame[]} older
 */
function withReturnedCallers(frames, older) {
  const running = new Set(frames.map((frame) => frame.within));
  return frames.flatMap((frame, index) => {
    if (!frames[index + 1]?.awaits || !isLibrary(frame.file)) return frame;
    const start = older.findIndex((each) => each.within === frame.within) + 1;
    const end = older.findIndex((each, at) => at >= start && running.has(each.within));
    return start > 0 && end > start ? [frame, ...older.slice(start, end).filter((each) => !isLibrary(each.file))] : frame;
  });
}

/**
 * @param {Origin} origin
 * @returns {Frame[]}
 */
function framesOf(origin) {
  if (origin.frames) return origin.frames;
  const older = origin.parent ? framesOf(origin.parent) : [];
  const frames = joined(withReturnedCallers(framesIn(origin.trace), older), older);
  Object.assign(origin, { frames, earlier: origin.parent?.earlier, depth: 0, trace: undefined, parent: undefined });
  return frames;
}

/** @param {Origin} origin */
function stackOf(origin = currentOrigin()) {
  const frames = framesOf(origin);
  return frames.every((frame) => isLibrary(frame.file)) ? joined(frames, origin.earlier ?? []) : frames;
}

/**
 * @param {(number | undefined)[]} ports
 * @param {string} text
 * @param {Frame[]} frames
 */
function writeRecord(ports, text, frames) {
  const stack = frames.map(({ file, line }) => [file, line]);
  fs.writeSync(LOG, JSON.stringify({ ports, text: text.slice(0, 400), stack }) + "\n");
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
 * The lazy queries that a write sends. A prepared one is sent by its name, and one write can have several.
 * @param {string} text
 * @returns {{text: string, stack: Frame[]}[]}
 */
function takeLazyQueries(text) {
  const sent = lazyQueries.filter((query) => {
    const name = (query.wire ?? query).statement?.name;
    if (!Array.isArray(query.strings) || name === undefined) return false;
    return text.includes(name === "" ? query.strings[0].slice(0, 1000) : `${name}\0`);
  });
  lazyQueries = lazyQueries.filter((query) => query.strings && !sent.includes(query));
  return sent.map((query) => ({ text: query.strings.join("?"), stack: stackOf(origins.get(query)) }));
}

/**
 * @param {net.Socket & {_handle?: object}} socket
 * @param {string | Uint8Array} data
 */
function logWrite(socket, data) {
  if (!socket.connecting && !socket.remotePort) return;
  const text = typeof data === "string" ? data.slice(0, 2000) : Buffer.from(data.subarray(0, 2000)).toString();
  const waiting = queued.findIndex((each) => text.includes(each.text));
  const requests = takeLazyQueries(text);
  if (requests.length === 0) requests.push({ text, stack: waiting < 0 ? stackOf() : queued.splice(waiting, 1)[0].stack });
  // A client may answer the response with a further message, as it does after it has prepared a statement.
  const earlier = socket.localPort === Number(process.env.PORT) ? [] : requests.at(-1)?.stack;
  if (socket._handle) origins.set(socket._handle, { depth: 0, frames: [], earlier });
  const log = () => {
    for (const each of socket.remotePort ? requests : [])
      writeRecord([socket.localPort, socket.remotePort], each.text, each.stack);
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
  if (queued.push({ text, stack: stackOf() }) > 100) queued.shift();
}

/**
 * SQLite uses no socket, so its statements are logged when they are run.
 * @param {unknown} sql
 */
function logSqlite(sql) {
  if (typeof sql === "string") ignoringErrors(() => writeRecord([0, 0], sql, stackOf()));
}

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
    return result;
  };
}

const hook = createHook({
  init(_id, type, _trigger, resource) {
    if (!SERVER_RESOURCES.has(type)) ignoringErrors(() => origins.set(resource, currentOrigin()));
    if (type === "PROMISE" && resource.constructor !== Promise && lazyQueries.push(resource) > 100) lazyQueries.shift();
  },
});

if ("setSourceMapsSupport" in Module && typeof Module.setSourceMapsSupport === "function")
  Module.setSourceMapsSupport(true, { nodeModules: WORKING_FOLDER.includes("/node_modules/"), generatedCode: true });
else process.setSourceMapsEnabled(true);
watchClients();
require(path.join(__dirname, "ackboard_log_statements.cjs")).listeners.push(logSqlite);
// The hook slows down every promise, so it stays off while the consumer starts.
before(net.Server.prototype, "emit", (_, event) => event === "connection" && hook.enable());
if (!process.env.ACKBOARD_IS_ENDPOINT) {
  before(net.Socket.prototype, "connect", () => hook.enable());
  before(globalThis, "fetch", () => hook.enable()); // it connects only after its caller has left the stack
}
before(net.Socket.prototype, "write", logWrite);
before(net.Socket.prototype, "connect", (_, first) => {
  const port = Number([first].flat()[0]?.port ?? first);
  if (port > 0) writeRecord([0, port], "", stackOf());
});
