/** The problems of a check, the worst first, each as a failed expectation and as a sentence. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { CoverageGap } from '../../analysis/result/flows.ts';
import type { Failure } from '../../analysis/result/result.ts';
import { capitalise, formatCounted, list } from '../../text/phrases.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { CoverageGapKind } from '../../scenario/results.ts';
import { type AddedFault, formatFaultId } from '../../faults/selections/survives.ts';
import { findCellLimit, listServiceLimits } from './cell-limits.ts';
import type { GridCell } from './grid-cell.ts';
import type { CellFailure } from './judge-cell.ts';
import { compareFailures } from './failure-order.ts';
import { outlastsDowntime } from '../../faults/fault.ts';
import { LONG_DELAY_US } from '../../analysis/result/ordering.ts';
import { formatScorecardCell, nameAmount } from '../../output/scorecard/scorecard-table.ts';
import { isKnownGap } from '../../scenario/results.ts';
import { toLimitPath } from './metric-limits.ts';

export interface SurvivalFailure extends Failure {
  /** For people. Absent if a limit ended the run. */
  readonly sentence?: string;
  /** For a gap in the coverage: its name in `accept`. */
  readonly subject?: string;
  /** The workload whose own limit has failed. */
  readonly workload?: string;
  /** The run that shows it, for `run --fault`; null for a gap in the coverage. */
  readonly run: { readonly fault: string; readonly seed: number } | null;
}

/** What a check with each gap lacks, and what it has instead: by default, the gap's subject. */
const DEMANDS: Readonly<Record<CoverageGapKind, { expected: string; observed?: string }>> = {
  idle_binding: { expected: 'messages for this binding', observed: 'none' },
  ineffective_setting: { expected: 'an effect of this setting', observed: 'none' },
  shared_queue: { expected: 'one workload on each queue', observed: 'several' },
  risk: { expected: 'no known risk' },
};

export function listGapFailures(gaps: readonly CoverageGap[], line: number): readonly SurvivalFailure[] {
  return [...groupBy(gaps, ({ sentence }) => sentence)].map(([sentence, [gap]]) => ({
    line: gap!.line ?? line,
    expected: `${DEMANDS[gap!.kind].expected} (survives)`,
    observed: DEMANDS[gap!.kind].observed ?? gap!.subject,
    cause: sentence,
    sentence,
    subject: gap!.subject,
    run: null,
  }));
}

/**
 * One for each column or limit of a workload that failed, with the worst cell that shows it. `explained` is the cause
 * that the reader finds under "Why".
 */
export function listCellFailures(
  scenario: Scenario,
  cells: readonly GridCell[],
  explained: string | undefined,
): readonly SurvivalFailure[] {
  const all = cells
    .flatMap((cell) =>
      cell.failures.map((failure) => ({
        added: cell.added,
        failure: { ...failure, isCertain: cell.failsWithEverySeed },
      })),
    )
    .toSorted((a, b) => compareFailures(a.failure, b.failure));
  const groups = [
    ...groupBy(all, ({ failure: { service, metric, column, hazards, gap } }) =>
      JSON.stringify([
        service?.workload,
        service?.measure ?? column,
        metric && toLimitPath(metric),
        hazards,
        gap,
      ]),
    ).values(),
  ];
  return groups.map((alike, nth) => {
    const { added, failure } = alike[0]!;
    const { seed, expected, observed, limit, cause, hazards } = failure;
    const others = new Set(alike.map((each) => each.added)).size - 1;
    const remarks = [
      ...(others === 0 ? [] : [`also with ${formatCounted(others, 'other fault')}`]),
      ...(hazards.length === 0 ? [] : [`known hazard: ${list(hazards)}`]),
    ];
    const isNewCause =
      cause !== undefined &&
      cause !== explained &&
      groups.findIndex(([first]) => first!.failure.cause === cause) === nth;
    const sentence = [
      describeCellDamage(added, failure),
      remarks.length === 0 ? '' : ` (${remarks.join('; ')})`,
      isNewCause ? `. ${cause}` : '.',
    ].join('');
    return {
      line: findLimitLine(scenario, added, failure) ?? scenario.expect!.survival!.line,
      expected: `${expected} when ${added.fault.words}`,
      observed,
      ...(limit === undefined ? { sentence } : { limit }),
      ...(cause !== undefined && { cause }),
      ...(failure.gap !== undefined && { gap: failure.gap }),
      ...(failure.service && { workload: failure.service.workload }),
      run: { fault: formatFaultId(added), seed },
    };
  });
}

function findLimitLine(
  scenario: Scenario,
  { kind }: AddedFault,
  { service, metric, column }: CellFailure,
): number | undefined {
  if (metric) return metric.line;
  if (service === undefined)
    return column === null ? undefined : findCellLimit(scenario, kind, column).limit?.line;
  return listServiceLimits(scenario, kind).find(
    ({ workload, measure }) => workload === service.workload && measure === service.measure,
  )?.line;
}

export function describeCellDamage({ fault }: AddedFault, failure: CellFailure): string {
  return `${capitalise(describeDamage(failure, fault.lastsUs))} when ${fault.words}`;
}

function describeDamage(
  { column, service, scorecard, lacksFailover, expected, observed, cause, gap }: CellFailure,
  faultUs: number,
): string {
  if (service) return `expected ${expected}, observed ${observed}`;
  if (isKnownGap(gap)) return `a limit of the model (${gap}) leaves the check inconclusive`;
  if (column === null)
    return cause === undefined ? `expected ${expected}, observed ${observed}` : 'nothing was proved';
  const { text } = formatScorecardCell([scorecard], column);
  if (column === 'ends') return `the final state is "${text}"`;
  if (column !== 'outage') return nameAmount(text, column);
  // A client can be left without a connection while others do its work, or while it has none.
  if (lacksFailover === true && !outlastsDowntime(scorecard.outage.seconds, faultUs - LONG_DELAY_US))
    return 'not every client fails over';
  const wait = `clients wait ${scorecard.outage.end === 'never' ? 'for good' : text}`;
  return lacksFailover === true ? `${wait} without a failover` : `${wait}, which breaks "${expected}",`;
}
