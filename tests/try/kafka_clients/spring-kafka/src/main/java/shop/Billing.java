package shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Billing {
  private final JdbcTemplate jdbc;

  Billing(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional
  public boolean once(Payment payment) {
    boolean isNew = jdbc.update("insert into processed_message values ('billing', ?) on conflict do nothing", payment.id()) == 1;
    if (isNew) book(payment);
    return isNew;
  }

  @Transactional
  public void book(Payment payment) {
    jdbc.update("insert into ledger (order_id, amount) values (?, ?)", payment.id(), payment.amount());
  }

  @Transactional
  public void count(String subscriber, Payment payment) {
    if (jdbc.update("insert into processed_message values (?, ?) on conflict do nothing", subscriber, payment.id()) == 1)
      jdbc.update("insert into sale (order_id) values (?)", payment.id());
  }

  @Transactional
  public void checkThenInsert(Payment payment) {
    if (jdbc.queryForObject("select count(*) from seen_message where message_id = ?", Long.class, payment.id()) > 0) return;
    jdbc.update("insert into seen_message values (?)", payment.id());
    book(payment);
  }

  /** This call bypasses Spring's proxy, so no transaction begins. */
  public void selfCall(Payment payment) {
    once(payment);
  }

  public void validate(Payment payment) {
    jdbc.queryForObject("select count(*) from ledger where order_id = ?", Long.class, payment.id());
  }

  /** Change data capture would publish this row; the application has no relay. */
  public void announce(Payment payment) {
    jdbc.update("insert into outbox_event (destination, payload) values ('receipts', ?)", payment.id());
  }
}
