/** The calls of each client library, with its own parameter names and its documented defaults. */
import type { Grammar } from './grammars.ts';

export type CallRole = 'declare' | 'exchange' | 'bind' | 'publish' | 'consume' | 'prefetch' | 'reject';

/** What a value means, whatever the library calls it. */
export type Meaning = keyof typeof SPELLINGS;

/** Compared without case and underscores. */
export const SPELLINGS = {
  queue: ['queue'],
  passive: ['passive'],
  durable: ['durable'],
  exclusive: ['exclusive'],
  autoDelete: ['autodelete'],
  arguments: ['arguments'],
  exchange: ['exchange'],
  exchangeType: ['type', 'exchangetype'],
  routingKey: ['routingkey'],
  properties: ['properties', 'basicproperties'],
  options: ['options'],
  persistent: ['persistent', 'setpersistent'],
  deliveryMode: ['deliverymode'],
  replyTo: ['replyto', 'setreplyto'],
  expiration: ['expiration', 'setexpiration'],
  autoAck: ['autoack', 'noack'],
  prefetch: ['prefetchcount'],
  requeue: ['requeue'],
  global: ['global', 'globalqos'],
} as const;

export interface CallShape {
  readonly role: CallRole;
  readonly names: readonly string[];
  /** The positional parameters, separated by spaces. */
  readonly parameters: string;
  /** The fewest and the most arguments of this overload. */
  readonly arity: readonly [least: number, most: number];
  /** Other libraries have a method of this name, so its receiver has to be a channel. */
  readonly isAmbiguous?: true;
  /** It consumes a single message. */
  readonly polls?: true;
}

export type AdviceTopic =
  | 'durable'
  | 'autoDelete'
  | 'persistent'
  | 'confirms'
  | 'autoAck'
  | 'prefetch'
  | 'acknowledges';

export interface ClientLibrary {
  readonly name: string;
  /** What a scenario writes under `client`. */
  readonly client: string;
  readonly grammars: readonly Grammar[];
  /** Matches an import of it, or its name in a manifest. */
  readonly module: RegExp;
  /** Libraries that share its method names, or change its defaults. Nothing is inferred if one of them is in use. */
  readonly lookalikes?: RegExp;
  /** Code that may turn off its automatic recovery. Absent if it has none by default. */
  readonly recoveryOptOut?: RegExp;
  readonly calls: readonly CallShape[];
  /** Names of a last argument that any call may have, and that does not count for its overload. */
  readonly extraArgument?: RegExp;
  readonly defaults: Readonly<Partial<Record<Meaning, boolean | string>>>;
  /** The keys that it reads from an object of options, if it silently ignores any other spelling of them. */
  readonly optionKeys?: readonly string[];
  /** Options of a declaration that stand for queue arguments. */
  readonly argumentOptions?: Readonly<Record<string, string>>;
  /**
   * The methods that open a channel, enable confirms or transactions, and settle a delivery. The usual one is first.
   */
  readonly opens: readonly string[];
  readonly confirms: readonly string[];
  readonly settles: readonly string[];
  /** Must hold for every package and API that `module` matches. */
  readonly advice: Readonly<Record<AdviceTopic, string>>;
  /** Replaces it in a file that has one of these identifiers, which only another generation of the library has. */
  readonly otherGeneration?: {
    readonly identifiers: readonly string[];
    readonly advice: Readonly<Partial<Record<AdviceTopic, string>>>;
  };
}

function call(role: CallRole, names: string, parameters: string, least?: number, most?: number): CallShape {
  const count = parameters.split(' ').filter(Boolean).length;
  return { role, names: names.split(' '), parameters, arity: [least ?? count, most ?? count] };
}

export const CLIENT_LIBRARIES: readonly ClientLibrary[] = [
  {
    name: 'amqplib',
    client: 'amqplib',
    grammars: ['typescript', 'tsx'],
    module: /\bamqplib\b/,
    lookalikes: /amqp-connection-manager|@golevelup\/nestjs-rabbitmq|\brascal\b/,
    calls: [
      call('declare', 'assertQueue', 'queue options callback', 0),
      call('exchange', 'assertExchange', 'exchange type', 2, 4),
      call('bind', 'bindQueue', 'queue exchange routingKey', 2, 5),
      call('publish', 'sendToQueue', 'routingKey content options callback', 2),
      { ...call('publish', 'publish', 'exchange routingKey content options callback', 3), isAmbiguous: true },
      { ...call('consume', 'consume', 'queue handler options callback', 2), isAmbiguous: true },
      // With one argument, it cannot be told from the lookup in a map of channels.
      { ...call('consume', 'get', 'queue options callback', 2), isAmbiguous: true, polls: true },
      { ...call('prefetch', 'prefetch qos', 'prefetchCount global', 1), isAmbiguous: true },
      call('reject', 'nack', 'message allUpTo requeue', 1),
      call('reject', 'nackAll', 'requeue', 0),
      { ...call('reject', 'reject', 'message requeue', 1), isAmbiguous: true },
    ],
    defaults: { queue: '', exchange: '', durable: true, exclusive: false, autoDelete: false, autoAck: false },
    optionKeys:
      'durable exclusive autoDelete arguments persistent deliveryMode replyTo expiration noAck'.split(' '),
    argumentOptions: {
      messageTtl: 'x-message-ttl',
      expires: 'x-expires',
      deadLetterExchange: 'x-dead-letter-exchange',
      deadLetterRoutingKey: 'x-dead-letter-routing-key',
      maxLength: 'x-max-length',
      maxPriority: 'x-max-priority',
      overflow: 'x-overflow',
    },
    opens: ['createChannel'],
    confirms: ['createConfirmChannel'],
    settles: ['ack', 'ackAll', 'nack', 'nackAll', 'reject'],
    advice: {
      durable: 'pass { durable: true } to assertQueue',
      autoDelete: 'pass { durable: true, autoDelete: false } to assertQueue',
      persistent: 'pass { persistent: true } to sendToQueue or publish',
      confirms: 'open the channel with createConfirmChannel, and let waitForConfirms finish after publishing',
      autoAck: 'pass { noAck: false } to consume, and call channel.ack(message) after the work',
      prefetch: 'call channel.prefetch(10) before consume',
      acknowledges: 'call channel.ack(message) after the work',
    },
  },
  {
    name: 'pika',
    client: 'pika',
    grammars: ['python'],
    module: /(?<![\w-])pika\b/,
    lookalikes: /\b(?:aioamqp|aiormq|librabbitmq|(?:import|from) amqp)\b/,
    calls: [
      call('declare', 'queue_declare', 'queue passive durable exclusive auto_delete arguments callback', 0),
      call('exchange', 'exchange_declare', 'exchange exchange_type', 1, 8),
      call('bind', 'queue_bind', 'queue exchange routing_key', 2, 5),
      call('publish', 'basic_publish', 'exchange routing_key body properties mandatory', 3),
      call(
        'consume',
        'basic_consume',
        'queue on_message_callback auto_ack exclusive consumer_tag arguments',
        1,
      ),
      { ...call('consume', 'consume', 'queue auto_ack exclusive arguments timeout', 1), isAmbiguous: true },
      { ...call('consume', 'basic_get', 'queue auto_ack', 1, 3), polls: true },
      call('prefetch', 'basic_qos', 'prefetch_size prefetch_count global_qos callback', 1),
      call('reject', 'basic_nack', 'delivery_tag multiple requeue', 0),
      call('reject', 'basic_reject', 'delivery_tag requeue', 0),
    ],
    defaults: {
      queue: '',
      exchangeType: 'direct',
      durable: false,
      exclusive: false,
      autoDelete: false,
      autoAck: false,
    },
    opens: ['channel'],
    confirms: ['confirm_delivery', 'tx_select'],
    settles: ['basic_ack', 'basic_nack', 'basic_reject'],
    advice: {
      durable: 'pass durable=True to queue_declare',
      autoDelete: 'pass durable=True, auto_delete=False to queue_declare',
      persistent: 'pass properties=pika.BasicProperties(delivery_mode=2) to basic_publish',
      confirms: 'call channel.confirm_delivery(), and publish a message again if it is not confirmed',
      autoAck:
        'leave auto_ack off (no_ack before pika 1.0), and call channel.basic_ack(method.delivery_tag) after the work',
      prefetch: 'call channel.basic_qos(prefetch_count=10) before consuming',
      acknowledges: 'call channel.basic_ack(method.delivery_tag) after the work',
    },
  },
  {
    name: 'the Java client',
    client: 'java',
    recoveryOptOut: /\bsetAutomaticRecoveryEnabled\((?!\s*true\b)/,
    grammars: ['java'],
    module: /\bcom\.rabbitmq\b/,
    lookalikes: /\bio\.vertx\.rabbitmq\b/,
    calls: [
      call('declare', 'queueDeclare', ''),
      call('declare', 'queueDeclare queueDeclareNoWait', 'queue durable exclusive autoDelete arguments'),
      call('exchange', 'exchangeDeclare', 'exchange type', 2, 6),
      call('bind', 'queueBind', 'queue exchange routingKey', 3, 4),
      call('publish', 'basicPublish', 'exchange routingKey properties body'),
      call('publish', 'basicPublish', 'exchange routingKey mandatory properties body'),
      call('publish', 'basicPublish', 'exchange routingKey mandatory immediate properties body'),
      call('consume', 'basicConsume', 'queue callback'),
      call('consume', 'basicConsume', 'queue autoAck', 3, 9),
      { ...call('consume', 'basicGet', 'queue autoAck'), polls: true },
      call('prefetch', 'basicQos', 'prefetchCount global', 1),
      call('prefetch', 'basicQos', 'prefetchSize prefetchCount global'),
      call('reject', 'basicNack', 'deliveryTag multiple requeue'),
      call('reject', 'basicReject', 'deliveryTag requeue'),
    ],
    defaults: { queue: '', autoAck: false },
    opens: ['createChannel'],
    // Spring and Reactor enable confirms on the channels that they hand out.
    confirms: ['confirmSelect', 'txSelect', 'RabbitTemplate', 'ChannelPool'],
    settles: ['basicAck', 'basicNack', 'basicReject'],
    advice: {
      durable: 'call queueDeclare(name, true, false, false, arguments)',
      autoDelete: 'call queueDeclare(name, true, false, false, arguments)',
      persistent: 'pass MessageProperties.PERSISTENT_BASIC, or deliveryMode(2), to basicPublish',
      confirms: 'call channel.confirmSelect(), and channel.waitForConfirmsOrDie(timeout) after publishing',
      autoAck:
        'pass false as autoAck to basicConsume, and call channel.basicAck(deliveryTag, false) after the work',
      prefetch: 'call channel.basicQos(10) before basicConsume',
      acknowledges: 'call channel.basicAck(deliveryTag, false) after the work',
    },
  },
  {
    name: 'the .NET client',
    client: 'dotnet',
    recoveryOptOut: /\bAutomaticRecoveryEnabled\s*=(?!\s*true\b)/,
    grammars: ['csharp'],
    module: /\bRabbitMQ\.Client\b/,
    extraArgument: /token$|^_?ct$|cancel|^default$/i,
    calls: [
      call('declare', 'QueueDeclare QueueDeclareAsync', 'queue durable exclusive autoDelete arguments', 0, 8),
      call('exchange', 'ExchangeDeclare ExchangeDeclareAsync', 'exchange type', 2, 8),
      call('bind', 'QueueBind QueueBindAsync', 'queue exchange routingKey', 3, 6),
      call('publish', 'BasicPublish', 'exchange routingKey basicProperties body', 3),
      call('publish', 'BasicPublishAsync', 'exchange routingKey mandatory body', 3),
      call(
        'publish',
        'BasicPublish BasicPublishAsync',
        'exchange routingKey mandatory basicProperties body',
        5,
        6,
      ),
      call('consume', 'BasicConsume BasicConsumeAsync', 'queue autoAck', 2, 8),
      { ...call('consume', 'BasicGet BasicGetAsync', 'queue autoAck', 2, 3), polls: true },
      call('prefetch', 'BasicQos BasicQosAsync', 'prefetchSize prefetchCount global', 3, 4),
      call('reject', 'BasicNack BasicNackAsync', 'deliveryTag multiple requeue'),
      call('reject', 'BasicReject BasicRejectAsync', 'deliveryTag requeue'),
    ],
    defaults: { queue: '', durable: false, exclusive: true, autoDelete: true },
    opens: ['CreateModel', 'CreateChannelAsync'],
    confirms: [
      'ConfirmSelect',
      'ConfirmSelectAsync',
      'TxSelect',
      'TxSelectAsync',
      'CreateChannelOptions',
      'publisherConfirmationsEnabled',
    ],
    settles: ['BasicAck', 'BasicNack', 'BasicReject', 'BasicAckAsync', 'BasicNackAsync', 'BasicRejectAsync'],
    advice: {
      durable: 'pass durable: true to QueueDeclare',
      autoDelete: 'pass durable: true, autoDelete: false to QueueDeclare',
      persistent: 'publish with basic properties whose Persistent is true',
      confirms: 'call ConfirmSelect(), and WaitForConfirmsOrDie(timeout) after publishing',
      autoAck: 'pass autoAck: false to BasicConsume, and call BasicAck after the work',
      prefetch: 'call BasicQos(0, 10, false) before BasicConsume',
      acknowledges: 'call BasicAck after the work',
    },
    otherGeneration: {
      identifiers: ['QueueDeclareAsync', 'BasicPublishAsync', 'BasicConsumeAsync'],
      advice: {
        durable: 'pass durable: true to QueueDeclareAsync',
        autoDelete: 'pass durable: true, autoDelete: false to QueueDeclareAsync',
        confirms:
          'call CreateChannelAsync(new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true))',
        autoAck: 'pass autoAck: false to BasicConsumeAsync, and call BasicAckAsync after the work',
        prefetch: 'call BasicQosAsync(0, 10, false) before BasicConsumeAsync',
        acknowledges: 'call BasicAckAsync after the work',
      },
    },
  },
  {
    name: 'the Go client',
    client: 'go',
    grammars: ['go'],
    module: /rabbitmq\/amqp091-go|streadway\/amqp/,
    lookalikes: /wagslane\/go-rabbitmq/,
    calls: [
      call('exchange', 'ExchangeDeclare', 'exchange type', 7, 7),
      call('bind', 'QueueBind', 'queue routingKey exchange noWait arguments'),
      call('declare', 'QueueDeclare', 'queue durable autoDelete exclusive noWait arguments'),
      call(
        'publish',
        'Publish PublishWithDeferredConfirm',
        'exchange routingKey mandatory immediate properties',
      ),
      call(
        'publish',
        'PublishWithContext PublishWithDeferredConfirmWithContext',
        'context exchange routingKey mandatory immediate properties',
      ),
      call('consume', 'Consume', 'queue consumer autoAck exclusive noLocal noWait arguments'),
      call(
        'consume',
        'ConsumeWithContext',
        'context queue consumer autoAck exclusive noLocal noWait arguments',
      ),
      { ...call('consume', 'Get', 'queue autoAck'), isAmbiguous: true, polls: true },
      call('prefetch', 'Qos', 'prefetchCount prefetchSize global'),
      // Those of a delivery, and those of a channel.
      call('reject', 'Nack', 'multiple requeue'),
      call('reject', 'Reject', 'requeue'),
      call('reject', 'Nack', 'tag multiple requeue'),
      call('reject', 'Reject', 'tag requeue'),
    ],
    defaults: {},
    opens: ['Channel'],
    confirms: ['Confirm', 'TxCommit'],
    settles: ['Ack', 'Nack', 'Reject'],
    advice: {
      durable: 'pass true as the second argument of QueueDeclare',
      autoDelete: 'call QueueDeclare(name, true, false, false, false, args)',
      persistent: 'set DeliveryMode: amqp.Persistent in amqp.Publishing',
      confirms: 'call channel.Confirm(false), and wait for each confirmation from channel.NotifyPublish',
      autoAck: 'pass false as autoAck to Consume, and call delivery.Ack(false) after the work',
      prefetch: 'call channel.Qos(10, 0, false) before Consume',
      acknowledges: 'call delivery.Ack(false) after the work',
    },
  },
];

/** Clients and frameworks whose use is reported as not read, by a name that their imports contain. */
export const UNREAD_LIBRARIES: ReadonlyMap<string, RegExp> = new Map([
  ['aio-pika', /\baio_pika\b/],
  ['Kombu', /\b(?:from|import) kombu\b/],
  ['AMQPStorm', /\bamqpstorm\b/],
  ['FastStream', /\bfaststream\.rabbit\b/],
  ['php-amqplib', /\bPhpAmqpLib\b/],
  ['Bunny', /\bBunny\.new\b/],
  ['lapin', /\buse lapin\b/],
  ['EasyNetQ', /\busing EasyNetQ\b/],
  ['gocelery', /\bgocelery\.NewAMQP/],
  ['go-rabbitmq', /wagslane\/go-rabbitmq/],
  ...['amqp-connection-manager', 'rabbitmq-client', '@cloudamqp/amqp-client', 'rascal'].map(
    (name) => [name, new RegExp(`\\b(?:from|require\\(|import\\()\\s*['"]${name}['"]`)] as const,
  ),
]);
