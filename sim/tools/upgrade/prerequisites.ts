/** The changes that an upgrade strategy relies on, and what happens without them. */
import type { AdviceLine } from '../../analysis/result/answer.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { chooseVerb, formatCounted, formatNumber, list, listFew } from '../../text/phrases.ts';
import { quoteQueues } from './migration.ts';
import { isBlocker, listPolicyLines, type UpgradeObstacle } from '../rules/index.ts';
import type { UpgradePlan } from './plan.ts';
import type { Rehearsal } from './rehearsal.ts';
import { isRemedyRehearsed } from './rolling.ts';
import type { UpgradeStrategy } from './strategies.ts';

export interface Prerequisite {
  /** The instruction without a capital and a full stop. It names what it applies to. */
  readonly instruction: string;
  readonly lines: readonly AdviceLine[];
  /** What it applies to, if the rehearsal runs without this change. */
  readonly unrehearsed?: string;
}

/** In the order of the steps: migrations, other fixes, then changes to clients. */
export function listPrerequisites(
  { obstacles }: UpgradePlan,
  { clientChange, migration }: UpgradeStrategy,
): readonly Prerequisite[] {
  const isCovered = ({ kind, migrates }: UpgradeObstacle): boolean =>
    (kind === 'no_confirms' && clientChange !== undefined) ||
    (migrates !== undefined && migration === 'never');
  const open = obstacles.filter((each) => isBlocker(each) && !isCovered(each));
  const migrations = open.filter(({ migrates }) => migrates !== undefined);
  const others = groupBy(
    open.filter(({ migrates }) => migrates === undefined),
    ({ kind, remedy }) => `${kind} ${remedy}`,
  );
  return [
    ...migrations.map((each) => ({
      instruction: each.remedy,
      lines: [each.copy ?? [], listPolicyLines(each)].flat(),
    })),
    ...[...others.values()].map((group) => {
      const subjects = listFew(
        group.map(({ subject }) => subject),
        'items (see --details)',
      );
      return {
        instruction: `${subjects}: ${group[0]!.remedy}`,
        ...(!group.every(isRemedyRehearsed) && { unrehearsed: subjects }),
        lines: group.flatMap(({ copy }) => copy ?? []),
      };
    }),
    ...(clientChange === undefined ? [] : [{ instruction: clientChange, lines: [] }]),
  ];
}

/** The changes that the rehearsal lacks, as a sentence with a leading space; empty if it has them all. */
export function describeUnrehearsed(needs: readonly Prerequisite[]): string {
  const subjects = needs.flatMap(({ unrehearsed }) => unrehearsed ?? []);
  return subjects.length === 0 ? '' : ` The change to ${list(subjects)} was not rehearsed.`;
}

/** `queue "orders" is no longer replicated`; empty if no queue does. */
export function describeReplicaLoss({ without_replica: queues }: Pick<Rehearsal, 'without_replica'>): string {
  return queues.length === 0
    ? ''
    : `${quoteQueues(queues)} ${chooseVerb(queues, 'is', 'are')} no longer replicated`;
}

/**
 * What a rolling upgrade with unchanged queues and clients costs beyond the recommended strategy; empty if it is no
 * worse. Without rehearsals, only the loss of replicas is known.
 */
export function describeCostWithout(
  plan: UpgradePlan,
  strategy: UpgradeStrategy,
  trials: readonly Rehearsal[],
): string {
  const asItIs = plan.strategies.find(({ migration }) => migration === 'never') ?? plan.strategies[0]!;
  const [plain, chosen] = [asItIs, strategy].map(({ name }) => trials.find((each) => each.name === name));
  const exposed = asItIs.withoutReplica.filter((queue) => !strategy.withoutReplica.includes(queue));
  return list([
    describeReplicaLoss({ without_replica: exposed }),
    plain && chosen ? describeLossBeyond(plain, chosen) : '',
  ]);
}

function describeLossBeyond(plain: Rehearsal, chosen: Rehearsal): string {
  const { failed_step: step, lost, confirmed_lost: confirmed } = plain;
  if (step !== null) return 'the upgrade fails';
  if (lost <= chosen.lost) return '';
  if (confirmed > 0)
    return `${formatCounted(lost, 'message')} ${lost === 1 ? 'is' : 'are'} lost (${formatNumber(confirmed)} confirmed)`;
  return `${formatCounted(lost, 'unconfirmed message')} ${lost === 1 ? 'is' : 'are'} lost`;
}
