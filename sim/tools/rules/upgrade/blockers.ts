/** The obstacles that block an upgrade, as risks of the cluster. */
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { listNames, type DetectedRisk } from '../rule.ts';
import { toObstacleFinding, type UpgradeObstacle, type ObstacleKind, formatObstacle } from './obstacle.ts';

/** In the order in which they have to be dealt with. */
const MIRRORING: readonly ObstacleKind[] = ['mirrored_queue', 'mirroring_policy', 'imported_mirroring'];

/** One risk for each root cause. It is only a warning, because nothing breaks until somebody upgrades. */
export function reportBlockers(cluster: Cluster, blockers: readonly UpgradeObstacle[]) {
  const queueNamed = new Map(cluster.definitions.queues.map((queue) => [queue.shownName, queue]));
  const sorted = blockers.toSorted((a, b) => MIRRORING.indexOf(a.kind) - MIRRORING.indexOf(b.kind));
  return [...groupBy(sorted, ({ kind }) => (MIRRORING.includes(kind) ? 'mirroring' : kind))].map(
    ([cause, same]) => {
      const { subject, since } = same[0]!;
      const findings = same.map(toObstacleFinding);
      const queues = same.flatMap((each) => each.queues ?? []).flatMap((name) => queueNamed.get(name) ?? []);
      const vhosts = new Set(queues.map(({ vhost }) => vhost));
      const locations = same.flatMap(({ place, places }) => places ?? place ?? []);
      const sentences = findings.map(({ message }) => message);
      const summaries = new Set(findings.map(({ fix }) => fix!.summary));
      const lines = new Map(findings.flatMap(({ fix }) => fix!.lines).map((line) => [line.text, line]));
      const what = subject + (same.length > 1 ? ` and ${same.length - 1} more` : '');
      return {
        feature: 'upgrade',
        kind: `upgrade_${cause}`,
        severity: 'warning',
        title: `The upgrade to ${since} is blocked by ${cause === 'mirroring' ? 'classic queue mirroring' : what}`,
        message:
          cause === 'mirroring'
            ? `RabbitMQ ${since} has no mirroring. Its nodes refuse to start while a mirroring policy exists, and mirrored queues become unreplicated.`
            : sentences[0]!,
        hazard: findings[0]!.hazard,
        location: locations[0] ?? null,
        locations,
        evidence: cause === 'mirroring' ? sentences : sentences.slice(1),
        fix: { summary: [...summaries].join(' '), lines: [...lines.values()] },
        vhost: vhosts.size === 1 ? queues[0]!.vhost : null,
        queues: listNames(queues),
        clients: [...new Set(same.flatMap(({ client }) => client ?? []))],
        nodes: [],
        trials: [],
      } as const satisfies DetectedRisk;
    },
  );
}

const MENTIONED_MAX = 5;

/** For a mistake that is a risk already: each blocker becomes evidence of the risk that is about the same names. */
export function mentionBlockers(
  risks: readonly DetectedRisk[],
  blockers: readonly UpgradeObstacle[],
): readonly DetectedRisk[] {
  if (blockers.length === 0) return risks;
  const findRisk = ({ queues = [], client }: UpgradeObstacle): DetectedRisk | undefined => {
    const names = new Set(queues);
    const isConcerned = (risk: DetectedRisk): boolean =>
      client === undefined
        ? risk.queues.some((name) => names.has(formatDisplayName(risk.vhost ?? '/', name)))
        : risk.clients.includes(client);
    return risks.find(isConcerned) ?? risks[0];
  };
  const byRisk = groupBy(blockers, findRisk);
  return risks.map((risk) => {
    const sentences = (byRisk.get(risk) ?? [])
      .slice(0, MENTIONED_MAX)
      .map((blocker) => `This also blocks the upgrade to ${blocker.since}. ${formatObstacle(blocker)}`);
    return { ...risk, evidence: [...risk.evidence, ...sentences] };
  });
}
