import { expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { share } from '../../../share.ts';
import { checkCell, lifetimeCells, runCell } from './queue-lifetimes.ts';

const names = [...lifetimeCells.keys()];
const select = (pattern: RegExp) => names.filter((name) => pattern.test(name));

test.each(share(names, 100))('what subscribers miss is counted: %s', (name) => {
  expect(checkCell(lifetimeCells.get(name)!)).toEqual([]);
});

test.each(select(/^3.13, exclusive, (power_off|restart_client), . subscribed$/))(
  'also with several routing keys: %s',
  (name) => {
    expect(checkCell(lifetimeCells.get(name)!, { publish: { routing_key: ['a', 'b', 'c'] } })).toEqual([]);
  },
);

const summarise = ({ work, messages, causes }: RunResult) => ({
  groups: work.groups,
  unroutable: work.unroutable,
  messages,
  causes,
});

test.each(share(select(/(exclusive|auto-delete), (power_off|freeze|partition), . subscribed$/), 10))(
  'how the run ends changes no count and no cause: %s',
  (name) => {
    const cell = lifetimeCells.get(name)!;
    const usual = summarise(runCell(cell));
    expect(summarise(runCell(cell, { top: { settle: '2m', drain: false } }))).toEqual(usual);
    expect(summarise(runCell(cell, { consume: { stop: '85s' } }))).toEqual(usual);
  },
);

test.each(select(/^4.2, (exclusive|auto-delete), none, . subscribed$/))(
  'closing the clients amid traffic loses nothing: %s',
  (name) => {
    const { scorecard, messages, causes } = runCell(lifetimeCells.get(name)!, {
      publish: { stop: undefined, rate: '50/s' },
      consume: { prefetch: 1, processing_time: '25ms' },
      top: { settle: '3s', links: [{ between: ['mq1', 'mq2'], latency: '50ms' }] },
    });
    expect(scorecard).toMatchObject({ lost: 0, dropped: 0, unroutable: 0, stuck: 0 });
    expect(messages).toMatchObject({ unconfirmed_lost: 0, lost_from_queue: 0, purged: 0, unroutable: 0 });
    expect(causes).toEqual([]);
  },
);

test.each(select(/^4.2, (exclusive|auto-delete|expiring), none, 1 subscribed, one leaves$/))(
  'a subscriber that leaves its backlog behind loses nothing: %s',
  (name) => {
    const { work } = runCell(lifetimeCells.get(name)!, { consume: { prefetch: 1, processing_time: '2s' } });
    expect(work.gone).toBe(0);
    expect(work.intended).toBeGreaterThan(20);
  },
);
