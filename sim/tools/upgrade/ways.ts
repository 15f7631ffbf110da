/** The trials of an upgrade with the cluster's own clients: the ways to the new version, and slips on the first way. */
import type { Scenario } from '../../scenario/model.ts';
import { withCarefulClients } from './careful-clients.ts';
import { newNodesIn } from './new-nodes.ts';
import { losesMirrors } from './obstacle.ts';
import {
  isFinalStart,
  recommended,
  rollingSteps,
  type UpgradeOptions,
  type UpgradeSubject,
} from './rolling.ts';
import { canStopAll } from './pods.ts';
import { secondCluster } from './second-cluster.ts';
import type { PlannedStep } from './steps.ts';
import type { WiderCluster } from './wider-cluster.ts';

export interface Way {
  /** `plan`: node by node, the usual way. `slip`: this way with one mistake. `other`: another way to the version. */
  readonly kind: 'plan' | 'slip' | 'other';
  /** Name in the output of `--json` and of the files of `--out`, such as `feature flags right after the last node`. */
  readonly name: string;
  /** The way in a sentence, such as `node by node`. */
  readonly how: string;
  readonly steps: readonly PlannedStep[];
  /** Cluster with more nodes or other clients, if the way needs them; absent: the user's own cluster. */
  readonly cluster?: Scenario;
  /** Time until which the cluster can go back; null for slips. */
  readonly wayBack: string | null;
  /** The right way in place of the slip; empty for ways. */
  readonly instead: string;
}

/** Lists the ways that make sense for this cluster, the usual one first, and the slips. */
export function waysOf(calm: Scenario, subject: UpgradeSubject): readonly Way[] {
  if (subject.statefulSet !== undefined) return waysOfPods(calm, subject);
  return [...sameClusterWays(calm, subject), ...slipsOf(subject), ...widerWays(calm, subject)];
}

function waysOfPods(calm: Scenario, subject: UpgradeSubject): readonly Way[] {
  const { crossings, statefulSet } = subject;
  const stopsAllFor = crossings.map(({ to }) => to);
  const atOnce: Way = {
    kind: 'other',
    name: 'all pods stopped, then all started',
    how: 'with all pods stopped at once',
    steps: rollingSteps(subject, { ...recommended, stopsAllFor }),
    wayBack: wayBackOf(subject),
    instead: '',
  };
  const podByPod: Way = {
    kind: 'plan',
    name: 'a new image, as above',
    how: 'pod by pod',
    steps: rollingSteps(subject, recommended),
    wayBack: wayBackOf(subject),
    instead: '',
  };
  return [
    podByPod,
    ...withCarefulClients(calm, podByPod),
    ...(statefulSet !== undefined && canStopAll(statefulSet) ? [atOnce] : []),
    ...slipsOf(subject),
    ...secondClusterWays(calm, subject),
  ];
}

function sameClusterWays(calm: Scenario, subject: UpgradeSubject): readonly Way[] {
  const wayBack = wayBackOf(subject);
  const stopsAllFor = subject.crossings.map(({ to }) => to);
  const nodeByNode: Way = {
    kind: 'plan',
    name: 'node by node, as above',
    how: 'node by node',
    steps: rollingSteps(subject, recommended),
    wayBack,
    instead: '',
  };
  return [
    nodeByNode,
    ...withCarefulClients(calm, nodeByNode),
    {
      kind: 'other',
      name: 'all nodes stopped, then all started',
      how: 'with all nodes stopped at once',
      steps: rollingSteps(subject, { ...recommended, stopsAllFor }),
      wayBack,
      instead: '',
    },
  ];
}

function slipsOf(subject: UpgradeSubject): readonly Way[] {
  const { crossings, cluster, order } = subject;
  const series = crossings.map(({ to }) => to);
  const last = series.at(-1)!;
  // Kubernetes decides when and how the next pod stops, so some slips are not possible with pods.
  const unlessPods = (way: Way): readonly Way[] => (subject.statefulSet === undefined ? [way] : []);
  const slip = (name: string, instead: string, changes: Partial<UpgradeOptions>): Way => ({
    kind: 'slip',
    name,
    how: name,
    steps: rollingSteps(subject, { ...recommended, ...changes }),
    wayBack: null,
    instead,
  });
  return [
    ...(crossings.some((crossing) => losesMirrors(crossing, cluster))
      ? [slip('the mirroring policy is left over', 'Take mirroring out first.', { removesMirrors: false })]
      : []),
    ...unlessPods(slip('feature flags right after the last node', 'Wait 30 s.', { flagsUs: 0 })),
    ...(series.length > 1
      ? [slip('feature flags forgotten', 'Enable them after each series.', { flagsUs: null })]
      : []),
    ...(order.length > 2
      ? unlessPods(slip('a node forgotten on the way', 'Upgrade each node.', { forgets: true }))
      : []),
    ...(order.length > 1
      ? unlessPods(slip('the next node too early', 'Wait 30 s between two nodes.', { pauseUs: 0 }))
      : []),
    ...unlessPods(slip('nodes not drained', 'Drain each node.', { drains: false })),
    ...unlessPods(
      slip('a node killed instead of stopped', 'Stop nodes with rabbitmqctl stop.', { kills: true }),
    ),
    ...(series.length > 1
      ? [
          slip(`straight to ${last}`, `Go by way of ${series.slice(0, -1).join(', ')}.`, {
            skips: series.slice(0, -1),
          }),
        ]
      : []),
  ];
}

/** The ways with more nodes, for nodes that are no pods. */
function widerWays(calm: Scenario, subject: UpgradeSubject): readonly Way[] {
  const { crossings, cluster } = subject;
  const [first, ...rest] = crossings;
  const rolling = (order: readonly string[]): readonly PlannedStep[] =>
    rollingSteps({ ...subject, crossings: rest, order }, recommended);
  return [
    ...wider(
      'new nodes in, old ones out',
      'with new nodes for the old ones',
      newNodesIn(calm, first!, cluster, rolling),
      'until the first old node is forgotten',
    ),
    ...secondClusterWays(calm, subject),
  ];
}

function secondClusterWays(calm: Scenario, { crossings }: UpgradeSubject): readonly Way[] {
  const last = crossings.at(-1)!.to;
  const untilOff = 'until the old cluster is switched off';
  return [
    ...wider(
      'a second cluster with federation',
      'with a second cluster and federation',
      secondCluster(calm, last, 'federation'),
      untilOff,
    ),
    ...wider(
      'a second cluster with shovels',
      'with a second cluster and shovels',
      secondCluster(calm, last, 'shovels'),
      untilOff,
    ),
  ];
}

/** A way in a cluster with more nodes; none if the cluster cannot be made. */
function wider(name: string, how: string, found: WiderCluster | null, wayBack: string): readonly Way[] {
  if (found === null) return [];
  return [{ kind: 'other', name, how, steps: found.steps, cluster: found.scenario, wayBack, instead: '' }];
}

function wayBackOf({ crossings }: UpgradeSubject): string {
  const [first] = crossings;
  return isFinalStart(first!)
    ? `until the first node starts as ${first!.to}`
    : `until the feature flags of ${first!.to} are enabled`;
}
