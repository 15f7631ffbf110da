/** Finds when a quorum queue or a stream had no majority that clients could reach, and which members were missing. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { DecisionMoment } from './fact.ts';
import type { History } from './history.ts';
import type { QueueHistory } from './queue-history.ts';
import { deriveSpans, type Span } from './spans.ts';
import { countMajority, listQuorumStates } from './states.ts';

export interface LostQuorum {
  readonly members: readonly string[];
  /** The members that were down, stopped or in a partitioned zone, in the order in which they went. */
  readonly missing: readonly string[];
  /** The partitioned zone of all missing members; null if any of them was down instead. */
  readonly zone: string | null;
  /** The absence that cost the queue its majority. */
  readonly at: DecisionMoment;
  /** For each missing member, the number of the record with which its absence began. */
  readonly causes: readonly RecordNumber[];
  readonly span: Span;
}

/** Lists the periods in which too many members were away, counting the members that the queue had at the time. */
export function listLostQuorums(history: History, queue: QueueHistory): readonly LostQuorum[] {
  const quorums = listQuorumStates(history, queue);
  const absences = [...new Set(quorums.flatMap(({ members }) => members))].flatMap((node) =>
    listAbsences(history, queue.name, node),
  );
  const periods = deriveSpans({ quorums, absences }, (now) => {
    const { members = [], online = [] } = now.quorums[0] ?? {};
    // A member goes on voting while its node shuts down.
    const away = members
      .flatMap(
        (member) =>
          now.absences.find(
            ({ node, zone }) => node === member && (zone !== null || !online.includes(node)),
          ) ?? [],
      )
      .toSorted((a, b) => a.fromUs - b.fromUs);
    // The deciding absence is the first beyond those that the queue can tolerate.
    const deciding = away[members.length - countMajority(members.length)];
    if (deciding === undefined) return null;
    // The period is skipped if the voters still had a majority, because a member that is catching up has no vote.
    if (now.quorums[0]!.withMajority.length > 0 && away.every(({ zone }) => zone === null)) return null;
    // Members that left after the deciding one are left out, because they changed nothing.
    return { members, deciding, missing: away.filter(({ fromUs }) => fromUs <= deciding.fromUs) };
  });
  // The start of the present series of adjacent periods.
  let sinceUs = 0;
  return periods.map(({ fromUs, untilUs, members, deciding, missing }, nth) => {
    if (periods[nth - 1]?.untilUs !== fromUs) sinceUs = fromUs;
    const timeUs = Math.max(sinceUs, deciding.fromUs);
    return {
      members,
      missing: missing.map(({ node }) => node),
      zone: missing.every(({ zone }) => zone === deciding.zone) ? deciding.zone : null,
      at: { timeUs, because: deciding.number },
      causes: missing.map(({ number }) => number),
      span: { fromUs: timeUs, untilUs },
    };
  });
}

interface MemberAbsence extends Span {
  readonly node: string;
  readonly zone: string | null;
  /** The record with which it began. */
  readonly number: RecordNumber;
}

function listAbsences(history: History, queue: string, node: string): readonly MemberAbsence[] {
  const partitions = history.pods.zonePartitions.flatMap((each) => {
    const span = each.node === node ? history.behind(each.because, 'step') : null;
    return span === null ? [] : { span, zone: each.zone };
  });
  const outages = [...history.node(node).outages.all, ...history.stoppedMembers.list(queue, node)];
  return [...partitions, ...outages.map((span) => ({ span, zone: null }))].map(
    ({ span: { fromUs, untilUs, number }, zone }) => ({ node, zone, number, fromUs, untilUs }),
  );
}
