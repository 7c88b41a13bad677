#include "try/locations/thread_dumps.hpp"

#include "tests/support/catch.hpp"
#include "try/core/known_queues.hpp"

namespace ackboard::trial {
namespace {

const char* const kGoroutines =
    "goroutine 7 [IO wait]:\n"
    "internal/poll.runtime_pollWait(0x7f0000000200, 0x72)\n\t/go/src/runtime/netpoll.go:351 +0x85\n"
    "shop/billing.Audit()\n\t/app/billing/audit.go:9 +0x1\n\n"
    "goroutine 8 [IO wait]:\n"
    "internal/poll.runtime_pollWait(0x7f0000000400, 0x72)\n\t/go/src/runtime/netpoll.go:351 +0x85\n"
    "shopify/db.Exec()\n\t/mod/shopify/db/db.go:5 +0x1\n"
    "shop/billing.Book(...)\n\tshop/billing/billing.go:46\n"
    "main.work()\n\t/app/main.go:20 +0x1d fp=0x1 sp=0x2 pc=0x3\n"
    "created by main.main in goroutine 1\n\t/app/main.go:12 +0x1\n\n"
    "goroutine 9 [IO wait]:\n"
    "internal/poll.runtime_pollWait(0x7f0000000600, 0x72)\n\t/go/src/runtime/netpoll.go:351 +0x85\n"
    "net/http.(*persistConn).readLoop(0xc000100)\n\t/go/src/net/http/transport.go:1 +0x1\n\n"
    "goroutine 10 [select]:\n"
    "net/http.(*persistConn).roundTrip(0xc000100, 0x1)\n\t/go/src/net/http/transport.go:2 +0x1\n"
    "main.charge()\n\t/app/main.go:33 +0x1\n";

const char* const kJvmThreads =
    "\"relay\" #20 nid=0x10 runnable\n\tat shop.Relay.poll(Relay.java:8)\n\n"
    "\"listener\" #21 [17] nid=17 runnable\n"
    "\tat sun.nio.ch.Net.poll(java.base@21/Native Method)\n"
    "\tat java.net.Socket.read(java.base@21/Socket.java:966)\n"
    "\tat shop.Billing$1.book(Billing.java:24)\n"
    "\tat shop.Billing$$SpringCGLIB$$0.book(<generated>)\n\n"
    "\"sender\" #22 nid=18 runnable\n\tat org.apache.kafka.Sender.run(Sender.java:1)\n";

}  // namespace

TEST_CASE("the socket selects the goroutine that sent a request") {
  const CodeLocation book{{"billing/billing.go", 46}, {"/app/main.go", 20}};
  constexpr std::uint64_t kSocket = 0x7f0000000400;
  CHECK(sender_in_go_dump(kGoroutines, kSocket, "shop") == book);
  CHECK(sender_in_go_dump(kGoroutines, kSocket << 16U | 5U, "shop") == book);
  CHECK(sender_in_go_dump(kGoroutines, 0x7f0000000600, "shop") == CodeLocation{{"/app/main.go", 33}});
  CHECK(sender_in_go_dump(kGoroutines, 0, "shop").empty());
}

TEST_CASE("only the JVM thread that reads the socket gives a line") {
  const auto sender = [](int reader) {
    return sender_in_jvm_dump(
        kJvmThreads, [reader](int thread) { return thread == reader; },
        [](const JvmFrame& frame) { return frame.type.starts_with("shop/") ? frame.file : ""; });
  };
  CHECK(sender(16) == CodeLocation{{"shop/Relay.java", 8}});
  CHECK(sender(17) == CodeLocation{{"shop/Billing.java", 24}});
  CHECK(sender(18).empty());
  CHECK(sender(19).empty());
}

TEST_CASE("a client library is named only if the program has no other for that broker") {
  const std::string sarama = "dep\tgithub.com/IBM/sarama\tv1\n";
  CHECK(client_library_in(sarama + "dep\tgithub.com/rabbitmq/amqp091-go\tv1\n", "kafka") == "sarama");
  CHECK(client_library_in(sarama + "dep\tgithub.com/twmb/franz-go\tv1\n", "kafka").empty());
  CHECK(client_library_in(sarama, "queue").empty());
}

}  // namespace ackboard::trial
