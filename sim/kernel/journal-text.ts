/**
 * Journal records as text, for the trace file and for readers. Times and durations become seconds with six decimals,
 * built as text so that the digits are exact. Names become their text. A message becomes two numbers,
 * `publisher-sequence`, because the kernel does not know the names of publishers.
 */
import type { Journal, RecordType } from './journal.ts';

/** A record as a JSON object: `time`, `record` (the name of the type), then the fields of the type. */
export type RenderedRecord = Record<string, string | number | boolean>;

/** The record as an object. `slots` must have at least as many numbers as the type has slots. */
export function renderRecord(
  type: RecordType,
  timeUs: number,
  slots: readonly number[],
  journal: Journal,
): RenderedRecord {
  const rendered: RenderedRecord = { time: renderSeconds(timeUs), record: type.name };
  let slot = 0;
  for (const field of type.fields) {
    const value = slots[slot] ?? 0;
    slot += 1;
    switch (field.type) {
      case 'int':
      case 'record':
        rendered[field.name] = value;
        break;
      case 'us':
        rendered[field.name] = renderSeconds(value);
        break;
      case 'name':
        rendered[field.name] = journal.text(value);
        break;
      case 'flag':
        rendered[field.name] = value !== 0;
        break;
      case 'message':
        rendered[field.name] = `${value}-${slots[slot] ?? 0}`;
        slot += 1;
        break;
    }
  }
  return rendered;
}

/** Integer microseconds as seconds with six decimals: 1_500_000 is `1.500000`. */
export function renderSeconds(us: number): string {
  const magnitudeUs = Math.abs(us);
  const seconds = Math.floor(magnitudeUs / 1_000_000);
  const fraction = String(magnitudeUs - seconds * 1_000_000).padStart(6, '0');
  return `${us < 0 ? '-' : ''}${seconds}.${fraction}`;
}
