/** Checks timeline events in `after` and in `expect`: the fields of an event and their values. */
import type { FieldValue } from '../model-parts.ts';
import { timelineEvents, type EventField, type TimelineEventName } from '../events/event-table.ts';
import { toShortNodeName, formatValue } from '../values/values.ts';
import { didYouMean } from '../text/suggest.ts';
import type { Checker } from './checker.ts';

const DECLARED_KINDS = ['node', 'proxy', 'via', 'queue', 'workload'] as const;

/** Checks the fields of an event. A list means any of its values, except for a field that is itself a set. */
export function checkEventFields(
  at: Checker,
  event: TimelineEventName,
  written: { readonly [key: string]: unknown },
  notFields: readonly string[],
): { readonly [field: string]: readonly FieldValue[] } {
  const kinds = timelineEvents[event].fields;
  const fields: Record<string, readonly FieldValue[]> = {};
  for (const [field, value] of Object.entries(written)) {
    if (notFields.includes(field) || value === undefined) continue;
    const kind = Object.hasOwn(kinds, field) ? kinds[field] : undefined;
    const place = at.in(field);
    if (kind === undefined) {
      const known = Object.keys(kinds);
      const hint = didYouMean(field, known) ?? `its fields are ${known.join(', ')}`;
      place.key.problem(`the ${event} event has no field "${field}"`, hint);
      continue;
    }
    const ofOne = kind === 'nodes' ? 'node' : kind;
    const checked = Array.isArray(value)
      ? value.map((each: FieldValue, index) => checkFieldValue(place.in(index), ofOne, each))
      : [checkFieldValue(place, ofOne, value as FieldValue)];
    fields[field] = kind === 'nodes' ? [checked] : checked;
  }
  return fields;
}

function checkFieldValue(at: Checker, kind: EventField, value: FieldValue): FieldValue {
  const requireType = (type: string, words: string): FieldValue => {
    if (typeof value !== type) at.problem(`expected ${words}, not ${formatValue(value)}`);
    return value;
  };
  if (kind === 'number') return requireType('number', 'a number');
  if (kind === 'boolean') return requireType('boolean', 'true or false');
  // `warnings/event-values.ts` checks the other strings, once the whole scenario is known.
  const declared = DECLARED_KINDS.find((each) => each === kind);
  if (declared === undefined) return requireType('string', 'a string');
  if (typeof value !== 'string')
    return requireType('string', `a ${declared === 'via' ? 'node or proxy' : declared} name`);
  const name = declared === 'node' || declared === 'via' ? toShortNodeName(value) : value;
  if (declared === 'via') at.hosts(name);
  else at.known(name, declared);
  return name;
}
