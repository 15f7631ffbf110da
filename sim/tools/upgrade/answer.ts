/** The answer of `watership upgrade`: whether it works, what must change first, and what each strategy costs. */
import type { Advice, ToolAnswer, AnswerRow, AnswerTable } from '../../analysis/result/answer.ts';
import type { Finding } from '../../analysis/result/finding.ts';
import { compareSeverity } from '../../analysis/scorecard/run-order.ts';
import { listNeeds, translateLines } from '../../catalog/versions/old-releases/translate-lines.ts';
import { noteLacking } from '../../catalog/versions/old-releases/needs.ts';
import { toLastRelease } from '../../catalog/versions/old-releases/releases.ts';
import { capitalise, formatCounted, formatNumber, formatSeconds, list } from '../../text/phrases.ts';
import { isClearlyMore } from './affected-jobs.ts';
import { type InputGaps, NO_GAPS, listSkippedChecks } from './caveats.ts';
import {
  type Prerequisite,
  listPrerequisites,
  describeReplicaLoss,
  describeUnrehearsed,
} from './prerequisites.ts';
import { isBlocker, toSentence } from '../rules/index.ts';
import type { UpgradePlan } from './plan.ts';
import { stripRehearsal, type UpgradeStep } from './steps.ts';
import type { Rehearsal } from './rehearsal.ts';
import { decideVerdict } from './verdict.ts';
import { isBlueGreen, type UpgradeStrategy } from './strategies.ts';
import { listFirstStepCaveats, qualifyVerdict } from './first-steps.ts';
import { collectAssumed, type WithGuesses } from '../../output/words/assumed.ts';

export interface UpgradeAnswer {
  readonly answer: ToolAnswer;
  readonly plan: UpgradePlan;
  /** The recommended strategy as it reads after "upgrade". */
  readonly how: string;
  readonly isBlueGreen: boolean;
  /** The steps of the recommended strategy. */
  readonly steps: readonly UpgradeStep[];
  /** The rehearsal of the recommended strategy; null if nothing was rehearsed. */
  readonly trial: Rehearsal | null;
  readonly trials: readonly Rehearsal[];
  /** False if the input lacks the version, the queues or the settings, any of which may hide a blocker. */
  readonly isComplete: boolean;
  /** What was guessed or not checked. */
  readonly skipped: readonly Finding[];
}

/**
 * Prefers strategies that keep queues replicated; among those, the first that loses nothing, or else the first that
 * works. If none works, the one that fails least badly.
 */
export function chooseRecommended(trials: readonly Rehearsal[]): Rehearsal | null {
  const strategies = trials.filter(({ kind, forbidden }) => kind !== 'mistake' && !forbidden);
  const working = strategies.filter(({ works }) => works);
  const fewest = Math.min(...working.map(({ without_replica: queues }) => queues.length));
  const safest = working.filter(({ without_replica: queues }) => queues.length === fewest);
  return safest.find(losesNothing) ?? safest[0] ?? findLeastDamaging(strategies);
}

export interface AnswerOptions {
  readonly gaps?: InputGaps;
  /** What `watership run` advises for the recommended trial, if that trial fails. */
  readonly fix?: Advice | null;
  /** The cluster as it was read, for what it assumes. */
  readonly scenario?: WithGuesses;
}

export function buildAnswer(
  plan: UpgradePlan,
  trials: readonly Rehearsal[],
  { gaps = NO_GAPS, fix = null, scenario }: AnswerOptions = {},
): UpgradeAnswer {
  const strategies = trials.filter(({ kind }) => kind !== 'mistake');
  const trial = chooseRecommended(trials);
  const release = toLastRelease(plan.from);
  const strategy =
    plan.strategies.find(({ name }) => name === trial?.name) ??
    plan.strategies.find(({ isForbidden }) => isForbidden !== true)!;
  const { earlyHops, from, series } = plan;
  const rehearsed = { ...plan, from: earlyHops.at(-1)?.to ?? from, series: series.slice(earlyHops.length) };
  const needs = listPrerequisites(plan, strategy);
  const skipped = listSkippedChecks(plan, strategy, trial, gaps);
  return {
    answer: {
      ...qualifyVerdict(decideVerdict(rehearsed, strategy, trial, trials, gaps.unknown), earlyHops, plan.to),
      do_this:
        trial?.works === false
          ? adviseOnFailure(needs, fix, release)
          : buildAdvice(needs, strategy, trial, release),
      table: strategies.length === 0 ? undefined : buildTable(`Strategy for ${plan.to}`, strategies, trial),
      ...collectAssumed([scenario]),
      caveats: [...skipped.map(({ message }) => message), ...listFirstStepCaveats(earlyHops, plan.to)],
    },
    plan,
    how: strategy.how,
    isBlueGreen: isBlueGreen(strategy),
    steps: strategy.steps.map(stripRehearsal),
    trial,
    trials,
    isComplete: gaps.unknown.length === 0,
    skipped,
  };
}

/** The strategy that reaches the new version with the least damage; the first one if none reaches it. */
export function findLeastDamaging<Strategy extends Pick<Rehearsal, 'failed_step' | 'scorecard'>>(
  strategies: readonly Strategy[],
): Strategy | null {
  const arriving = strategies.filter(({ failed_step: step }) => step === null);
  return arriving.toSorted(compareRehearsals)[0] ?? strategies[0] ?? null;
}

/** Negative if `a` is better. */
function compareRehearsals(a: Pick<Rehearsal, 'scorecard'>, b: Pick<Rehearsal, 'scorecard'>): number {
  return compareSeverity(a.scorecard, b.scorecard);
}

/** True if the strategy works, and loses messages only from exclusive or auto-delete queues. */
function losesNothing({ works, lost, lost_with_clients: withClients }: Rehearsal): boolean {
  return works && lost <= withClients;
}

/** True if there is no blocker, and the whole path was rehearsed and works on a cluster that the input describes. */
export function isSafe({ plan, trial, isComplete }: UpgradeAnswer): boolean {
  return (
    !plan.obstacles.some(isBlocker) && trial?.works === true && plan.earlyHops.length === 0 && isComplete
  );
}

function buildAdvice(
  needs: readonly Prerequisite[],
  { steps }: UpgradeStrategy,
  trial: Rehearsal | null,
  release: string,
): Advice {
  return {
    sentence:
      needs.length === 0
        ? `Follow the ${steps.length} steps of the upgrade plan.`
        : formatInstructions(needs, release),
    gain: '',
    price: trial === null ? '' : describeCost(trial),
    lines: collectLines(needs, release),
    command: '',
  };
}

/** The changes that the failed rehearsal already had, followed by the fix for its failure. */
function adviseOnFailure(needs: readonly Prerequisite[], fix: Advice | null, release: string): Advice | null {
  if (needs.length === 0) return fix;
  const { sentence: more = '', gain = '', price = '', lines = [] } = fix ?? {};
  const isTooLittle = describeUnrehearsed(needs) === '';
  return {
    sentence:
      `${formatInstructions(needs, release)} ${isTooLittle ? 'That alone is not enough. ' : ''}${more}`.trimEnd(),
    gain,
    price,
    lines: [...collectLines(needs, release), ...lines],
    command: '',
  };
}

function formatInstructions(needs: readonly Prerequisite[], release: string): string {
  return needs
    .map(({ instruction, lines }, nth) => {
      const sentence = toSentence(instruction + noteLacking(release, ...listNeeds(release, lines)));
      return needs.length > 1 ? `(${nth + 1}) ${sentence}` : sentence;
    })
    .join(' ');
}

function collectLines(needs: readonly Prerequisite[], release: string): Advice['lines'] {
  const distinct = new Map(needs.flatMap(({ lines }) => lines).map((line) => [line.text, line]));
  return translateLines(release, [...distinct.values()]);
}

/** The cost for clients: duplicates and the longest wait. Empty if there is none. */
function describeCost({ duplicated, longest_wait: wait }: Rehearsal): string {
  const subject =
    wait?.queue === undefined
      ? `client "${wait?.name}" waits`
      : `the consumers of queue "${wait.queue}" wait`;
  const parts = [
    ...(duplicated === 0
      ? []
      : [`${formatCounted(duplicated, 'message')} ${duplicated === 1 ? 'is' : 'are'} duplicated`]),
    ...(wait === null || wait.seconds < 1 ? [] : [`${subject} up to ${formatSeconds(wait.seconds)}`]),
  ];
  return parts.length === 0 ? '' : `During the upgrade, ${list(parts)}.`;
}

/** A row for each rehearsal. `chosen` is that of the recommended strategy. */
export function buildTable(
  title: string,
  trials: readonly Rehearsal[],
  chosen: Rehearsal | null,
): AnswerTable {
  return {
    title,
    columns: ['lost', 'duplicates', 'longest wait'],
    rows: trials.map((trial): AnswerRow => {
      const { how, lost, duplicated, longest_wait: wait, waits_for_ever: isEndless } = trial;
      const seconds = wait?.seconds ?? 0;
      return {
        name: how,
        cells: [
          { value: lost, text: formatNumber(lost), mark: lost > 0 ? 'lost' : 'none' },
          { value: duplicated, text: formatNumber(duplicated), mark: duplicated > 0 ? 'twice' : 'none' },
          isEndless
            ? { value: null, text: 'indefinite', mark: 'none' }
            : { value: seconds, text: formatSeconds(seconds), mark: 'none' },
        ],
        role: chooseRole(trial, chosen),
        remark: [
          trial.kind === 'mistake' ? '' : capitalise(describeReplicaLoss(trial)),
          describeProblem(trial) || (trial.kind === 'other' ? trial.lost_because : ''),
        ]
          .filter((text) => text !== '')
          .join('. '),
        set: [],
      };
    }),
  };
}

function chooseRole(trial: Rehearsal, chosen: Rehearsal | null): AnswerRow['role'] {
  if (!trial.works || trial.forbidden) return 'in_vain';
  return trial === chosen ? 'advice' : 'other';
}

/** The mistakes, each with only the damage that it adds to the default strategy, which it varies. */
export function listMistakeCosts(trials: readonly Rehearsal[]): readonly Rehearsal[] {
  const usual = trials.find(({ kind }) => kind === 'plan');
  const mistakes = trials.filter(({ kind }) => kind === 'mistake');
  if (usual === undefined) return mistakes;
  return mistakes.map((mistake) => {
    const [lost = 0, duplicated = 0, parked = 0] = (['lost', 'duplicated', 'parked'] as const).map((key) =>
      isClearlyMore(mistake[key], usual[key]) ? mistake[key] - usual[key] : 0,
    );
    const failsAnew =
      (mistake.failed_step !== null && usual.failed_step === null) ||
      Object.keys(mistake.refused).length > Object.keys(usual.refused).length;
    const works = mistake.works || (!failsAnew && lost + parked === 0);
    return { ...mistake, lost, duplicated, parked, works };
  });
}

/** The mistakes that break the upgrade, worst first. */
export function listCostlyMistakes(trials: readonly Rehearsal[]): readonly Rehearsal[] {
  return listMistakeCosts(trials)
    .filter(({ works }) => !works)
    .toSorted((a, b) => compareRehearsals(b, a));
}

/** A mistake, its impact, and what to do instead: `Not enabling feature flags: rabbit2 fails to start. Enable …` */
export function describeMistake(mistake: Rehearsal): string {
  const { how, lost, instead } = mistake;
  const impact = [
    describeProblem(mistake),
    ...(lost === 0 ? [] : [`${formatCounted(lost, 'message')} lost`]),
  ].filter((text) => text !== '');
  return `${toSentence(`${how}: ${impact.join(', ')}`)} ${instead}`;
}

/** Impact that the numbers do not show: a node that fails to start, or a stall. */
function describeProblem({ works, failed_step: step, refused, headline, lost, parked }: Rehearsal): string {
  if (works || step === null) return parked === 0 ? '' : `${formatCounted(parked, 'message')} parked`;
  const [node] = Object.keys(refused);
  if (node !== undefined) return `${node} fails to start`;
  return lost > 0 ? `fails at step ${step}` : headline.sentence.replace(/\.$/, '');
}
