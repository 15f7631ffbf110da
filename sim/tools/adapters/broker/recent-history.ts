/** The faults and outages of a running cluster up to now, for a timeline. */
import type { History } from '../../../analysis/facts/cluster/history.ts';
import type { Span } from '../../../analysis/facts/cluster/spans.ts';
import { buildNodeLanes } from '../../../output/report-data/lanes/lanes.ts';
import type { NodeLane } from '../../../output/report-data/format/run-report.ts';
import type { Scenario } from '../../../scenario/model.ts';

/** A period that ends now at the latest. */
interface PastPeriod {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A period in which a client or a queue did not work. */
export interface Downtime extends PastPeriod {
  readonly subject: 'client' | 'queue';
  readonly name: string;
  readonly state: 'blocked' | 'disconnected' | 'unavailable';
  /** For a disconnected client, the text with which its connection ended. */
  readonly reason?: string;
}

export interface RecentHistory {
  /** The states of each node since the start. */
  readonly nodeLanes: readonly NodeLane[];
  readonly faults: readonly (PastPeriod & { readonly label: string })[];
  /** Clients first, then queues. */
  readonly downtimes: readonly Downtime[];
}

export function readRecentHistory(
  history: History,
  { nodes }: Scenario,
  sinceUs: number,
  nowUs: number,
): RecentHistory {
  const { clients, queues, steps } = history;
  const clip = ({ fromUs, untilUs }: Span): PastPeriod => ({ fromUs, toUs: Math.min(untilUs, nowUs) });
  const ofClients = clients.connected().flatMap((name) =>
    clients
      .get(name)
      .troubles.between(sinceUs, nowUs)
      .flatMap((disruption): Downtime[] => {
        const { kind: state, text: reason } = disruption;
        if (state === 'blocked') return [{ ...clip(disruption), subject: 'client', name, state }];
        return state === 'disconnected'
          ? [{ ...clip(disruption), subject: 'client', name, state, reason }]
          : [];
      }),
  );
  const ofQueues = queues.all.flatMap(({ name, replicas }) =>
    replicas.states
      .between(sinceUs, nowUs)
      .filter(({ state }) => state !== 'running' && state !== 'syncing')
      .map((outage): Downtime => ({ ...clip(outage), subject: 'queue', name, state: 'unavailable' })),
  );
  return {
    nodeLanes: buildNodeLanes(
      history,
      nodes.map(({ name }) => name),
      nowUs,
    ),
    faults: steps.all
      .filter(({ untilUs }) => untilUs >= sinceUs)
      .map((step) => ({ ...clip(step), label: step.label })),
    downtimes: [...ofClients, ...ofQueues],
  };
}
