/** Measures what each step of a fix gains and costs, by comparing the problems of the runs before and after it. */
import type { SummedKind } from '../../analysis/result/problem-order.ts';
import type { ProblemChange, ProblemMetrics } from '../../analysis/result/problems.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { compareProblems } from '../../analysis/scorecard/compare-problems.ts';
import { omitWaivedTimeouts } from '../measures/waived-timeouts.ts';
import type { FixCase } from '../search/fix-case.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import { type FixContext, recordRun } from './context.ts';
import type { FixRow } from './rows.ts';
import { chooseFullTraffic, hasLightTraffic, type WorseCase } from './worse-run.ts';
import type { MeasuredEffect } from '../found-fix.ts';

type MadeRun = Pick<Trial, 'scenario' | 'run'>;

/** The totals that do not grow with the traffic, so that a run at a lower rate shows their size. */
const UNSCALED: ReadonlySet<SummedKind> = new Set(['wait', 'partitioned', 'cluster_down', 'not_recovered']);

/** Measures each row's effect in the user's run, and in another run if it gains something else there. */
export function* measureSteps(
  context: FixContext,
  rows: readonly FixRow[],
  worse: WorseCase | undefined,
): Steps<readonly (readonly MeasuredEffect[])[]> {
  const all: (readonly MeasuredEffect[])[] = [];
  for (const [nth, row] of rows.entries()) {
    const userRunEffect = measureOwn(context, rows, nth);
    const edits = [rows[nth - 1]?.applied ?? [], row.applied] as const;
    const inWorse = worse && (yield* measureWorse(context, worse, edits));
    const other = inWorse ?? (yield* measureNeed(context, row, edits));
    const effects = [userRunEffect, other && omitKnown(other, userRunEffect)].filter(
      (effect) => effect !== undefined,
    );
    const hasGain = effects.some(({ gains }) => gains.length > 0);
    const shown = hasGain ? effects : [measureOwn(context, rows, nth, true) ?? []].flat();
    all.push(shown.filter(({ gains, costs }) => gains.length + costs.length > 0));
  }
  return all;
}

/**
 * Measures a step in the user's run. After a search on a reduced scenario, the figures come from the reduced runs,
 * unless the fix has only one step: then both of its runs exist at full size.
 */
function measureOwn(
  context: FixContext,
  rows: readonly FixRow[],
  nth: number,
  includesMinor = false,
): MeasuredEffect | undefined {
  const { reduced, ...whole } = context;
  if (reduced?.confirmed && rows.length === 1)
    return compareRuns(whole, whole, reduced.confirmed, includesMinor);
  const before = nth === 0 ? context.fix.searcher.trials.baseline : rows[nth - 1]!.trial;
  const effect = compareRuns(context, before, rows[nth]!.trial, includesMinor);
  return effect && { ...effect, ...(reduced && { is_light: true }) };
}

type StepEdits = readonly [before: FixRow['applied'], after: FixRow['applied']];

/** Measures a step in the worse run. Undefined unless it shrinks a problem that makes that run worse. */
function* measureWorse(
  context: FixContext,
  { each, found }: WorseCase,
  [before, after]: StepEdits,
): Steps<MeasuredEffect | undefined> {
  const isWorse = ({ kind }: Pick<ProblemMetrics, 'kind'>): boolean =>
    found.problems.some((problem) => problem.kind === kind);
  const trial = yield* each.run(before);
  if (!trial?.run.result.diagnosis.problems.some((problem) => problem.substantial && isWorse(problem)))
    return undefined;
  const effect = yield* measureCase(context, each, [before, after]);
  return effect?.gains.some(isWorse) ? effect : undefined;
}

/** Measures a step in the run for which it was chosen. Undefined if that is the user's run. */
function* measureNeed(
  context: FixContext,
  { steps }: FixRow,
  edits: StepEdits,
): Steps<MeasuredEffect | undefined> {
  const { searcher, fullSize } = context.fix;
  const need = steps.flatMap((step) => step.need ?? []).find(({ each }) => each !== searcher.own);
  if (need === undefined || need.each.judge) return undefined;
  if (need.each === fullSize?.each) {
    const { reduced: _, ...whole } = context;
    return compareRuns(whole, yield* need.each.run(edits[0]), yield* need.each.run(edits[1]));
  }
  const full = UNSCALED.has(need.kind) ? need.each : chooseFullTraffic(context, need.each);
  // The run at the lower rate is tried second, because more traffic can change a race and hide the gain.
  for (const each of new Set([full, need.each])) {
    const effect = yield* measureCase(context, each, edits, need.checked !== undefined);
    if (effect !== undefined && effect.gains.length > 0) return effect;
  }
  return undefined;
}

function* measureCase(
  context: FixContext,
  each: FixCase,
  [before, after]: StepEdits,
  includesMinor = false,
): Steps<MeasuredEffect | undefined> {
  const effect = compareRuns(context, yield* each.run(before), yield* each.run(after), includesMinor);
  return (
    effect && { ...effect, fault: each.subject, ...(hasLightTraffic(context, each) && { is_light: true }) }
  );
}

/**
 * The gains and costs between two runs. Undefined if one is missing, or if the later one has not settled, so that its
 * figures are not final.
 */
export function compareRuns(
  context: FixContext,
  before: MadeRun | null,
  after: MadeRun | null,
  includesMinor = false,
): MeasuredEffect | undefined {
  if (before === null || after === null || !isQuotable(after.run.result)) return undefined;
  const [from, to] = [before, after].map(({ run }) => run.result.diagnosis.problems);
  const record = (trial: MadeRun) => {
    const { seed, command } = recordRun(context, trial);
    return { seed, command };
  };
  const { gains, costs } = compareProblems(from!, to!);
  // With `includesMinor`, every gain counts, because a step can be chosen for a few messages that no fault explains.
  const count = (all: readonly ProblemMetrics[]) => all.map((each) => ({ ...each, substantial: true }));
  return {
    gains: omitWaivedTimeouts(
      includesMinor ? compareProblems(count(from!), count(to!)).gains : gains,
      after.scenario,
    ),
    costs,
    before: record(before),
    after: record(after),
  };
}

/** Leaves out what the user's run shows already. Undefined if no gain is left. */
function omitKnown(effect: MeasuredEffect, own: MeasuredEffect | undefined): MeasuredEffect | undefined {
  const omit = (changes: readonly ProblemChange[], known: readonly ProblemChange[] = []) =>
    changes.filter(({ key, kind }) => kind === 'lost' || !known.some((each) => each.key === key));
  const gains = omit(effect.gains, own?.gains);
  return gains.length === 0 ? undefined : { ...effect, gains, costs: omit(effect.costs, own?.costs) };
}
