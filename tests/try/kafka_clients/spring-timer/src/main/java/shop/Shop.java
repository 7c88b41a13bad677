package shop;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Bills the due subscriptions every five minutes. With SHOP_LOCKS=false, two instances can bill the same one. */
@SpringBootApplication
@EnableScheduling
public class Shop {
  private final JdbcTemplate db;
  private final boolean locks;

  public Shop(JdbcTemplate db, @Value("${shop.locks:true}") boolean locks) {
    this.db = db;
    this.locks = locks;
  }

  @Scheduled(cron = "0 */5 * * * *")
  @Transactional
  public void bill() {
    String due = "select id from subscriptions where is_due" + (locks ? " for update skip locked" : "");
    for (String id : db.queryForList(due, String.class)) {
      db.update("insert into ledger values (?, 999)", id);
      db.update("update subscriptions set is_due = false where id = ?", id);
    }
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }
}
