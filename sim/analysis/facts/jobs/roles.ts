/**
 * Reads from the scenario how each client behaves, as far as that decides which messages count as processed. Real
 * clients are not in the scenario.
 */
import type { Journal } from '../../../kernel/journal.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { describeRole, isForwarder, isSubscriber, listOwnHeaders } from '../../../scenario/workload-roles.ts';

export interface ClientRole {
  /** The name of the client's workload; the client's own name if it has none. */
  readonly workload: string;
  readonly spec: Workload | null;
  /** A single request of `chaos`, which subscribes to nothing. */
  readonly isStep: boolean;
  /** True if the client consumes with automatic acknowledgement. Null if only its deliveries can show that. */
  readonly isAutoAck: boolean | null;
  /** The client records the end of its work on a message that was acknowledged automatically. */
  readonly reportsWork: boolean;
  /** True if the client's messages answer RPC calls, and so are not jobs of their own. */
  readonly sendsReplies: boolean;
  /** It uses confirms or transactions, so it knows which of its messages are not safe. */
  readonly awaitsConfirms: boolean;
  /** It requeues its input if the broker does not accept the output. */
  readonly retriesOutputs: boolean;
  /** A service that publishes one output each time it processes an input, so that a later one replaces a lost one. */
  readonly repeatsOutputs: boolean;
  /** After so many messages its routing keys and headers repeat; null if the scenario does not say. */
  readonly routes: number | null;
  /** It publishes to whoever has subscribed, rather than to a queue by name. */
  readonly usesExchange: boolean;
}

export class Roles {
  private readonly specs = new Map<string, Workload>();
  private readonly byId: (ClientRole | undefined)[] = [];

  constructor(
    private readonly journal: Journal,
    workloads: readonly Workload[],
  ) {
    for (const { name, spec } of workloads.flatMap(getWorkloadClients)) this.specs.set(name, spec);
  }

  /** The role of a client, by its interned name. */
  get(client: number): ClientRole {
    while (this.byId.length <= client) this.byId.push(undefined);
    return (this.byId[client] ??= this.find(this.journal.text(client)));
  }

  find(client: string): ClientRole {
    const spec = this.specs.get(client);
    if (spec === undefined) return { ...UNKNOWN_ROLE, workload: client, isStep: client.startsWith('amqp#') };
    const { publishes, originates, hasHandler } = describeRole(spec);
    const isCaller = originates && publishes === null;
    const isAutoAck = 'ack' in spec ? spec.ack === 'auto' : isCaller;
    const awaitsConfirms =
      publishes !== null && (publishes.confirms || ('transaction' in publishes && !!publishes.transaction));
    return {
      workload: spec.name,
      spec,
      isStep: false,
      isAutoAck,
      reportsWork: hasHandler,
      sendsReplies: hasHandler && !isSubscriber(spec),
      awaitsConfirms,
      retriesOutputs: awaitsConfirms && hasHandler && !isAutoAck,
      repeatsOutputs: isForwarder(spec) && spec.handlerModule === undefined,
      routes: isCaller ? 1 : countRoutes(spec),
      usesExchange: publishes !== null && publishes.exchange !== '',
    };
  }
}

function countRoutes(spec: Workload): number | null {
  const { publishes } = describeRole(spec);
  if (publishes === null) return null;
  const keys = publishes.routingKeys.length;
  const headers = Math.max(1, listOwnHeaders(spec).length);
  let routes = keys;
  while (routes % headers !== 0) routes += keys;
  return routes > 1 && isSubscriber(spec) && spec.handlerModule !== undefined ? null : routes;
}

const UNKNOWN_ROLE = {
  spec: null,
  isAutoAck: null,
  reportsWork: false,
  sendsReplies: false,
  awaitsConfirms: false,
  retriesOutputs: false,
  repeatsOutputs: false,
  routes: null,
  usesExchange: false,
} as const;
