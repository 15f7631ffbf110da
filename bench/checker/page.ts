/** Checks that the report of a run agrees with itself, and that its first trace tells a whole story on one screen. */
import { unpackFlow } from '../../reports/data/flow.ts';
import { findFates, findMessageById, pickFirstMessage } from '../../reports/trace/find-messages.ts';
import type { TraceRow } from '../../reports/trace/fold.ts';
import { describeRow } from '../../reports/trace/row-words.ts';
import { buildTrace, listTraceRows } from '../../reports/trace/trace.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { chartWaits } from '../../reports/views/wait-bars.ts';
import { getPeriod } from '../../sim/analysis/result/wait-cause.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { Violation } from './violation.ts';
import { jobOutcomes, countMessages } from '../../sim/analysis/result/job-outcomes.ts';
import { toTimelineKind } from '../../sim/output/report-data/format/result-lanes.ts';
import { countRows, NO_FILTER } from '../../reports/outcomes/select.ts';
import { groupByCause } from '../../sim/output/report-data/format/fate-events.ts';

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
  const setting = { ...buildChartData(report), events: report.events, listings: report.listings };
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

/** The key figures, and the causes on the Messages tab, add up to the counts of the result. */
export function* checkParts({ result, timelines }: RunReport): Generator<Violation> {
  const causes = groupByCause(timelines);
  for (const outcome of [...jobOutcomes, 'redelivered'] as const) {
    const kind = toTimelineKind(outcome);
    const whole = outcome === 'redelivered' ? result.messages.redelivered : countMessages(result, outcome);
    const parts = causes.reduce((sum, cause) => sum + (cause.kind === kind ? cause.count : 0), 0);
    const total = countRows(timelines.groups, kind, NO_FILTER);
    if (parts !== whole || total !== whole)
      yield {
        kind: 'parts differ',
        claim: outcome,
        problem: `of ${whole}, the causes have ${parts} and the figure ${total}`,
      };
  }
}

/** The wait of a single client has the same length in its sentence and in its lane. */
function* checkWaits(report: RunReport): Generator<Violation> {
  const bars = chartWaits(report).filter(({ isWait }) => isWait);
  const LENGTH =
    /(?:publisher|consumer) "([^"]+)"(?: got no confirms| received no new messages)? for (\d[\d.]* s)/gi;
  for (const cause of report.result.wait_causes) {
    const { kind, sentence } = cause;
    const { from, until } = getPeriod(cause);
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
