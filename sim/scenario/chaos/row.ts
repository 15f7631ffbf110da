/** A row of `chaos`: its time, and one verb. Faults and operators' steps share one list, in their order. */
import * as z from 'zod';
import type { Checker } from '../checks/checker.ts';
import { checkEventFields } from '../checks/events.ts';
import type { FieldValue } from '../model-parts.ts';
import { eventName, writtenEventFields } from '../events/event-schema.ts';
import { positiveTime, time } from '../values/values.ts';
import type { ChaosVerb } from './actions.ts';
import { expandRepeats, repeatKeys } from './repeats.ts';
import { companions, type Companions } from './verb.ts';
import { getVerb, verbs } from './verbs.ts';
import type { ChaosRow, ChaosTime } from './row-model.ts';
import { linkTransactions } from './amqp.ts';

const verbNames = Object.keys(verbs) as ChaosVerb[];

const verbValues = Object.fromEntries(verbNames.map((verb) => [verb, verbs[verb].schema.optional()])) as {
  [Name in ChaosVerb]: z.ZodOptional<z.ZodType>;
};

export const chaosRow = z.strictObject({
  at: time.optional().describe('when the step runs, measured from the start of the run'),
  after: z
    .strictObject({
      event: eventName.describe('the event to wait for; add its fields as sibling keys to narrow the match'),
      plus: time.default(0).describe('the delay after the event'),
      ...writtenEventFields,
    })
    .optional()
    .describe(
      'runs the step after the first matching event since the previous step began; an alternative to `at`',
    ),
  for: positiveTime.optional().describe('how long the fault lasts; by default, until another step ends it'),
  ...repeatKeys,
  ...companions,
  ...verbValues,
});

type WrittenRow = z.output<typeof chaosRow>;

/** Builds the valid rows. Problems of the other rows are reported to the checker of the whole file. */
export function checkRows(
  checker: Checker,
  rows: readonly WrittenRow[],
  firstNode: string,
): readonly ChaosRow[] {
  const checked = rows.flatMap((written, index) => {
    const row = checker.in('chaos', index);
    const when = checkTime(row, written);
    const verb = findOnlyVerb(row, written);
    if (verb === undefined) return [];
    checkCompanions(row, written, verb);
    const at = row.in(verb);
    at.key.uses(`chaos ${verb}`);
    const atUs = when.kind === 'at' ? when.atUs : null;
    const place = { row, at, beside: written, firstNode, atUs };
    const action = verbs[verb].redirect?.(written[verb], place) ?? verbs[verb].check(written[verb], place);
    if (!action) return [];
    const first = { index, when, forUs: written.for ?? null, action, text: row.text, line: row.line };
    return expandRepeats(row, first, written);
  });
  return linkTransactions(checker, checked);
}

function findOnlyVerb(row: Checker, written: WrittenRow): ChaosVerb | undefined {
  const [verb, second] = verbNames.filter((each) => written[each] !== undefined);
  if (verb === undefined)
    row.problem('this step has no action', `add one, such as ${verbNames.slice(0, 10).join(', ')}`);
  if (second === undefined) return verb;
  row
    .in(second)
    .key.problem(
      `a step has only one action, and this one already has ${verb}`,
      'move it to a separate step',
    );
  return undefined;
}

function checkCompanions(row: Checker, written: WrittenRow, verb: ChaosVerb): void {
  const { takesFor, takes = [] } = getVerb({ verb });
  if (written.for !== undefined && !takesFor)
    row
      .in('for')
      .key.problem(`${verb} does not accept "for"`, 'remove it; to undo the action later, add another step');
  if (written.staging === true && (written.at === undefined || written.for === undefined))
    row.in('staging').key.problem('"staging" needs both "at" and "for"');
  for (const key of Object.keys(companions) as (keyof Companions)[])
    if (written[key] !== undefined && !takes.includes(key))
      row.in(key).key.problem(`${verb} does not accept "${key}"`);
}

function checkTime(row: Checker, { at, after }: WrittenRow): ChaosTime {
  if (after && at !== undefined) row.in('after').key.problem('"at" and "after" cannot be used together');
  if (!after) {
    if (at === undefined) row.problem('this step needs a time: add "at" or "after"');
    return { kind: 'at', atUs: at ?? 0 };
  }
  const { event, plus } = after;
  const fields: Record<string, FieldValue> = {};
  const given = checkEventFields(row.in('after'), event, after, ['event', 'plus']);
  for (const [field, [value, other]] of Object.entries(given)) {
    if (other !== undefined) row.in('after', field).problem('expected a single value');
    fields[field] = value ?? null;
  }
  return { kind: 'after', event: { event, fields }, plusUs: plus };
}
