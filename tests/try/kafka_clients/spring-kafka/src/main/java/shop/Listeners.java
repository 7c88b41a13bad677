package shop;

import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.kafka.annotation.*;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.stereotype.Component;

class Listeners {
  @Component
  @Profile("!retry-topic & !batch-index & !rebalance-skip")
  record Single(Billing billing, Environment variant, KafkaTemplate<Object, Object> kafka) {
    @KafkaListener(topics = "payments")
    void on(Payment payment) {
      try {
        if (variant.matchesProfiles("no-inbox")) billing.book(payment);
        else if (variant.matchesProfiles("check-then-insert")) billing.checkThenInsert(payment);
        else if (variant.matchesProfiles("self-call")) billing.selfCall(payment);
        else if (billing.once(payment) && variant.matchesProfiles("late-outbox")) billing.announce(payment);
      } catch (Error error) {
        if (!variant.matchesProfiles("swallow-error")) throw error;
      }
      if (variant.matchesProfiles("transactions", "receipt")) kafka.send("receipts", payment.id(), payment).join();
    }
  }

  @Component
  @Profile("retry-topic")
  record Retrying(Billing billing) {
    @RetryableTopic
    @KafkaListener(topics = "payments")
    void on(Payment payment) {
      billing.once(payment);
    }
  }

  /** A second subscriber, which is the reason for the column subscriber_id. */
  @Component
  @Profile({"two-groups", "shared-inbox"})
  record Statistics(Billing billing, Environment variant) {
    @KafkaListener(topics = "payments", groupId = "statistics")
    void on(Payment payment) {
      billing.count(variant.matchesProfiles("shared-inbox") ? "billing" : "statistics", payment);
    }
  }

  /** Spring commits the records before the named index, but none of them is booked yet. */
  @Component
  @Profile("batch-index")
  record TwoPasses(Billing billing) {
    @KafkaListener(topics = "payments", batch = "true")
    void on(List<Payment> payments) {
      for (int i = 0; i < payments.size(); i++) {
        try {
          if (payments.get(i) != null) billing.validate(payments.get(i));
        } catch (DataAccessException e) {
          throw new BatchListenerFailedException("lookup failed", e, i);
        }
      }
      payments.stream().filter(Objects::nonNull).forEach(billing::once);
    }
  }

  /** A commit that meets a rebalance drops the rest of the poll. The partition stays, so nothing rewinds. */
  @Component
  @Profile("rebalance-skip")
  record CommitEach(Billing billing) {
    @KafkaListener(topics = "payments", batch = "true")
    void on(List<ConsumerRecord<String, Payment>> records, Consumer<?, ?> consumer) {
      try {
        for (var each : records) {
          if (each.value() != null) billing.once(each.value());
          consumer.commitSync(Map.of(new TopicPartition(each.topic(), each.partition()), new OffsetAndMetadata(each.offset() + 1)));
        }
      } catch (RebalanceInProgressException | CommitFailedException e) {
        System.out.println("commit failed: " + e);
      }
    }
  }
}
