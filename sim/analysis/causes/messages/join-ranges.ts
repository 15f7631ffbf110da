/** Joins the rows of a fast-forwarded period, which can stand for billions of messages, into few ranges. */
import type { OutcomeRange } from '../../result/outcome-rows.ts';

interface Joinable {
  readonly range: OutcomeRange;
  readonly fate: { readonly isFurther: boolean };
  readonly routes: number;
}

/** Other ranges pass unchanged. */
export function* joinFastForwarded<Item extends Joinable>(items: Iterable<Item>): Generator<Item, void> {
  const open = new Map<string, Item>();
  for (const item of items) {
    if (!item.range.isFastForwarded) {
      yield* open.values();
      open.clear();
      yield item;
      continue;
    }
    for (const range of splitByRoute(item)) {
      const key = `${item.fate.isFurther} ${identifyRange(range)}`;
      const previousRange = open.get(key);
      const joined = previousRange && joinRanges(previousRange.range, range);
      if (previousRange !== undefined && joined === undefined) yield previousRange;
      open.set(key, { ...item, range: joined ?? range });
    }
  }
  yield* open.values();
}

/**
 * Splits a range by routing key. If keys rotate, the messages with the same key share an outcome, and neighbours do
 * not.
 */
function splitByRoute({ range, routes }: Joinable): readonly OutcomeRange[] {
  const { first, messages, published_s: firstS, last_published_s: lastS } = range;
  if (messages >= routes) return [range];
  return Array.from({ length: messages }, (_, nth) => {
    const timeS = firstS + ((lastS - firstS) * nth) / Math.max(1, messages - 1);
    return {
      ...range,
      first: first + nth,
      step: routes,
      messages: 1,
      published_s: timeS,
      last_published_s: timeS,
    };
  });
}

function identifyRange(range: OutcomeRange): string {
  const {
    prefix,
    first,
    step,
    confirmed,
    queue,
    consumers,
    outcome,
    deliveries,
    redeliveries,
    processed,
    cause,
  } = range;
  const at = range.at_s === range.published_s ? 'publish' : range.at_s;
  return [
    prefix,
    step,
    first % step,
    confirmed,
    queue,
    consumers,
    outcome,
    at,
    deliveries,
    redeliveries,
    processed,
    cause,
  ].join('\n');
}

function joinRanges(earlier: OutcomeRange, later: OutcomeRange): OutcomeRange | undefined {
  if (earlier.first + earlier.messages * earlier.step !== later.first) return undefined;
  return {
    ...earlier,
    messages: earlier.messages + later.messages,
    last_published_s: later.last_published_s,
  };
}
