/**
 * What each client library and framework does with messages when something goes wrong (CLI-29). Every row answers every
 * question itself, with its evidence, so that a new client cannot inherit an answer that nobody has checked.
 */
import { SECOND_US } from '../../time.ts';
import type { MessageHandling } from './handling-questions.ts';

/** The values of `client`, and the libraries of the other protocols. */
export type HandlingClient =
  | 'default'
  | 'amqplib'
  | 'java'
  | 'spring'
  | 'spring-3'
  | 'dotnet'
  | 'dotnet-7.0'
  | 'pika'
  | 'aio-pika'
  | 'bunny'
  | 'go'
  | 'spring-boot'
  | 'spring-cloud-stream'
  | 'celery'
  | 'masstransit'
  | 'nestjs'
  | 'golevelup'
  | 'symfony'
  | 'mqtt.js'
  | 'stompit'
  | 'rhea';

/**
 * What a library has not written to its socket if its process exits right after a publish (CLI-35). `last_turn`: all
 * that the application published since it last yielded to its event loop. Other libraries have not been recorded.
 */
export const UNWRITTEN_AT_EXIT: Readonly<Partial<Record<HandlingClient, 'nothing' | 'last_turn'>>> = {
  default: 'last_turn',
  amqplib: 'last_turn',
  pika: 'nothing',
  bunny: 'nothing',
};

function recorded<const Answer extends object>(answer: Answer, situation: string) {
  return { ...answer, basis: 'recorded', situation } as const;
}

function read<const Answer extends object>(answer: Answer, place: string) {
  return { ...answer, basis: 'source', place } as const;
}

function assumed<const Answer extends object>(answer: Answer) {
  return { ...answer, basis: 'application' } as const;
}

/** `blockSize` is that of version 5.0. Version 5.25 takes 256 deliveries at a time, and so can lose up to 240 fewer. */
const JAVA_DISPATCHER = { kind: 'handled_for_a_time', graceUs: 10 * SECOND_US, blockSize: 16 } as const;

/** Spring AMQP, which Spring Boot and Spring Cloud Stream only configure. */
const SPRING_AMQP: MessageHandling = {
  prefetched: read({ kind: 'dropped' }, 'BlockingQueueConsumer.nextMessage'),
  autoAcked: read({ kind: 'dropped' }, 'BlockingQueueConsumer.nextMessage'),
  running: read({ kind: 'finishes_first' }, 'SimpleMessageListenerContainer.killOrRestart'),
  nacked: read({ kind: 'fails' }, 'PublisherCallbackChannelImpl.processAck'),
  unconfirmed: read({ kind: 'fails' }, 'PublisherCallbackChannelImpl.generateNacksForPendingAcks'),
  disconnected: read({ kind: 'connects' }, 'CachingConnectionFactory.createConnection'),
  fullBuffer: read({ kind: 'waits' }, 'Java client SocketFrameHandler.writeFrame'),
  reading: read({ kind: 'always' }, 'Java client AMQConnection.MainLoop'),
};

/** Version 7 of the .NET client. */
const DOTNET: MessageHandling = {
  prefetched: read({ kind: 'handled' }, 'AsyncConsumerDispatcher.ProcessChannelAsync'),
  autoAcked: read({ kind: 'handled' }, 'AsyncConsumerDispatcher.ProcessChannelAsync'),
  running: read({ kind: 'finishes' }, 'AsyncConsumerDispatcher.ProcessChannelAsync'),
  nacked: read({ kind: 'fails' }, 'Channel.HandleNack'),
  unconfirmed: read({ kind: 'fails' }, 'Channel.OnChannelShutdownAsync'),
  disconnected: read({ kind: 'fails' }, 'Channel.BasicPublishAsync'),
  fullBuffer: read({ kind: 'waits' }, 'SocketFrameHandler'),
  reading: read({ kind: 'always' }, 'Connection.MainLoop'),
};

export const MESSAGE_HANDLING: Readonly<Record<HandlingClient, MessageHandling>> = {
  default: {
    prefetched: assumed({ kind: 'dropped' }),
    autoAcked: assumed({ kind: 'handled' }),
    running: assumed({ kind: 'finishes' }),
    nacked: assumed({ kind: 'fails' }),
    unconfirmed: assumed({ kind: 'fails' }),
    disconnected: assumed({ kind: 'fails' }),
    fullBuffer: assumed({ kind: 'waits' }),
    reading: assumed({ kind: 'always' }),
  },
  amqplib: {
    prefetched: recorded({ kind: 'handled' }, 'closed-with-prefetch'),
    autoAcked: recorded({ kind: 'handled_if_received' }, 'restart-with-auto-ack'),
    running: recorded({ kind: 'finishes' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'fails' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'fails' }, 'closed-with-confirms'),
    // `publish` returns false, and the application waits for `drain` or lets the stream grow.
    fullBuffer: assumed({ kind: 'waits' }),
    reading: recorded({ kind: 'always' }, 'closed-without-confirms'),
  },
  java: {
    prefetched: recorded(JAVA_DISPATCHER, 'closed-with-prefetch'),
    autoAcked: recorded(JAVA_DISPATCHER, 'closed-with-auto-ack'),
    running: recorded({ kind: 'finishes' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'fails' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'fails' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'waits' }, 'SocketFrameHandler.writeFrame'),
    reading: recorded({ kind: 'always' }, 'closed-without-confirms'),
  },
  spring: SPRING_AMQP,
  'spring-3': SPRING_AMQP,
  'spring-boot': SPRING_AMQP,
  'spring-cloud-stream': SPRING_AMQP,
  dotnet: DOTNET,
  'dotnet-7.0': DOTNET,
  pika: {
    // Each acknowledgement polls the socket, and raises if the channel has ended.
    prefetched: recorded({ kind: 'dropped' }, 'closed-with-prefetch'),
    autoAcked: recorded({ kind: 'last_read_dropped', readBytes: 102_400 }, 'closed-with-auto-ack'),
    running: recorded({ kind: 'finishes' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'fails' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'fails' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'waits' }, 'BlockingConnection._flush_output'),
    reading: recorded({ kind: 'when_publishing' }, 'closed-without-confirms'),
  },
  'aio-pika': {
    prefetched: recorded({ kind: 'dropped' }, 'closed-with-prefetch'),
    autoAcked: recorded({ kind: 'dropped' }, 'closed-with-auto-ack'),
    running: recorded({ kind: 'cancelled' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'fails' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'fails' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'waits' }, 'aiormq Channel.basic_publish'),
    reading: recorded({ kind: 'always' }, 'closed-without-confirms'),
  },
  bunny: {
    prefetched: recorded({ kind: 'dropped' }, 'closed-with-prefetch'),
    autoAcked: recorded({ kind: 'dropped' }, 'closed-with-auto-ack'),
    running: recorded({ kind: 'cancelled' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'times_out', timeoutUs: 15 * SECOND_US }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'fails' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'waits' }, 'Transport#write'),
    reading: recorded({ kind: 'always' }, 'closed-without-confirms'),
  },
  go: {
    prefetched: recorded({ kind: 'dropped' }, 'closed-with-prefetch'),
    autoAcked: recorded({ kind: 'dropped' }, 'closed-with-auto-ack'),
    running: recorded({ kind: 'finishes' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'fails' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'fails' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'waits' }, 'Connection.send'),
    reading: recorded({ kind: 'always' }, 'closed-without-confirms'),
  },
  celery: {
    prefetched: recorded({ kind: 'dropped' }, 'closed-with-prefetch'),
    autoAcked: assumed({ kind: 'handled' }),
    running: recorded({ kind: 'finishes_first' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'republished' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'connects' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'waits' }, 'py-amqp _AbstractTransport.write'),
    reading: recorded({ kind: 'when_publishing' }, 'closed-without-confirms'),
  },
  masstransit: {
    prefetched: read({ kind: 'dropped' }, 'RabbitMqBasicConsumer.HandleBasicDeliver'),
    autoAcked: read({ kind: 'dropped' }, 'RabbitMqBasicConsumer.HandleBasicDeliver'),
    running: read({ kind: 'cancelled' }, 'RabbitMqBasicConsumer.HandleModelShutdown'),
    nacked: read({ kind: 'fails' }, 'the retry policy of RabbitMqHostConfiguration'),
    unconfirmed: read({ kind: 'republished' }, 'the retry policy of RabbitMqHostConfiguration'),
    disconnected: read({ kind: 'buffered' }, 'the retry policy of RabbitMqHostConfiguration'),
    fullBuffer: read({ kind: 'waits' }, '.NET client SocketFrameHandler'),
    reading: read({ kind: 'always' }, '.NET client Connection.MainLoop'),
  },
  nestjs: {
    prefetched: recorded({ kind: 'handled' }, 'closed-with-prefetch'),
    autoAcked: recorded({ kind: 'handled' }, 'closed-with-auto-ack'),
    running: recorded({ kind: 'finishes_first' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'fails' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'fails' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'buffered' }, 'amqp-connection-manager ChannelWrapper._publishQueuedMessages'),
    reading: recorded({ kind: 'always' }, 'closed-with-confirms'),
  },
  golevelup: {
    prefetched: recorded({ kind: 'handled' }, 'closed-with-prefetch'),
    autoAcked: assumed({ kind: 'handled' }),
    running: recorded({ kind: 'finishes_first' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'fails' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'buffered' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'buffered' }, 'amqp-connection-manager ChannelWrapper._publishQueuedMessages'),
    reading: recorded({ kind: 'always' }, 'closed-with-confirms'),
  },
  symfony: {
    // A worker polls for one message at a time, so it has no buffer.
    prefetched: recorded({ kind: 'dropped' }, 'closed-with-prefetch'),
    autoAcked: assumed({ kind: 'handled' }),
    running: recorded({ kind: 'finishes_first' }, 'closed-with-prefetch'),
    nacked: recorded({ kind: 'fails' }, 'nacked'),
    unconfirmed: recorded({ kind: 'fails' }, 'reset-with-confirms'),
    disconnected: recorded({ kind: 'connects' }, 'closed-with-confirms'),
    fullBuffer: read({ kind: 'waits' }, 'rabbitmq-c amqp_try_send'),
    reading: recorded({ kind: 'for_replies' }, 'closed-without-confirms'),
  },
  // The next three hand each delivery to the application at once, so the buffer is the application's.
  'mqtt.js': {
    prefetched: assumed({ kind: 'dropped' }),
    autoAcked: assumed({ kind: 'handled' }),
    running: assumed({ kind: 'finishes' }),
    nacked: assumed({ kind: 'fails' }),
    unconfirmed: recorded({ kind: 'republished' }, 'MJ-3'),
    disconnected: recorded({ kind: 'buffered' }, 'MJ-3'),
    fullBuffer: assumed({ kind: 'buffered' }),
    reading: assumed({ kind: 'always' }),
  },
  stompit: {
    prefetched: assumed({ kind: 'dropped' }),
    autoAcked: assumed({ kind: 'handled' }),
    running: assumed({ kind: 'finishes' }),
    nacked: assumed({ kind: 'fails' }),
    unconfirmed: assumed({ kind: 'fails' }),
    disconnected: assumed({ kind: 'fails' }),
    fullBuffer: assumed({ kind: 'waits' }),
    reading: assumed({ kind: 'always' }),
  },
  rhea: {
    prefetched: assumed({ kind: 'dropped' }),
    autoAcked: assumed({ kind: 'handled' }),
    running: assumed({ kind: 'finishes' }),
    nacked: assumed({ kind: 'fails' }),
    unconfirmed: assumed({ kind: 'fails' }),
    disconnected: assumed({ kind: 'fails' }),
    fullBuffer: recorded({ kind: 'limited', messages: 2_048 }, 'CLI-32'),
    reading: assumed({ kind: 'always' }),
  },
};
