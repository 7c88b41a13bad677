// Every five minutes, charges the orders that have a file in due/. $BUG names a mistake.
const fs = require("fs");
const bug = process.env.BUG;
let isRunning = false;

async function tick() {
  if (isRunning) return;
  isRunning = true;
  try {
    for (const order of fs.existsSync("due") ? fs.readdirSync("due") : []) {
      const response = await fetch(process.env.PAYMENTS_URL + "/v1/charges", {
        method: "POST",
        headers: bug === "no_key" ? {} : { "Idempotency-Key": order },
        body: new URLSearchParams({ amount: "100", description: order }),
      });
      if (!response.ok) throw new Error(await response.text());
      await response.json();
      fs.rmSync("due/" + order, { force: true });
    }
  } catch (error) {
    console.error(error.message);
    if (bug === "stays_running") return;
  }
  isRunning = false;
}

setInterval(tick, 5 * 60 * 1000);
