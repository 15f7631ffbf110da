/** The figures of a fix: in one run, over all variations, after each step, and in other failures. */
import type { Advice, AnswerTable } from '../../analysis/result/answer.ts';
import {
  buildScorecardTable,
  contrastScorecards,
  isSerious,
  measureScorecard,
  nameVariation,
  type Scorecard,
  type ScorecardRow,
  summariseScorecards,
} from '../../analysis/verdict/index.ts';
import { capitalise, list } from '../../analysis/words/phrases.ts';
import { findOtherMetric } from '../measures/beyond-scorecard.ts';
import type { FixCheck } from './checks.ts';
import { type Edits, formatLabel, identifyEdit } from '../edits/edit.ts';
import type { AssessedFix, Judge } from '../acceptance/judge.ts';
import type { Steps, TrialCase } from '../trials/trials.ts';
import type { TradeOff } from '../acceptance/trade-offs.ts';

interface TabulatedFix {
  /** The edits after each step, beginning with none. */
  readonly steps: readonly Edits[];
  readonly checks: readonly FixCheck[];
  readonly tradeOffs: readonly TradeOff[];
  readonly formatSet: (edits: Edits) => readonly string[];
}

export function* tabulateFix(
  judge: Judge,
  { steps, checks, tradeOffs, formatSet }: TabulatedFix,
): Steps<Pick<Advice, 'gain' | 'steps' | 'seeds' | 'comparison' | 'one_run' | 'worse_in'>> {
  const { shortcut } = judge.trials;
  const edits = steps.at(-1)!;
  const assessed = yield* judge.assess(edits);
  const [ofBefore, ofAfter] = assessed.otherMetric.remarks;
  function* tabulate(setups: readonly Edits[], cases: readonly TrialCase[]) {
    let shared = cases;
    for (const setup of setups) shared = (yield* judge.rank(setup, shared)).map(({ each }) => each);
    const rows: ScorecardRow[] = [];
    for (const [nth, setup] of setups.entries()) {
      const runs = (yield* judge.rank(setup, shared)).map(({ trial }) => measureScorecard(trial.run.result));
      const known = new Set(setups[nth - 1]?.map(identifyEdit));
      const name = `+ ${formatLabel(setup.filter((edit) => !known.has(identifyEdit(edit))))}`;
      if (nth === 0) rows.push({ name: 'as written', role: 'as_it_is', runs, ...ofBefore });
      else
        rows.push({
          name,
          runs,
          set: formatSet(setup),
          ...(setup === edits && { role: 'advice', ...ofAfter }),
        });
    }
    const plain = buildScorecardTable(rows);
    const table: AnswerTable =
      shortcut === null ? plain : { ...plain, title: `${plain.title}, ${shortcut.words}` };
    return { table, rows, seeds: cases.filter((each) => shared.includes(each)).map(({ seed }) => seed) };
  }
  const all = [...judge.variations.keys()];
  const whole = yield* tabulate([...new Set([steps[0]!, edits])], all);
  const judged = all.filter((each) => judge.cases.some((own) => all.includes(own) && own.seed === each.seed));
  const stepwise = steps.length > 2 ? yield* tabulate(steps, judged) : whole;
  const [before, after] = [whole.rows[0]!.runs, whole.rows.at(-1)!.runs];
  const others = [
    ...tradeOffs.flatMap(({ failure, ...runs }): ScorecardRow[] => [
      { name: `${failure.name}, as written`, role: 'as_it_is', runs: [runs.before] },
      { name: `${failure.name}, changed`, runs: [runs.after] },
    ]),
    ...checks.flatMap(({ variation: { fault }, trial, holds }) => {
      const runs: readonly Scorecard[] = holds || trial === null ? [] : [measureScorecard(trial.run.result)];
      return runs.some(isSerious) && !after.some(isSerious) ? { name: `${fault}, changed`, runs } : [];
    }),
  ];
  const metrics = steps.length === 1 ? summariseScorecards(before) : contrastScorecards(before, after);
  return {
    gain: [
      `${whole.table.title}: ${metrics}${ofBefore.remark === '' ? '' : `; ${ofBefore.remark} → ${ofAfter.remark}`}.`,
      ...tradeOffs.map(
        (each) => `With ${each.failure.name}: ${contrastScorecards([each.before], [each.after])}.`,
      ),
    ].join(' '),
    comparison: whole.table,
    ...(edits.length > 0 && { one_run: tabulateOneRun(judge, assessed, formatSet(edits)) }),
    steps: stepwise.table,
    seeds: stepwise.seeds,
    ...(others.length > 0 && { worse_in: buildScorecardTable(others, 'Other failures') }),
  };
}

/** The user's own run as written and with the change, or else the variation that is the reason for it. */
function tabulateOneRun(judge: Judge, assessed: AssessedFix, set: readonly string[]): AnswerTable {
  const { pairs, reason, otherMetric } = assessed;
  const { each, before, after } = pairs[reason?.index ?? 0]!;
  const [from, to] = [before.run.result, after.run.result];
  const { remarks } = reason === null ? otherMetric : findOtherMetric(from, to, false);
  const { shortcut } = judge.trials;
  const name = reason === null ? 'this run' : nameVariation(judge.variations.get(each)!.variation);
  const qualifier = shortcut === null ? '' : `, ${shortcut.words}`;
  const table = buildScorecardTable(
    [
      { name: 'as written', role: 'as_it_is', runs: [measureScorecard(from)], ...remarks[0] },
      { name: 'changed', role: 'advice', runs: [measureScorecard(to)], ...remarks[1], set },
    ],
    capitalise(name + qualifier),
  );
  return reason === null ? { ...table, seed_title: `Seed ${each.seed}${qualifier}` } : table;
}

/** What gets worse in the user's own run, as a clause; empty if nothing does. */
export function describeTradeOffs({ pairs: [own], tradeOffs }: AssessedFix): string {
  const [before, after] = [own!.before, own!.after].map(({ run }) => measureScorecard(run.result));
  const metrics = list(tradeOffs.map((column) => contrastScorecards([before!], [after!], [column])));
  if (metrics === '') return '';
  // Nobody waits for a message that is gone, so the same fault only counts as an outage once messages survive it.
  const revealsOutage =
    tradeOffs.includes('outage') && before!.lost + before!.dropped > 0 && !isSerious(after!);
  return revealsOutage
    ? `messages are delayed instead of ${before!.lost > 0 ? 'lost' : 'dropped'} (${metrics} in this run)`
    : `${metrics} in this run`;
}
