/** Checks each size in a sentence about memory or disk: it is a limit of a node, or a metric of a recorded shortage. */
import type { RunRecording } from './recording.ts';
import type { Sentence } from './sentences.ts';
import type { Violation } from './violation.ts';

const SIZE = /(?<digits>\d[\d,]*(?:\.\d+)?) (?<prefix>[kMGT])(?<binary>i?)B\b/g;
const ABOUT_RESOURCES = /memory|disk|alarm|watermark|\bWAL\b/;

export function checkSizes({ text, names }: Sentence, recording: RunRecording): readonly Violation[] {
  const shortages = recording.events('alarm_cause', 'resource_exhausted').map(({ fields }) => fields);
  if (shortages.length === 0 || !ABOUT_RESOURCES.test(text)) return [];
  const queues = names.filter((name) => shortages.some(({ queue }) => queue === name));
  const nodes = Object.values(recording.run.result.resources ?? {});
  // What something "took" has to be recorded, for the queue that the sentence names.
  const known = /\b(?:took|kept) \d/.test(text)
    ? shortages
        .filter(({ queue }) => queues.length === 0 || queues.includes(String(queue)))
        .map(({ bytes }) => Number(bytes))
    : nodes.flatMap(({ limits, peak_memory_bytes: peak }) => [
        peak,
        ...Object.values(limits).filter((value) => typeof value === 'number'),
      ]);
  return [...text.matchAll(SIZE)].flatMap(({ 0: size, groups }) => {
    const { digits = '', prefix = '', binary } = groups!;
    const unit = (binary === '' ? 1_000 : 1_024) ** ('kMGT'.indexOf(prefix) + 1);
    const value = Number(digits.replaceAll(',', ''));
    const rounding = value < 10 ? 0.05 : 0.5;
    return known.some((bytes) => Math.abs(bytes / unit - value) <= rounding)
      ? []
      : [{ kind: 'wrong size', claim: text, problem: `${size} is neither a recorded size nor a limit` }];
  });
}
