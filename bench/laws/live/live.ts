/**
 * Live: lanes and exports show what the processes of the model hold. The run is made again, and stopped at many
 * moments.
 */
import type { ReportSpan, RunReport } from '../../../sim/output/report-data/format/run-report.ts';
import type { History } from '../../../sim/analysis/facts/cluster/history.ts';
import { createCluster } from '../../../sim/engine/run/create-cluster.ts';
import { OpenExperiment } from '../../../sim/engine/run/experiment.ts';
import { seconds, Truth, within } from '../../checker/pictures/truth.ts';
import type { Violation } from '../../checker/violation.ts';
import type { AnswerTrial } from '../trial.ts';
import { ModelReader, StateSheet } from './read-model.ts';
import type { RunLanes, StateLane } from '../../../sim/analysis/result/lanes.ts';
import { listPeriods, type RunPeriod } from '../../../sim/tools/adapters/events/periods.ts';

const REGULAR_LOOKS = 200;
/** A queue is declared or deleted in steps on several nodes, so no one instant is right. A difference must last. */
const LASTS_US = 50_000;

/** Does not apply to fast-forward, nor to lanes that are too long to be drawn in full. */
export function checkLiveStates(
  { scenario, recording, report }: Pick<AnswerTrial, 'scenario' | 'recording' | 'report'>,
  exported = listPeriods(
    recording.run.history,
    scenario.nodes.map(({ name }) => name),
    recording.endUs,
  ),
): readonly Violation[] | null {
  const { history } = recording.run;
  const queues = report.queueLanes.map(({ queue }) => queue);
  if (scenario.fastForward || !new Truth(scenario, history, report).isDrawnInFull(queues)) return null;
  const experiment = new OpenExperiment(scenario, { seed: recording.seed, createCluster });
  const reader = new ModelReader(experiment);
  const violations = new Map<string, Violation>();
  let differsSinceUs = new Map<string, number>();
  for (const us of chooseMoments(report, recording.endUs)) {
    while (experiment.nowUs < us && experiment.settleOn(us));
    const sheets = [readLanes(report, history, us), reader.read()] as const;
    addTimeline(report.result.lanes!, us, ...sheets);
    addExport(exported, us, ...sheets);
    const before = differsSinceUs;
    differsSinceUs = new Map();
    for (const subject of new Set(sheets.flatMap((sheet) => [...sheet.keys()]))) {
      const [drawn, live] = sheets.map((sheet) => sheet.get(subject)?.toSorted().join(', ') ?? 'none');
      if (drawn === live) continue;
      // A lane may leave out a queue that only half exists, but what it does draw must be true.
      const isLeftOut = !sheets[0].has(subject) || drawn === 'absent';
      if (isLeftOut && [...sheets[1].halfExisting].some((queue) => subject.endsWith(` ${queue}`))) continue;
      const sinceUs = before.get(subject) ?? us;
      differsSinceUs.set(subject, sinceUs);
      if (us - sinceUs >= LASTS_US && !violations.has(subject))
        violations.set(subject, {
          kind: `false lane: ${subject}`,
          claim: `${drawn} at ${seconds(us)}`,
          problem: `the model has ${live}`,
        });
    }
  }
  return [...violations.values()];
}

/** Regular moments, and those on both sides of each drawn change. Each has a twin that tells if a difference lasts. */
function chooseMoments(
  { nodeLanes, queueLanes, clientLanes, linkCuts, partitions, alarms, stops = [] }: RunReport,
  endUs: number,
): readonly number[] {
  const edges = [
    ...linkCuts,
    ...partitions,
    ...alarms,
    ...stops,
    ...nodeLanes.flatMap(({ spans }) => spans),
    ...queueLanes.flatMap(({ leaders, mirrors, majorities = [] }) => [...leaders, ...mirrors, ...majorities]),
    ...clientLanes.flatMap(({ connections }) => connections),
  ].flatMap(({ fromUs, toUs }) => [fromUs, toUs]);
  const regular = Array.from(
    { length: REGULAR_LOOKS },
    (_, nth) => Math.floor((nth * endUs) / REGULAR_LOOKS) + 1,
  );
  const firsts = [...regular, ...edges.flatMap((us) => [us - LASTS_US - 1, us + 1])];
  return [...new Set(firsts.flatMap((us) => [us, us + LASTS_US]))]
    .filter((us) => us > 0 && us < endUs)
    .toSorted((a, b) => a - b);
}

function readLanes(report: RunReport, history: History, us: number): StateSheet {
  const sheet = new StateSheet();
  const select = <S extends ReportSpan>(spans: readonly S[] = []): readonly S[] =>
    spans.filter((span) => within(span, us));
  for (const { node, spans } of report.nodeLanes) {
    const isStopping = select(report.stops).some((stop) => stop.node === node);
    sheet.add(`state of ${node}`, ...select(spans).map(({ state }) => (isStopping ? 'stopping' : state)));
  }
  for (const { node, resource } of select(report.alarms)) sheet.add(`alarms of ${node}`, resource);
  for (const { between } of select(report.linkCuts)) {
    sheet.add(`cut links of ${between[0]}`, between[1]);
    sheet.add(`cut links of ${between[1]}`, between[0]);
  }
  // The replay also keeps two nodes apart from the end of their cut until they reconnect.
  const apart = select(report.partitions).flatMap((span) => span.apart);
  for (const { between } of history.partitions.listings.at(us))
    if (apart.some((pair) => pair.every((node) => between.includes(node))))
      sheet.add(`partitions listed by ${between[0]}`, between[1]);
  for (const { queue, leaders, mirrors, majorities } of report.queueLanes) {
    for (const { node, isStale, view } of select(leaders))
      if (view?.length !== 0) sheet.add(`${isStale ? 'superseded ' : ''}leaders of ${queue}`, node);
    for (const { node, synchronised, isUnreachable } of select(mirrors)) {
      sheet.add(`followers of ${queue}`, node);
      if (!synchronised) sheet.add(`unsynchronised mirrors of ${queue}`, node);
      if (isUnreachable) sheet.add(`unreachable followers of ${queue}`, node);
    }
    for (const { members, withMajority } of select(majorities))
      sheet.add(`majority of ${queue}`, ...withMajority.map((node) => `${node} of ${members.join('+')}`));
  }
  for (const { name, connections } of report.clientLanes)
    sheet.add(`connections of ${name}`, ...select(connections).map(({ node, proxy }) => proxy ?? node));
  // The lane of a workload merges these with its measured waits.
  for (const [client, states] of history.clients.states)
    if (states.at(us)[0]?.state === 'blocked') sheet.add('blocked clients', client);
  return sheet;
}

/** Adds what the timeline of the first screen shows, and what it should show by the model. */
function addTimeline({ nodes, leaders }: RunLanes, us: number, drawn: StateSheet, live: StateSheet): void {
  const compare = (kind: string, { subject, periods }: StateLane, right: readonly string[]): void => {
    const shown =
      periods.find(({ from, until }) => from <= us / 1_000_000 && us / 1_000_000 < until)?.state ?? 'absent';
    drawn.add(`timeline of ${kind} ${subject}`, shown);
    live.add(`timeline of ${kind} ${subject}`, right.includes(shown) ? shown : right[0]!);
  };
  for (const lane of nodes) {
    const state = live.get(`state of ${lane.subject}`)![0]!;
    const alarms = live.get(`alarms of ${lane.subject}`)?.map((resource) => `${resource} alarm`);
    if (state === 'running') compare('node', lane, alarms ?? ['']);
    else compare('node', lane, state === 'stopping' ? [state, 'pausing'] : [state]);
  }
  for (const lane of leaders) {
    const leading = live.get(`leaders of ${lane.subject}`) ?? [];
    const isGroup = live.groups.has(lane.subject);
    if (isGroup && !live.has(`majority of ${lane.subject}`)) compare('queue', lane, ['no quorum']);
    else if (leading.length > 0)
      compare('queue', lane, leading.length > 1 ? [`${leading.length} leaders`] : leading);
    // Without a process, the model does not tell a queue that is down from one that is gone.
    else compare('queue', lane, isGroup ? ['none'] : ['none', 'no quorum', 'absent']);
  }
}

/** Adds the nodes and leaders of an export, and those of the model. */
function addExport(periods: readonly RunPeriod[], us: number, drawn: StateSheet, live: StateSheet): void {
  for (const period of periods.filter(({ fromUs, untilUs }) => fromUs <= us && us < untilUs))
    if (period.kind === 'leader') drawn.add(`exported leaders of ${period.queue}`, period.node);
    else if (period.kind === 'node_state')
      drawn.add(`exported state of ${period.node}`, period.state === 'pausing' ? 'stopping' : period.state);
  for (const [subject, values] of [...live])
    if (/^(?:leaders|state) of /.test(subject)) live.add(`exported ${subject}`, ...values);
}
