/** A node at the moment of a scrape. The lists that several metrics need are made once for each scrape. */
import type { Channel } from '../../rabbitmq/broker/channels/channel.ts';
import { Connection } from '../../rabbitmq/broker/connections/connection.ts';
import type { NodeCounters } from '../../rabbitmq/broker/counters.ts';
import { rabbitExchange } from '../../rabbitmq/broker/routing/exchange.ts';
import { rabbitQueue, type QueueRecord } from '../../rabbitmq/broker/queue-record.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import { fail } from '../../kernel/invariant.ts';
import { listRecords } from '../../rabbitmq/metadata/database.ts';
import { METADATA_GROUP } from '../../rabbitmq/metadata/khepri/request.ts';
import type { ApplicationMaster } from '../../rabbitmq/node/application.ts';
import type { RabbitNode } from '../../rabbitmq/node/rabbit-node.ts';
import { QueueProcess } from '../../rabbitmq/queues/classic/queue-process.ts';
import { toGroupName } from '../../rabbitmq/queues/quorum/queue-group.ts';
import { QuorumMachine } from '../../rabbitmq/queues/quorum/quorum-machine.ts';
import { getStreamIdentity } from '../../rabbitmq/queues/stream/stream-identity.ts';
import { Writer } from '../../rabbitmq/queues/stream/writer.ts';
import { Member } from '../../world/raft/member.ts';

/** A queue whose leader is on the scraped node. Other nodes do not report the queue. */
export interface LedQueue {
  readonly record: QueueRecord;
  readonly ready: number;
  readonly unacknowledged: number;
  /** All messages, those included that are neither ready nor with consumers. */
  readonly messages: number;
  readonly consumers: number;
}

/** A member of a Raft group on the scraped node. `queue` is the quorum queue, or empty for the metadata. */
export interface MemberHere {
  readonly queue: string;
  readonly member: Member;
}

/** The part that the node has in a queue. */
interface NodeQueueRole {
  readonly record: QueueRecord;
  readonly membership: 'leader' | 'follower' | 'undefined';
}

export class ScrapedNode {
  readonly connections: readonly Connection[];
  readonly channels: readonly Channel[];
  readonly counters: NodeCounters;
  private readonly records: readonly QueueRecord[];
  private queuesHere: readonly LedQueue[] | undefined;

  private constructor(
    readonly node: RabbitNode,
    readonly application: ApplicationMaster,
    readonly vm: Vm,
    readonly clusterName: string,
  ) {
    const { context, listener } = application;
    this.connections = [...listener.connections]
      .filter((connection) => connection instanceof Connection)
      .filter(({ isAdmitted }) => isAdmitted);
    this.channels = this.connections.flatMap((connection) => connection.livingChannels());
    this.counters = context.counters ?? fail('the run was opened without countsMetrics');
    this.records = listRecords(context.database, rabbitQueue);
    const { database } = context;
    const queueExists = (name: string): boolean => database.read(rabbitQueue, name) !== undefined;
    const exchangeExists = (name: string): boolean => database.read(rabbitExchange, name) !== undefined;
    for (const { traffic } of [this.counters, ...this.channels.flatMap(({ counters }) => counters ?? [])])
      traffic.forget(queueExists, exchangeExists);
  }

  /** Null if the node does not answer: its port for metrics is open only while its application runs. */
  static of(node: RabbitNode, clusterName = node.settings.clusterName): ScrapedNode | null {
    const { application, vm } = node;
    if (vm === null || application === null) return null;
    const answers = application.isUp && vm.runnable;
    return answers ? new ScrapedNode(node, application, vm, clusterName) : null;
  }

  get queues(): readonly LedQueue[] {
    this.queuesHere ??= this.records.flatMap((record) => this.ledHere(record) ?? []);
    return this.queuesHere;
  }

  /** The metrics of a queue according to its leader, or null if the leader is not on this node. */
  private ledHere(record: QueueRecord): LedQueue | null {
    const { pid } = record;
    if (pid?.node !== this.node.name || !pid.process.alive) return null;
    const { process } = pid;
    if (record.quorum !== undefined) {
      const machine = this.findMember(record)?.stateMachine;
      if (!(machine instanceof QuorumMachine) || !machine.member.state.isLeader) return null;
      const { messagesReady: ready, messagesOut: unacknowledged, consumerCount: consumers } = machine.state;
      const { total: messages } = machine.state;
      return { record, ready, unacknowledged, messages, consumers };
    }
    if (process instanceof Writer) {
      const messages = process.counted;
      return { record, ready: messages, unacknowledged: 0, messages, consumers: 0 };
    }
    const seen = process instanceof QueueProcess ? process.look() : null;
    if (seen === null) return null;
    const { messagesReady: ready, messagesUnacknowledged: unacknowledged, consumers } = seen;
    return { record, ready, unacknowledged, messages: ready + unacknowledged, consumers };
  }

  private findMember({ name, quorum }: QueueRecord): Member | null {
    const member = this.vm.whereis(toGroupName(name));
    return member instanceof Member && member.log.cluster === quorum?.cluster ? member : null;
  }

  get membersOfQueues(): readonly MemberHere[] {
    return this.records.flatMap((record) => {
      const member = record.quorum === undefined ? null : this.findMember(record);
      return member === null ? [] : [{ queue: record.name, member }];
    });
  }

  get memberOfMetadata(): readonly MemberHere[] {
    const member = this.vm.whereis(METADATA_GROUP);
    return member instanceof Member ? [{ queue: '', member }] : [];
  }

  get memberships(): readonly NodeQueueRole[] {
    const { name } = this.node;
    return this.records.flatMap((record): NodeQueueRole[] => {
      const { pid, quorum, type } = record;
      if (pid?.node === name) return [{ record, membership: pid.process.alive ? 'leader' : 'undefined' }];
      const members = quorum?.nodes ?? (type === 'stream' ? getStreamIdentity(record).nodes : []);
      return members.includes(name) ? [{ record, membership: 'follower' }] : [];
    });
  }

  /** The consumers on the channels of this node. */
  get consumers(): number {
    return this.channels.reduce((sum, { consumers }) => sum + consumers.size, 0);
  }

  /** The consumers that this node reports. A classic queue reports its own consumers, the channel all others. */
  get reportedConsumers(): number {
    const { database } = this.application.context;
    const ofQueues = this.queues.filter(({ record }) => record.type === 'classic');
    const ofChannels = this.channels
      .flatMap(({ consumers }) => [...consumers.values()])
      .filter(({ queue }) => (database.read(rabbitQueue, queue)?.type ?? 'classic') !== 'classic');
    return ofQueues.reduce((sum, { consumers }) => sum + consumers, 0) + ofChannels.length;
  }

  /** The members of the cluster to which this node has no connection. */
  get unreachablePeers(): readonly string[] {
    const { netKernel } = this.vm;
    return this.application.context.database
      .members()
      .filter((peer) => peer !== this.node.name && !netKernel.isConnected(peer));
  }
}
