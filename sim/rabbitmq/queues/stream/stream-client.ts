/** The part of streams that lives in a channel. It has one `ChannelStream` for each stream. */
import type { ChannelMailbox } from '../../broker/channel-messages.ts';
import {
  CHANNEL_CRASHED,
  noGlobalQos,
  preconditionFailed,
  formatQueue,
  type ChannelError,
} from '../../broker/errors.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type {
  ChannelPort,
  ConsumeRequest,
  Delivery,
  NotForClient,
  QueueClient,
  SettleOperation,
} from '../../broker/queue-type.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { ChannelClient } from '../shared/channel-client.ts';
import { ChannelStream } from './channel-stream.ts';
import type { StreamCoordinator } from './coordinator.ts';
import type { StreamNews } from './coordinator-state.ts';
import type { ReaderMessage } from './log-messages.ts';
import { isNamedOffset } from './stream-cursor.ts';
import { getStreamIdentity } from './stream-identity.ts';

const { S4_9, S4_24 } = rulesByName;

declare module '../../broker/queue-type.ts' {
  interface QueueTypeMessages {
    stream: ReaderMessage | StreamNews;
  }
}

export class StreamClient extends ChannelClient<ChannelStream> implements QueueClient {
  constructor(
    port: ChannelPort,
    private readonly coordinator: StreamCoordinator,
  ) {
    super(port);
  }

  prepare(queue: QueueRecord): void {
    this.client(queue).registerPublisher();
  }

  /** The channel registers with one stream after the other, and with all of them before it writes to any. */
  override deliver(queues: readonly QueueRecord[], delivery: Delivery): void {
    if (queues.length === 1) return this.publish(queues[0]!, delivery);
    const { process } = this.port;
    for (const queue of queues) process.whenFree(() => this.prepare(queue));
    for (const queue of queues) process.whenFree(() => this.publish(queue, delivery));
  }

  private publish(queue: QueueRecord, delivery: Delivery): void {
    const stream = this.client(queue);
    stream.noteRoute(queue);
    stream.publish(delivery);
  }

  consume(
    queue: QueueRecord,
    spec: ConsumeRequest,
    done: (error: ChannelError | 'retry' | null) => void,
  ): void {
    const { checksStreamOffsets, quotesStreamInError } = this.port.context.config;
    const offset = spec.arguments['x-stream-offset'];
    if (typeof offset === 'string' && !isNamedOffset(offset))
      return done(checksStreamOffsets ? invalidOffset(queue.name, offset) : CHANNEL_CRASHED);
    const credit = spec.prefetchAsked ?? spec.prefetch;
    const refusal = findRefusal(queue.name, credit, spec, quotesStreamInError);
    if (refusal !== null) {
      this.port.context.vm.markRule(S4_9);
      return done(refusal);
    }
    const stream = this.client(queue);
    stream.register((failure) => {
      if (failure === null) return stream.consume(spec, credit, done);
      // This error ends the channel's process.
      done({ code: 541, text: `{${failure},${formatQueue(queue.name)}}` });
    });
  }

  cancel(queue: QueueRecord, consumerTag: string, done: () => void): void {
    this.client(queue).cancel(consumerTag);
    done();
  }

  get({ name }: QueueRecord, _noAck: boolean, done: (answer: ChannelError) => void): void {
    this.port.context.vm.markRule(S4_9);
    done({ code: 540, text: `basic.get not supported by stream queues ${formatQueue(name)}` });
  }

  settle(how: SettleOperation, queue: string, _pid: Pid, tag: string, ids: readonly number[]): void {
    const { port } = this;
    if (how !== 'complete' && port.context.config.streamsOnlyTakeAcks) {
      port.context.vm.markRule(S4_24);
      if (![...this.clients.values()].some((stream) => stream.queue === queue)) return;
      const text = `basic.nack and basic.reject not supported by stream queues ${formatQueue(queue)}`;
      return port.failed?.({ code: 540, text });
    }
    for (const stream of this.clients.values()) if (stream.queue === queue) stream.settle(tag, ids.length);
  }

  handleMessage(message: ChannelMailbox): boolean {
    switch (message.type) {
      case 'stream_written':
        this.clients.get(message.stream)?.written(message.sequences);
        return true;
      case 'stream_offset':
        this.clients.get(message.stream)?.readOn();
        return true;
      case 'stream_news':
        this.hear(message);
        return true;
      default:
        message satisfies NotForClient<'stream'>;
        return false;
    }
  }

  private hear({ stream: id, news }: StreamNews): void {
    const stream = this.clients.get(id);
    if (stream === undefined) return;
    if ('pid' in news) return stream.moved(news);
    if (news.kind !== 'deleted') return this.port.consumersLost(stream.queue, news.kind);
    this.clients.delete(id);
    this.deleted(stream, stream.abandon());
  }

  protected client(record: QueueRecord): ChannelStream {
    const known = this.clients.get(getStreamIdentity(record).id) ?? this.findPredecessor(record);
    if (known !== undefined) return known;
    const stream = new ChannelStream(this.port, this.coordinator, record, () => this.flowChanged());
    this.clients.set(stream.id, stream);
    return stream;
  }

  /** The client of an earlier stream of this name, whose deletion the channel has not heard of (S4-38). */
  private findPredecessor({ name }: QueueRecord): ChannelStream | undefined {
    if (!this.port.context.config.keepsDeletedStreamWriter) return undefined;
    return [...this.clients.values()].find(({ queue, isRegistered }) => queue === name && isRegistered);
  }
}

function invalidOffset(name: string, offset: string): ChannelError {
  const reason = `{invalid_stream_offset_arg,{longstr,<<"${offset}">>}}`;
  return preconditionFailed(`invalid arg 'x-stream-offset' for ${formatQueue(name)}: ${reason}`);
}

/** The error for a consumer with settings that streams do not support, or null (S4-9). */
function findRefusal(
  name: string,
  credit: number,
  { noAck, limiter }: ConsumeRequest,
  quotesName: boolean,
): ChannelError | null {
  const queue = formatQueue(name);
  if (credit === 0)
    return preconditionFailed(
      `consumer prefetch count is not set for ${quotesName ? `'${queue}'` : `stream ${queue}`}`,
    );
  if (noAck)
    return {
      code: 540,
      text: `automatic acknowledgement not supported by stream ${quotesName ? 'queues ' : ''}${queue}`,
    };
  return limiter === undefined ? null : noGlobalQos(name);
}
