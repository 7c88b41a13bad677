// Exercise: book each payment in the ledger exactly once, even if the process is killed.
//
// Effects of one payment: {"ledger": 1, "ledger.amount": 999, "ledger.payment_id": "{id}"}
// Run `ackboard try trial.json`, and change this file until the trial passes.
import { openDatabase, serve } from "./shop.mjs";

// Each statement commits by itself, unless it follows a BEGIN.
const db = await openDatabase("shop.db");
db.exec("CREATE TABLE IF NOT EXISTS processed (id TEXT PRIMARY KEY)");
db.exec("CREATE TABLE IF NOT EXISTS ledger (payment_id TEXT, amount INTEGER)");

serve((payment) => {
  if (db.prepare("INSERT OR IGNORE INTO processed VALUES (?)").run(payment.id).changes)
    db.prepare("INSERT INTO ledger VALUES (?, ?)").run(payment.id, payment.amount);
});
