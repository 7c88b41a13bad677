// What real lease brokers (NATS JetStream 2.9, Redis Streams 7.0, beanstalkd 1.12, an emulator of SQS) and a
// real Kafka client (librdkafka 2.0) did, to be compared with simulated boards of the same setup.
//
// data/real-lease-offset.json holds the rows that tests use, as they were measured; each is in one of these
// lists.
#pragma once

#include <array>
#include <string_view>

#include "tests/sim/fidelity/measured_rows.hpp"

namespace ackboard::real_lease_offset {

inline constexpr const char* kFile = "tests/data/real-lease-offset.json";
inline measured::Row row(std::string_view id) { return measured::row(kFile, id); }

// A Kafka consumer that is killed at one moment of its handler, and started again.
inline constexpr std::array<std::string_view, 16> kWorkerRows{"KA.auto.kill",
                                                              "KA.auto.crash_m4",
                                                              "KA.auto_store_after.crash_in_handler",
                                                              "KA.batch5.crash_m4",
                                                              "KA.batch5.crash_m5",
                                                              "KA.commit_after.crash_effect",
                                                              "KA.commit_after.crash_polled",
                                                              "KA.commit_before.crash_committed_first",
                                                              "KA.commit_before.crash_polled",
                                                              "KA.no_commit.crash_m4",
                                                              "KA.pg.plain.crash_before_db_commit",
                                                              "KA.pg.plain.crash_committed",
                                                              "KA.pg.plain.crash_effect",
                                                              "KA.pg.record.crash_committed",
                                                              "KA.pg.record.crash_effect",
                                                              "KA.provider.key.crash_effect"};

// A second consumer joins a group.
inline constexpr std::array<std::string_view, 3> kRebalanceRows{
    "KG.rebalance_cooperative_committed", "KG.rebalance_eager_committed", "KG.rebalance_eager_uncommitted"};
// Each has a test of its own.
inline constexpr std::array<std::string_view, 5> kGroupRows{
    "KG.commit_beyond_failed", "KG.commit_fails_transport", "KG.max_poll_interval",
    "KG.slow_handler_below_interval", "KG.reset_latest_crash_before_commit"};

// The hash of Kafka's Java client.
inline constexpr std::array<std::string_view, 2> kKeyRows{"KP.keys_3_partitions_murmur2_random",
                                                          "KP.keys_4_partitions_murmur2_random"};

// Consumers that take from a lease broker.
inline constexpr std::array<std::string_view, 50> kLeaseBoardRows{"JS.board.push_buffer_1",
                                                                  "JS.board.push_buffer_2",
                                                                  "JS.board.push_buffer_3",
                                                                  "JS.board.push_buffer_5",
                                                                  "JS.board.push_buffer_1000",
                                                                  "JS.board.push_buffer_1000_unique",
                                                                  "JS.board.batch_1w",
                                                                  "JS.board.batch_2w_renew_running",
                                                                  "JS.board.batch_2w_unique",
                                                                  "JS.board.crash_batch1",
                                                                  "JS.board.lost_ack_batch3",
                                                                  "JS.board.one_by_one_2w",
                                                                  "JS.board.payments_2000_unique",
                                                                  "JS.board.slow_1w",
                                                                  "JS.board.slow_2w",
                                                                  "JS.board.slow_2w_check",
                                                                  "JS.board.slow_2w_tries2",
                                                                  "JS.board.slow_3w",
                                                                  "JS.board.slow_3w_tries2",
                                                                  "RS.board.batch_1w",
                                                                  "RS.board.batch_2w_renew_all",
                                                                  "RS.board.batch_2w_renew_running",
                                                                  "RS.board.crash_batch3",
                                                                  "RS.board.lost_ack_batch1",
                                                                  "RS.board.lost_ack_batch3",
                                                                  "RS.board.one_by_one_2w",
                                                                  "RS.board.slow_2w",
                                                                  "RS.board.slow_2w_check",
                                                                  "RS.board.slow_2w_renew",
                                                                  "RS.board.slow_2w_sweep",
                                                                  "RS.board.slow_2w_unique",
                                                                  "RS.board.slow_3w",
                                                                  "BS.board.batch_1w",
                                                                  "BS.board.batch_2w",
                                                                  "BS.board.batch_2w_renew_all",
                                                                  "BS.board.batch_2w_unique",
                                                                  "BS.board.lost_ack_batch1",
                                                                  "BS.board.lost_ack_batch3",
                                                                  "BS.board.one_by_one_2w",
                                                                  "BS.board.slow_1w",
                                                                  "BS.board.slow_2w",
                                                                  "BS.board.slow_2w_check",
                                                                  "BS.board.slow_2w_renew",
                                                                  "BS.board.slow_2w_unique",
                                                                  "BS.board.slow_3w",
                                                                  "SQ.board.batch_2w",
                                                                  "SQ.board.crash_batch3",
                                                                  "SQ.board.slow_1w",
                                                                  "SQ.board.slow_2w",
                                                                  "SQ.board.slow_2w_renew"};

// A real client library with a buffer of its own.
inline constexpr std::array<std::string_view, 2> kLibraryRows{"JS.client_library.consume_1",
                                                              "JS.client_library.fetch_5"};

// A producer whose first try came to nothing, or was answered too late.
inline constexpr std::array<std::string_view, 4> kProducerRows{
    "KP.answer_late_plain", "KP.answer_late_idempotent", "KP.connection_cut_plain",
    "KP.timed_out_but_stored"};

// Clients that read and answer at stated moments.
inline constexpr std::array<std::string_view, 77> kStepRows{"JS.ack_all",
                                                            "JS.ack_all_late",
                                                            "JS.ack_none",
                                                            "JS.max_ack_pending_dead",
                                                            "JS.max_ack_pending_expired",
                                                            "JS.nak_delay_longer_than_lease",
                                                            "JS.advisory_nak",
                                                            "JS.advisory_waiting_reader",
                                                            "JS.backoff_nak",
                                                            "JS.buffer_ages",
                                                            "JS.crash",
                                                            "JS.dedup_after_ack",
                                                            "JS.dedup_inside",
                                                            "JS.dedup_outside",
                                                            "JS.dedup_restart_workqueue",
                                                            "JS.discard_new",
                                                            "JS.late_ack_nobody_else",
                                                            "JS.late_ack_old_delivery",
                                                            "JS.max_age",
                                                            "JS.max_deliver_1",
                                                            "JS.max_deliver_2",
                                                            "JS.max_deliver_3",
                                                            "JS.max_deliver_late_ack",
                                                            "JS.max_msgs_drop_old",
                                                            "JS.nak_late",
                                                            "JS.no_ack_loop",
                                                            "JS.order_by_nak",
                                                            "JS.order_expiry_partial",
                                                            "JS.order_nak_and_expiry",
                                                            "JS.publish_ack_lost_id",
                                                            "JS.publish_ack_lost_late_retry",
                                                            "JS.publish_ack_lost_no_id",
                                                            "JS.pull_abandoned",
                                                            "JS.pull_of_closed_connection",
                                                            "JS.pull_order",
                                                            "JS.renew_old_delivery",
                                                            "JS.restart_kill9",
                                                            "JS.restart_long_down",
                                                            "JS.restart_stop",
                                                            "JS.term",
                                                            "JS.term_late",
                                                            "JS.workqueue_ack_deletes",
                                                            "JS.workqueue_dead_late_ack",
                                                            "JS.workqueue_max_deliver",
                                                            "BS.crash",
                                                            "BS.crash_waiting_reader",
                                                            "BS.expiry",
                                                            "BS.late_delete_after_reread",
                                                            "BS.late_delete_nobody_else",
                                                            "BS.no_limit",
                                                            "BS.order_by_release",
                                                            "BS.release",
                                                            "BS.touch",
                                                            "BS.ttr0",
                                                            "BS.waiting_order",
                                                            "SQ.fifo_expiry_order",
                                                            "SQ.late_delete_nobody_else",
                                                            "SQ.nack",
                                                            "SQ.renew",
                                                            "SQ.renew_late",
                                                            "RS.ack_before_delivery",
                                                            "RS.claim_by_idle",
                                                            "RS.claim_order_mixed_idle",
                                                            "RS.claim_own",
                                                            "RS.crash_waiting_read",
                                                            "RS.late_ack_after_claim",
                                                            "RS.no_limit",
                                                            "RS.publish_answer_lost",
                                                            "RS.renew_after_claim",
                                                            "RS.restart_aof_always",
                                                            "RS.restart_aof_everysec",
                                                            "RS.two_claimers",
                                                            "JS.advisory_term",
                                                            "JS.workqueue_term",
                                                            "JS.ack_1.0s_kill9",
                                                            "JS.publish_then_kill9",
                                                            "BS.release_delay"};

}  // namespace ackboard::real_lease_offset
