/** Checks that the report of a run agrees with itself, and that its first trace tells a whole story on one screen. */
import { unpackFlow } from '../../reports/data/flow.ts';
import { countGroup, groupFates } from '../../reports/fates/groups.ts';
import { buildPageData } from '../../reports/page-data.ts';
import { findFates, findMessageById, pickFirstMessage } from '../../reports/trace/find-messages.ts';
import type { TraceRow } from '../../reports/trace/fold.ts';
import { describeRow } from '../../reports/trace/row-words.ts';
import { buildTrace, listTraceRows } from '../../reports/trace/trace.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { chartStalls } from '../../reports/views/stall-data.ts';
import {
  MESSAGE_LIVES_MAX,
  type RunReport,
} from '../../sim/core/analysis/answer/report-data/format/run-report.ts';
import type { Violation } from './violation.ts';
import { countJobOutcomes } from '../../sim/core/analysis/result/job-outcomes.ts';

const ROWS_MAX = 25;
const ORIGINS: readonly string[] = ['published', 'bulk_published', 'followed', 'republished'];

export function checkPage(report: RunReport): readonly Violation[] {
  return [...checkTrace(report), ...checkParts(report), ...checkWaits(report)];
}

/** The trace of the message `id`, or the one with which the report opens. Null if nothing was published. */
export function openTrace(report: RunReport, id?: string) {
  const flow = unpackFlow(report.flow, report.flow.bytes);
  const message =
    id === undefined ? pickFirstMessage(flow, report.timelines.cells)?.message : findMessageById(flow, id);
  if (message === undefined) return null;
  const { events, lostMessages } = buildPageData(report);
  const setting = { ...buildChartData(report), events, lostMessages };
  const trace = buildTrace(flow, message, setting);
  const describe = (row: TraceRow) => describeRow(row, trace.steps, setting);
  return { trace, rows: listTraceRows(trace), fates: findFates(flow, message), describe };
}

const listLeaves = (row: TraceRow): readonly number[] =>
  row.parts.length === 0 ? row.steps.map(({ index }) => index) : row.parts.flatMap(listLeaves);

function* checkTrace(report: RunReport): Generator<Violation> {
  const opened = openTrace(report);
  if (opened === null) return;
  const { trace, rows, fates, describe } = opened;
  const fault = (problem: string): Violation => ({ kind: 'poor trace', claim: trace.id, problem });
  if (rows.length > ROWS_MAX) yield fault(`it has ${rows.length} rows`);
  if (!ORIGINS.includes(rows[0]!.steps[0]!.record))
    yield fault(`it begins with ${rows[0]!.steps[0]!.record}`);
  const reachable = rows.flatMap(listLeaves);
  if (reachable.length !== trace.steps.length || new Set(reachable).size !== reachable.length)
    yield fault(`its folds hold ${reachable.length} of ${trace.steps.length} steps`);
  const shown = new Set(
    rows.flatMap(({ kind, steps }) => (kind === 'act' ? steps.map(({ index }) => index) : [])),
  );
  for (const fate of fates)
    if (
      !trace.decisions.some((decision) => decision.fate?.ranges === fate.ranges && shown.has(decision.index))
    )
      yield fault(`no row is marked as ${fate.outcome}`);
  for (const { sentence } of rows.map(describe))
    if (/undefined|""|^ | {2}/.test(sentence)) yield fault(`a name is missing in: ${sentence}`);
}

/** The rows of affected messages add up to the counts of their outcomes, and the lost ones to the headline's. */
export function* checkParts(report: RunReport): Generator<Violation> {
  const groups = groupFates(report);
  const fault = (claim: string, problem: string): Violation => ({ kind: 'parts differ', claim, problem });
  const { result, flow } = report;
  const shown = flow.fates.reduce((sum, { lost = 0 }) => sum + lost, flow.lostWithoutFate ?? 0);
  // A message that several queues lost is in a row for each.
  if (shown < result.scorecard.lost || shown > countJobOutcomes(result).lost)
    yield fault('lost', `the rows have ${shown} of ${result.scorecard.lost}`);
  // Beyond the limit, a cause may have no row.
  if (report.messageLives.length >= MESSAGE_LIVES_MAX) return;
  for (const outcome of new Set(report.flow.fates.map((fate) => fate.outcome))) {
    const parts = groups.reduce((sum, group) => sum + (group.outcome === outcome ? countGroup(group) : 0), 0);
    const whole = report.flow.fates.reduce(
      (sum, fate) => sum + (fate.outcome === outcome ? fate.messages : 0),
      0,
    );
    if (parts !== whole) yield fault(outcome, `the rows have ${parts} of ${whole}`);
  }
}

/** The wait of a single client has the same length in its sentence and in its lane. */
function* checkWaits(report: RunReport): Generator<Violation> {
  const bars = chartStalls(report).filter(({ isWait }) => isWait);
  const LENGTH =
    /(?:publisher|consumer) "([^"]+)"(?: got no confirms| received no new messages)? for (\d[\d.]* s)/gi;
  for (const { kind, sentence, from, until } of report.result.standstills) {
    if (kind !== 'long_wait' || until === null) continue;
    for (const [, client, length] of sentence.matchAll(LENGTH)) {
      const own = bars.filter(
        ({ clients, fromUs, toUs }) => clients.join() === client && fromUs < until * 1e6 && toUs > from * 1e6,
      );
      const labels = own.map(({ labels: [label] }) => label!);
      if (labels.length > 0 && !labels.some((label) => label.endsWith(` ${length}`)))
        yield { kind: 'lengths differ', claim: sentence, problem: `its lane says: ${labels.join('; ')}` };
    }
  }
}
