/** Promise: the result has the keys of the contract in the contract's order, with the values of the ledger. */
import { describe, expect, test } from 'vitest';
import { Ledger } from '../../sim/analysis/causes/ledger.ts';
import { type ResultParts, measureResult } from '../../sim/analysis/measure-result.ts';
import { Timeline } from '../../sim/analysis/checks/timeline.ts';
import type { Observation, ObservedQueue } from '../../sim/world/records/observation.ts';
import { getRule } from '../../sim/catalog/rules/registry.ts';
import { consumer, publisher, Script } from './script.ts';
import type { ChaosRow } from '../../sim/scenario/chaos/row-model.ts';

const queue: ObservedQueue = {
  type: 'classic',
  state: 'running',
  master: 'rabbit1',
  mirrors: [],
  synchronised_mirrors: [],
  messages_ready: 0,
  messages_unacknowledged: 0,
};

const observation: Observation = {
  timeUs: null,
  nodes: { rabbit1: { state: 'running', partitions: [] } },
  members: { rabbit1: ['rabbit1'] },
  running: { rabbit1: ['rabbit1'] },
  queues: { q: queue },
  seenBy: { rabbit1: { q: queue }, rabbit2: { q: { ...queue, master: 'rabbit2' } } },
  clients: {},
};

function parts(more: Partial<ResultParts> = {}): ResultParts {
  const script = new Script();
  const timeline = new Timeline(script.journal);
  const ledger = new Ledger(script.journal, { workloads: [publisher('shop'), consumer('warehouse')] });
  script.at(1).wholeLife('shop-1', 'q');
  return {
    scenario: {
      name: 'tour',
      matrix: { net_ticktime: '8s' },
      expect: null,
      workloads: [],
    },
    seed: 3,
    metrics: ledger.close({ endUs: 2_500_000, observation }),
    timeline,
    observation,
    judgement: { checked: [], anyOf: [], sometimes: null, hazard: null },
    proof: { processed: 0, gaps: [] },
    moreFailures: [],
    brokenOff: null,
    durationUs: 2_500_000,
    exercised: [getRule('NET-3').index, getRule('PAR-26').index],
    traceHash: 'abc',
    ...more,
  };
}

describe('the result', () => {
  test('the result has seconds, ids of rules, and views only if nodes disagree', () => {
    const result = measureResult(parts());
    expect(result).toMatchObject({
      duration: 2.5,
      rules: ['NET-3', 'PAR-26'],
      matrix: { net_ticktime: '8s' },
    });
    expect(result.views).toEqual({
      rabbit1: { q: { master: 'rabbit1', state: 'running' } },
      rabbit2: { q: { master: 'rabbit2', state: 'running' } },
    });
    expect(result.by_workload['shop']).toMatchObject({ published: 1, confirmed: 1 });
    expect(result.by_queue['q']).toMatchObject({ delivered: 1 });
  });

  test('a run passes without failures, fails with one failure, and is unknown if it reached a limit first', () => {
    const failure = {
      kind: 'never_started',
      row: { line: 7, action: { verb: 'kill' } } as ChaosRow,
    } as const;
    expect(measureResult(parts()).verdict).toBe('passed');
    expect(measureResult(parts({ moreFailures: [failure] }))).toMatchObject({
      verdict: 'failed',
      failures: [{ line: 7 }],
    });
    expect(
      measureResult(
        parts({
          moreFailures: [failure],
          brokenOff: { limit: 'events', value: '10', timeUs: 5_000_000, longestQueues: [] },
        }),
      ).verdict,
    ).toBe('unknown');
  });
});
