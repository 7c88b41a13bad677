// Preloaded by `ackboard try --probe`. Logs each statement of node:sqlite and better-sqlite3 in the format of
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
  const id = randomUUID();
  const parameters = values.flat().slice(0, 100).map((each) => (typeof each === "object" ? "" : String(each).slice(0, 100)));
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

/** @param {any} prototype The prototype of a client's class for a database. */
function logStatements(prototype) {
  const { exec, prepare } = prototype;
  /** @param {unknown} sql */
  prototype.exec = function (sql) {
    return logged(sql, [], () => exec.call(this, sql));
  };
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
    for (const [name, rowsOf] of Object.entries(ROWS)) {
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
  return result;
};

if (Module.isBuiltin?.("node:sqlite")) {
  // Some releases warn that the module is experimental, which would confuse a consumer that never uses it.
  const { emitWarning } = process;
  process.emitWarning = () => {};
  logStatements(module.require("node:sqlite").DatabaseSync.prototype);
  process.emitWarning = emitWarning;
}
