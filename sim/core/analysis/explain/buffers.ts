/** Explains the messages that a publisher's buffer dropped before they were sent. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { bufferDropped, type BufferDropReason } from '../../../model/world/records/messages.ts';
import type { History } from '../history/history.ts';
import type { LoggedRecord } from '../history/record-log.ts';
import { type Explanation, listEntryRecords } from '../reasons/explanation.ts';
import type { JobGroup } from '../result/work.ts';

const CLAUSES: Readonly<
  Record<BufferDropReason, (publisher: string) => Pick<Explanation, 'sentence' | 'rule'>>
> = {
  overflow: (publisher) => ({
    sentence: `The buffer of publisher "${publisher}" was full, so it dropped new messages`,
    rule: 'CLI-28',
  }),
  process_ended: (publisher) => ({
    sentence: `The messages that publisher "${publisher}" had buffered in memory were lost with its process`,
    rule: 'CLI-28',
  }),
};

export interface BufferDrop {
  readonly end: Explanation;
  readonly messages: number;
}

/** Null unless a buffer dropped most of the group. `findHoldUp` says why the messages were in the buffer. */
export function findBufferDrop(
  { records }: History,
  { publishers, messages: unsent }: JobGroup,
  findHoldUp: () => Explanation | null,
): BufferDrop | null {
  const read = (entry: LoggedRecord) => records.read(entry, bufferDropped);
  const countMessages = (entries: readonly LoggedRecord[]): number =>
    entries.reduce((sum, entry) => sum + entry.count * Number(read(entry).messages), 0);
  const drops = records
    .listSeries(bufferDropped)
    .filter((entry) => publishers.includes(read(entry).workload));
  const [largest] = [
    ...groupBy(drops, (entry) => `${read(entry).reason} ${read(entry).workload}`).values(),
  ].toSorted((a, b) => countMessages(b) - countMessages(a));
  if (largest === undefined || 2 * countMessages(drops) < unsent) return null;
  const first = largest[0]!;
  const { workload, reason } = read(first);
  const end: Explanation = {
    kind: 'buffer_dropped',
    ...CLAUSES[reason as BufferDropReason](workload),
    timeUs: first.timeUs,
    actor: workload,
    record: null,
    causes: [...first.causes, ...listEntryRecords(findHoldUp())],
    written: [{ scope: 'workload', subject: workload, key: 'buffer', value: '' }],
  };
  return { end, messages: Math.min(unsent, countMessages(largest)) };
}
