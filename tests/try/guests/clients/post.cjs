// post.cjs fetch|https URL BODY KEY. The second client has its own list of authorities, as some SDKs do.
const [mode, url, body, key] = process.argv.slice(2);
const options = { method: "POST", headers: { "Idempotency-Key": key } };
const finish = (status) => process.exit(status === 200 ? 0 : 1);
if (mode === "fetch") {
  fetch(url, { ...options, body }).then((response) => finish(response.status));
} else {
  const ca = require("node:tls").rootCertificates[0];
  require("node:https").request(url, { ...options, ca }, (response) => finish(response.statusCode)).end(body);
}
