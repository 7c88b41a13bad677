// What a real RabbitMQ 3.10.8 and a real PostgreSQL 15 did, to be compared with simulated boards of the same
// setup.
//
// data/real-broker.json holds the rows that tests use, as they were measured: an id, a setup and what was
// observed. The lists below say which those are. A test takes its rows from its list, so a row that is
// missing from the file fails its test, and another test fails when the file holds a row that no list names.
#pragma once

#include <array>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "tests/sim/fidelity/measured_rows.hpp"

namespace ackboard::real_broker {

using measured::Row;

// The scripts in tests/recorders write these further recordings.
inline constexpr const char* kReplicaCrashesFile = "tests/data/real-replica-crashes.json";
inline constexpr const char* kTwoQueuesFile = "tests/data/real-two-queues.json";

// The row of that id. Fails the test if the file has none.
Row row(std::string_view id);

// All ids of the file, in its order.
std::vector<std::string> ids_of_file();

// ["p1", "p2*"] as "p1 p2*", the way a run tells its order.
std::string words(const nlohmann::json& list);

// Ten messages, one consumer, the acknowledgment of the fourth is lost. Without the two rows of
// kill_no_settle, which are a race between the client's death and its last acknowledgments.
inline constexpr std::array<std::string_view, 16> kLostAckRows{"A.classic.kill.P1",
                                                               "A.classic.kill.P2",
                                                               "A.classic.kill.P3",
                                                               "A.classic.kill.Punl",
                                                               "A.classic.swallow_reset_now.P1",
                                                               "A.classic.swallow_reset_now.P2",
                                                               "A.classic.swallow_reset_now.P3",
                                                               "A.classic.swallow_reset_now.Punl",
                                                               "A.classic.swallow_hole_1s.P1",
                                                               "A.classic.swallow_hole_1s.P2",
                                                               "A.classic.swallow_hole_1s.P3",
                                                               "A.classic.swallow_hole_1s.Punl",
                                                               "A.quorum.kill.P1",
                                                               "A.quorum.kill.P2",
                                                               "A.quorum.kill.P3",
                                                               "A.quorum.kill.Punl"};

// Two consumers of one queue.
inline constexpr std::array<std::string_view, 5> kTwoConsumersRows{
    "C2.crash_order.classic.AB", "C2.crash_order.classic.BA", "C2.crash_order.quorum.AB",
    "C2.crash_order.quorum.BA", "C2c.two_consumers.classic"};

// What is published when no queue is bound for it.
inline constexpr std::array<std::string_view, 4> kUnroutableRows{
    "E2.unroutable.mandatory=False", "E2.unroutable.mandatory=True",
    "E2.unroutable.noconfirms.mandatory=False", "E2.unroutable.noconfirms.mandatory=True"};

// A handler that gives its delivery back, or refuses it. Left out: nacks in an order of their own while
// nothing else is delivered (a board's consumer takes what comes).
inline constexpr std::array<std::string_view, 10> kRequeuedRows{
    "C1.nack_requeue.classic.P1",
    "C1.nack_requeue.classic.P3",
    "C1b.requeue_order.classic.nack multiple up to 3",
    "C1.nack_requeue.quorum.P1",
    "C1b.requeue_order.quorum.nack 3,1,2",
    "C1b.requeue_order.quorum.nack 2,3,1",
    "C1.nack_requeue.quorum_limit20.P1",
    "C1.nack_requeue.quorum_limit20.P3",
    "C1b.requeue_order.quorum_limit20.nack 3,1,2",
    "C1b.requeue_order.quorum_limit20.nack 2,3,1"};
inline constexpr std::array<std::string_view, 5> kRefusedRows{
    "C3.reject_norequeue.classic.dlx=False", "C3.nack_norequeue.classic.dlx=True",
    "C3.reject_norequeue.quorum.dlx=False", "C3.nack_norequeue.quorum.dlx=False",
    "C3.nack_norequeue.quorum.dlx=True"};
inline constexpr std::array<std::string_view, 4> kRefusedToTheLimitRows{
    "D1.delivery_limit.quorum.nack.dlx=True.limit=5", "D1.delivery_limit.quorum.nack.dlx=False.limit=5",
    "D1.delivery_limit.quorum.nack.dlx=True.limit=1", "D1.delivery_limit.quorum.nack.dlx=True.limit=0"};
inline constexpr std::array<std::string_view, 2> kRefusedWithoutEndRows{
    "D1.delivery_limit.classic.nack.dlx=False.limit=0", "D1.quorum_no_limit"};

// One acknowledgment for five.
inline constexpr std::array<std::string_view, 3> kBatchRows{"X4.batch_ack.classic.P10.N5.crash4",
                                                            "X4.batch_ack.classic.P10.N5.crash5",
                                                            "X4.batch_ack.classic.P10.N5.crash7"};

// A client of a database dies while another waits for its key.
inline constexpr std::array<std::string_view, 2> kBlockedRows{"G.block.plain.client socket closed",
                                                              "G.block.onconflict.client socket closed"};

// A charge at a provider, and a worker that dies or hears no answer.
inline constexpr std::array<std::string_view, 8> kProviderRows{
    "I.crash.support=True.key=none.P1",           "I.crash.support=True.key=message_id.P1",
    "I.crash.support=True.key=random.P1",         "I.crash.support=False.key=message_id.P1",
    "I.response_lost.support=True.key=none.P1",   "I.response_lost.support=True.key=message_id.P1",
    "I.response_lost.support=True.key=random.P1", "I.response_lost.support=False.key=message_id.P1"};

// Rows of the record that were deleted before a repeat came.
inline constexpr std::array<std::string_view, 2> kPrunedRows{"J.prune.X0.5.late1.0", "J.prune.X0.5.late0.2"};

// A link on which bytes vanish.
inline constexpr std::array<std::string_view, 2> kSilentRows{"B.heartbeat5", "X1.heartbeat_phase.T5"};

// The delivery limit, reached by crashes.
inline constexpr std::array<std::string_view, 2> kDeliveryLimitRows{
    "D1.delivery_limit.quorum.crash.dlx=True.limit=5", "D1.delivery_limit.quorum.crash.dlx=False.limit=5"};

// Lost publishes, lost confirms and a broker that is killed. Left out: graceful restarts, queues and messages
// that are not durable (no such parameters), and E4 and E6, where the moment of a write to the disk decides.
inline constexpr std::array<std::string_view, 9> kPublishingRows{"E1.publish_lost.classic",
                                                                 "E1.publish_lost.quorum",
                                                                 "E1p.window1.classic",
                                                                 "E1p.window5.classic",
                                                                 "E1p.window10.classic",
                                                                 "E1p.window1.quorum",
                                                                 "E3.restart.kill9.classic.mode2",
                                                                 "E3.restart.kill9.quorum.mode2",
                                                                 "E3.unacked_at_restart.kill9.quorum"};

inline constexpr std::array<std::string_view, 17> kTimingRows{"F1.publish_confirm.classic",
                                                              "F1.publish_confirm.quorum",
                                                              "F2.consume.classic.P1.h0ms.rtt100",
                                                              "F2.consume.classic.P1.h150ms.rtt100",
                                                              "F2.consume.classic.P3.h150ms.rtt100",
                                                              "F2.consume.classic.P10.h150ms.rtt100",
                                                              "F2.consume.classic.P100.h150ms.rtt100",
                                                              "F2.consume.classic.P10.h0ms.rtt100",
                                                              "F2.consume.classic.P100.h0ms.rtt100",
                                                              "F2.consume.quorum.P1.h0ms.rtt100",
                                                              "F2.consume.quorum.P1.h150ms.rtt100",
                                                              "F2.consume.quorum.P10.h150ms.rtt100",
                                                              "F3.concurrent.classic.P1.W1",
                                                              "F3.concurrent.classic.P10.W10",
                                                              "F3.concurrent.classic.P100.W100",
                                                              "F3.concurrent.quorum.P10.W10",
                                                              "F4.http_keepalive"};

// Two copies of one message at two consumers with one database. Left out, because the count was not decided
// by a rule: check_then_act without a constraint at 0 ms (642 of 1,000 doubled), the same at REPEATABLE READ
// (943) and 12 ms apart (4 of 200), which are races of a few tenths of a millisecond. Left out, because it
// cannot be stated: lock_account_row_first (no step locks a row) and block.* with a closed socket (one of two
// clients of a database dies; on the three-part board the database is the consumer's own and dies with both).
inline constexpr std::array<std::string_view, 8> kRaceRows{
    "G.check_then_act.onetx.WITHconstraint",
    "G.insert_first.on_conflict",
    "G.insert_first.plain",
    "G.insert_first.on_conflict.h10ms",
    "G.check_then_act.onetx.noconstraint.h10ms.off5ms",
    "G.check_then_act.onetx.noconstraint.h10ms.off8ms",
    "G.check_then_act.onetx.noconstraint.h10ms.off20ms",
    "G.block.select"};

// The consumer is killed at each boundary of its handler.
inline constexpr std::array<std::string_view, 11> kCrashWindowRows{
    "H.none.before_commit",
    "H.none.after_commit",
    "H.effect_then_dedup_separate.before_commit",
    "H.effect_then_dedup_separate.between",
    "H.dedup_then_effect_separate.between",
    "H.dedup_then_effect_separate.before_commit",
    "H.dedup_then_effect_separate.after_commit",
    "H.one_tx.before_commit",
    "H.one_tx.after_commit",
    "H.one_tx.after_ack",
    "H.ack_first_one_tx.before_commit"};

// A delivery that nobody acknowledges, with a timeout for that.
inline constexpr std::array<std::string_view, 13> kAckTimeoutRows{"B.classic_unlimited",
                                                                  "B.classic_p3",
                                                                  "B.quorum_p3",
                                                                  "B.classic_p3_start45",
                                                                  "B.classic_p3_start55",
                                                                  "B2.active_channel.classic.ack_every_5s",
                                                                  "B2.active_channel.classic.ack_every_25s",
                                                                  "B2.active_channel.quorum.ack_every_25s",
                                                                  "B2.late_ack_20s",
                                                                  "B2.timeout70",
                                                                  "B3.delivered_20s_after_consume",
                                                                  "B3.delivered_30s_after_consume",
                                                                  "B3.delivered_55s_after_consume"};

// Queues of a limited length. Left out: a quorum queue that rejects publishes without confirms, which
// accepts a whole burst.
inline constexpr std::array<std::string_view, 6> kLengthLimitRows{
    "C6.maxlen.quorum.reject-publish.confirms", "C6.maxlen.classic.drop-head.confirms",
    "C6.maxlen.classic.drop-head.noconfirms",   "C6.maxlen.classic.reject-publish.confirms",
    "C6.maxlen.quorum.drop-head.confirms",      "C6.maxlen.quorum.drop-head.noconfirms"};

// Three messages come back into a queue that is full by then.
inline constexpr std::array<std::string_view, 4> kFullWhenItReturnsRows{
    "C6.maxlen_requeue.classic.drop-head", "C6.maxlen_requeue.classic.reject-publish",
    "C6.maxlen_requeue.quorum.drop-head", "C6.maxlen_requeue.quorum.reject-publish"};

// Messages that nobody takes in time.
inline constexpr std::array<std::string_view, 2> kExpiredRows{"C5.ttl.quorum.dlx=False",
                                                              "C5.ttl.quorum.dlx=True"};

// What was sent counts as acknowledged.
inline constexpr std::array<std::string_view, 1> kAutomaticAckRows{"C7.autoack_crash.classic"};

// A client that sends no heartbeats while its handler runs.
inline constexpr std::array<std::string_view, 2> kBlockedHeartbeatRows{"X3.slow_handler.hb5.h8.dedupFalse",
                                                                       "X3.slow_handler.hb5.h20.dedupTrue"};

// A broker that is killed, or stopped, and what it has when it is up again. Left out: what was written to a
// disk a moment before, which is a race.
inline constexpr std::array<std::string_view, 12> kKilledRows{
    "E6.acks_vs_kill9.classic.delay0ms",
    "E3.restart.kill9.classic.mode1",
    "E3.restart.kill9.nondurable_queue",
    "E3.restart.graceful.quorum.mode1",
    "E4.kill9.classic.noconfirm.delay0ms.mode2.r0",
    "E4.kill9.classic.noconfirm.delay300ms.mode2.r0",
    "E4.kill9.classic.noconfirm.delay400ms.mode2.r1",
    "E4.kill9.classic.noconfirm.delay500ms.mode2.r1",
    "E4.kill9.classic.confirm.delay1000ms.mode2.r0",
    "E4.kill9.quorum.confirm.delay1000ms.mode2.r1",
    "E6.acks_vs_kill9.classic.delay1000ms",
    "E6.acks_vs_kill9.quorum.delay100ms"};

// A channel that is closed with some deliveries unacknowledged.
inline constexpr std::array<std::string_view, 4> kClosedChannelRows{
    "C8.cancel_then_close.classic", "C8.cancel_then_close.quorum", "A.quorum.kill_no_settle.P3x30",
    "E3.unacked_at_restart.graceful.quorum"};

}  // namespace ackboard::real_broker
