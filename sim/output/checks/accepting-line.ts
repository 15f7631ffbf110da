/** The `expect` line with which all runs of a failed check would pass. */
import { Document, Scalar, visit } from 'yaml';
import type { FieldTable, FieldValue, Scenario } from '../../scenario/model.ts';
import {
  type ClusterEnding,
  clusterEndings,
  type ProofGapKind,
  isTimeMetric,
} from '../../scenario/results.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  scorecardColumns,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';
import { isNoticeable } from '../../analysis/result/key-metrics.ts';
import { toPrintable } from '../words/printable.ts';
import { getEnding } from '../../analysis/checks/expect-columns.ts';
import { isFlowCheck } from '../../analysis/checks/expect-flows.ts';
import type { Judgement } from '../../analysis/checks/expectations.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { redactScenarioText } from '../../scenario/redaction/scenario-text.ts';
import { toMap } from '../../scenario/text/document.ts';
import { listFailedServices, type MeasuredService } from '../../analysis/result/checked-expectation.ts';

/** Another seed or a renamed client shifts the timing, so a limit at the observed value would soon fail. */
const HEADROOM = 1.25;
const ROUND_LIMITS = [1, 1.5, 2, 3, 4, 5, 6, 8];

/** A path below `expect`, and the value that a limit there has to allow. */
type ExceededLimit = readonly [path: readonly string[], value: number];

/** What a run has to say about the line. */
export interface CheckedRunSummary {
  readonly scorecard: Scorecard;
  readonly failedColumns: readonly ScorecardColumn[];
  /** Those of them that take a limit for each consumer, because a limit for the run would also cover named damage. */
  readonly limitsOfConsumers: readonly ExceededLimit[];
  /** The checked limits of workloads, and the failed ones that a higher limit would accept. */
  readonly services: readonly MeasuredService[];
  readonly failedServices: readonly MeasuredService[];
  /** The other upper limits that have failed. */
  readonly exceeded: readonly ExceededLimit[];
  /** The reasons for which the run proves too little, such as that nothing was published. */
  readonly gaps: readonly ProofGapKind[];
  readonly breaksGuarantee: boolean;
  /** `receives` or `receives_only` has failed. */
  readonly breaksFlows: boolean;
  /** It failed for a reason that no limit accepts, such as a missing event. */
  readonly failsOtherwise: boolean;
}

export function summariseChecks(
  { scorecard, failures }: RunResult,
  { checked }: Judgement,
): CheckedRunSummary {
  const failed = checked.filter(({ held }) => !held);
  const failedColumns = failed.flatMap(({ column }) => column ?? []);
  const gaps = failed.flatMap(({ gap }) => gap ?? []);
  const breaksGuarantee = failed.some(({ brokenMetrics }) => brokenMetrics !== undefined);
  const flows = failed.filter((check) => isFlowCheck(check) && !check.isUndecided).length;
  const services = checked.flatMap(({ service }) => service ?? []);
  const failedServices = listFailedServices(checked).filter(({ isExact, size }) => isExact || size > 0);
  const exceeded = failed.flatMap(({ path, exceededWith }) =>
    // A row of a list has no key of its own.
    exceededWith === undefined || path.some((key) => typeof key === 'number')
      ? []
      : [[path.slice(1).map(String), exceededWith] as const],
  );
  const failsOtherwise =
    failures.length >
    failedColumns.length +
      failedServices.length +
      exceeded.length +
      gaps.length +
      flows +
      Number(breaksGuarantee);
  return {
    scorecard,
    failedColumns,
    limitsOfConsumers: failed.flatMap(({ column, unnamedAt = [] }) =>
      unnamedAt.map(([consumer, count]) => [['workloads', consumer, column!], count] as const),
    ),
    services,
    failedServices,
    exceeded,
    gaps,
    breaksGuarantee,
    breaksFlows: flows > 0,
    failsOtherwise,
  };
}

/** What `survives` and the flows of the runs add to the line. */
export interface FurtherAcceptance {
  /** Undefined removes a key. */
  readonly changes: readonly ExpectChange[];
  /** Entries for `accept`. */
  readonly allowances: readonly FieldValue[];
  /** Declares the flows as they are. Empty unless declared flows have failed. */
  readonly flows: readonly ExpectChange[];
}

export type ExpectChange = readonly [key: string, value: unknown];

/** `runs` are all runs of the scenario's file. Null if the check has passed, or no line would do. */
export function formatAcceptingLine(
  { expect, matrix }: Pick<Scenario, 'expect' | 'matrix'>,
  runs: readonly CheckedRunSummary[],
  further?: FurtherAcceptance,
): string | null {
  if (expect === null || runs.some(({ failsOtherwise }) => failsOtherwise)) return null;
  if (Object.keys(matrix).some((path) => /^expect\b/.test(path))) return null;
  const { changes: more = [], allowances = [], flows = [] } = further ?? {};
  const breaksFlows = runs.some((run) => run.breaksFlows);
  if (breaksFlows && flows.length === 0) return null;
  const written = raiseLimits(expect.written, runs);
  const changes = [...listChanges(written, runs, allowances), ...more];
  if (changes.length === 0 && !breaksFlows && written === expect.written) return null;
  return formatExpectEntry('expect', { ...written, ...Object.fromEntries([...changes, ...flows]) });
}

/** A key with its value, as one line of YAML. */
function formatExpectEntry(key: string, value: unknown): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Scalar: (_, node) => {
      if (typeof node.value === 'string' && !/^[\w.-]+$/.test(node.value)) node.type = Scalar.QUOTE_DOUBLE;
    },
  });
  const text = document.toString({ collectionStyle: 'flow', lineWidth: 0, doubleQuotedAsJSON: true });
  // An expected command can hold a password.
  return toPrintable(redactScenarioText(`${key}: ${text.trimEnd()}`));
}

/** `written` with a higher limit in place of each exceeded one. A limit on a latency without end is removed. */
function raiseLimits(written: FieldTable, runs: readonly CheckedRunSummary[]): FieldTable {
  const put = (table: FieldTable, [key, ...rest]: readonly string[], limit: string | null): FieldTable => {
    const { [key!]: own, ...others } = table;
    if (rest.length > 0) return { ...table, [key!]: put(toMap(own), rest, limit) };
    return limit === null ? others : { ...table, [key!]: limit };
  };
  // The largest value of a limit comes last, and so decides.
  return runs
    .flatMap(({ exceeded, limitsOfConsumers }) => [...exceeded, ...limitsOfConsumers])
    .toSorted(([, a], [, b]) => a - b)
    .reduce(
      (table, [path, value]) =>
        put(
          table,
          path,
          Number.isFinite(value) ? `< ${roundUp(isTimeMetric(path.at(-1)!) ? value : value + 1)}` : null,
        ),
      written,
    );
}

/** Undefined removes a key. */
function listChanges(
  written: FieldTable,
  runs: readonly CheckedRunSummary[],
  allowances: readonly FieldValue[],
): readonly ExpectChange[] {
  const scorecards = runs.map(({ scorecard }) => scorecard);
  const gaps = [...runs.flatMap((run) => run.gaps), ...allowances];
  const accepted = [...new Set([written['accept'] ?? [], written['allow'] ?? [], gaps].flat())];
  return [
    ...(runs.some(({ breaksGuarantee }) => breaksGuarantee) ? [['guarantee', undefined] as const] : []),
    ...scorecardColumns
      .filter((column) => runs.some((run) => needsLimitForRun(run, column)))
      .map((column) => [column, chooseLimit(column, scorecards)] as const),
    ...acceptServices(
      written,
      runs.flatMap((run) => run.failedServices),
      runs.flatMap((run) => run.services),
    ),
    ...(gaps.length > 0
      ? ([
          ['allow', undefined],
          ['accept', unwrapSingle(accepted)],
        ] as const)
      : []),
  ];
}

function needsLimitForRun(
  { failedColumns, limitsOfConsumers }: CheckedRunSummary,
  column: ScorecardColumn,
): boolean {
  return failedColumns.includes(column) && !limitsOfConsumers.some(([path]) => path.at(-1) === column);
}

/** A limit that all these runs meet, with room for other timings. */
export function chooseLimit(
  column: ScorecardColumn,
  runs: readonly Scorecard[],
): string | 0 | readonly ClusterEnding[] {
  if (column === 'ends')
    return unwrapSingle(clusterEndings.filter((ending) => runs.some((run) => getEnding(run) === ending)));
  const worst = mergeScorecards(runs);
  if (column !== 'outage') return worst[column] === 0 ? 0 : `< ${roundUp(worst[column] + 1)}`;
  // An outage whose end nobody saw meets no upper limit.
  if (runs.some(({ outage }) => isNoticeable(outage) && outage.end !== 'recovered')) return 'any';
  return `< ${roundUp(worst.outage.seconds)}s`;
}

/** The `workloads` of a block, with limits in place of the failed ones that all `measured` values meet. */
export function acceptServices(
  block: FieldTable,
  failed: readonly MeasuredService[],
  measured = failed,
): readonly ExpectChange[] {
  const workloads = new Map<string, object>(
    Object.entries(toMap(block['workloads'])).map(([name, limits]) => [name, toMap(limits)]),
  );
  const identify = ({ workload, measure }: MeasuredService): string => `${measure} ${workload}`;
  const failedIds = new Set(failed.map(identify));
  for (const [id, own] of groupBy(measured, identify)) {
    const { workload, measure } = own[0]!;
    if (failedIds.has(id))
      workloads.set(workload, { ...workloads.get(workload), [measure]: chooseServiceLimit(own) });
  }
  return failed.length === 0 ? [] : [['workloads', Object.fromEntries(workloads)]];
}

function chooseServiceLimit(runs: readonly MeasuredService[]): string | 0 {
  if (runs.some(({ isExact }) => !isExact)) return 'any';
  const worst = runs.reduce((most, { size }) => Math.max(most, size), 0);
  if (worst === 0) return 0;
  return runs[0]!.measure === 'outage' ? `< ${roundUp(worst)}s` : `< ${roundUp(worst + 1)}`;
}

function roundUp(observed: number): number {
  for (let scale = 1; ; scale *= 10) {
    const limit = ROUND_LIMITS.find((each) => each * scale >= observed * HEADROOM);
    if (limit !== undefined) return limit * scale;
  }
}

function unwrapSingle<Word>(words: readonly Word[]): Word | readonly Word[] {
  return words.length === 1 ? words[0]! : words;
}
