/** The verdict on an upgrade: what happened in the rehearsal of the recommended strategy, and why. */
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import { capitalise, formatCounted, formatNumber, formatSeconds, list } from '../../text/phrases.ts';
import type { DamageCounts } from './affected-jobs.ts';
import {
  describeCostWithout,
  listPrerequisites,
  describeReplicaLoss,
  describeUnrehearsed,
} from './prerequisites.ts';
import { formatObstacle, isBlocker } from '../rules/index.ts';
import { hasPublisher, type UpgradePlan } from './plan.ts';
import type { Rehearsal } from './rehearsal.ts';
import { isBlueGreen, type UpgradeStrategy } from './strategies.ts';
import { nameVerdict } from '../review/verdict-kind.ts';
import { getHeading } from '../../output/words/create-answer.ts';

export type UpgradeConclusion = Pick<
  ToolAnswer,
  'label' | 'kind' | 'gravity' | 'heading' | 'sentence' | 'tone' | 'why'
>;

/** `trial` is the recommended strategy's rehearsal, or null. `unknown` are the parts that the input lacks. */
export function decideVerdict(
  plan: UpgradePlan,
  strategy: UpgradeStrategy,
  trial: Rehearsal | null,
  trials: readonly Rehearsal[],
  unknown: readonly string[],
): UpgradeConclusion {
  const route = `${describeUpgradePath(plan, strategy)}, ${strategy.how}`;
  const exposed = describeReplicaLoss({ without_replica: strategy.withoutReplica });
  const other = trial?.works === false ? describeOtherDamage(trial) : '';
  const unrehearsed = trial === null ? '' : describeUnrehearsed(listPrerequisites(plan, strategy));
  const price = other + unrehearsed + (exposed === '' ? '' : ` ${capitalise(exposed)}.`);
  const verdict =
    trial === null || trial.works
      ? describeFeasible(plan, strategy, trial, trials)
      : describeFailed(plan.to, route, trial, trials);
  const isOpen = verdict.kind === 'works' && unknown.length > 0;
  const qualify = (text: string): string =>
    `${isOpen ? `The input does not show the ${list(unknown)}, which may block the upgrade. With defaults instead: ` : ''}${text}${price}`;
  return {
    ...verdict,
    ...(isOpen && { ...nameVerdict('not_checked'), gravity: 'unsure' }),
    heading: qualify(getHeading(verdict)),
    sentence: qualify(verdict.sentence),
  };
}

function describeFeasible(
  plan: UpgradePlan,
  strategy: UpgradeStrategy,
  trial: Rehearsal | null,
  trials: readonly Rehearsal[],
): UpgradeConclusion {
  const { from, to, obstacles } = plan;
  const obstacle = obstacles.find(isBlocker);
  const prerequisites = listPrerequisites(plan, strategy);
  const needs = prerequisites.length;
  const cost = describeCostWithout(plan, strategy, trials);
  const without = cost === '' ? '' : ` ${describeAlternative(plan, strategy)}, ${cost}.`;
  const condition =
    describeUnrehearsed(prerequisites) === ''
      ? `With the ${needs === 1 ? 'change' : 'changes'}`
      : 'In other respects';
  const result =
    trial === null ? '' : ` ${condition}, the upgrade works ${strategy.how}.${describeDamage(plan, trial)}`;
  const changes = `needs ${formatCounted(needs, 'change')}.${without}${result}`;
  const withChanges = {
    heading: `The upgrade to ${to} ${changes}`,
    sentence: `Upgrading from ${from} to ${to} ${changes}`,
  };
  if (obstacle !== undefined && needs > 0)
    return {
      ...nameVerdict('change_first'),
      gravity: 'unsure',
      ...withChanges,
      why: formatObstacle(obstacle),
    };
  if (trial === null) {
    const sentence = `Static checks found no blocker for ${describeUpgradePath(plan, strategy)}, but that does not prove that the upgrade is safe.`;
    return {
      ...nameVerdict('not_rehearsed'),
      gravity: 'unsure',
      sentence,
      why: '',
    };
  }
  const isFree = needs === 0 && cost === '' && trial.lost === 0 && strategy.withoutReplica.length === 0;
  return {
    ...nameVerdict(obstacle === undefined ? 'works' : 'change_first'),
    gravity: isFree && obstacle === undefined ? 'good' : 'unsure',
    ...(needs > 0
      ? withChanges
      : {
          heading: `The upgrade to ${to} works ${strategy.how}.${describeDamage(plan, trial)}${without}`,
          sentence: `${describeUpgradePath(plan, strategy)}, ${strategy.how}.${describeDamage(plan, trial)}${without}`,
        }),
    why: obstacle === undefined ? describeDowntime(trial) : formatObstacle(obstacle),
  };
}

/** Introduces what happens without this strategy's changes to queues and clients. */
function describeAlternative(
  { strategies }: UpgradePlan,
  { migration, clientChange }: UpgradeStrategy,
): string {
  const changes = list([
    migration === 'before' || migration === 'during' ? 'migrating to quorum queues' : '',
    clientChange === undefined ? '' : 'changing the clients',
  ]);
  return changes === '' ? `If you upgrade ${strategies[0]!.how}` : `Without ${changes}`;
}

/** How the other rows of the table compare with the recommended strategy if none works, with a leading space. */
function describeRivals(trial: Rehearsal, trials: readonly Rehearsal[]): string {
  const rivals = trials.filter((each) => each !== trial && each.kind !== 'mistake' && !each.forbidden);
  if (rivals.length === 0) return '';
  const fewer = rivals.filter(({ lost }) => lost < trial.lost).length;
  const tried = `Of ${formatCounted(rivals.length, 'other strategy', 'other strategies')}`;
  const losing = fewer === 0 ? '' : `, although ${fewer} ${fewer === 1 ? 'loses' : 'lose'} fewer messages`;
  return ` ${tried}, none works${losing}.`;
}

function describeFailed(
  to: string,
  route: string,
  trial: Rehearsal,
  trials: readonly Rehearsal[],
): UpgradeConclusion {
  const { failed_step: step, lost, parked, why } = trial;
  const rivals = describeRivals(trial, trials);
  if (step === null && lost === 0)
    return {
      ...nameVerdict('parks_messages'),
      gravity: 'bad',
      heading: `The upgrade to ${to} parks ${formatCounted(parked, 'message')} unprocessed.`,
      sentence: `${route}: ${formatCounted(parked, 'message')} parked unprocessed.${rivals}`,
      why,
    };
  if (step === null)
    return {
      ...nameVerdict('loses_messages'),
      gravity: 'bad',
      heading: `The upgrade to ${to} loses ${formatCounted(lost, 'message')}.`,
      sentence: `${route}: ${formatCounted(lost, 'message')} lost.${rivals}`,
      tone: 'lost',
      why,
    };
  const failure = describeFailure(trial);
  return {
    ...nameVerdict('fails'),
    gravity: 'bad',
    heading: `The upgrade to ${to} fails at step ${step}: ${failure}`,
    sentence: `${route}, at step ${step}: ${failure}${rivals}`,
    why,
  };
}

/** The upgrade path: `3.13 to 4.2 to 4.3`. The hops of a long path are only counted. */
function describeUpgradePath({ from, to, series }: UpgradePlan, strategy: UpgradeStrategy): string {
  if (isBlueGreen(strategy)) return `${from} to ${to}`;
  return series.length > 2 ? `${from} to ${to} in ${series.length} upgrades` : [from, ...series].join(' to ');
}

/** What a working strategy still costs, with a leading space. Without a publisher there is nothing to claim. */
function describeDamage({ baseline }: UpgradePlan, trial: Rehearsal): string {
  if (!hasPublisher(baseline) && trial.lost === 0) return '';
  const isLossless = trial.usual_damage.dropped === undefined;
  const nothing = isLossless ? ' Nothing was lost.' : ' The upgrade itself lost nothing.';
  return (trial.lost === 0 ? nothing : describeLoss(trial)) + describeOtherDamage(trial);
}

const OF_CALLS: Readonly<Record<string, string>> = { 'timed out': 'timed out', 'failed calls': 'failed' };

/** What the rehearsal shows besides loss and duplicates, with a leading space. */
function describeOtherDamage({ other_damage: other, usual_damage: usual, lost, parked }: Rehearsal): string {
  const describe = (counts: DamageCounts, ending: string): string => {
    const parts = Object.entries(counts).map(([outcome, count]) =>
      outcome in OF_CALLS
        ? `${formatCounted(count, 'call')} ${OF_CALLS[outcome]}`
        : `${formatCounted(count, 'message was', 'messages were')} ${outcome}`,
    );
    return parts.length === 0 ? '' : ` ${list(parts)}${ending}.`;
  };
  // Without a loss, parked messages are the headline.
  const own = { ...(lost > 0 && parked > 0 && { parked }), ...other };
  return describe(own, '') + describe(usual, ', which also happens without an upgrade');
}

function describeLoss({ lost, lost_with_clients: withClients }: Rehearsal): string {
  const were = lost === 1 ? 'was' : 'were';
  const messages = `${formatCounted(lost, 'message')} ${were} lost`;
  if (lost === withClients) return ` ${messages} from exclusive or auto-delete queues.`;
  return withClients === 0
    ? ` ${formatCounted(lost, 'unconfirmed message')} ${were} lost.`
    : ` ${messages}: ${formatNumber(withClients)} from exclusive or auto-delete queues, and the rest unconfirmed.`;
}

function describeDowntime({ away }: Rehearsal): string {
  const longest = Math.max(0, ...Object.values(away));
  const nodes = Object.keys(away).length === 1 ? 'The node' : 'Each node';
  return longest === 0 ? '' : `${nodes} was down for at most ${formatSeconds(longest)}.`;
}

function describeFailure({ refused, headline }: Rehearsal): string {
  const [node] = Object.keys(refused);
  return node === undefined ? headline.sentence : `${node} fails to start.`;
}
