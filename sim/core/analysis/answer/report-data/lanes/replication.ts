/** Adds to the lane of a queue what its replicas could do: form a majority, confirm messages, and follow a leader. */
import type {
  LeaderLaneSpan,
  MajoritySpan,
  MirrorLaneSpan,
  QueueLane,
  ReportSpan,
} from '../format/run-report.ts';
import type { MembershipPeriod } from './queue-members.ts';
import type { Reach } from './reach.ts';
import { boundSpans, boundStates } from './spans.ts';

/** A period in which neither the lane nor the cluster changed. `members` is null for a classic queue. */
interface ReplicationPeriod extends ReportSpan {
  readonly reach: Pick<Reach, 'awaits'> & { reaches(node: string, peer: string): boolean };
  /** The node that became leader last. */
  readonly newest: string | undefined;
  readonly members: readonly string[] | null;
  readonly stopped: readonly string[];
}

interface LeaderStart {
  readonly node: string;
  readonly timeUs: number;
}

export function addReplication(
  lane: QueueLane,
  reaches: readonly Reach[],
  memberships: readonly MembershipPeriod[],
  promotions: readonly LeaderStart[],
  endUs: number,
): QueueLane {
  if (lane.mirrors.length === 0 && memberships.length === 0) return lane;
  const leaderships = listLeaderships(lane, promotions);
  const periods = splitPeriods(lane, reaches, memberships, leaderships, endUs);
  const mirrors = lane.mirrors.flatMap((span) =>
    divideSpan(span, periods, (period) => findMirror(lane, span, period)),
  );
  const cannotConfirm = lane.leaders.flatMap((span) =>
    divideSpan(span, periods, (period) => (canConfirm(lane, span, period) ? null : { node: span.node })),
  );
  const majorities: MajoritySpan[] = divideSpan({ fromUs: 0, toUs: endUs }, periods, (period) => {
    const { members, stopped } = period;
    if (members === null) return null;
    const withMajority = members.filter((node) => hasMajority(node, period));
    return { members, withMajority, ...(stopped.length > 0 && withMajority.length > 0 && { stopped }) };
  });
  return {
    ...lane,
    mirrors: boundSpans(mirrors.toSorted(compareByStart), endUs),
    ...(majorities.length > 0 && { majorities: boundStates(majorities, endUs) }),
    ...(cannotConfirm.length > 0 && {
      cannotConfirm: boundSpans(cannotConfirm.toSorted(compareByStart), endUs),
    }),
  };
}

/** When each node became leader, in order. A superseded leader can be elected again before it has stepped down. */
function listLeaderships({ leaders }: QueueLane, promotions: readonly LeaderStart[]): readonly LeaderStart[] {
  // A span that continues an earlier one of its node is no new leadership.
  const begun = leaders
    .filter(
      ({ node, fromUs }) =>
        !leaders.some((before) => before.node === node && before.toUs === fromUs && before.fromUs < fromUs),
    )
    .map(({ node, fromUs }) => ({ node, timeUs: fromUs }));
  const handovers = promotions.filter(({ node }, nth) => nth > 0 && node !== promotions[nth - 1]!.node);
  return [...begun, ...handovers].toSorted((a, b) => a.timeUs - b.timeUs);
}

function splitPeriods(
  { leaders, mirrors }: QueueLane,
  reaches: readonly Reach[],
  memberships: readonly MembershipPeriod[],
  leaderships: readonly LeaderStart[],
  endUs: number,
): readonly ReplicationPeriod[] {
  const changes = [
    ...[...reaches, ...memberships].map(({ fromUs }) => fromUs),
    ...[...leaders, ...mirrors].flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
    ...leaderships.map(({ timeUs }) => timeUs),
  ];
  const times = [...new Set(changes)].filter((us) => us < endUs).toSorted((a, b) => a - b);
  let at = 0;
  return times.map((fromUs, nth) => {
    while (reaches[at]!.toUs <= fromUs) at += 1;
    // The first observation of a new queue comes just after its declaration.
    const membership = memberships.findLast((each) => each.fromUs <= fromUs) ?? memberships[0];
    const newest = leaderships.findLast(({ timeUs }) => timeUs <= fromUs);
    const reach = reaches[at]!;
    return {
      fromUs,
      toUs: times[nth + 1] ?? endUs,
      reach: {
        awaits: reach.awaits,
        reaches: (node, peer) => reach.reaches(node, peer, newest?.timeUs ?? -1),
      },
      newest: newest?.node,
      members: membership?.members ?? null,
      stopped: membership?.stopped ?? [],
    };
  });
}

function hasMajority(node: string, { members, stopped, reach }: ReplicationPeriod): boolean {
  const reached = members!.filter((peer) => !stopped.includes(peer) && reach.reaches(node, peer));
  return reached.includes(node) && reached.length * 2 > members!.length;
}

/** A quorum queue or stream confirms with its newest leader and a majority; a classic queue with all its mirrors. */
function canConfirm({ mirrors }: QueueLane, { node }: LeaderLaneSpan, period: ReplicationPeriod): boolean {
  const { fromUs, reach, members, newest } = period;
  if (!reach.reaches(node, node)) return false;
  // A leader that is no longer a member supersedes nobody.
  if (members !== null) return (newest === node || !members.includes(newest!)) && hasMajority(node, period);
  return !mirrors.some(
    (mirror) => covers(mirror, fromUs) && (mirror.leader ?? node) === node && reach.awaits(node, mirror.node),
  );
}

/** The fields of a mirror in this period; null if it is stopped, or no longer a member. */
function findMirror(
  { leaders }: QueueLane,
  { node, synchronised, leader }: MirrorLaneSpan,
  { fromUs, reach, members, stopped }: ReplicationPeriod,
): Omit<MirrorLaneSpan, keyof ReportSpan> | null {
  if (members?.includes(node) === false || stopped.includes(node)) return null;
  const followed = leaders.filter((span) => covers(span, fromUs) && (leader ?? span.node) === span.node);
  const isUnreachable = followed.length > 0 && !followed.some((span) => reach.reaches(span.node, node));
  return {
    node,
    synchronised,
    ...(leader !== undefined && { leader }),
    ...(isUnreachable && { isUnreachable }),
  };
}

/** The parts of a span in which `fieldsIn` gives equal fields, without those in which it gives null. */
function divideSpan<Fields extends object>(
  span: ReportSpan,
  periods: readonly ReplicationPeriod[],
  fieldsIn: (period: ReplicationPeriod) => Fields | null,
): (ReportSpan & Fields)[] {
  const parts: { fromUs: number; toUs: number; readonly fields: Fields; readonly key: string }[] = [];
  for (const period of periods) {
    const fields = covers(span, period.fromUs) ? fieldsIn(period) : null;
    if (fields === null) continue;
    const { fromUs, toUs } = period;
    const key = JSON.stringify(fields);
    const last = parts.at(-1);
    if (last?.toUs === fromUs && last.key === key) last.toUs = toUs;
    else parts.push({ fromUs, toUs, fields, key });
  }
  return parts.map(({ fromUs, toUs, fields }) => ({ fromUs, toUs, ...fields }));
}

function covers({ fromUs, toUs }: ReportSpan, us: number): boolean {
  return fromUs <= us && us < toUs;
}

function compareByStart(a: ReportSpan, b: ReportSpan): number {
  return a.fromUs - b.fromUs;
}
