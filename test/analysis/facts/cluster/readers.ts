/** Compares what the readers of the history say about a run, second by second. */
import type { History } from '../../../../sim/analysis/facts/cluster/history.ts';
import type { RunReport } from '../../../../sim/output/report-data/format/run-report.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { type LeadershipPeriod, listLeadership } from '../../../../sim/analysis/facts/cluster/states.ts';
import { findSpanAt } from '../../../../sim/analysis/facts/cluster/spans.ts';
import { simulate } from '../../../simulation.ts';

const SECOND_US = 1_000_000;
/** Longer lanes leave out what is too short for a picture. */
const SPANS_COMPARED_MAX = 200;

/** Sentences about each node, queue or fault that the report and the result describe differently from the history. */
export function differences(scenario: Scenario): readonly string[] {
  const run = simulate(scenario, { seed: scenario.seed, forReport: true });
  const report = run.report!('');
  const leadership = new Map(
    run.history.queues.all.map((queue) => [queue.name, listLeadership(run.history, queue)]),
  );
  const found = new Set<string>();
  for (let timeUs = 0; timeUs < report.endUs; timeUs += SECOND_US)
    for (const about of differencesAt(report, run.history, leadership, timeUs)) found.add(about);
  for (const [name, { state }] of Object.entries(run.result.nodes)) {
    const known = run.history.node(name).states.latest?.state;
    if (known !== undefined && known !== state) found.add(`${name} is ${state} at the end, not ${known}`);
  }
  return [...found];
}

function* differencesAt(
  report: RunReport,
  history: History,
  leadership: ReadonlyMap<string, readonly LeadershipPeriod[]>,
  timeUs: number,
): Generator<string> {
  const lastsNow = ({ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number }): boolean =>
    fromUs <= timeUs && timeUs < toUs;
  for (const { node, spans } of report.nodeLanes) {
    const drawn = spans.find(lastsNow)?.state;
    const known = history.node(node).at(timeUs);
    if (history.node(node).states.all.length < SPANS_COMPARED_MAX && drawn !== known)
      yield `${node} is drawn as ${drawn}, not ${known}`;
  }
  for (const { queue, leaders } of report.queueLanes) {
    const drawn = namesIn(leaders.filter((span) => lastsNow(span) && !span.isStale));
    const known = findSpanAt(leadership.get(queue)!, timeUs)?.leaders.toSorted().join(' ') ?? '';
    if (leaders.length < SPANS_COMPARED_MAX && drawn !== known)
      yield `${queue} is led by ${known}, not ${drawn}`;
  }
  // The report words some steps differently from the journal, so a step is identified by its time and its line.
  const drawn = report.faults.filter(lastsNow).map(({ fromUs, line }) => `${fromUs} at line ${line ?? 0}`);
  const known = history.steps
    .at(timeUs)
    .map(({ fromUs, line, isDrawn }) => `${fromUs} at line ${isDrawn ? 0 : line}`);
  if (drawn.join() !== known.join()) yield `active are ${known.join()}, not ${drawn.join()}`;
}

function namesIn(spans: readonly { readonly node: string }[]): string {
  return [...new Set(spans.map(({ node }) => node))].toSorted().join(' ');
}
