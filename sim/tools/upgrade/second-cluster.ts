/** Blue-green: clients move to a second cluster, while shovels or federation bring over the backlog. */
import { computeSettledUs } from '../../commands/find/index.ts';
import { setKeys } from '../../fixes/edits/draft.ts';
import { type Data, type DataMap, isDataMap, toList, toMap } from '../../scenario/text/document.ts';
import { compilePattern } from '../../rabbitmq/broker/amqp/pattern.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { Scenario } from '../../scenario/model.ts';
import {
  CONSUMERS_MOVE_US,
  MOVE_ENDS_US,
  movesWithPublishers,
  planBlueGreenSteps,
  PUBLISHERS_MOVE_US,
} from './blue-green-steps.ts';
import { type BothClusters, buildBothClusters, nameNewProxy } from './both-clusters.ts';
import { type Bridge, isKeptKey, isStream, listMovedQueues } from './bridge.ts';
import { toText } from '../rules/index.ts';
import { quoteQueues } from './migration.ts';
import type { Pods } from './pods.ts';
import { type PlannedStep, toRemark } from './steps.ts';
import {
  toDraft,
  isTooWide,
  tryLoad,
  listMapRows,
  readNodes,
  findDefaultAddress,
  changeAddresses,
} from './wider-cluster.ts';
import { SECOND_US } from '../../time.ts';

/** Arguments that newer versions refuse or ignore. */
const oldArguments = ['x-queue-master-locator', 'x-queue-version', 'x-queue-mode'];

export interface SecondCluster {
  readonly steps: readonly PlannedStep[];
  /**
   * Both clusters with their definitions, and no bridge. Null if they are too large, or the new version refuses them.
   */
  readonly scenario: Scenario | null;
  /** Names of the old cluster's queues, which have to be empty at the end. */
  readonly emptied: readonly string[];
}

/** First the consumers move, then the publishers. */
export function planSecondCluster(
  baseline: Scenario,
  to: string,
  bridge: Bridge,
  pods: Pods | undefined,
): SecondCluster {
  const draft = toDraft(baseline);
  const clusters = buildBothClusters(baseline, draft, to, pods);
  return {
    steps: planBlueGreenSteps(baseline, to, bridge, clusters, describeEdits(baseline, draft)),
    scenario: isTooWide(baseline) ? null : loadBothClusters(baseline, draft, to, clusters),
    emptied: listMovedQueues(baseline)
      .filter((queue) => !isStream(queue))
      .map(({ vhost, name }) => formatDisplayName(vhost, name)),
  };
}

/** What `redeclareQueue` and `convertPolicy` change in the definitions, as remarks. */
function describeEdits(baseline: Scenario, draft: DataMap): readonly string[] {
  const { queues, policies, operatorPolicies = [] } = baseline.topology;
  const converted = listMapRows(draft, 'queues')
    .filter((row) => becomesQuorumQueue(row, baseline))
    .map((row) => formatDisplayName(toText(row['vhost'] ?? '/'), toText(row['name'])));
  const keys = new Set(
    [...policies, ...operatorPolicies]
      .flatMap(({ definition }) => Object.keys(definition))
      .filter((key) => !isKeptKey(key)),
  );
  const dropped = oldArguments.filter((key) => queues.some((queue) => key in queue.arguments));
  return [
    keys.size > 0 && `remove ${[...keys].join(', ')} from all policies, and the policies that are then empty`,
    dropped.length > 0 && `remove ${dropped.join(', ')} from all queues`,
    converted.length > 0 &&
      `give ${quoteQueues(converted)} the argument x-queue-type: quorum, and no x-max-priority`,
  ]
    .filter((edit) => edit !== false)
    .map(toRemark);
}

function loadBothClusters(
  baseline: Scenario,
  draft: DataMap,
  to: string,
  clusters: BothClusters,
): Scenario | null {
  const { moved, news } = clusters;
  const onOld = (row: DataMap): DataMap => ({ ...row, cluster: clusters.old });
  const onNew = (row: DataMap): DataMap => ({ ...row, cluster: clusters.new });
  const queues = [
    ...listMapRows(draft, 'queues').map((row) => redeclareQueue(row, baseline)),
    // An export has the durable queues of clients, too.
    ...listMovedQueues(baseline)
      .filter(({ isOfClient, durable }) => isOfClient && durable)
      .map(({ name, vhost, arguments: table }) => ({ name, vhost, arguments: table })),
  ];
  if (!isTakenBy(to, { ...draft, nodes: news, queues })) return null;
  const inBoth = (list: string): readonly DataMap[] =>
    listMapRows(draft, list).map((row) => ({ ...row, cluster: [clusters.old, clusters.new] }));
  const copy = (list: string, convert: (row: DataMap) => readonly DataMap[]): readonly DataMap[] => [
    ...listMapRows(draft, list).map(onOld),
    ...listMapRows(draft, list).flatMap(convert).map(onNew),
  ];
  const later = changeAddresses(draft, findDefaultAddress(baseline), (via) => [
    ...new Set(via.flatMap(moved)),
  ]);
  return tryLoad(
    setKeys(draft, {
      ...clusters.nodes,
      exchanges: inBoth('exchanges'),
      bindings: inBoth('bindings'),
      queues: [...listMapRows(draft, 'queues').map(onOld), ...queues.map(onNew)],
      policies: copy('policies', convertPolicy),
      operator_policies: copy('operator_policies', convertPolicy),
      parameters: copy('parameters', (row) => [row]),
      proxies: [
        ...toList(draft['proxies']),
        ...listMapRows(later, 'proxies').map((row) => ({ ...row, name: nameNewProxy(toText(row['name'])) })),
      ],
      workloads: baseline.workloads.flatMap((workload, index) =>
        handOverClient(
          computeSettledUs(baseline),
          workload,
          toList(draft['workloads'])[index],
          toList(later['workloads'])[index],
        ),
      ),
    }),
  );
}

/** True if a cluster of this version takes the queues and exchanges. */
function isTakenBy(to: string, { nodes, config, vhosts, exchanges, queues }: DataMap): boolean {
  const parts = { name: 'new', rabbitmq: to, nodes: Object.keys(readNodes({ nodes: nodes ?? [] })) };
  return tryLoad(setKeys(parts, { config, vhosts, exchanges, queues })) !== null;
}

/** A mirrored queue becomes a quorum queue, unless a client declares it as it is. */
function becomesQuorumQueue(row: DataMap, { topology, workloads }: Scenario): boolean {
  const [vhost, name] = [toText(row['vhost'] ?? '/'), toText(row['name'])];
  const type = row['type'] ?? toMap(row['arguments'])['x-queue-type'] ?? 'classic';
  const isDeclared = workloads.some(
    (each) =>
      'declare' in each && each.declare !== null && each.queue === name && (each.vhost ?? '/') === vhost,
  );
  const isMirrored = topology.policies.some(
    (policy) =>
      policy.vhost === vhost &&
      'ha-mode' in policy.definition &&
      compilePattern(policy.pattern).matches(name),
  );
  return (
    type === 'classic' && isMirrored && !isDeclared && row['durable'] !== false && row['auto_delete'] !== true
  );
}

/** The queue as it is declared in the second cluster, where it starts empty. */
function redeclareQueue(row: DataMap, baseline: Scenario): DataMap {
  const isQuorum = becomesQuorumQueue(row, baseline);
  const dropped = [...oldArguments, ...(isQuorum ? ['x-max-priority', 'x-queue-type'] : [])];
  return setKeys(row, {
    declare_on: undefined,
    members: undefined,
    backlog: undefined,
    ...(isQuorum && { type: 'quorum' }),
    arguments: Object.fromEntries(
      Object.entries(toMap(row['arguments'])).filter(([key]) => !dropped.includes(key)),
    ),
  });
}

/** The policy as it is in the second cluster, without mirrors. */
function convertPolicy(row: DataMap): readonly DataMap[] {
  const kept = Object.entries(toMap(row['definition'])).filter(([key]) => isKeptKey(key));
  return kept.length === 0 ? [] : [{ ...row, definition: Object.fromEntries(kept) }];
}

/** Splits a client: it works with the old cluster until it moves, and then with the new one. */
function handOverClient(
  settled: number,
  workload: Scenario['workloads'][number],
  old: Data | undefined,
  later: Data | undefined,
): readonly Data[] {
  if (!isDataMap(old) || !isDataMap(later)) return [];
  const { kind, startUs, stopUs } = workload;
  const atUs = settled + (movesWithPublishers(workload) ? PUBLISHERS_MOVE_US : CONSUMERS_MOVE_US);
  const part = (row: DataMap, name: string, times: DataMap): DataMap => ({
    ...row,
    name,
    [kind]: { ...toMap(row[kind]), ...times },
  });
  const name = toText(old['name']);
  const seconds = (us: number): string => `${us / SECOND_US}s`;
  const end: DataMap = movesWithPublishers(workload) ? { stop: seconds(settled + MOVE_ENDS_US) } : {};
  return [
    ...(startUs < atUs ? [part(old, name, { stop: seconds(Math.min(atUs, stopUs ?? atUs)) })] : []),
    ...(stopUs === null || stopUs > atUs
      ? [
          part(later, startUs < atUs ? `${name}-new` : name, {
            start: seconds(Math.max(atUs, startUs)),
            ...end,
          }),
        ]
      : []),
  ];
}
