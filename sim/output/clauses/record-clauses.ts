/** Finds the clause for a record on a causal chain, in the tables beside this file. */
import { waitBegan } from '../../world/records/reasons.ts';
import { capitalise } from '../../text/phrases.ts';
import { WAIT_CLAUSES } from './wait-clauses.ts';
import { BROKER_CLAUSES } from './broker-clauses.ts';
import { CLIENT_CLAUSES } from './client-clauses.ts';
import type { RecordReading } from '../../analysis/causes/evidence/records/record-traits.ts';
import { stripHostPrefix } from '../../analysis/causes/evidence/records/read-record.ts';

const RECORD_CLAUSES = new Map([...BROKER_CLAUSES, ...CLIENT_CLAUSES]);

/** A record that no row words is described by its name. */
export function describeRecord(reading: RecordReading): string {
  const { record, history, actor } = reading;
  const type = record.type!;
  if (type === waitBegan) {
    const { kind, on } = history.records.read(record, waitBegan);
    return (
      WAIT_CLAUSES[kind]?.(actor, stripHostPrefix(on), reading) ??
      `Client "${actor}" waited for its ${kind.replaceAll('_', ' ')}`
    );
  }
  return (
    RECORD_CLAUSES.get(type)?.(history.records.read(record), reading) ??
    `${capitalise(type.name.replaceAll('_', ' '))} at "${actor}"`
  );
}
