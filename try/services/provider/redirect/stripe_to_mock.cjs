// Preloaded by `ackboard try --provider stripe`. Sends every request of Stripe's Node SDK to the mock provider.
"use strict";
const http = require("node:http");
const https = require("node:https");

const mock = new URL(process.env.PAYMENTS_URL ?? "http://127.0.0.1:1");
const SDK_HEADER = "x-stripe-client-user-agent";

const secureRequest = https.request;
/** @type {(...parts: any[]) => import("node:http").ClientRequest} */
const redirectedRequest = (...parts) => {
  const [options, ...rest] = parts;
  if (!Object.keys(options?.headers ?? {}).some((name) => name.toLowerCase() === SDK_HEADER)) {
    return Reflect.apply(secureRequest, https, parts);
  }
  const { method, path, headers } = options;
  const request = http.request({ host: mock.hostname, port: mock.port, method, path, headers }, ...rest);
  // Many versions of the SDK send their body only after the TLS handshake.
  request.once("socket", (socket) => socket.connecting && socket.once("connect", () => socket.emit("secureConnect")));
  return request;
};
https.request = redirectedRequest;
require("node:module").syncBuiltinESMExports();

const usualFetch = globalThis.fetch;
if (usualFetch) {
  globalThis.fetch = (resource, options) => {
    if (!options?.headers || !new Headers(options.headers).has(SDK_HEADER)) return usualFetch(resource, options);
    const { pathname, search } = new URL(resource instanceof Request ? resource.url : resource);
    return usualFetch(mock.origin + pathname + search, options);
  };
}
