/** Explains the messages that a publisher's buffer dropped before they were sent. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { bufferDropped, type BufferDropReason } from '../../../world/records/messages.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import { type Explanation, listEntryRecords } from '../evidence/explanation.ts';
import type { JobGroup } from '../../result/work.ts';
import { createConclusion } from './conclusions.ts';
import { conclude } from '../evidence/chain-finding.ts';

/** The rule behind each way to drop messages, and the publisher's key that decides it. */
const CITATIONS: Readonly<Record<BufferDropReason, readonly [rule: string, key: string]>> = {
  overflow: ['CLI-28', 'buffer'],
  process_ended: ['CLI-28', 'buffer'],
  library_full: ['CLI-32', 'buffer'],
  resend_interrupted: ['MJ-6', 'buffer'],
  qos_2: ['MJ-8', 'qos'],
  too_large: ['MJ-8', 'body'],
};

export interface BufferDrop {
  readonly end: Explanation;
  readonly messages: number;
}

/**
 * Finds the drops from a publisher's buffer that explain at least half of these unsent messages, or else returns null.
 * `findHoldUp` says why the messages were in the buffer.
 */
export function findBufferDrop(
  { records }: History,
  { publishers, messages: unsent, reason: ending }: JobGroup,
  findHoldUp: () => Explanation | null,
): BufferDrop | null {
  const read = (entry: LoggedRecord) => records.read(entry, bufferDropped);
  const countMessages = (entries: readonly LoggedRecord[]): number =>
    entries.reduce((sum, entry) => sum + entry.count * Number(read(entry).messages), 0);
  const drops = records
    .listSeries(bufferDropped)
    .filter((entry) => publishers.includes(read(entry).workload))
    .filter((entry) => (read(entry).reason === 'process_ended') === (ending === 'lost_in_buffer'));
  const [largest] = [
    ...groupBy(drops, (entry) => `${read(entry).reason} ${read(entry).workload}`).values(),
  ].toSorted((a, b) => countMessages(b) - countMessages(a));
  if (largest === undefined || 2 * countMessages(drops) < unsent) return null;
  const first = largest[0]!;
  const { workload, reason } = read(first);
  const [rule, key] = CITATIONS[reason as BufferDropReason];
  const end = createConclusion({
    kind: `unsent_${reason}`,
    finding: conclude('bufferDropped', workload, reason as BufferDropReason),
    rule,
    timeUs: first.timeUs,
    actor: workload,
    causes: [...first.causes, ...listEntryRecords(findHoldUp())],
    written: [{ scope: 'workload', subject: workload, key, value: '' }],
  });
  return { end, messages: Math.min(unsent, countMessages(largest)) };
}
