// Solution: the ID and the ledger row are in one transaction, so a crash leaves both or neither.
import { openDatabase, serve } from "./shop.mjs";

// Each statement commits by itself, unless it follows a BEGIN.
const db = await openDatabase("shop.db");
db.exec("CREATE TABLE IF NOT EXISTS processed (id TEXT PRIMARY KEY)");
db.exec("CREATE TABLE IF NOT EXISTS ledger (payment_id TEXT, amount INTEGER)");

serve((payment) => {
  db.exec("BEGIN IMMEDIATE");
  try {
    if (db.prepare("INSERT OR IGNORE INTO processed VALUES (?)").run(payment.id).changes)
      db.prepare("INSERT INTO ledger VALUES (?, ?)").run(payment.id, payment.amount);
    db.exec("COMMIT");
  } catch (error) {
    db.exec("ROLLBACK");
    throw error;
  }
});
