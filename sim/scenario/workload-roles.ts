/**
 * What a workload does, whatever its kind. Code outside the builder and the engine's factory asks here instead of
 * testing `kind`, so that a new kind is one more row.
 */
import type { AckMode, ClientTopology, QueueDeclaration } from '../clients/workload-options.ts';
import type { Duration, FieldTable } from './model-parts.ts';
import type { ConsumeSpec, PublishSpec, RpcSpec, ServiceSpec, Workload } from './workload-model.ts';

/** Where a workload publishes, as far as the scenario shows. */
export type PublishTarget = Pick<
  PublishSpec,
  'exchange' | 'routingKeys' | 'confirms' | 'persistent' | 'mandatory' | 'bodyBytes' | 'queueDeclaration'
> & { readonly transaction?: PublishSpec['transaction'] | boolean };

/** How a workload takes messages from its queues. */
interface Intake {
  readonly ack: AckMode;
  /** The limit of each consumer; 0 if there is none. */
  readonly prefetch: number;
  /** The time that its handler takes, or the period of a client that only polls. */
  readonly pace: { readonly processingTime: Duration } | { readonly everyUs: number };
}

export interface WorkloadRole {
  /** The queues from which it takes messages, apart from a reply queue. */
  readonly consumes: readonly string[];
  /** Null if it consumes from no queue. */
  readonly intake: Intake | null;
  /** Null if it publishes nothing, or only requests, replies and copies. */
  readonly publishes: PublishTarget | null;
  /** The queue that carries its requests, whether it sends or answers them. Null if it does neither. */
  readonly requestQueue: string | null;
  /** True if it begins jobs at its own pace, and not in response to messages. */
  readonly originates: boolean;
  /** True if it runs a handler for each message, which takes time and can fail. */
  readonly hasHandler: boolean;
  /** True if it has all settings of a consumer. */
  readonly subscribes: boolean;
  /** True if its work is to declare and delete queues. */
  readonly churnsQueues: boolean;
}

const IDLE: WorkloadRole = {
  consumes: [],
  intake: null,
  publishes: null,
  requestQueue: null,
  originates: false,
  hasHandler: false,
  subscribes: false,
  churnsQueues: false,
};

function subscribe({ queue, otherQueues = [], ack, prefetch, processingTime }: ConsumeSpec) {
  const intake = { ack, prefetch, pace: { processingTime } };
  return { consumes: [queue, ...otherQueues], intake, hasHandler: true, subscribes: true };
}

function listTraits(workload: Workload): Partial<WorkloadRole> {
  switch (workload.kind) {
    case 'publish':
      return { publishes: workload, originates: true };
    case 'consume':
      return subscribe(workload);
    case 'service': {
      // Outputs and copies of failed messages share a channel, so either setting confirms both.
      const confirms = workload.publish.confirms || workload.confirms === true;
      return { ...subscribe(workload), publishes: { ...workload.publish, confirms } };
    }
    case 'get': {
      const { queue, ack, everyUs } = workload;
      return { consumes: [queue], intake: { ack, prefetch: 0, pace: { everyUs } } };
    }
    case 'rpc': {
      const { role, queue, prefetch, processingTime } = workload;
      if (role === 'client') return { requestQueue: queue, originates: true };
      const intake: Intake = { ack: 'manual', prefetch, pace: { processingTime } };
      return { requestQueue: queue, consumes: [queue], intake, hasHandler: true };
    }
    case 'declare':
      return { churnsQueues: true };
  }
}

// The ledger asks for each message.
const knownRoles = new WeakMap<Workload, WorkloadRole>();

export function describeRole(workload: Workload): WorkloadRole {
  if (!knownRoles.has(workload)) knownRoles.set(workload, { ...IDLE, ...listTraits(workload) });
  return knownRoles.get(workload)!;
}

/** True if it begins jobs at its own pace: publishers and RPC clients. */
export function isOriginator(workload: Workload): workload is Extract<Workload, PublishSpec | RpcSpec> {
  return describeRole(workload).originates;
}

/** True if it sends messages of its own, and expects no replies. */
export function isPublisher(workload: Workload): workload is Extract<Workload, PublishSpec> {
  const { originates, publishes } = describeRole(workload);
  return originates && publishes !== null;
}

/** True if it sends requests and waits for their replies. */
export function isCaller(workload: Workload): workload is Extract<Workload, RpcSpec> {
  const { originates, requestQueue } = describeRole(workload);
  return originates && requestQueue !== null;
}

/** True if it has all settings of a consumer. */
export function isSubscriber(workload: Workload): workload is Extract<Workload, ConsumeSpec> {
  return describeRole(workload).subscribes;
}

/** True for a client that declares, binds and deletes a queue at each turn. */
export function isDeclarer(workload: Workload): workload is Extract<Workload, { readonly kind: 'declare' }> {
  return describeRole(workload).churnsQueues;
}

/** True for a subscriber that publishes a message for each one that it has handled. */
export function isForwarder(workload: Workload): workload is Extract<Workload, ServiceSpec> {
  return isSubscriber(workload) && describeRole(workload).publishes !== null;
}

/** The headers that a workload sets itself, in turn. Those of a service override the headers of its input. */
export function listOwnHeaders(workload: Workload): readonly FieldTable[] {
  if (isPublisher(workload)) return workload.headers;
  return isForwarder(workload) ? (workload.publish.headers ?? []) : [];
}

/** The headers that its messages may have. A service's input may come from any publisher or other service. */
export function listPossibleHeaders(workload: Workload, all: readonly Workload[]): readonly FieldTable[] {
  const addOwn = (inputs: readonly FieldTable[], each: Workload): readonly FieldTable[] =>
    listOwnHeaders(each).flatMap((own) => inputs.map((input) => ({ ...input, ...own })));
  const listSent = (inputs: readonly FieldTable[], each: Workload): readonly FieldTable[] =>
    listOwnHeaders(each).length === 0 ? inputs : addOwn(inputs, each);
  if (isPublisher(workload)) return listSent([{}], workload);
  const published = all.filter(isPublisher).flatMap((each) => listSent([{}], each));
  const originals = published.length === 0 ? [{}] : published;
  const forwarded = all
    .filter((each) => isForwarder(each) && each.name !== workload.name)
    .flatMap((each) => addOwn(originals, each));
  return listSent([...originals, ...forwarded], workload);
}

export function passesIdsOn(workload: Workload): boolean {
  return isForwarder(workload) && workload.publish.keepsId === true;
}

export function isIdempotent(workload: Workload): boolean {
  return isSubscriber(workload) && workload.dedupe;
}

/** True for a subscriber at which jobs end. */
export function isFinalConsumer(
  workload: Workload,
): workload is Exclude<Extract<Workload, ConsumeSpec>, ServiceSpec> {
  return isSubscriber(workload) && describeRole(workload).publishes === null;
}

/** True if messages are delivered to it, be they only replies. */
export function isReceiver(workload: Workload): boolean {
  return describeRole(workload).intake !== null || isCaller(workload);
}

/** Everything that a client declares itself, apart from reply queues and delay queues, which get their names later. */
export function listOwnObjects(workload: Workload): ClientTopology {
  const { consumes, publishes } = describeRole(workload);
  const subscriber = isSubscriber(workload) ? workload : undefined;
  const { errorTarget, declare, bind = [] } = subscriber ?? {};
  const topology = 'topology' in workload ? workload.topology : undefined;
  const declareAll = (names: readonly string[], declaration: QueueDeclaration | null | undefined) =>
    declaration ? [...new Set(names)].map((queue) => ({ queue, ...declaration })) : [];
  return {
    exchanges: topology?.exchanges ?? [],
    queues: [
      ...declareAll(publishes?.routingKeys ?? [], publishes?.queueDeclaration),
      ...declareAll(consumes, declare),
      ...declareAll(errorTarget ? [errorTarget.routingKey] : [], errorTarget?.queueDeclaration),
      ...(topology?.queues ?? []),
    ],
    bindings: [
      ...bind.map((binding) => ({ ...binding, queue: consumes[0]! })),
      ...(topology?.bindings ?? []),
    ],
  };
}

export function isPoller(workload: Workload): workload is Extract<Workload, { readonly kind: 'get' }> {
  const { intake } = describeRole(workload);
  return intake !== null && 'everyUs' in intake.pace;
}

/** True for a consumer that declares a queue which outlives it. */
export function declaresLastingQueue(workload: Workload): boolean {
  const queue = isSubscriber(workload) ? workload.declare : null;
  return !!queue && queue.durable && !queue.exclusive && !queue.autoDelete;
}

/** The longest time that a consumer works on a message, whether it succeeds or fails. */
export function computeLongestWorkUs(workload: Workload): number {
  if (!('processingTime' in workload)) return 0;
  const { processingTime: time } = workload;
  const failureUs = 'failureUs' in workload ? workload.failureUs : undefined;
  return Math.max(time.kind === 'fixed' ? time.us : time.p99Us, failureUs ?? 0);
}

/** True for a publisher that cannot detect a loss, because it uses neither confirms nor transactions. */
export function isFireAndForget(workload: Workload): boolean {
  return isPublisher(workload) && !workload.confirms && workload.transaction === undefined;
}

/** The name of the publishers that `survives` adds, before their number. They are none of the user's clients. */
export const DEAD_LETTER_PROBE = 'dead-letter-probe';

/** Copies of failed messages. A service publishes them on the same channel as its outputs. */
export function hasUnconfirmedCopies(workload: Workload): boolean {
  if (!isSubscriber(workload) || workload.confirms === true) return false;
  if (isForwarder(workload) && (workload.publish.confirms || workload.publish.transaction === true))
    return false;
  const { retry, redelivery, errorTarget } = workload;
  return (redelivery ?? errorTarget) !== undefined || (retry !== undefined && retry.mode !== 'in_process');
}

export function hasRandomArrivals(workload: Workload): boolean {
  return isPublisher(workload) && workload.arrivals === 'random';
}
