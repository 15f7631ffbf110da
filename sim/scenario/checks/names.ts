/** The names that a scenario declares, against which its other values are checked. */
import type { NumberedNames } from '../workload-clients.ts';

export interface ScenarioNames {
  readonly node: ReadonlySet<string>;
  readonly proxy: ReadonlySet<string>;
  readonly workload: ReadonlySet<string>;
  readonly queue: ReadonlySet<string>;
  readonly exchange: ReadonlySet<string>;
  readonly vhost: ReadonlySet<string>;
  readonly user: ReadonlySet<string>;
  /** Worker nodes. Empty if the nodes are not pods. */
  readonly machine: ReadonlySet<string>;
  /** Name of the Service in front of the pods; null if the nodes are not pods. */
  readonly service: string | null;
  /** True if exchanges may be federated. Brokers then declare queues of their own. */
  readonly federates: boolean;
  /** Nodes of each cluster that has a name. */
  readonly clusters: ReadonlyMap<string, readonly string[]>;
  /** Number of clients, by workload with a `count`. */
  readonly counts: ReadonlyMap<string, number>;
  /** Queues that each client of a workload declares for itself. */
  readonly numbered: NumberedNames;
}

/** Kind of a name. `client` is one of several clients of a workload, such as `shop.2`. */
export type NameKind =
  | Exclude<keyof ScenarioNames, 'clusters' | 'counts' | 'numbered' | 'federates' | 'service'>
  | 'client';

/** Whether the `count` of a workload makes a client with this name. */
export function isClient({ counts }: ScenarioNames, name: string): boolean {
  const [, workload = '', number = 0] = /^(.*)\.([1-9]\d{0,5})$/s.exec(name) ?? [];
  const count = counts.get(workload) ?? 1;
  return count > 1 && Number(number) >= 1 && Number(number) <= count;
}

/** Prefix of the queues and exchanges that federation declares on the upstream's side. */
export const FEDERATION_PREFIX = 'federation: ';

export const predeclaredExchanges = [
  '',
  'amq.direct',
  'amq.fanout',
  'amq.topic',
  'amq.headers',
  'amq.match',
  'amq.rabbitmq.trace',
];
