/** Trials for the weaknesses that the static checks find in Kubernetes manifests. */
import type { StatefulSet } from '../../../kubernetes/stateful-set.ts';
import type { DataMap } from '../../../scenario/text/document.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import type { Cut } from './cut.ts';
import { type TrialFailure, createFailure, zoneUnreachable } from './failures.ts';
import { createFlow, setClientKeys } from './flow.ts';
import type { TrialMeasure } from './measures.ts';
import type { Cluster, ClusterQueue } from '../cluster/cluster.ts';
import { type RuleTrial, createTrial, SAFE_REPLICAS } from '../rule.ts';
import { findSafestQueue } from './common-trials.ts';

/** Pods that are not serving again by then never will. */
const RESTART_S = 600;
const ZONE_OUTAGE_S = 300;
/** Runs on pods are long, and their outages do not depend on the load. */
const RATE_MAX = 1;
/** Clients that notice a dead connection soon, so that the downtime is the cluster's own. */
const WATCHFUL = { heartbeat: '10s' };

const allPodsDeleted = createFailure(
  'all pods are deleted at once',
  'all pods are deleted at once',
  RESTART_S,
  [[0, { kubectl: 'delete pod --all' }]],
);

/** Unlike deleted pods, which stop in any order, these all stop at once, so none of them can boot alone. */
function allMachinesReplaced({ machines }: StatefulSet): TrialFailure {
  const words = 'all worker nodes are replaced at once';
  return createFailure(words, words, RESTART_S, [
    [0, { replace_machines: machines.map(({ name }) => name), for: '30s' }],
  ]);
}

function fullestZoneFails({ machines }: StatefulSet): TrialFailure {
  const [fullest] = [...groupBy(machines, ({ zone }) => zone)].toSorted(
    ([, a], [, b]) => b.length - a.length,
  );
  return zoneUnreachable(fullest![0], ZONE_OUTAGE_S * SECOND_US);
}

function spreadOverThreeZones({ machines }: StatefulSet): DataMap {
  const zones = [...new Set([...machines.map(({ zone }) => zone), 'a', 'b', 'c'])].slice(0, SAFE_REPLICAS);
  return {
    machines: Object.fromEntries(
      machines.map(({ name }, nth) => [name, { zone: zones[nth % SAFE_REPLICAS]! }]),
    ),
  };
}

type PodTrials = (set: StatefulSet) => readonly [TrialMeasure, readonly TrialFailure[], fix: DataMap];

/** By the kind of the static finding. */
const POD_TRIALS: ReadonlyMap<string, PodTrials> = new Map<string, PodTrials>([
  ['volumes', () => ['confirmed_lost', [allPodsDeleted], { volumes: 'network' }]],
  [
    'parallel',
    (set) => ['outage', [allPodsDeleted, allMachinesReplaced(set)], { podManagementPolicy: 'Parallel' }],
  ],
  [
    'names',
    (set) => ['outage', [allPodsDeleted, allMachinesReplaced(set)], { publishNotReadyAddresses: true }],
  ],
  ['zones', (set) => ['outage', [fullestZoneFails(set)], spreadOverThreeZones(set)]],
]);

export function buildPodTrials(cluster: Cluster, kind: string): readonly RuleTrial[] {
  const { pods } = cluster;
  const planned = pods === null ? undefined : POD_TRIALS.get(kind)?.(pods.set);
  const queue = findSafestQueue(cluster);
  if (pods === null || planned === undefined || queue === undefined) return [];
  const [measure, failures, fix] = planned;

  const fixed = { ...cluster, pods: { ...pods, written: { ...pods.written, ...fix } } };
  return failures.map((each) =>
    createTrial(measure, buildCut(cluster, queue, measure, each), { cluster: fixed }),
  );
}

function buildCut(
  cluster: Cluster,
  queue: ClusterQueue,
  measure: TrialMeasure,
  podFailure: TrialFailure,
): Cut {
  const { publishers, consumers, ...flow } = createFlow(queue);
  if (measure === 'outage') {
    const watchful = {
      ...flow,
      publishers: setClientKeys(publishers, WATCHFUL),
      consumers: setClientKeys(consumers, WATCHFUL),
    };
    return { cluster, onPods: true, flows: [watchful], failure: podFailure, rateMax: RATE_MAX };
  }
  const withBacklog = { ...podFailure, words: `${podFailure.words} while messages are waiting` };
  return {
    cluster,
    onPods: true,
    flows: [{ ...flow, publishers, consumers: [] }],
    failure: withBacklog,
    publishingS: 0,
  };
}
