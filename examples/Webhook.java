// A webhook endpoint in plain Java. It sends an idempotency key, so a redelivery does not charge again.
//
//   ackboard try --webhook /webhook -- java examples/Webhook.java
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

public class Webhook {
    static final HttpClient CLIENT = HttpClient.newHttpClient();
    static final Pattern ORDER = Pattern.compile("\"order_id\": *\"([^\"]+)\"");

    static boolean charge(String order) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(System.getenv("PAYMENTS_URL") + "/v1/charges"))
                .header("Idempotency-Key", "charge-" + order)
                .POST(HttpRequest.BodyPublishers.ofString("{\"order\": \"" + order + "\", \"amount\": 999}"))
                .build();
        return CLIENT.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    }

    static void handle(HttpExchange exchange) throws IOException {
        int status = 500; // a failure causes a redelivery
        try {
            String event = new String(exchange.getRequestBody().readAllBytes());
            Matcher order = ORDER.matcher(event);
            if (!event.contains("\"payment_intent.succeeded\"")) status = 200; // another type of event
            else if (order.find() && charge(order.group(1))) status = 200;
        } catch (IOException | InterruptedException error) {
            System.err.println("not charged: " + error.getMessage());
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
        server.createContext("/webhook", Webhook::handle);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }
}
