/** The queues of an MQTT client's session (MQ-2): how they are resumed, created, bound and deleted. */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { wait, type Task } from '../../../kernel/task.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { sessionBegan, type SessionKind } from '../../../world/records/protocols.ts';
import { type CitedSettings, cite, type Wait } from '../../../world/records/reasons.ts';
import { toPlainName, toResourceName } from '../../../world/records/resource-name.ts';
import { checkQueueLimit } from '../../broker/access/admission.ts';
import { rabbitRoute } from '../../broker/routing/binding.ts';
import { resourceLocked, type ChannelError } from '../../broker/errors.ts';
import { changeBinding } from '../../broker/declarations/exchange-methods.ts';
import { findPolicy } from '../../broker/policies/policies.ts';
import { getQueueType } from '../../broker/queue-facts.ts';
import { deleteQueue } from '../../broker/declarations/queue-methods.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { DeclareResult } from '../../broker/queue-type.ts';
import type { Route } from '../../broker/routing/router.ts';
import type { MqttConnection } from './connection.ts';
import {
  grantQos,
  nameSessionQueue,
  type MqttConnect,
  type MqttReason,
  type MqttSubscription,
} from './packets.ts';
import { buildSessionArguments, grantSessionExpiryUs } from './settings.ts';
import { MqttSubscriptions, toBindingArguments } from './subscriptions.ts';

const { MQ_2, MQ_3, MQ_4, MQ_9, MQ_11, MQ_12 } = rulesByName;

export const CONSUMER_TAG = 'mqtt';
const LEVELS = [0, 1] as const;
const ACCESS_REFUSED = 403;

/** An error about one of the session's queues. */
export interface SessionFailure {
  readonly queue: string;
  readonly text: string;
  readonly because: RecordNumber;
  readonly isAccessRefused?: boolean;
  /** The node's settings that led to it. */
  readonly settings?: CitedSettings;
}

export class MqttSession {
  /** The queues from which the connection consumes, with their QoS. */
  readonly consumed = new Map<string, 0 | 1>();
  readonly subscriptions = new MqttSubscriptions();
  readonly prefetch: number;
  private readonly expiryUs: number | null;
  private readonly unavailable: Wait;

  constructor(
    private readonly connection: MqttConnection,
    private readonly asked: MqttConnect,
  ) {
    const { settings } = connection;
    this.expiryUs = grantSessionExpiryUs(asked, settings);
    this.prefetch = Math.min(settings.prefetch, asked.receiveMaximum ?? Infinity);
    this.unavailable = connection.createWait();
  }

  nameQueue(qos: 0 | 1): string {
    return toResourceName(this.connection.vhost, nameSessionQueue(this.asked.clientId, qos));
  }

  private readQueue(qos: 0 | 1): QueueRecord | undefined {
    return this.connection.context.database.read(rabbitQueue, this.nameQueue(qos));
  }

  private isLocked({ exclusiveOwner }: QueueRecord): boolean {
    return exclusiveOwner !== null && exclusiveOwner !== this.connection.pid;
  }

  /** Resumes or deletes the queues that the client ID has. Returns whether a session is present. */
  *open(): Task<boolean | SessionFailure> {
    this.connection.vm.markRule(MQ_2);
    for (const qos of LEVELS) {
      const record = this.readQueue(qos);
      if (record === undefined || this.isLocked(record)) continue;
      const failure = this.asked.cleanStart ? yield* this.delete(record) : yield* this.consume(record, qos);
      if (failure !== null) return failure;
    }
    if (this.asked.isReal && this.consumed.size > 0) this.restoreSubscriptions();
    return this.consumed.size > 0;
  }

  private restoreSubscriptions(): void {
    const { context, vhost, settings } = this.connection;
    const exchange = toResourceName(vhost, settings.exchange);
    for (const [, binding] of context.database.entries(rabbitRoute)) {
      const qos = this.consumed.get(binding.destination);
      if (qos !== undefined && binding.source === exchange) this.subscriptions.restore(binding, qos);
    }
  }

  /** Adds a subscription, or replaces the one with the same filter. */
  *subscribe(asked: MqttSubscription): Task<SessionFailure | null> {
    if (this.subscriptions.has(asked)) return null;
    const qos = grantQos(asked.qos);
    const subscription = { ...asked, qos };
    const former = this.subscriptions.find(asked.filter);
    let record = this.readQueue(qos);
    if (record !== undefined && this.isLocked(record)) {
      const failure = yield* this.delete(record);
      if (failure !== null) return failure;
      record = undefined;
    }
    const queue = record ?? (yield* this.create(qos));
    if ('text' in queue) return queue;
    const error =
      (yield* this.changeBinding('queue.bind', subscription)) ??
      (former === undefined ? null : yield* this.changeBinding('queue.unbind', former));
    if (error !== null) return this.toFailure(queue, error);
    this.subscriptions.add(subscription);
    return this.consumed.has(queue.name) ? null : yield* this.consume(queue, qos);
  }

  /** Removes the binding. The queue and its consumer stay. */
  *unsubscribe(filter: string): Task<MqttReason> {
    const subscription = this.subscriptions.find(filter);
    if (subscription === undefined) return 'no_subscription_existed';
    const error = yield* this.changeBinding('queue.unbind', subscription);
    if (error !== null) return error.code === ACCESS_REFUSED ? 'not_authorized' : 'unspecified_error';
    this.subscriptions.remove(filter);
    return 'success';
  }

  private *changeBinding(
    type: 'queue.bind' | 'queue.unbind',
    subscription: MqttSubscription,
  ): Task<ChannelError | null> {
    const { connection } = this;
    const { exchange } = connection.settings;
    const queue = this.nameQueue(grantQos(subscription.qos));
    const bind = {
      type,
      channel: 0,
      routingKey: subscription.filter,
      arguments: toBindingArguments(subscription),
    };
    const binding = { ...bind, queue, exchange: toResourceName(connection.vhost, exchange) };
    return (
      connection.access?.findRefusal({ ...bind, queue: toPlainName(queue), exchange }, '') ??
      connection.topics?.refusalOfMethod(binding) ??
      (yield* connection.act((operation) => changeBinding(operation, binding)))
    );
  }

  /** The route of the client's own message, without its own queues if it has subscribed with No Local. */
  dropLocal(route: Route, routingKey: string): Route {
    const matches = this.subscriptions.match(routingKey);
    if (matches === undefined) return route;
    const unwanted = LEVELS.filter((qos) => {
      const ofQueue = matches.filter((each) => each.qos === qos);
      return ofQueue.length > 0 && ofQueue.every(({ options }) => options?.['no-local'] === true);
    }).map((qos) => this.nameQueue(qos));
    if (unwanted.length === 0) return route;
    const wantedNames = route.wantedNames.filter((name) => !unwanted.includes(name));
    return this.connection.context.router.renewed({ ...route, wantedNames });
  }

  *consume(record: QueueRecord, qos: 0 | 1): Task<SessionFailure | null> {
    const { connection } = this;
    const { name } = record;
    if (record.type !== 'mqtt_qos0') {
      connection.vm.markRule(MQ_9);
      const absence = connection.explainAbsence(record);
      if (absence !== NO_RECORD) {
        connection.vm.markRule(MQ_11);
        this.citeType(this.unavailable.begin('session', absence, toPlainName(name)), record, qos);
      }
      const noAck = qos === 0;
      const request = { consumerTag: CONSUMER_TAG, noAck, exclusive: false, arguments: {} };
      const error =
        connection.access?.onQueue('read', toPlainName(name)) ??
        (yield* connection.consume(name, { ...request, prefetch: this.prefetch }));
      this.unavailable.end();
      if (error !== null) return this.toFailure(record, error);
    }
    this.consumed.set(name, qos);
    return null;
  }

  private *create(qos: 0 | 1): Task<QueueRecord | SessionFailure> {
    const { connection, expiryUs } = this;
    const { context, vm } = connection;
    const name = this.nameQueue(qos);
    const args = buildSessionArguments(qos, expiryUs, connection.settings);
    const transientKind = qos === 0 ? 'direct' : 'clean';
    const kind: SessionKind = expiryUs === 0 ? transientKind : 'persistent';
    const storedType = 'x-queue-type' in args ? 'quorum' : (context.config.defaultQueueType ?? 'classic');
    vm.markRule(kind === 'persistent' ? MQ_4 : MQ_3);
    const bare: QueueRecord = {
      name,
      type: kind === 'direct' ? 'mqtt_qos0' : storedType,
      // Unlike in AMQP 0-9-1, an exclusive queue is durable too (MQ-13).
      durable: true,
      autoDelete: false,
      exclusiveOwner: kind === 'persistent' ? null : connection.pid,
      arguments: args,
      pid: null,
      policy: null,
      policyVersion: 0,
      state: 'live',
    };
    const record = { ...bare, policy: findPolicy(context, bare) };
    const outcome =
      connection.access?.onQueue('configure', toPlainName(name)) ??
      checkQueueLimit(context, name) ??
      (yield* wait<DeclareResult>((done) =>
        getQueueType(context, record).declare(context, connection, record, done),
      ));
    if ('code' in outcome) {
      // Only a classic queue can be exclusive.
      const isOfType = kind === 'clean' && storedType !== 'classic' && outcome.code !== ACCESS_REFUSED;
      return {
        ...this.toFailure(record, outcome),
        ...(isOfType && { settings: { default_queue_type: storedType } }),
      };
    }
    if (outcome.existing) return this.toFailure(record, resourceLocked(name));
    const { client } = this.asked;
    vm.simulation.journal.record(sessionBegan, { queue: context.queueId(name), client, kind });
    return outcome.record;
  }

  /** Deletes a queue, whoever owns it (MQ-12). */
  private *delete(record: QueueRecord): Task<SessionFailure | null> {
    const { connection } = this;
    const { vm } = connection;
    vm.markRule(MQ_12);
    const owner = record.exclusiveOwner?.process;
    const because =
      connection.explainAbsence(record) || (owner ? vm.why.ended(owner) || vm.why.silent(owner) : NO_RECORD);
    vm.why.noteRequest(
      connection,
      connection.recordDismissal('clean_start', { queue: record.name, text: '', because }),
    );
    const method = {
      type: 'queue.delete',
      channel: 0,
      queue: record.name,
      ifUnused: false,
      ifEmpty: false,
    } as const;
    const error = yield* connection.act((operation) =>
      deleteQueue({ ...operation, connection: record.exclusiveOwner ?? connection.pid }, method),
    );
    vm.why.noteRequest(connection, NO_RECORD);
    return error && this.toFailure(record, error);
  }

  /** Deletes the record of a clean QoS 0 session. An exclusive classic queue notices the end of its owner by itself. */
  *close(): Task {
    const { connection } = this;
    const { context } = connection;
    const record = this.readQueue(0);
    if (record?.type !== 'mqtt_qos0' || record.pid !== connection.pid) return;
    const options = { ifUnused: false, ifEmpty: false };
    yield* wait<unknown>((done) =>
      getQueueType(context, record).delete(context, connection, record, options, done),
    );
  }

  endWait(): void {
    this.unavailable.end();
  }

  /** Names the setting that made a persistent session depend on one node. Returns `explains`. */
  citeType(explains: RecordNumber, record: QueueRecord | undefined, qos: 0 | 1): RecordNumber {
    const { vm, settings } = this.connection;
    if (record?.type !== 'classic' || qos === 0 || record.exclusiveOwner !== null) return explains;
    const cited = { 'mqtt.durable_queue_type': settings.durableQueueType };
    return cite(vm.simulation.journal, explains, 'node', vm.node, cited);
  }

  private toFailure(record: QueueRecord, { code, text }: ChannelError): SessionFailure {
    const { connection } = this;
    const because =
      connection.explainAbsence(record) ||
      connection.vm.why.apartFromAny(connection.context.database.members());
    return { queue: record.name, text, because, isAccessRefused: code === ACCESS_REFUSED };
  }
}
