package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.backoff.FixedBackOff;

/** An idempotent Kafka consumer: the inbox row and the business write share one transaction. */
@SpringBootApplication
public class Shop {
  public record Payment(String id, int amount) {}

  public static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }

  /** Spring's default handler drops a record after ten attempts, which a short database outage uses up. */
  @Bean
  DefaultErrorHandler errorHandler() {
    return new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
  }

  @Component
  static class Billing {
    private final JdbcTemplate jdbc;

    Billing(JdbcTemplate jdbc) {
      this.jdbc = jdbc;
    }

    @KafkaListener(topics = "payments")
    @Transactional
    public void on(Payment payment) {
      int added = jdbc.update("insert into processed_message values ('billing', ?) on conflict do nothing", payment.id());
      if (added == 1) jdbc.update("insert into ledger (order_id, amount) values (?, ?)", payment.id(), payment.amount());
    }
  }
}
