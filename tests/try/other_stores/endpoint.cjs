// Serves a handler of payments as a webhook endpoint. An exception asks for a redelivery.
const { json } = require("node:stream/consumers");

module.exports = (handle) => require("node:http").createServer(async (request, response) => {
  try {
    const event = await json(request);
    if (event.type === "payment_intent.succeeded") await handle(event.data.object);
  } catch (error) {
    console.error(error.message);
    response.statusCode = 500;
  }
  response.end();
}).listen(process.env.PORT, "127.0.0.1");
