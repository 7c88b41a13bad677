// Patches node:sqlite, better-sqlite3 and sqlite3 for `ackboard try`. A probe logs each statement in the format of
// statement_log.hpp.
"use strict";
const { randomUUID } = require("node:crypto");
const fs = require("node:fs");
const Module = require("node:module");
const path = require("node:path");

/** @type {Record<string, (result: any) => number | null>} The number of rows in the result of each method. */
const ROWS = {
  run: (result) => Number(result.changes),
  get: (row) => (row === undefined ? 0 : 1),
  all: (rows) => rows.length,
  iterate: () => null,
};

/** @type {typeof ROWS} The client sqlite3 gives its results to callbacks. */
const LATER_ROWS = { run: () => null, get: () => null, all: () => null, each: () => null };

/** @type {((sql: unknown) => void)[]} Each gets a statement before it runs. With a listener, as for source lines, there is no log. */
const listeners = [];
module.exports = { listeners };

/** @param {object} record */
function log(record) {
  try {
    fs.appendFileSync(path.join(__dirname, "../sqlite-statements.log"), JSON.stringify(record) + "\n");
  } catch {
    // A missing line must not disturb the consumer.
  }
}

/**
 * @param {unknown} sql
 * @param {unknown[]} values
 * @param {() => unknown} run
 * @param {(result: unknown) => number | null} rowsOf
 */
function logged(sql, values, run, rowsOf = () => null) {
  for (const listener of listeners) listener(sql);
  if (listeners.length > 0) return run();
  const id = randomUUID();
  const parameters = values.flat().slice(0, 100).map((each) => (typeof each === "object" || typeof each === "function" ? "" : String(each).slice(0, 100)));
  log({ id, sql: String(sql).slice(0, 20_000), parameters });
  log({});
  try {
    const result = run();
    log({ id, rows: rowsOf(result) });
    return result;
  } catch (error) {
    log({ id, error: error instanceof Error ? error.message : String(error) });
    throw error;
  }
}

/**
 * @param {any} prototype The prototype of a client's class for a database.
 * @param {typeof ROWS} methods
 */
function logStatements(prototype, methods = ROWS) {
  for (const name of ["exec", ...Object.keys(methods)]) {
    const method = prototype[name];
    if (!method) continue;
    /** @param {unknown[]} values */
    prototype[name] = function (...values) {
      return logged(values[0], values.slice(1), () => method.apply(this, values));
    };
  }
  const { prepare } = prototype;
  /** @param {unknown[]} source */
  prototype.prepare = function (...source) {
    /** @type {any} */
    let statement;
    try {
      statement = prepare.apply(this, source);
    } catch (error) {
      logged(source[0], [], () => {
        throw error;
      });
    }
    for (const [name, rowsOf] of Object.entries(methods)) {
      const method = statement[name];
      if (!method) continue;
      /** @param {unknown[]} values */
      statement[name] = (...values) => logged(source[0], values, () => method.apply(statement, values), rowsOf);
    }
    return statement;
  };
}

/** @type {any} */
const { prototype } = Module;
const { load } = prototype;
/** @param {string} file */
prototype.load = function (file) {
  const result = load.call(this, file);
  if (file.endsWith("/better-sqlite3/lib/database.js") && this.exports.prototype?.prepare) logStatements(this.exports.prototype);
  if (file.endsWith("/sqlite3/lib/sqlite3.js") && this.exports.Database) logStatements(this.exports.Database.prototype, LATER_ROWS);
  return result;
};

if (Module.isBuiltin?.("node:sqlite")) {
  // Some releases warn that the module is experimental, which would confuse a consumer that never uses it.
  const { emitWarning } = process;
  process.emitWarning = () => {};
  logStatements(Module.createRequire(__filename)("node:sqlite").DatabaseSync.prototype);
  process.emitWarning = emitWarning;
}
