/** Checks the lanes of the charts: states of nodes, leaders, replicas and majorities. */
import type { QueueLane, RunReport } from '../../../sim/output/report-data/format/run-report.ts';
import { sameNames, seconds, type Truth, type PictureViolation, within } from './truth.ts';

/** Acknowledgements that were in flight when a leader lost its majority may still commit messages for this long. */
const IN_FLIGHT_US = 5_000_000;

export type ReportLanes = Pick<RunReport, 'nodeLanes' | 'queueLanes'>;

export function* laneViolations(
  { nodeLanes, queueLanes }: ReportLanes,
  truth: Truth,
): Generator<PictureViolation> {
  const { endUs } = truth.report;
  if (!truth.isDrawnInFull([])) return;
  for (const { node, spans } of nodeLanes)
    for (const us of truth.moments([], listEdges(spans), endUs)) {
      const [drawn, state] = [spans.find((span) => within(span, us))?.state, truth.state(node, us)];
      if (drawn !== state)
        yield { claim: `chart: ${node} is ${drawn}`, problem: `at ${seconds(us)}, it is ${state}` };
    }
  const lanes = queueLanes.filter(({ queue }) => truth.isDrawnInFull([queue]));
  for (const lane of lanes) {
    const { queue, leaders, mirrors, states, majorities = [] } = lane;
    const edges = listEdges([...leaders, ...mirrors, ...states, ...majorities]);
    for (const us of truth.moments([queue], edges, endUs))
      for (const [claim, problem] of problemsAt(lane, us, truth))
        yield { claim: `chart of ${queue}: ${claim}`, problem: `at ${seconds(us)}, ${problem}` };
  }
  yield* checkCommits(lanes, truth);
}

function listEdges(spans: readonly { readonly fromUs: number; readonly toUs: number }[]): readonly number[] {
  return spans.flatMap(({ fromUs, toUs }) => [fromUs, toUs]);
}

function* problemsAt(lane: QueueLane, us: number, truth: Truth): Generator<readonly [string, string]> {
  const { queue } = lane;
  const leaders = truth.leaders(queue, us);
  const drawn = lane.leaders.filter((span) => within(span, us)).map(({ node }) => node);
  if (!sameNames(drawn, leaders))
    yield [`led by [${drawn.join(', ')}]`, `it is led by [${leaders.join(', ')}]`];
  for (const node of drawn) {
    if (!truth.isUp(node, us)) yield [`${node} leads`, `the node is ${truth.state(node, us)}`];
  }
  const state = lane.states.find((span) => within(span, us))?.state;
  const known = truth.findQueueState(queue, us);
  if (state !== known) yield [`the queue is ${state}`, `it is ${known}`];
  for (const { node, synchronised, isUnreachable } of lane.mirrors.filter((span) => within(span, us))) {
    const isLive = synchronised && isUnreachable !== true;
    const claim = `${node} has a ${isLive ? 'synchronised ' : ''}replica`;
    if (!truth.isUp(node, us)) yield [claim, `the node is ${truth.state(node, us)}`];
    else if (!truth.follows(queue, node, us)) yield [claim, 'it has none'];
    else if (
      isLive &&
      truth.listReplicas(queue, us, 'leader').length > 0 &&
      !leaders.some((leader) => truth.mayTalk(leader, node, us))
    )
      yield [claim, 'it reaches no leader'];
  }
  const majority = lane.majorities?.find((span) => within(span, us));
  for (const node of truth.exists(queue, us) ? (majority?.members ?? []) : []) {
    const has = majority!.withMajority.includes(node);
    if (truth.hasMajority(queue, node, us) === !has)
      yield [`${node} has ${has ? 'a' : 'no'} majority`, 'the opposite is true'];
  }
}

/** The journal has the last word: a quorum queue commits nothing while none of its members has a majority. */
function* checkCommits(lanes: readonly QueueLane[], truth: Truth): Generator<PictureViolation> {
  const outages = lanes
    .filter(({ type }) => type === 'quorum')
    .flatMap(({ queue, majorities = [], leaders }) =>
      majorities
        .filter(({ withMajority }) => withMajority.length === 0)
        .map((span) => ({ queue, leaders, span })),
    );
  if (outages.length === 0) return;
  const copies = truth.storedCopies();
  for (const { queue, leaders, span } of outages) {
    // A member that restarts applies its log again, so only a leader's records count.
    const commit = copies.find(
      (copy) =>
        copy.queue === queue &&
        within({ fromUs: span.fromUs + IN_FLIGHT_US, toUs: span.toUs }, copy.timeUs) &&
        leaders.some((leader) => leader.node === copy.node && within(leader, copy.timeUs)),
    );
    if (commit !== undefined)
      yield {
        claim: `chart of ${queue}: no member has a majority`,
        problem: `at ${seconds(commit.timeUs)}, ${commit.node} commits a message`,
      };
  }
}
