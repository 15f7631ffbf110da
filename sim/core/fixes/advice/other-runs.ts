/** Builds the parts of an answer beside its advice: the variations as written, and the changes that were tried. */
import { describeStakes } from '../../analysis/answer/index.ts';
import type { Advice, Answer, AnswerTable } from '../../analysis/result/answer.ts';
import type { TriedVariation } from '../../analysis/result/measured-run.ts';
import type { CauseRemedies } from '../../analysis/result/result.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { buildRangesField, createClaim, findWorseClaim } from '../../analysis/verdict/index.ts';
import { isResized, markMoreTraffic } from '../../experiments/fault-lengths.ts';
import { Alternatives, attachToWholeRun } from './alternatives.ts';
import { compareDamages } from '../search/compare.ts';
import { listMoves } from '../search/choose-steps.ts';
import type { FixCase } from '../search/fix-case.ts';
import { measureSizes } from '../search/sizes.ts';
import type { Steps } from '../trials/trials.ts';
import { type CureContext, listPatchedMoves, qualifyTitle, recordRun } from './context.ts';

export function* describeVariedRuns(
  context: CureContext,
): Steps<Pick<Answer, 'variations' | 'risk_ranges' | 'claims'>> {
  const { reduced, ...whole } = context;
  const { result } = whole.run;
  const { cases } = whole.cure;
  const own = recordRun(whole, whole);
  const [first, ...others] = yield* recordVariations(context, [cases.own, ...cases.varied]);
  const { isLight: _, ...written } = first!;
  const all = [{ ...written, ...own }, ...others];
  // Variations that ran on fewer queues are not listed, because no command can repeat them.
  const variations = reduced?.changes === null ? [] : all;
  const worse = findWorseClaim(all);
  const claims = [
    ...describeStakes(result.at_stake ?? [])
      .filter((text) => result.answer.caveats.includes(text))
      .map((text) => createClaim('could_lose', text, 'at_stake', [own])),
    ...(worse === null ? [] : [worse]),
  ];
  return {
    ...(variations.length > 1 && { variations, ...buildRangesField(variations) }),
    ...(claims.length > 0 && { claims }),
  };
}

function* recordVariations(
  context: CureContext,
  cases: readonly FixCase[],
): Steps<readonly TriedVariation[]> {
  const variations: TriedVariation[] = [];
  for (const each of cases) {
    const [trial, variation] = [(yield* each.run([]))!, each.variation!];
    const { fault, faultSeconds, delaySeconds } = variation;
    variations.push({
      configuration: '',
      fault,
      faultSeconds,
      isResized: isResized(variation),
      ...(delaySeconds !== undefined && { delaySeconds }),
      ...markMoreTraffic(variation),
      ...((each.traffic === 'light' || context.reduced) && { isLight: true }),
      ...(!isQuotable(trial.run.result) && { isUnsettled: true }),
      ...recordRun(context, trial),
    });
  }
  return variations;
}

interface TriedChanges extends Pick<Answer, 'table' | 'trials'> {
  readonly remedies: readonly CauseRemedies[];
  readonly secondChoice: Advice['second_choice'];
}

export function* describeTriedChanges(context: CureContext): Steps<TriedChanges> {
  const { cure, scenario, run, runner, reduced, options } = context;
  const { trials, refused } = cure.searcher;
  const { result } = trials.baseline.run;
  const plan = listPatchedMoves(cure);
  const alternatives = new Alternatives(
    trials,
    reduced ? { ...runner, whole: { scenario, extend: reduced.extend } } : runner,
    plan.length === 0 ? null : yield* cure.searcher.run(plan),
    refused,
    cure.choices.length === 0 ? null : yield* cure.searcher.run([...plan, ...listMoves(cure.choices)]),
    (trial) =>
      compareDamages(measureSizes(result), measureSizes(trial.run.result, result))?.isBetter === true,
  );
  const { table, trials: tried } = alternatives.tabulate();
  const qualify = (each: AnswerTable): AnswerTable => ({ ...each, title: qualifyTitle(context, each.title) });
  const remedies = alternatives.listByCause(trials.baseline.run, options.hasRecovery);
  return {
    secondChoice: plan.length === 0 ? undefined : alternatives.findSecondChoice(),
    table: table && qualify(table),
    ...(tried && { trials: qualify(tried) }),
    remedies: reduced
      ? remedies
          .flatMap((each) => attachToWholeRun(each, trials.baseline.run, run))
          .map((each) => ({
            ...each,
            remedies: each.remedies.map((own) => ({ ...own, answer: `${own.answer}, ${reduced.words}` })),
          }))
      : remedies,
  };
}
