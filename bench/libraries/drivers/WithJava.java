// The Java client with its automatic recovery. `../messages/driver-process.ts` describes the settings and the output.
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DeliverCallback;
import com.rabbitmq.client.MessageProperties;
import java.util.Scanner;

public class WithJava {
  private static final long TURN_MS = 50;

  public static void main(String[] arguments) throws Exception {
    if (System.getenv("ROLE").equals("publish")) runPublisher(readNumber("CONFIRMS") == 1);
    else runConsumer(readNumber("AUTO_ACK") == 1);
    Thread.currentThread().join();
  }

  private static void runPublisher(boolean confirms) throws Exception {
    Channel channel = openChannel();
    if (confirms) channel.confirmSelect();
    long startMs = readStart();
    for (int id = 0; id < readNumber("MESSAGES"); id++) {
      sleepUntil(startMs + id * TURN_MS);
      try {
        byte[] body = String.format("#%-99d", id).getBytes();
        channel.basicPublish("", "work", MessageProperties.PERSISTENT_BASIC, body);
        System.out.println((!confirms || channel.waitForConfirms() ? "accepted #" : "failed #") + id);
      } catch (Exception error) {
        System.out.println("failed #" + id + " " + error.getClass().getSimpleName());
      }
    }
  }

  private static void runConsumer(boolean isAutoAck) throws Exception {
    // Loads the library's classes before the start.
    openChannel().getConnection().close();
    sleepUntil(readStart());
    Channel channel = openChannel();
    DeliverCallback receive = (tag, delivery) -> {
      try {
        Thread.sleep(readNumber("HANDLER_MS"));
        System.out.println("processed " + new String(delivery.getBody()));
        if (!isAutoAck) channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
      } catch (Exception error) {
        System.out.println("note " + error.getClass().getSimpleName());
      }
    };
    if (!isAutoAck) channel.basicQos(readNumber("PREFETCH"));
    channel.basicConsume("work", isAutoAck, receive, tag -> System.out.println("note cancelled"));
  }

  private static Channel openChannel() throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setHost(System.getenv("HOST"));
    factory.setPort(readNumber("PORT"));
    factory.setVirtualHost(System.getenv("VHOST"));
    return factory.newConnection().createChannel();
  }

  private static long readStart() {
    System.out.println("ready");
    return new Scanner(System.in).nextLong();
  }

  private static void sleepUntil(long timeMs) throws InterruptedException {
    Thread.sleep(Math.max(0, timeMs - System.currentTimeMillis()));
  }

  private static int readNumber(String name) {
    return Integer.parseInt(System.getenv(name));
  }
}
