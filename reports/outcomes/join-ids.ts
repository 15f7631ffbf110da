/** Joins the IDs of rows into ranges that a reader can take in. */
import type { OutcomeRange } from '../../sim/analysis/result/outcome-rows.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { nameSubscriber } from './words.ts';

/** Evenly spaced IDs, with all subscribers for which exactly these have the outcome. */
export interface JoinedRange extends OutcomeRange {
  readonly subscribers: readonly string[];
}

/** `ranges` are in the order of their IDs. The result is in the order of their publishes. */
export function joinIds(ranges: readonly OutcomeRange[]): readonly JoinedRange[] {
  const toKey = ({ prefix, root, outcome, queue, consumers, confirmed }: OutcomeRange): string =>
    [prefix, root?.prefix, root?.offset, outcome, confirmed, queue, ...consumers].join('\n');
  const joined = [...groupBy(ranges, toKey).values()].flatMap((own) => joinSpaced(joinNeighbours(own)));
  return [
    ...groupBy(joined, ({ prefix, first, step, messages, outcome }) =>
      [prefix, first, step, messages, outcome].join('\n'),
    ).values(),
  ]
    .map((alike) => ({ ...alike[0]!, subscribers: [...new Set(alike.map(nameSubscriber))] }))
    .toSorted((a, b) => a.published_s - b.published_s);
}

function extend(range: OutcomeRange, next: OutcomeRange, step: number): OutcomeRange {
  return {
    ...range,
    step,
    messages: range.messages + next.messages,
    last_published_s: next.last_published_s,
  };
}

export function joinNeighbours(ranges: readonly OutcomeRange[]): readonly OutcomeRange[] {
  const joined: OutcomeRange[] = [];
  for (const range of ranges) {
    const last = joined.at(-1);
    const follows =
      last?.prefix === range.prefix &&
      last.step === range.step &&
      last.first + last.messages * last.step === range.first;
    joined.push(follows ? extend(joined.pop()!, range, range.step) : range);
  }
  return joined;
}

/** With rotating routing keys or competing consumers, an outcome strikes every nth message. Three make a pattern. */
function joinSpaced(ranges: readonly OutcomeRange[]): readonly OutcomeRange[] {
  const joined: OutcomeRange[] = [];
  for (const [nth, range] of ranges.entries()) {
    const last = joined.at(-1);
    const step = last?.messages === 1 ? range.first - last.first : (last?.step ?? 0);
    const next = ranges[nth + 1];
    const follows =
      range.messages === 1 &&
      step > 1 &&
      (last!.messages === 1
        ? next?.messages === 1 && next.first === range.first + step
        : last!.first + last!.messages * step === range.first);
    joined.push(follows ? extend(joined.pop()!, range, step) : range);
  }
  return joined;
}
