/** The plan of an upgrade: its obstacles, its upgrade path, and the strategies to rehearse. */
import { type Change, tryIfValid } from '../../fixes/edits/change.ts';
import { reread } from '../../fixes/edits/reread.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import { listDelayedExchanges } from '../../scenario/delayed-exchanges.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findUpgradePath } from '../../catalog/versions/upgrade-path.ts';
import {
  findObstacles,
  type ModelledCluster,
  setTarget,
  type SkippedRules,
  type UpgradeObstacle,
} from '../rules/index.ts';
import { describePods, orderPods } from './pods.ts';
import { orderNodes } from './steps.ts';
import { type UpgradeStrategy, listStrategies } from './strategies.ts';
import { type EarlyHop, isEarly, prependFirstSteps } from './first-steps.ts';

export interface UpgradePlan {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  /** Release series to pass through, in order, the target included. */
  readonly series: readonly string[];
  /** The first upgrades of the path, which are planned but not rehearsed. */
  readonly earlyHops: readonly EarlyHop[];
  /** Names of the nodes, in the order in which they are upgraded. */
  readonly order: readonly string[];
  /** Number of clients in the trials. */
  readonly clients: number;
  readonly obstacles: readonly UpgradeObstacle[];
  /** The rules for which a value is unknown. */
  readonly skippedRules: readonly SkippedRules[];
  /** The strategies and common mistakes to rehearse. The rolling upgrade comes first. */
  readonly strategies: readonly UpgradeStrategy[];
  /** The cluster of the trials: in its old version, with the remedies of obstacles, without faults and expectations. */
  readonly baseline: Scenario;
}

const KEEPS_PLUGIN = 'the scenario does not show what would replace the delayed message plugin';

/** Returns null if no rolling upgrade leads to `to`. Throws ScenarioError if the old version refuses the file. */
export function planUpgrade(current: ModelledCluster, from: string, to: string): UpgradePlan | null {
  const series = findUpgradePath(from, to);
  if (series === null || series.length === 0) return null;
  const cluster = setTarget(current, from, series);
  const { upgradePath, model } = cluster;
  const earlyHops = upgradePath.filter(isEarly);
  const hops = upgradePath.slice(earlyHops.length);
  const start = (hops[0] ?? upgradePath[0]!).scenario;
  const scenario = model.load();
  const pods = describePods(scenario, cluster);
  const order = pods === undefined ? orderNodes(scenario) : orderPods(scenario);
  const { obstacles, skipped } = findObstacles(cluster);
  const baseline = removeObstacles(start, obstacles);
  const others = obstacles.filter(({ migrates }) => migrates === undefined);
  const unmigrated = others.length === obstacles.length ? baseline : removeObstacles(start, others);
  const strategies =
    hops.length === 0 ? [] : listStrategies(baseline, unmigrated, { hops, cluster, obstacles, order, pods });
  const keepsPlugin =
    obstacles.some(({ kind }) => kind === 'delayed_exchange') && listDelayedExchanges(baseline).length > 0;
  return {
    name: scenario.name,
    from,
    to,
    series,
    earlyHops,
    order,
    clients: scenario.workloads.length,
    obstacles,
    skippedRules: skipped,
    strategies: prependFirstSteps(
      earlyHops,
      order,
      keepsPlugin ? strategies.map((each) => ({ ...each, whyUntried: KEEPS_PLUGIN })) : strategies,
    ),
    baseline,
  };
}

/** False if no client publishes, so that no rehearsal can lose a message. */
export function hasPublisher({ workloads }: Scenario): boolean {
  return workloads.some(isOriginator);
}

/**
 * The scenario with the remedies of its obstacles, and without its own faults and expectations. A remedy that the old
 * version does not take is left out.
 */
function removeObstacles(scenario: Scenario, obstacles: readonly UpgradeObstacle[]): Scenario {
  const baseline: readonly Change[] = [
    { path: 'chaos', value: [] },
    { path: 'expect', value: { other_damage: 'any', accept: 'idle_expectation' } },
  ];
  const read = (changes: readonly Change[]): Scenario | null => tryIfValid(() => reread(scenario, changes));
  // A migration replaces all arguments of its queues, so it comes after the remedies that remove single arguments.
  const remedies = obstacles
    .toSorted((a, b) => Number(a.migrates !== undefined) - Number(b.migrates !== undefined))
    .flatMap(({ changes = [] }) => changes);
  const all = read([...baseline, ...remedies]);
  const taken = all === null ? remedies.filter((change) => read([...baseline, change]) !== null) : [];
  return { ...(all ?? read([...baseline, ...taken]) ?? read(baseline) ?? scenario), expect: null };
}
