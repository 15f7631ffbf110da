/** The part of quorum queues that lives in a channel. It has one `FifoClient` for each queue. */
import type { ChannelMailbox } from '../../broker/channel-messages.ts';
import {
  CHANNEL_CRASHED,
  getFromSingleActive,
  noGlobalQos,
  formatQueue,
  type ChannelError,
} from '../../broker/errors.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type {
  ChannelPort,
  ConsumeRequest,
  GetResult,
  LinkCredit,
  NotForClient,
  QueueClient,
  SettleOperation,
} from '../../broker/queue-type.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { processCommand, type NoAnswer } from '../../../world/raft/leader-calls.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { ChannelClient } from '../shared/channel-client.ts';
import { ConsumerId, type FifoCommand, type FifoReply, type QuorumEvent } from './commands.ts';
import { FifoClient, type ResendTimeout } from './fifo-client.ts';
import type { ClientParts } from './quorum-parts.ts';

const { QQ_1, QQ_26, QQ_35, QQ_50 } = rulesByName;

declare module '../../broker/queue-type.ts' {
  interface QueueTypeMessages {
    quorum: QuorumEvent | ResendTimeout;
  }
}

/** Prefetch of a consumer that sets no limit (QQ-26). */
const PREFETCH_WITHOUT_LIMIT = 2000;
const US_PER_MS = 1_000;

export class QuorumQueueClient extends ChannelClient<FifoClient> implements QueueClient {
  /** The clients by Raft group. The clients by queue are in `clients`. */
  private readonly byGroup = new Map<string, FifoClient>();

  constructor(
    port: ChannelPort,
    private readonly parts: ClientParts,
  ) {
    super(port);
  }

  consume(
    queue: QueueRecord,
    spec: ConsumeRequest,
    done: (error: ChannelError | 'retry' | null) => void,
  ): void {
    const { port } = this;
    const { consumerTag: tag, noAck, prefetchAsked: prefetch = spec.prefetch } = spec;
    if (spec.limiter !== undefined) {
      port.context.vm.markRule(QQ_1);
      return done(noGlobalQos(queue.name));
    }
    const client = this.client(queue);
    port.context.vm.markRule(QQ_26);
    if (noAck && prefetch > 0) port.context.vm.markRule(QQ_35);
    const priority = spec.arguments['x-priority'];
    const timeoutMs = spec.arguments['x-consumer-timeout'];
    client.consumption.add(tag, noAck);
    const checkout: FifoCommand = {
      kind: 'checkout',
      consumer: client.consumption.getConsumerId(tag),
      credit: prefetch === 0 ? PREFETCH_WITHOUT_LIMIT : prefetch,
      noAck,
      priority: typeof priority === 'number' ? priority : 0,
      timeoutUs: typeof timeoutMs === 'number' ? timeoutMs * US_PER_MS : null,
      ...(spec.isCredited && { credit: 0, isCredited: true }),
      ...client.form,
    };
    processCommand<FifoReply>(client.leaderCall(), checkout, (answer) => {
      if ('error' in answer) {
        client.consumption.remove(tag);
        return done(noLeader(queue.name, answer.error));
      }
      client.leader = answer.leader;
      done(null);
    });
  }

  cancel(queue: QueueRecord, consumerTag: string, done: (error?: ChannelError) => void): void {
    const { config, vm } = this.port.context;
    const client = this.client(queue);
    if (config.cancelSendsHeldAcks) client.sendHeldBack(consumerTag);
    client.consumption.remove(consumerTag);
    const cancel: FifoCommand = {
      kind: 'cancel',
      consumer: new ConsumerId(consumerTag, this.port.process.pid),
    };
    processCommand(client.leaderCall(), cancel, (answer) => {
      if ('error' in answer) {
        vm.markRule(QQ_50);
        return done({ ...CHANNEL_CRASHED, queue: queue.name });
      }
      client.leader = answer.leader;
      done();
    });
  }

  get(queue: QueueRecord, noAck: boolean, done: (answer: GetResult) => void): void {
    const client = this.client(queue);
    // The order of these tags decides the order in which a closed channel's messages return (QQ-33).
    const tag = `${this.port.nextDeliveryTag}`;
    const consumer = new ConsumerId(tag, this.port.process.pid);
    const dequeue: FifoCommand = { kind: 'dequeue', consumer, settled: noAck };
    // The last known leader is the only member that is asked. Members without a known leader would keep the request
    // until there is one.
    const call = client.leaderCall();
    processCommand<FifoReply>({ ...call, members: call.members.slice(0, 1) }, dequeue, (answer) => {
      if ('error' in answer) return done(cannotGet(queue.name, answer));
      const { value, leader } = answer;
      client.leader = leader;
      if (typeof value === 'object' && 'item' in value) {
        const delivery = client.consumption.delivery(tag, value.item);
        const isCounted = delivery.redelivered || !this.port.context.config.countsFirstGet;
        const message = isCounted
          ? delivery.message
          : delivery.message.copyWithHeaders({ 'x-delivery-count': 0 });
        done({ delivery: { ...delivery, message }, messagesReady: value.ready });
      } else if (value === 'single_active') {
        done(getFromSingleActive(queue.name, this.port.context.config.printsTypeAsBinary));
      } else done(null);
    });
  }

  settle(how: SettleOperation, queue: string, _pid: Pid, tag: string, ids: readonly number[]): void {
    this.clients.get(queue)?.settle(how, tag, ids);
  }

  grantCredit(queue: string, tag: string, link: LinkCredit): void {
    this.clients.get(queue)?.grantCredit(tag, link);
  }

  handleMessage(message: ChannelMailbox): boolean {
    switch (message.type) {
      case 'ra_event':
        this.byGroup.get(message.group)?.handleEvent(message, this.forget);
        return true;
      case 'quorum_resend':
        this.clients.get(message.queue)?.resendTimeout();
        return true;
      default:
        message satisfies NotForClient<'quorum'>;
        return false;
    }
  }

  protected client(record: QueueRecord): FifoClient {
    return getOrInsert(this.clients, record.name, () => {
      const client = new FifoClient(this.port, this.parts, record, () => this.flowChanged());
      this.byGroup.set(client.group, client);
      return client;
    });
  }

  private readonly forget = (client: FifoClient): void => {
    this.clients.delete(client.queue);
    this.byGroup.delete(client.group);
    this.deleted(client, client.abandon());
  };
}

function cannotGet(queue: string, { error, last = error }: NoAnswer): ChannelError {
  const reason = last === 'noconnection' ? 'nodedown' : last;
  return { code: 541, text: `Cannot get a message from queue '${formatQueue(queue)}': ${reason}`, queue };
}

/** The error if no leader answers. It ends the channel's process. */
function noLeader(queue: string, reason: string): ChannelError {
  return { code: 541, text: `no leader of quorum queue '${queue}' answers: ${reason}` };
}
