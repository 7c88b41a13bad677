package shop;

import javax.sql.DataSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.backoff.FixedBackOff;

/** The active Spring profiles select the variant. Without one, the consumer is correct. */
@SpringBootApplication
@EnableScheduling
public class Shop {
  public static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }

  @Bean
  @Profile("!default-handler & !three-retries & !retry-topic")
  DefaultErrorHandler neverGiveUp() {
    return new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
  }

  @Bean
  @Profile("three-retries")
  DefaultErrorHandler dropAfterNineSeconds() {
    return new DefaultErrorHandler(new FixedBackOff(3000, 3));
  }

  /** With Kafka transactions, Spring Boot creates no manager for the database, so each statement commits alone. */
  @Bean
  @Primary
  @Profile("transactions & !no-jdbc-manager")
  JdbcTransactionManager transactionManager(DataSource source) {
    return new JdbcTransactionManager(source);
  }

  @Bean
  @Profile("topic-bean")
  NewTopic payments() {
    return TopicBuilder.name("payments").partitions(3).build();
  }
}
