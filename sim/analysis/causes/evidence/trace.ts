/** Follows `because` from record to record, back from a problem to its causes. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { faultBegan } from '../../../world/records/cluster.ts';
import type { StepFact } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord, RecordTexts } from '../../facts/cluster/record-log.ts';
import { waitBegan } from '../../../world/records/reasons.ts';
import type { Explanation } from './explanation.ts';

/** A chain has at most this many records. A crash loop can have thousands. */
const RECORDS_MAX = 60;

const REFUSAL_CODE_MIN = 400;

/** Lists these records and all their causes, each once. The order is depth first, with main causes first. */
export function listAncestors(records: readonly LoggedRecord[]): readonly LoggedRecord[] {
  const found = new Set<LoggedRecord>();
  const pending = records.toReversed();
  for (let record = pending.pop(); record !== undefined; record = pending.pop()) {
    if (found.has(record)) continue;
    found.add(record);
    pending.push(...record.causes.toReversed());
  }
  const all = [...found];
  return all.filter((record, index) => index < RECORDS_MAX || record.type === faultBegan);
}

/** The path from these records to a root, each time along the first cause that leads to a fault, if any does. */
export function listMainLine(records: readonly LoggedRecord[]): readonly LoggedRecord[] {
  const line = new Set<LoggedRecord>();
  const choose = (causes: readonly LoggedRecord[]): LoggedRecord | undefined =>
    causes.find(
      (cause) => causes.length === 1 || listAncestors([cause]).some(({ type }) => type === faultBegan),
    ) ?? causes[0];
  for (
    let record = choose(records);
    record !== undefined && !line.has(record);
    record = choose(record.causes)
  )
    line.add(record);
  return [...line];
}

/** The step of `chaos` behind these records; null if there is none. */
export function findStep(records: readonly LoggedRecord[], history: History): StepFact | null {
  const began = listAncestors(records).find(({ type }) => type === faultBegan);
  return began === undefined ? null : history.behind(began.number, 'step');
}

/** The entries for these record numbers, as far as they are kept. */
export function findRecords(
  history: History,
  ...numbers: readonly (RecordNumber | undefined)[]
): LoggedRecord[] {
  return numbers.flatMap((number) => history.records.get(number) ?? []);
}

/** The kind of a record as a chain names it. */
export function nameKind(record: LoggedRecord, history: History): string {
  if (record.type !== waitBegan) return record.type?.name ?? '';
  return `wait_${history.records.read(record, waitBegan).kind}`;
}

/**
 * Returns the kind under which a chain lists an explanation. A record keeps its own kind, however it is interpreted.
 */
export function nameLinkKind({ source, kind }: Explanation, history: History): string {
  if (source.type === 'record') return nameKind(source.record, history);
  return source.type === 'saturation' ? 'saturated_link' : kind;
}

/** True for a record in which a broker closes a channel or a connection because of an error. */
export function isRefusal(record: LoggedRecord | undefined, history: History): boolean {
  const fields: RecordTexts = record === undefined ? {} : history.records.read(record);
  return Number(fields['code']) >= REFUSAL_CODE_MIN;
}
