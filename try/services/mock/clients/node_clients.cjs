// Preloaded by `ackboard try` when it mocks a host. Node's own clients ignore proxy variables, and some SDKs
// bring their own list of certificate authorities.
"use strict";
const fs = require("node:fs");
const net = require("node:net");
const tls = require("node:tls");

const { ACKBOARD_AUTHORITY, ACKBOARD_GATEWAY, ACKBOARD_GATEWAY_PORTS, ACKBOARD_DIRECT_HOSTS } = process.env;

const createSecureContext = tls.createSecureContext;
tls.createSecureContext = (options) => {
  const created = createSecureContext(options);
  if (options?.ca && ACKBOARD_AUTHORITY) created.context.addCACert(fs.readFileSync(ACKBOARD_AUTHORITY));
  return created;
};

/** @param {any} options of net.connect() */
function isForGateway(options) {
  const host = options?.host;
  return (
    typeof host === "string" && host !== "" && !options.path && !host.startsWith("127.") &&
    !ACKBOARD_DIRECT_HOSTS?.split(",").includes(host) &&
    ACKBOARD_GATEWAY_PORTS?.split(",").includes(String(options.port))
  );
}

if (ACKBOARD_GATEWAY) {
  const gateway = new URL(ACKBOARD_GATEWAY);
  const connect = net.Socket.prototype.connect;
  /** @type {(this: import("node:net").Socket, ...parts: any[]) => import("node:net").Socket} */
  const redirectedConnect = function (...parts) {
    // net.connect() passes its arguments on as one array.
    const given = Array.isArray(parts[0]) ? parts[0] : parts;
    const address = { host: gateway.hostname, port: Number(gateway.port) };
    if (isForGateway(given[0])) {
      given[0] = { ...given[0], ...address, lookup: undefined };
    } else if (isForGateway({ port: given[0], host: given[1] })) {
      given.splice(0, 2, address.port, address.host);
    }
    return Reflect.apply(connect, this, parts);
  };
  net.Socket.prototype.connect = redirectedConnect;
}
