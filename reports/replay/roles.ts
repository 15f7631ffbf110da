/** The role of a node in the queues of the picture. */
import type { QueueLane } from '../../sim/output/report-data/format/run-report.ts';
import type { ReplayNode, ReplaySpan, ShownRole } from './replay.ts';
import { covers, findPeriods } from './periods.ts';

/** A box with several roles shows the first of these. */
const ROLES: readonly ShownRole[] = [
  'leader',
  'stale_leader',
  'no_majority',
  'no_leader',
  'voter',
  'replica',
];

export function traceRoles(
  nodes: readonly string[],
  lanes: readonly QueueLane[],
  endUs: number,
): ReplayNode['roles'] {
  const roleAt = (us: number): ShownRole => {
    const roles = new Set(lanes.map((lane) => findRole(lane, nodes, us)));
    return ROLES.find((role) => roles.has(role)) ?? 'none';
  };
  return findPeriods(lanes.flatMap(listSpans), endUs, roleAt).map(({ fromUs, value }) => [fromUs, value]);
}

function listSpans({ leaders, mirrors, states, majorities = [] }: QueueLane): readonly ReplaySpan[] {
  return [...leaders, ...mirrors, ...states, ...majorities];
}

export function existsAt({ states }: QueueLane, us: number): boolean {
  return states.some((span) => covers(span, us));
}

export function listLeadersAt({ leaders }: QueueLane, us: number): readonly string[] {
  return leaders.filter((span) => !span.isStale && covers(span, us)).map(({ node }) => node);
}

function findRole(lane: QueueLane, nodes: readonly string[], us: number): ShownRole {
  if (!existsAt(lane, us)) return 'none';
  const isOwn = (node: string): boolean => nodes.includes(node);
  const leaders = listLeadersAt(lane, us);
  if (leaders.some(isOwn)) return 'leader';
  if (lane.leaders.some((span) => isOwn(span.node) && covers(span, us))) return 'stale_leader';
  const follows = lane.mirrors.filter((span) => isOwn(span.node) && covers(span, us));
  const majority = lane.majorities?.find((span) => covers(span, us));
  if (majority?.members.some((node) => isOwn(node) && !majority.stopped?.includes(node)) === true) {
    // A follower needs no majority of its own while it reaches a leader that has one.
    const isLed =
      leaders.some((leader) => majority.withMajority.includes(leader)) &&
      follows.some(({ isUnreachable }) => isUnreachable !== true);
    if (!isLed && !majority.withMajority.some(isOwn)) return 'no_majority';
    // The members of a stream do not vote: its coordinator chooses the writer.
    if (leaders.length === 0) return lane.type === 'quorum' ? 'voter' : 'no_leader';
  }
  if (follows.length > 0) return 'replica';
  const hadReplica = [...lane.leaders, ...lane.mirrors].some(
    ({ node, fromUs }) => isOwn(node) && fromUs <= us,
  );
  return leaders.length === 0 && hadReplica ? 'no_leader' : 'none';
}
