/** The same careless program for each client library, and the edits that make it safe. */
export interface SampleProgram {
  readonly file: string;
  readonly lines: readonly string[];
  /** For each mistake, the line that shows it and the text that the advice replaces. */
  readonly mistakes: Readonly<Record<string, readonly [line: number, wrong: string, right: string]>>;
}

export const PROGRAMS: readonly SampleProgram[] = [
  {
    file: 'mill.js',
    lines: [
      "const amqp = require('amqplib');",
      "const QUEUE = 'sacks';",
      'const channel = await (await amqp.connect(url)).createChannel();',
      'await channel.assertQueue(QUEUE);',
      "await channel.assertQueue('chaff', { durable: false });",
      'channel.sendToQueue(QUEUE, body, { priority: 1 });',
      'channel.prefetch(5); channel.consume(QUEUE, (message) => channel.ack(message), { noAck: true });',
    ],
    mistakes: {
      non_durable_queue: [5, 'durable: false', 'durable: true'],
      transient_messages: [6, 'priority: 1', 'persistent: true'],
      no_confirms: [6, 'createChannel', 'createConfirmChannel'],
      auto_ack: [7, 'noAck: true', 'noAck: false'],
    },
  },
  {
    file: 'mill.py',
    lines: [
      'import pika',
      'channel = pika.BlockingConnection().channel()',
      "channel.queue_declare('sacks', durable=True)",
      "channel.queue_declare(queue='chaff')",
      "channel.basic_publish('', 'sacks', body, pika.BasicProperties(priority=1))",
      'channel.basic_qos(prefetch_count=5)',
      "channel.basic_consume('sacks', lambda c, m, p, b: c.basic_ack(m.delivery_tag), auto_ack=True)",
    ],
    mistakes: {
      non_durable_queue: [4, "queue='chaff'", "queue='chaff', durable=True"],
      transient_messages: [5, 'priority=1', 'delivery_mode=pika.DeliveryMode.Persistent'],
      no_confirms: [5, '.channel()', '.channel(); channel.confirm_delivery()'],
      auto_ack: [7, 'auto_ack=True', 'auto_ack=False'],
    },
  },
  {
    file: 'Mill.java',
    lines: [
      'import com.rabbitmq.client.*;',
      'class Mill { void run() { Channel channel = connection.createChannel();',
      '  channel.queueDeclare("sacks", true, false, false, null);',
      '  channel.queueDeclare("chaff", false, false, false, null);',
      '  channel.basicPublish("", "sacks", new AMQP.BasicProperties.Builder().priority(1).build(), body);',
      '  channel.basicQos(5);',
      '  channel.basicConsume("sacks", true, (tag, delivery) -> channel.basicAck(1, false), tag -> {}); } }',
    ],
    mistakes: {
      non_durable_queue: [4, '"chaff", false', '"chaff", true'],
      transient_messages: [5, 'priority(1)', 'deliveryMode(2)'],
      no_confirms: [5, 'createChannel();', 'createChannel(); channel.confirmSelect();'],
      auto_ack: [7, 'basicConsume("sacks", true', 'basicConsume("sacks", false'],
    },
  },
  {
    file: 'Mill.cs',
    lines: [
      'using RabbitMQ.Client;',
      'var channel = connection.CreateModel(); var properties = channel.CreateBasicProperties();',
      'channel.QueueDeclare("sacks", true, false, false, null); properties.Priority = 1;',
      'channel.QueueDeclare(queue: "chaff", exclusive: false, durable: false, autoDelete: false);',
      'channel.BasicPublish(exchange: "", routingKey: "sacks", basicProperties: properties, body: body);',
      'channel.BasicQos(0, 5, false); consumer.Received += (_, e) => channel.BasicAck(e.DeliveryTag, false);',
      'channel.BasicConsume(queue: "sacks", autoAck: true, consumer: consumer);',
    ],
    mistakes: {
      non_durable_queue: [4, 'durable: false', 'durable: true'],
      transient_messages: [5, 'Priority = 1', 'Persistent = true'],
      no_confirms: [5, 'CreateModel();', 'CreateModel(); channel.ConfirmSelect();'],
      auto_ack: [7, 'autoAck: true', 'autoAck: false'],
    },
  },
  {
    file: 'mill.go',
    lines: [
      'package mill; import amqp "github.com/rabbitmq/amqp091-go"',
      'func run() { channel, _ := connection.Channel()',
      '  sacks, _ := channel.QueueDeclare("sacks", true, false, false, false, nil)',
      '  channel.QueueDeclare("chaff", false, false, false, false, nil)',
      '  channel.Publish("", sacks.Name, false, false, amqp.Publishing{Priority: 1})',
      '  channel.Qos(5, 0, false); delivery.Ack(false)',
      '  channel.Consume(sacks.Name, "", true, false, false, false, nil) }',
    ],
    mistakes: {
      non_durable_queue: [4, '"chaff", false', '"chaff", true'],
      transient_messages: [5, 'Priority: 1', 'DeliveryMode: amqp.Persistent'],
      no_confirms: [5, '.Channel()', '.Channel(); channel.Confirm(false)'],
      auto_ack: [7, '"", true', '"", false'],
    },
  },
];
