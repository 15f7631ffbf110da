/** Finds what a record on a causal chain means, in the tables beside this file. */
import { rules } from '../../../../catalog/rules/registry.ts';
import { waitBegan } from '../../../../world/records/reasons.ts';
import type { History } from '../../../facts/cluster/history.ts';
import type { LoggedRecord, RecordTexts } from '../../../facts/cluster/record-log.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import { BROKER_TRAITS } from './of-brokers.ts';
import { CLIENT_TRAITS } from './of-clients.ts';
import type { RecordReading, RecordContext, RecordTraits } from './record-traits.ts';
import { WAIT_TRAITS } from './of-waits.ts';

export function stripHostPrefix(host: string): string {
  return host.startsWith(CLIENT_HOST_PREFIX) ? host.slice(CLIENT_HOST_PREFIX.length) : host;
}

const RECORD_TRAITS = new Map([...BROKER_TRAITS, ...CLIENT_TRAITS]);

/** Returns what a record means for a chain, or null if it only connects its causes to later records. */
export function readRecord(record: LoggedRecord, history: History): RecordReading | null {
  const cited = (key: string): string | undefined => record.settings.find((each) => each.key === key)?.value;
  const context = { record, history, cited };
  const traits = findTraits(context);
  return traits && { ...traits, ...context };
}

/** A wait of an unknown kind counts as an origin, and an unknown record that cites a setting as a detail. */
function findTraits(context: RecordContext): RecordTraits | null {
  const { record, history } = context;
  const { type, settings } = record;
  if (type === null) return null;
  if (type === waitBegan) {
    const { scope, subject, kind, on } = history.records.read(record, waitBegan);
    const actor = scope === 'host' ? stripHostPrefix(subject) : subject;
    return { actor, ...(WAIT_TRAITS[kind]?.(actor, stripHostPrefix(on), context) ?? { isOrigin: true }) };
  }
  const fields: RecordTexts = history.records.read(record);
  const rule = rules[Number(fields['rule'])]?.id;
  const traits = RECORD_TRAITS.get(type)?.(fields, context);
  if (traits !== undefined) return { ...(rule !== undefined && { rule }), ...traits };
  const actor = fields['client'] ?? fields['workload'] ?? fields['queue'] ?? fields['node'];
  return actor === undefined || settings.length === 0 ? null : { actor, isDetail: true };
}
