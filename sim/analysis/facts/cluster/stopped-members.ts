/** The members of quorum queues that a step stopped on a running node, as maintenance mode does. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import * as records from '../../../world/records/cluster.ts';
import type { HeardRecord } from '../../../world/records/record.ts';
import type { FactLog } from './fact.ts';
import { type Span, Spans } from './spans.ts';

const STOPS_MAX = 100;

/** The period until a stopped member leads or follows again. `number` identifies the record of the stop. */
interface MemberStop extends Span {
  readonly number: RecordNumber;
}

export class StoppedMembers {
  /** By node and queue. */
  private readonly stops = new Map<string, Spans<MemberStop>>();

  constructor(journal: Journal, log: FactLog) {
    const toKey = (queue: number, node: number): string => `${journal.text(node)} ${journal.text(queue)}`;
    const begin = ({ number, timeUs, queue, node }: HeardRecord<'queue node'>): void => {
      const memberStops = getOrInsert(this.stops, toKey(queue, node), () => new Spans<MemberStop>(STOPS_MAX));
      memberStops.begin({ number, fromUs: timeUs, untilUs: Infinity });
    };
    journal.on(records.memberStopped, begin);
    // A leader that is stopped records that its queue is down.
    journal.on(records.queueDown, (record) => {
      if (journal.text(record.why) === 'shutdown' && log.at(record.because)?.kind === 'step') begin(record);
    });
    for (const type of [
      records.followerOnline,
      records.queuePromoted,
      records.queueUp,
      records.queueRecovered,
    ])
      journal.on<HeardRecord<'queue node'>>(type, ({ timeUs, queue, node }) => {
        for (const stop of this.stops.get(toKey(queue, node))?.lasting() ?? []) stop.untilUs = timeUs;
      });
  }

  list(queue: string, node: string): readonly MemberStop[] {
    return this.stops.get(`${node} ${queue}`)?.all ?? [];
  }
}
