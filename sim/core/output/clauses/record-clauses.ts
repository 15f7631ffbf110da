/** Finds the clause for a record on a causal chain, in the tables beside this file. */
import { rules } from '../../../model/catalog/rules/registry.ts';
import { waitBegan } from '../../../model/world/records/reasons.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import type { LoggedRecord, RecordTexts } from '../../analysis/facts/cluster/record-log.ts';
import { capitalise } from '../words/phrases.ts';
import type { Clause } from './clause.ts';
import { WAIT_CLAUSES } from './wait-clauses.ts';
import { CLIENT_HOST_PREFIX } from '../../analysis/facts/cluster/recipients.ts';
import { BROKER_CLAUSES } from './broker-clauses.ts';
import { CLIENT_CLAUSES } from './client-clauses.ts';

const RECORD_CLAUSES = new Map([...BROKER_CLAUSES, ...CLIENT_CLAUSES]);

function stripHostPrefix(host: string): string {
  return host.startsWith(CLIENT_HOST_PREFIX) ? host.slice(CLIENT_HOST_PREFIX.length) : host;
}

/**
 * The clause for a record; null if it only passes its causes on. A wait of an unknown kind, and an unknown record that
 * cites a setting, are described by their names.
 */
export function describeRecord(record: LoggedRecord, history: History): Clause | null {
  const { type, settings } = record;
  if (type === null) return null;
  const cited = (key: string): string | undefined => settings.find((each) => each.key === key)?.value;
  const context = { record, history, cited };
  if (type === waitBegan) {
    const { scope, subject, kind, on } = history.records.read(record, waitBegan);
    const actor = scope === 'host' ? stripHostPrefix(subject) : subject;
    const text = `Client "${actor}" waited for its ${kind.replaceAll('_', ' ')}`;
    return {
      actor,
      ...(WAIT_CLAUSES[kind]?.(actor, stripHostPrefix(on), context) ?? { text, isOrigin: true }),
    };
  }
  const fields: RecordTexts = history.records.read(record);
  const rule = rules[Number(fields['rule'])]?.id;
  const clause = RECORD_CLAUSES.get(type)?.(fields, context);
  if (clause !== undefined) return { ...(rule !== undefined && { rule }), ...clause };
  const actor = fields['client'] ?? fields['workload'] ?? fields['queue'] ?? fields['node'];
  if (actor === undefined || settings.length === 0) return null;
  return { actor, text: `${capitalise(type.name.replaceAll('_', ' '))} at "${actor}"`, isDetail: true };
}
