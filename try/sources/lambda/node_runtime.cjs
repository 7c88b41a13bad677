// A Lambda runtime for Node: loads $_HANDLER once, and calls it for each invocation.
const {existsSync} = require('node:fs');
const {request} = require('node:http');
const {resolve} = require('node:path');
const {text} = require('node:stream/consumers');
const {pathToFileURL} = require('node:url');

/** @typedef {import('node:http').IncomingHttpHeaders} Headers */

const {env} = process;
// From Node 24, AWS's runtime (aws-lambda-ric 4) has no callbacks, and responds as soon as the handler returns.
const hasCallbacks = Number(/nodejs(\d+)/.exec(env.AWS_EXECUTION_ENV ?? '')?.[1] ?? 0) < 24;
let needsNode22 = false;

/** @type {(path: string, body?: string) => Promise<{headers: Headers, content: string}>} */
const call = (path, body) => new Promise((succeed, fail) => {
  const url = `http://${env.AWS_LAMBDA_RUNTIME_API}/2018-06-01/runtime/${path}`;
  const headers = needsNode22 ? {'Ackboard-Needs-Node-22': 'true'} : {};
  request(url, {method: body === undefined ? 'GET' : 'POST', headers, agent: false},
    response => text(response).then(content => succeed({headers: response.headers, content}), fail)).on('error', fail).end(body);
});

/** @param {string} path @param {unknown} thrown */
function report(path, thrown) {
  console.error(thrown);
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  return call(`${path}/error`, JSON.stringify({errorType: error.name, errorMessage: error.message}));
}

// AWS ends the module's name at the first dot of the file name. The last dot serves a file such as pay.worker.js.
function locate() {
  for (const pattern of [/^((?:.*\/)?[^./]*)\.([^/]*)$/, /(.*)\.(.*)/]) {
    const [, stem = '', name = ''] = pattern.exec(env._HANDLER ?? '') ?? [];
    const file = ['.js', '.mjs', '.cjs'].map(ending => resolve(env.LAMBDA_TASK_ROOT ?? '', stem + ending)).find(existsSync);
    if (file) return {file, names: name.split('.')};
  }
  throw new Error(`cannot find the module of ${env._HANDLER}`);
}

async function load() {
  const {file, names} = locate();
  const exported = await import(pathToFileURL(file).href);
  const handler = [exported, exported.default].map(root => names.reduce((object, name) => object?.[name], root)).find(Boolean);
  if (typeof handler !== 'function') throw new Error(`${env._HANDLER} is undefined or not exported`);
  needsNode22 = handler.length >= 3;
  if (needsNode22 && !hasCallbacks) throw new Error('from nodejs24.x, Lambda rejects a handler that takes a callback');
  return handler;
}

/** @param {Headers} headers */
const contextOf = headers => ({
  awsRequestId: headers['lambda-runtime-aws-request-id'],
  invokedFunctionArn: headers['lambda-runtime-invoked-function-arn'],
  functionName: env.AWS_LAMBDA_FUNCTION_NAME,
  functionVersion: env.AWS_LAMBDA_FUNCTION_VERSION,
  memoryLimitInMB: env.AWS_LAMBDA_FUNCTION_MEMORY_SIZE,
  logGroupName: env.AWS_LAMBDA_LOG_GROUP_NAME,
  logStreamName: env.AWS_LAMBDA_LOG_STREAM_NAME,
  getRemainingTimeInMillis: () => Number(headers['lambda-runtime-deadline-ms']) - Date.now(),
});

/**
 * A handler that returns no promise ends when the event loop is empty, unless its context says otherwise.
 * @param {Function} handler @param {unknown} event @param {Headers} headers
 */
function invokeWithCallback(handler, event, headers) {
  let whenEmpty = () => {};
  return new Promise((succeed, fail) => {
    /** @type {(error: unknown, result?: unknown) => void} */
    const done = (error, result) => error ? fail(error) : succeed(result);
    const context = {...contextOf(headers), callbackWaitsForEmptyEventLoop: true, succeed, fail, done};
    /** @type {unknown} */
    let pending = null;
    /** @type {typeof done} */
    const callback = (error, result) => {
      pending = result;
      if (error || !context.callbackWaitsForEmptyEventLoop) done(error, result);
    };
    whenEmpty = () => succeed(pending);
    process.once('beforeExit', whenEmpty);
    const returned = handler(event, context, callback);
    if (returned?.then) returned.then(succeed, fail);
    else needsNode22 = true;
  }).finally(() => process.off('beforeExit', whenEmpty));
}

/** @type {typeof invokeWithCallback} */
const invoke = hasCallbacks ? invokeWithCallback : async (handler, event, headers) => handler(event, contextOf(headers));

async function main() {
  process.execArgv = [];  // a forked child would otherwise run this runtime again
  const handler = await load().catch(error => report('init', error).then(() => process.exit(1)));
  for (;;) {
    const {headers, content} = await call('invocation/next');
    const path = `invocation/${headers['lambda-runtime-aws-request-id']}`;
    env._X_AMZN_TRACE_ID = String(headers['lambda-runtime-trace-id']);
    await invoke(handler, JSON.parse(content), headers).then(result => JSON.stringify(result ?? null))
      .then(body => call(`${path}/response`, body), error => report(path, error));
  }
}

main();
