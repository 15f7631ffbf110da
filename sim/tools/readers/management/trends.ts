/**
 * Infers from a minute of samples that messages are disappearing. Channels and queues report their statistics at
 * different moments, so a difference between their metrics proves nothing unless it outgrows that skew.
 */
import { type Data, type DataMap, readField, toList } from '../../../scenario/text/document.ts';
import { readNumber, sum } from './snapshot.ts';

/** The oldest sample comes first. */
type TrendSamples = readonly number[];

/** The number of samples that stand for the start, the middle or the end of the minute. */
const PART = 3;

function readSeries(details: Data | undefined): TrendSamples {
  return toList(readField(details, 'samples'))
    .map((sample) => readNumber(sample, 'sample') ?? 0)
    .toReversed();
}

function readCounter(row: DataMap, counter: string): TrendSamples {
  return readSeries(readField(row['message_stats'], `${counter}_details`));
}

/** Aligns the series at their newest samples. A counter is 0 until its first sample. */
function computeBalance(added: readonly TrendSamples[], taken: readonly TrendSamples[]): TrendSamples {
  const length = Math.max(...added.map((series) => series.length));
  const at = (all: readonly TrendSamples[], index: number): number =>
    sum(all, (series) => series[series.length - length + index] ?? 0);
  return Array.from({ length }, (_, index) => at(added, index) - at(taken, index));
}

function findLargestStep(series: TrendSamples): number {
  return Math.max(0, ...series.slice(1).map((value, index) => value - series[index]!));
}

/** True if ever more deliveries are neither acknowledged, redelivered nor still held by a consumer. */
export function keepsDiscarding(row: DataMap): boolean {
  const counters = (...names: readonly string[]) => names.map((name) => readCounter(row, name));
  const unsettled = computeBalance(counters('deliver', 'get'), counters('ack', 'redeliver'));
  const held = readSeries(row['messages_unacknowledged_details']);
  if (Math.min(unsettled.length, held.length) < 3 * PART) return false;
  const [start, end] = [unsettled.slice(0, PART), unsettled.slice(-PART)];
  const middle = unsettled[Math.floor(unsettled.length / 2)]!;
  // Whenever the queue was sampled, its consumers held a number of messages within this range.
  const swing = Math.max(...held) - Math.min(...held);
  // A single step may be a consumer that left, whose messages are waiting to be redelivered.
  const isSteady = start[0]! < middle && middle < end.at(-1)!;
  return isSteady && Math.min(...end) - Math.max(...start) > 2 * swing;
}

/** True if ever more published messages are neither consumed nor in the queue. */
export function keepsLosingInflow(row: DataMap): boolean {
  const published = readCounter(row, 'publish');
  const lengths = readSeries(row['messages_details']);
  const consumed = ['ack', 'deliver_no_ack', 'get_no_ack'].map((name) => readCounter(row, name));
  const missing = computeBalance([published], [...consumed, lengths]).slice(-lengths.length);
  if (lengths.length < PART + 1 || missing.length < PART + 1) return false;
  // The largest step may be a purge, and each end of the series may be off by one interval's messages.
  const growth = missing.at(-1)! - missing[0]! - findLargestStep(missing);
  return growth > 2 * findLargestStep(published) && missing.at(-1)! > missing.at(-1 - PART)!;
}
