/** The checks of one case, each with what all its seeds have shown. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import type { Scorecard, ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { listDamageColumns } from '../../output/checks/describe-pass.ts';
import { formatNumber, formatShortList } from '../../text/phrases.ts';
import type { ReportedCheck } from './report.ts';
import { isKnownGap } from '../../scenario/results.ts';

const VALUES_MAX = 3;

interface TalliedCheck {
  readonly check: CheckedExpectation;
  /** The distinct values that were observed, each with the outage of its run in seconds. */
  readonly values: Map<CheckedExpectation['observed'], number>;
  readonly failedValues: Map<CheckedExpectation['observed'], number>;
  seeds: number;
  failedSeeds: number;
  isAccepted: boolean;
  isUndecided: boolean;
}

export class CaseChecks {
  private readonly tallies = new Map<string, TalliedCheck>();
  private seeds = 0;

  add(
    { verdict, scorecard }: Pick<RunResult, 'verdict' | 'scorecard'>,
    checked: readonly CheckedExpectation[],
    required: readonly ScorecardColumn[],
  ): void {
    this.seeds += 1;
    for (const check of checked) {
      const { line, path, expected, observed, held } = check;
      const tally = getOrInsert(this.tallies, JSON.stringify([line, path, expected]), () => ({
        check,
        values: new Map(),
        failedValues: new Map(),
        seeds: 0,
        failedSeeds: 0,
        isAccepted: false,
        isUndecided: false,
      }));
      tally.seeds += 1;
      tally.values.set(observed, scorecard.outage.seconds);
      // A run that a limit stopped may have ended before the check could hold, or fail.
      if (verdict === 'unknown' || isKnownGap(check.gap)) tally.isUndecided = true;
      else if (held) tally.isAccepted ||= acceptsProblem(check, scorecard, required);
      else {
        tally.failedSeeds += 1;
        tally.failedValues.set(observed, scorecard.outage.seconds);
      }
    }
  }

  /** `ofSeeds` are the checks that only all seeds together can answer. */
  list(ofSeeds: readonly (CheckedExpectation & { readonly judged: boolean })[]): ReportedCheck[] {
    const ofRuns = [...this.tallies.values()]
      // "No other damage" is absent from the seeds that had some, and does not hold for the case then.
      .filter(({ check, seeds }) => check.impliedBy !== 'default' || !check.held || seeds === this.seeds)
      .map(reportCheck);
    return [
      ...ofRuns,
      ...ofSeeds.map(({ line, expected, observed, held, judged }): ReportedCheck => {
        const result = held ? 'passed' : 'failed';
        return { line, expected, observed: formatValue(observed), result: judged ? result : 'undecided' };
      }),
    ];
  }
}

/** True if the check, which has held, is about damage that the run has, and would also hold without it. */
function acceptsProblem(
  { column, problems = [], observed }: CheckedExpectation,
  scorecard: Scorecard,
  required: readonly ScorecardColumn[],
): boolean {
  if (column !== undefined)
    return !required.includes(column) && listDamageColumns([scorecard]).includes(column);
  const hasSome = typeof observed === 'number' && observed > 0;
  return problems.some(
    ({ outcomes, wanted }) => hasSome && !wanted && outcomes.some((outcome) => outcome !== 'duplicated'),
  );
}

function reportCheck(tally: TalliedCheck): ReportedCheck {
  const { check, values, failedValues, failedSeeds, isAccepted, isUndecided } = tally;
  const about = { ...(check.impliedBy === undefined && { line: check.line }), expected: check.expected };
  if (failedSeeds > 0)
    return {
      ...about,
      observed: formatValues(check, failedValues),
      result: 'failed',
      failed_seeds: failedSeeds,
    };
  const result = isAccepted ? 'accepted' : 'passed';
  return { ...about, observed: formatValues(check, values), result: isUndecided ? 'undecided' : result };
}

/** The range of counts, the longest outage, or else the first few values. */
function formatValues({ column }: CheckedExpectation, outages: TalliedCheck['values']): string {
  const values = [...outages.keys()];
  if (values.length === 1) return formatValue(values[0]!);
  if (values.every((value) => typeof value === 'number')) {
    const sorted = values.toSorted((a, b) => a - b);
    return `${formatNumber(sorted[0]!)} to ${formatNumber(sorted.at(-1)!)}`;
  }
  if (column !== 'outage') return formatShortList(values.map(formatValue), VALUES_MAX);
  return `up to ${formatValue(values.toSorted((a, b) => outages.get(b)! - outages.get(a)!)[0]!)}`;
}

function formatValue(value: CheckedExpectation['observed']): string {
  return typeof value === 'number' ? formatNumber(value) : String(value ?? 'nothing');
}
