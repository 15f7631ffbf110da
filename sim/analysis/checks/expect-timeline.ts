/** Checks the rows of `timeline`: how often an event with certain fields happened in a period. */
import type { FieldValue, TimelineExpectation } from '../../scenario/model.ts';
import { answerCodes, sayingFields } from '../../scenario/events/event-table.ts';
import { satisfies } from './expect-metrics.ts';
import type { KeptEvent } from './timeline.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';
import { matchesField } from '../../scenario/watch-event.ts';
import type { JudgedCheck } from './judged-check.ts';
import type { ExpectedProblem } from '../result/checked-expectation.ts';

/** Checks one row against the events of the run. */
export function checkTimeline(row: TimelineExpectation, events: readonly KeptEvent[]): JudgedCheck {
  const fields = Object.entries(row.fields);
  let count = 0;
  for (const event of events) {
    if (event.event !== row.event) continue;
    if (row.afterUs !== null && event.timeUs <= row.afterUs) continue;
    if (row.beforeUs !== null && event.timeUs >= row.beforeUs) continue;
    if (row.fails !== undefined && row.fails === isSuccess(event)) continue;
    if (row.contains !== undefined && !formatEvent(event).includes(row.contains)) continue;
    if (fields.every(([name, anyOf]) => anyOf.some((value) => matchesField(value, event.fields[name]))))
      count += 1;
  }
  const held = row.count === null ? count > 0 : row.count.every((bound) => satisfies(count, bound));
  const problem = listExpectedProblems(row);
  return {
    line: row.line,
    path: [],
    expected: maskPasswords(row.text),
    observed: count,
    held,
    ...(problem.length > 0 && { problems: problem }),
  };
}

function isSuccess({ event, fields }: KeptEvent): boolean {
  const [field, success] = answerCodes.get(event) ?? [];
  return field !== undefined && fields[field] === success;
}

function formatEvent({ fields }: KeptEvent): string {
  return sayingFields.map((field) => String(fields[field] ?? '')).join('');
}

/**
 * The problem that a row is about: lost or duplicated messages. A row about a single message says nothing about the
 * others.
 */
function listExpectedProblems({ event, fields, count }: TimelineExpectation): readonly ExpectedProblem[] {
  if ((event !== 'message_lost' && event !== 'message_duplicated') || fields['id'] !== undefined) return [];
  const outcomes = [event === 'message_lost' ? 'lost' : 'duplicated'] as const;
  const wanted = count === null || !count.every((bound) => satisfies(0, bound));
  return listAllowedValues(fields['hazard']).flatMap((hazard) =>
    listAllowedValues(fields['queue']).map((queue) => ({ outcomes, confirmed: null, hazard, queue, wanted })),
  );
}

/** The values that a field may have; null stands for any value if the row does not name the field. */
function listAllowedValues(anyOf: readonly FieldValue[] | undefined): readonly (string | null)[] {
  return anyOf === undefined ? [null] : anyOf.map(String);
}
