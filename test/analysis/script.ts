/**
 * Writes journals by hand. A script has a clock, interns names, and has a function for each thing that can happen to a
 * message.
 */
import { Journal, type RecordType } from '../../sim/kernel/journal.ts';
import * as cluster from '../../sim/world/records/cluster.ts';
import * as messages from '../../sim/world/records/messages.ts';
import type { Workload } from '../../sim/scenario/model.ts';
import { getRule } from '../../sim/catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../sim/kernel/record-values.ts';

type Value = string | number | boolean;

export class Script {
  readonly clock = { nowUs: 0 };
  readonly journal = new Journal(this.clock);
  /** The records with which leaderships began: by queue and node, and the latest one by queue. */
  private readonly leaderships = new Map<string, number>();
  /** The records of the latest ends of replicas, by queue and node. */
  private readonly ends = new Map<string, number>();
  /** The record that is named as the cause when copies are destroyed next. */
  private because = NO_RECORD;
  /** Publisher numbers by name. */
  private readonly publishers = new Map<string, number>();

  at(seconds: number): this {
    this.clock.nowUs = Math.round(seconds * 1_000_000);
    return this;
  }

  /** Writes a record. Fields are given by name, messages as `shop-17`, and rules by id. */
  write(type: RecordType, fields: Record<string, Value>): this {
    const slots: number[] = [];
    for (const field of type.fields) {
      const value = fields[field.name];
      if (field.type === 'message') slots.push(...this.message(String(value)));
      else if (value === undefined) slots.push(field.type === 'name' ? this.journal.intern('') : 0);
      else if (field.name === 'rule') slots.push(getRule(String(value)).index);
      else if (typeof value === 'string') slots.push(this.journal.intern(value));
      else slots.push(Number(value));
    }
    const number = this.journal['writeSlots'](type, ...slots);
    const leads: readonly RecordType[] = [
      cluster.queueDeclared,
      cluster.queueRecovered,
      cluster.queuePromoted,
    ];
    if (leads.includes(type)) {
      this.leaderships.set(`${fields['queue']} ${fields['node']}`, number);
      this.leaderships.set(`${fields['queue']}`, number);
    }
    return this;
  }

  /** The number of the last record. */
  get last(): RecordNumber {
    return this.journal.recordsWritten;
  }

  message(id: string): [number, number] {
    const dash = id.lastIndexOf('-');
    const name = id.slice(0, dash);
    if (!this.publishers.has(name)) this.publishers.set(name, this.publishers.size);
    return [this.publishers.get(name)!, Number(id.slice(dash + 1))];
  }

  publish(id: string, queue: string, node = 'rabbit1', attempt = 1): this {
    const workload = id.slice(0, id.lastIndexOf('-'));
    this.write(messages.published, { workload, message: id, attempt, node });
    return this.write(messages.routed, { message: id, queue, node });
  }

  store(id: string, queue: string, node: string, role = 'leader', how = 'publish'): this {
    return this.write(messages.copyStored, { message: id, queue, node, role, how, stage: '' });
  }

  confirm(id: string, node = 'rabbit1'): this {
    const workload = id.slice(0, id.lastIndexOf('-'));
    return this.write(messages.confirmed, { workload, message: id, node });
  }

  take(id: string, queue: string, node: string, autoAck = false): this {
    return this.write(messages.copyTaken, { message: id, queue, node, autoAck });
  }

  deliver(id: string, queue: string, workload = 'warehouse', redelivered = false): this {
    return this.write(messages.delivered, { workload, message: id, queue, node: 'rabbit3', redelivered });
  }

  ack(id: string, queue: string, workload = 'warehouse'): this {
    return this.write(messages.acked, { workload, message: id, queue });
  }

  finish(id: string, queue: string, node: string): this {
    return this.write(messages.copyFinished, { message: id, queue, node });
  }

  destroy(id: string, queue: string, node: string, why: string, cited = 'MIR-23', role = 'leader'): this {
    const { because } = this;
    return this.write(messages.copyDestroyed, { message: id, queue, node, role, why, rule: cited, because });
  }

  /**
   * Ends the replica on `node`, which is a leader or a mirror of the present leader. `outage` is the kind of outage
   * behind the end, or empty.
   */
  endReplica(
    queue: string,
    node: string,
    outage: cluster.OutageKind | '',
    kind = 'shutdown',
    because = 0,
  ): this {
    if (outage !== '') this.write(cluster.outageBegan, { node, kind: outage, because });
    const leadership = this.leaderships.get(`${queue} ${node}`) ?? this.leaderships.get(queue) ?? 0;
    const behind = outage === '' ? because : this.last;
    this.write(cluster.replicaEnded, { queue, node, kind, leadership, because: behind });
    this.because = this.last;
    this.ends.set(`${queue} ${node}`, this.last);
    return this;
  }

  /** The node erases its copy on disk, to follow the present leader. */
  erase(id: string, queue: string, node: string, why: messages.CopyLoss = 'erased', role = 'leader'): this {
    const leadership = why === 'queue_unknown' ? 0 : (this.leaderships.get(queue) ?? 0);
    const ended = this.ends.get(`${queue} ${node}`) ?? 0;
    this.write(cluster.contentErased, { queue, node, leadership, ended });
    this.because = this.last;
    return this.destroy(id, queue, node, why, 'MIR-23', role);
  }

  drain(id: string, queue: string, node = 'rabbit1'): this {
    return this.write(messages.drained, { message: id, queue, node });
  }

  /**
   * Writes the normal life of a message: stored by the leader and its mirrors, confirmed, delivered, acknowledged and
   * removed.
   */
  wholeLife(id: string, queue: string, leader = 'rabbit1', mirrors: readonly string[] = ['rabbit2']): this {
    this.publish(id, queue).store(id, queue, leader);
    for (const mirror of mirrors) this.store(id, queue, mirror, 'mirror', 'gm');
    return this.confirm(id)
      .take(id, queue, leader)
      .deliver(id, queue)
      .ack(id, queue)
      .finish(id, queue, leader);
  }

  /**
   * Promotes a mirror. `promote` and `listed` describe the request, `emptied` says whether the mirror had emptied
   * itself, and `mirrors` has the new leader's mirrors.
   */
  promote(
    queue: string,
    node: string,
    synchronised: boolean,
    why = 'failure',
    { promote = 'always', emptied = false, ...more }: Record<string, Value> = {},
  ): this {
    const leadership = this.leaderships.get(queue) ?? 0;
    this.write(cluster.leaderLost, { queue, node: 'rabbit1', leadership, promote, emptied });
    const because = this.last;
    return this.write(cluster.queuePromoted, {
      queue,
      node,
      synchronised,
      messages: 0,
      why,
      because,
      ...more,
    });
  }

  state(node: string, state: string, why = ''): this {
    return this.write(cluster.nodeState, { node, state, why });
  }
}

const client = {
  via: [{ kind: 'node', name: 'rabbit1' }],
  reconnectUs: 1_000_000,
  heartbeatUs: 60_000_000,
  count: 1,
  line: 1,
} as const;

/** A publisher with confirms. */
export function publisher(name: string, startUs = 0, stopUs: number | null = null): Workload {
  return {
    ...client,
    name,
    kind: 'publish',
    startUs,
    stopUs,
    exchange: '',
    routingKeys: ['q'],
    ratePerSecond: 100,
    messages: null,
    confirms: true,
    persistent: true,
    mandatory: false,
    bodyBytes: 100,
    headers: [],
    priorities: [],
    expirationUs: null,
    confirmTimeoutUs: null,
    republishUnconfirmed: false,
    maxInFlight: null,
  };
}

/** A consumer with manual acknowledgement. */
export function consumer(name: string, startUs = 0, stopUs: number | null = null): Workload {
  return {
    ...client,
    name,
    kind: 'consume',
    startUs,
    stopUs,
    queue: 'q',
    prefetch: 10,
    ack: 'manual',
    processingTime: { kind: 'fixed', us: 0 },
    fail: 0,
    requeue: false,
    arguments: {},
    exclusive: false,
    declare: null,
    dedupe: false,
    resubscribe: true,
  };
}
