/** Explains the messages that a publisher's buffer dropped before they were sent. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { bufferDropped, type BufferDropReason } from '../../../../model/world/records/messages.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import { type Explanation, listEntryRecords } from '../evidence/explanation.ts';
import type { JobGroup } from '../../result/work.ts';
import { type Conclusion, createConclusion } from './conclusions.ts';

const CLAUSES: Readonly<
  Record<BufferDropReason, (publisher: string) => Pick<Conclusion, 'sentence' | 'rule'> & { key?: string }>
> = {
  overflow: (publisher) => ({
    sentence: `The buffer of publisher "${publisher}" was full, so it dropped new messages`,
    rule: 'CLI-28',
  }),
  process_ended: (publisher) => ({
    sentence: `The messages that publisher "${publisher}" had buffered in memory were lost with its process`,
    rule: 'CLI-28',
  }),
  library_full: (publisher) => ({
    sentence: `The send buffer of the client library was full, so further sends of publisher "${publisher}" failed`,
    rule: 'CLI-32',
  }),
  resend_interrupted: (publisher) => ({
    sentence: `MQTT.js failed the publishes of "${publisher}" that were waiting behind its resend when the connection closed`,
    rule: 'MJ-6',
  }),
  qos_2: (publisher) => ({
    sentence: `RabbitMQ does not support QoS 2, so MQTT.js refused each publish of "${publisher}"`,
    rule: 'MJ-8',
    key: 'qos',
  }),
  too_large: (publisher) => ({
    sentence: `MQTT.js refused the messages of "${publisher}", which exceed the broker's mqtt.max_packet_size_authenticated`,
    rule: 'MJ-8',
    key: 'body',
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
  const { key = 'buffer', ...clause } = CLAUSES[reason as BufferDropReason](workload);
  const end = createConclusion({
    kind: `unsent_${reason}`,
    ...clause,
    timeUs: first.timeUs,
    actor: workload,
    causes: [...first.causes, ...listEntryRecords(findHoldUp())],
    written: [{ scope: 'workload', subject: workload, key, value: '' }],
  });
  return { end, messages: Math.min(unsent, countMessages(largest)) };
}
