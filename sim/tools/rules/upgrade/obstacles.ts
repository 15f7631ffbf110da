/** Applies the checks of an upgrade to each hop of the cluster's upgrade path. */
import { readAt } from '../../readers/value-origin.ts';
import type { ModelledCluster } from '../cluster/cluster.ts';
import { planHops } from '../cluster/hop.ts';
import { type UpgradeObstacle, OBSTACLE_KINDS, type UpgradeCheck, type ObstacleWeight } from './obstacle.ts';
import { findRefusedLines } from './refused-lines.ts';

/** The cluster with the series through which it is upgraded. Throws ScenarioError if `from` refuses the cluster. */
export function setTarget(
  cluster: ModelledCluster,
  from: string,
  series: readonly string[],
): ModelledCluster {
  return {
    ...cluster,
    origins: { ...cluster.origins, target: readAt(null) },
    upgradePath: planHops(
      cluster.model.load(),
      from,
      series,
      cluster.source === 'files' && Boolean(cluster.deployment?.scenario?.khepriLocation),
    ),
  };
}

export interface FoundObstacle {
  readonly obstacle: UpgradeObstacle;
  /** Null if no check knows it, but the model of the newer version refuses it. */
  readonly check: UpgradeCheck | null;
}

const WEIGHTS: readonly ObstacleWeight[] = ['refused', 'lost', 'changes'];

/** The worst come first. Each is listed once, at the first series that has it. */
export function collectObstacles(
  cluster: ModelledCluster,
  checks: readonly UpgradeCheck[],
): readonly FoundObstacle[] {
  const found = new Map<string, FoundObstacle>();
  for (const hop of cluster.upgradePath) {
    const add = (obstacle: Omit<UpgradeObstacle, 'since'>, check: UpgradeCheck | null): void => {
      const { kind, subject, place, effect } = obstacle;
      const key = JSON.stringify([kind, subject, place?.file, place?.line, check === null && effect]);
      if (!found.has(key)) found.set(key, { obstacle: { ...obstacle, since: hop.to }, check });
    };
    const ofHop = checks
      .flatMap((check) => check(hop, cluster).flatMap((obstacle) => (obstacle ? { obstacle, check } : [])))
      .toSorted((a, b) => OBSTACLE_KINDS.indexOf(a.obstacle.kind) - OBSTACLE_KINDS.indexOf(b.obstacle.kind));
    for (const { obstacle, check } of ofHop) add(obstacle, check);
    const known = [...found.values()].map(({ obstacle }) => obstacle);
    for (const obstacle of findRefusedLines(hop, cluster, known)) add(obstacle, null);
  }
  return [...found.values()].toSorted(
    (a, b) => WEIGHTS.indexOf(a.obstacle.weight) - WEIGHTS.indexOf(b.obstacle.weight),
  );
}
