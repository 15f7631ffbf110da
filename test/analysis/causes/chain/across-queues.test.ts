/**
 * Promise: if the same thing happens to hundreds of queues, one sentence reports it, with all messages. For a few
 * queues, each has its own sentence.
 */
import { describe, expect, test } from 'vitest';
import { NO_RECORD } from '../../../../sim/kernel/record-values.ts';
import type { CauseGroup } from '../../../../sim/analysis/causes/messages/cause-tally.ts';
import { NO_NAMES } from '../../../../sim/analysis/causes/messages/cause.ts';
import { describeReason } from '../../../../sim/output/clauses/describe-reason.ts';
import { describeFates } from '../../../../sim/output/report-data/format/fate-events.ts';
import { readVocabulary } from '../../../../sim/output/words/vocabulary.ts';
import { listCauseSentences } from '../../../../sim/output/clauses/causes/describe-causes.ts';

/** 37 lost messages in each queue, all by the same decision. */
function wiped(queues: number): CauseGroup[] {
  return Array.from({ length: queues }, (_, index) => {
    const queue = `orders.${index}`;

    return {
      cause: {
        kind: 'paused_unconfirmed',
        outcome: 'lost',
        hazard: 'HAZ-14',
        rule: 'PAR-10',
        actor: 'rabbit1',
        timeUs: 9_000_000 + index,
        dialect: '',
        source: {
          type: 'row',
          row: 'paused_unconfirmed',
          names: { ...NO_NAMES, node: 'rabbit1', queue },
          key: queue,
          outage: { node: 'rabbit1', how: 'paused' },
          event: undefined,
        },
        key: `paused_unconfirmed rabbit1 ${queue}`,
        ofAnyQueue: 'paused_unconfirmed rabbit1',
        fault: null,
        record: null,
        decision: { timeUs: 9_000_000 + index, node: 'rabbit1', record: NO_RECORD, because: NO_RECORD },
      },
      queue,
      messages: 37,
      confirmed: 0,
      timeUs: 9_000_000 + index,
      first: `shop-${index}`,
      nacked: 0,
      unread: 0,
      ranges: [],
      laterRanges: [],
      dated: [],
    } satisfies CauseGroup;
  });
}

function listKeyEvents(groups: readonly CauseGroup[]): string[] {
  const cells = groups.map(({ queue, messages: count, timeUs: atUs, first: example }, cause) => ({
    kind: 'unconfirmed' as const,
    atUs,
    count,
    queue,
    client: 'shop',
    cause,
    example,
  }));
  const causes = groups.map(({ cause }) => ({ ...cause, sentence: describeReason(cause) }));
  const table = { cells, causes, groups: [] };
  return describeFates(table, readVocabulary([])).map(({ sentence }) => sentence);
}

describe('the same loss in many queues', () => {
  test('a loss in 134 queues is one sentence with the sum, in the verdict and in the story', () => {
    expect(listCauseSentences(wiped(134))).toMatchInlineSnapshot(`
      [
        "rabbit1 paused. rabbit1 discarded its copy of queue "orders.0", which held these unconfirmed messages (likewise in 133 other queues): 4,958 unconfirmed messages never delivered (HAZ-14, PAR-10, at 9.0 s).",
      ]
    `);
    expect(listKeyEvents(wiped(134))).toEqual([
      '4,958 messages for 134 queues, published now, end up unconfirmed (HAZ-14)',
    ]);
  });

  test('a loss in three queues has one sentence for each queue', () => {
    expect(listCauseSentences(wiped(3))).toHaveLength(3);
    expect(listKeyEvents(wiped(3))).toEqual([
      expect.stringContaining('111 messages for "orders.0", "orders.1" and "orders.2"'),
    ]);
  });
});
