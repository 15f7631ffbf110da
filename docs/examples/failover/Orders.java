// A publisher and a consumer that survive failovers, with the Java client.
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

public class Orders {
  static final String[] URLS = System.getenv("AMQP_URLS").split(",");
  static final int TIMEOUT_MS = 10_000;
  static final BlockingQueue<String> buffer = new ArrayBlockingQueue<>(10_000);

  interface Work {
    void run(Channel channel) throws Exception;
  }

  static void publish(Channel channel) throws Exception {
    var isReturned = new AtomicBoolean();
    channel.addReturnListener(message -> isReturned.set(true));
    channel.confirmSelect();
    while (true) {
      List<String> batch = buffer.stream().limit(100).toList();
      for (String order : batch) {
        var properties = MessageProperties.PERSISTENT_BASIC.builder().messageId(order).build();
        channel.basicPublish("", "orders", true, properties, order.getBytes(UTF_8));
      }
      if (!channel.waitForConfirms(TIMEOUT_MS)) throw new IOException("the broker nacked a message");
      if (isReturned.get()) throw new IOException("no queue took the message");
      // Only confirmed messages leave the buffer. The next connection republishes the others.
      batch.forEach(order -> buffer.remove());
      if (buffer.isEmpty()) Thread.sleep(50);
    }
  }

  static void consume(Channel channel) throws Exception {
    var end = new CompletableFuture<Exception>();
    channel.addShutdownListener(end::complete);
    channel.queueDeclare("orders", true, false, false, Map.of("x-queue-type", "quorum"));
    channel.basicQos(10);
    channel.basicConsume("orders", false, (tag, message) -> {
      System.out.println("processed " + new String(message.getBody(), UTF_8));
      channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
    }, tag -> end.complete(new IOException("the broker cancelled the consumer")));
    throw end.get();
  }

  /** After any failure, starts the work again on the next node. */
  static Void stayConnected(String name, Work work) throws InterruptedException {
    for (int node = 0; ; node = (node + 1) % URLS.length) {
      Connection connection = null;
      try {
        var factory = new ConnectionFactory();
        factory.setUri(URLS[node]);
        // Automatic recovery covers neither a missing confirm, a closed channel nor a cancelled consumer.
        factory.setAutomaticRecoveryEnabled(false);
        factory.setRequestedHeartbeat(10);
        factory.setConnectionTimeout(TIMEOUT_MS);
        factory.setChannelRpcTimeout(TIMEOUT_MS);
        connection = factory.newConnection(name);
        work.run(connection.createChannel());
      } catch (Exception error) {
        System.err.println(name + ": " + error);
      }
      // An unreachable node never answers, so wait only briefly for it.
      if (connection != null) connection.abort(1_000);
      Thread.sleep(1_000);
    }
  }

  public static void main(String[] arguments) throws InterruptedException {
    var threads = Executors.newCachedThreadPool();
    threads.submit(() -> stayConnected("shop", Orders::publish));
    threads.submit(() -> stayConnected("warehouse", Orders::consume));
    for (int number = 1; ; number++) {
      if (!buffer.offer("order-" + number)) System.err.println("the buffer is full");
      Thread.sleep(100);
    }
  }
}
