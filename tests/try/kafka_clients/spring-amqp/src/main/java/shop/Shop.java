package shop;

import jakarta.persistence.*;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A RabbitMQ listener with an inbox in JPA. The profile redis-guard marks a payment in Redis before it is booked. */
@SpringBootApplication
public class Shop {
  public record Payment(String id, int amount) {}

  public static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }

  @Bean
  JacksonJsonMessageConverter converter() {
    return new JacksonJsonMessageConverter();
  }
}

@Entity
class ProcessedMessage {
  @Id String id;
}

@Entity
class Ledger {
  @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
  String orderId;
  int amount;
}

@Component
class Billing {
  @PersistenceContext EntityManager entities;
  @Autowired StringRedisTemplate redis;
  @Autowired Environment variant;

  @RabbitListener(queues = "payments")
  @Transactional
  public void on(Shop.Payment payment) {
    if (variant.matchesProfiles("redis-guard") && !redis.opsForValue().setIfAbsent("seen:" + payment.id(), "1")) return;
    if (entities.find(ProcessedMessage.class, payment.id()) != null) return;
    var processed = new ProcessedMessage();
    processed.id = payment.id();
    entities.persist(processed);
    var entry = new Ledger();
    entry.orderId = payment.id();
    entry.amount = payment.amount();
    entities.persist(entry);
  }
}
