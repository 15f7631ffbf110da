/** What to rehearse: the upgrade strategies, and common mistakes in the default one. */
import { predictPodBehaviour } from '../../scenario/predictions/pods.ts';
import { findPodRelease } from '../../scenario/series.ts';
import type { Scenario } from '../../scenario/model.ts';
import { list } from '../../text/phrases.ts';
import { addResilientClients } from './resilient-clients.ts';
import { listMigratedQueues, planMigrationSteps, selectStillClassic } from './migration.ts';
import { planNewNodes } from './new-nodes.ts';
import { endsMirroring, isSingleNode, listMirrored, losesMirrors } from '../rules/index.ts';
import { recommended, planRollingSteps, type RollingOptions, type UpgradeSubject } from './rolling.ts';
import { planSecondCluster } from './second-cluster.ts';
import type { PlannedStep } from './steps.ts';
import { isTooWide } from './wider-cluster.ts';

export interface UpgradeStrategy {
  /** `plan`: the default strategy. `mistake`: that strategy with one mistake. `other`: an alternative. */
  readonly kind: 'plan' | 'mistake' | 'other';
  /** Name in the output of `--json` and of the files of `--out`, such as `feature flags right after the last node`. */
  readonly name: string;
  /** The strategy as it reads after "upgrade", such as `node by node`. */
  readonly how: string;
  readonly steps: readonly PlannedStep[];
  /** A cluster with more nodes or different clients, if the strategy needs one. */
  readonly cluster?: Scenario;
  /** Until when a rollback is possible; null for mistakes. */
  readonly rollback: string | null;
  /** What to do instead of the mistake; empty for strategies. */
  readonly instead: string;
  /**
   * When classic queues become quorum queues, if an obstacle asks for it: `before` the rehearsal starts, `during` the
   * move to a second cluster, or `never`.
   */
  readonly migration?: 'before' | 'during' | 'never';
  /** The cluster of today, if the plan migrates queues. */
  readonly unmigrated?: Scenario;
  /** The change to clients that the strategy relies on, as an instruction. */
  readonly clientChange?: string;
  /** Names of the queues that are mirrored today and have no replica at the end. */
  readonly withoutReplica: readonly string[];
  /** Names of the queues that are shut down with their cluster, so that messages left in them are lost. */
  readonly emptied?: readonly string[];
  /** A blocker rules it out, whatever its rehearsal shows. */
  readonly isForbidden?: true;
  /** Why it cannot be rehearsed, as a clause. Such a strategy has only steps. */
  readonly whyUntried?: string;
}

/** Its new cluster starts on the target version, and passes through no other. */
export const isBlueGreen = ({ emptied }: UpgradeStrategy): boolean => emptied !== undefined;

type Outline = Omit<UpgradeStrategy, 'withoutReplica'>;

/**
 * The strategies and mistakes that apply to this cluster, the default first. `baseline` is the cluster with all fixes,
 * and `unmigrated` the same with its classic queues unchanged.
 */
export function listStrategies(
  baseline: Scenario,
  unmigrated: Scenario,
  subject: UpgradeSubject,
): readonly UpgradeStrategy[] {
  const { hops, cluster, obstacles, pods } = subject;
  const migrated = new Set(listMigratedQueues(obstacles));
  const ending = hops.find(endsMirroring);
  const mirrored = [...new Set(ending && listMirrored(ending, cluster).map(({ shownName }) => shownName))];
  const when =
    (migration: NonNullable<UpgradeStrategy['migration']>) =>
    (outline: Outline): UpgradeStrategy => {
      const classic = new Set(selectStillClassic(mirrored, outline.cluster ?? baseline));
      return {
        ...outline,
        ...(migrated.size > 0 && { migration, unmigrated }),
        withoutReplica: mirrored.filter(
          (name) => migration === 'never' || !migrated.has(name) || classic.has(name),
        ),
      };
    };
  const usual = when('before')(outlineDefaultStrategy(baseline, subject));
  const isForbidden = obstacles.some(({ needsNewCluster }) => needsNewCluster === true);
  const blueGreen =
    isForbidden || !isTooWide(unmigrated) ? outlineBlueGreen(unmigrated, subject).map(when('during')) : [];
  const rehearsable = blueGreen.filter(({ whyUntried }) => whyUntried === undefined);
  if (isForbidden) return [{ ...usual, isForbidden }, ...(rehearsable.length > 0 ? rehearsable : blueGreen)];
  const keepingClassic: Outline = {
    ...usual,
    kind: 'other',
    name: 'classic queues not migrated',
    how: `${usual.how}, keeping classic queues`,
    steps: planRollingSteps(subject, { ...recommended, migrates: false }),
    cluster: unmigrated,
  };
  return [
    usual,
    ...addResilientClients(baseline, usual),
    ...[
      ...outlineAllAtOnce(baseline, subject),
      ...listMistakes(baseline, subject),
      ...(pods === undefined ? growThenShrink(baseline, subject) : []),
    ].map(when('before')),
    ...rehearsable,
    ...(migrated.size > 0 ? [when('never')(keepingClassic)] : []),
  ];
}

function outlineDefaultStrategy(baseline: Scenario, subject: UpgradeSubject): Outline {
  const arePods = subject.pods !== undefined;
  const rolling = arePods ? 'pod by pod' : 'node by node';
  return {
    kind: 'plan',
    name: arePods ? 'a new image, as above' : 'node by node, as above',
    how: isSingleNode(baseline) ? 'in place, with downtime' : rolling,
    steps: planRollingSteps(subject, recommended),
    rollback: describeRollback(subject),
    instead: '',
  };
}

function outlineAllAtOnce(baseline: Scenario, subject: UpgradeSubject): readonly Outline[] {
  const { hops } = subject;
  const { statefulSet } = baseline;
  if (
    isSingleNode(baseline) ||
    (statefulSet !== undefined && !predictPodBehaviour(statefulSet, findPodRelease(baseline)).canScaleToZero)
  )
    return [];
  const all = statefulSet === undefined ? 'all nodes' : 'all pods';
  return [
    {
      kind: 'other',
      name: `${all} stopped, then all started`,
      how: `with ${all} stopped at once`,
      steps: planRollingSteps(subject, { ...recommended, stopsAllFor: hops.map(({ to }) => to) }),
      rollback: describeRollback(subject),
      instead: '',
    },
  ];
}

function listMistakes(baseline: Scenario, subject: UpgradeSubject): readonly Outline[] {
  const { hops, cluster, order } = subject;
  const series = hops.map(({ to }) => to);
  const last = series.at(-1)!;
  // Kubernetes decides when and how the next pod stops, which rules out some mistakes.
  const unlessPods = (strategy: Outline): readonly Outline[] =>
    subject.pods === undefined ? [strategy] : [];
  const mistake = (
    name: string,
    how: string,
    instead: string,
    changes: Partial<RollingOptions>,
  ): Outline => ({
    kind: 'mistake',
    name,
    how,
    steps: planRollingSteps(subject, { ...recommended, ...changes }),
    rollback: null,
    instead,
  });
  return [
    ...(hops.some((hop) => losesMirrors(hop, cluster))
      ? [
          mistake(
            'the mirroring policy is left over',
            'leaving the mirroring policy in place',
            'Remove mirroring first.',
            { removesMirrors: false },
          ),
        ]
      : []),
    ...unlessPods(
      mistake(
        'feature flags right after the last node',
        'enabling feature flags too early',
        'Wait 30 s after the last node starts.',
        { flagsUs: 0 },
      ),
    ),
    ...(series.length > 1
      ? [
          mistake(
            'feature flags forgotten',
            'not enabling feature flags',
            'Enable them after each release series.',
            { flagsUs: null },
          ),
        ]
      : []),
    ...(order.length > 2
      ? unlessPods(
          mistake(
            'a node forgotten on the way',
            'removing a node instead of upgrading it',
            'Upgrade every node.',
            { forgets: true },
          ),
        )
      : []),
    ...(order.length > 1
      ? unlessPods(
          mistake('the next node too early', 'stopping the next node too early', 'Wait 30 s between nodes.', {
            pauseUs: 0,
          }),
        )
      : []),
    ...(isSingleNode(baseline)
      ? []
      : unlessPods(
          mistake('nodes not drained', 'not draining nodes', 'Drain each node before stopping it.', {
            drains: false,
          }),
        )),
    ...unlessPods(
      mistake(
        'a node killed instead of stopped',
        'killing a node instead of stopping it',
        'Stop nodes with rabbitmqctl stop.',
        { kills: true },
      ),
    ),
    ...(series.length > 1
      ? [
          mistake(
            `straight to ${last}`,
            `upgrading directly to ${last}`,
            `Upgrade through ${list(series.slice(0, -1))}.`,
            {
              skips: series.slice(0, -1),
            },
          ),
        ]
      : []),
  ];
}

/** Not for pods. */
function growThenShrink(baseline: Scenario, subject: UpgradeSubject): readonly Outline[] {
  const { hops, cluster } = subject;
  const [first, ...rest] = hops;
  const rolling = (order: readonly string[]): readonly PlannedStep[] =>
    planRollingSteps({ ...subject, hops: rest, order }, { ...recommended, migrates: false });
  const wider = planNewNodes(baseline, first!, cluster, rolling);
  if (wider === null) return [];
  return [
    {
      kind: 'other',
      name: 'new nodes in, old ones out',
      how: 'by replacing nodes (grow-then-shrink)',
      steps: [...planMigrationSteps(first!.to, subject), ...wider.steps],
      cluster: wider.scenario,
      rollback: `until the first ${first!.to} node joins the cluster`,
      instead: '',
    },
  ];
}

function outlineBlueGreen(baseline: Scenario, { hops, pods }: UpgradeSubject): readonly Outline[] {
  return (['federation', 'shovels'] as const).map((bridge) => {
    const { steps, scenario, emptied } = planSecondCluster(baseline, hops.at(-1)!.to, bridge, pods);
    return {
      kind: 'other',
      name: `a second cluster with ${bridge}`,
      how: `blue-green with ${bridge}`,
      steps,
      emptied,
      ...(scenario === null
        ? { whyUntried: 'this cluster cannot be simulated beside a second one' }
        : { cluster: scenario }),
      rollback: 'until the old cluster is shut down',
      instead: '',
    };
  });
}

function describeRollback({ hops }: UpgradeSubject): string {
  return `until the first node starts on ${hops[0]!.to}`;
}
