/**
 * Promise: the verdict on a run states the fate of its messages, the worst first, and whether the scenario expects this
 * outcome.
 */
import { describe, expect, test } from 'vitest';
import type { RunOutcome } from '../../../../../sim/core/analysis/result/result.ts';
import { simulate } from '../../../../../sim/core/engine/simulate.ts';
import { load, parse } from '../../../../../sim/core/inputs/load.ts';
import { Ledger, type LedgerMetrics } from '../../../../../sim/core/analysis/why/ledger.ts';
import { countEnds, findWorstEnd } from '../../../../../sim/core/analysis/answer/released-json/outcome.ts';
import { checkForesight } from '../../../../../sim/core/analysis/verdict/expectations/foresight.ts';
import { describeOutcome } from '../../../../../sim/core/analysis/answer/released-json/outcome-sentence.ts';
import * as cluster from '../../../../../sim/model/world/records/cluster.ts';
import { consumer, publisher, Script } from '../../script.ts';

const workloads = [publisher('shop'), consumer('warehouse')];

function computeMetrics(write: (script: Script) => void, brokenOff = false): LedgerMetrics {
  const script = new Script();
  const ledger = new Ledger(script.journal, { workloads });
  script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
  write(script);
  return ledger.close({ endUs: 90_000_000, observation: null, brokenOff });
}

/** The outcome sentence for these messages in a run without expectations. */
function judgeSentence(write: (script: Script) => void): string {
  const metrics = computeMetrics(write);
  const ends = countEnds(metrics.messages, metrics.causes);
  const worst = findWorstEnd(ends, 'passed');
  const foresight = checkForesight(worst.kind, { checked: [] }, metrics.groups);
  return describeOutcome({ ends, worst, foresight, expects: false, brokenOff: null });
}

/** Two messages with a normal life, and one confirmed message that is lost. */
function oneLost(script: Script): void {
  script.wholeLife('shop-1', 'q').wholeLife('shop-2', 'q');
  script.publish('shop-3', 'q').store('shop-3', 'q', 'rabbit1').confirm('shop-3');
  script.destroy('shop-3', 'q', 'rabbit1', 'vm_died', 'BRK-21');
}

describe('the fate of the messages', () => {
  test('the verdict on a run without impact says that all messages arrived', () => {
    expect(judgeSentence((script) => script.wholeLife('shop-1', 'q').wholeLife('shop-2', 'q'))).toBe(
      'Nothing was lost: all 2 confirmed messages were delivered.',
    );
  });

  test('the verdict says that messages wait if only the drain took them from their queue', () => {
    const waits = (script: Script, id: string) =>
      script.publish(id, 'q').store(id, 'q', 'rabbit1').confirm(id).drain(id, 'q');
    expect(judgeSentence((script) => waits(script.wholeLife('shop-1', 'q'), 'shop-2'))).toMatchInlineSnapshot(
      `"Nothing was lost: all 2 confirmed messages were delivered or are still queued (1)."`,
    );
    expect(judgeSentence((script) => waits(script, 'shop-1'))).toMatchInlineSnapshot(
      `"Nothing was lost: the only confirmed message is still queued."`,
    );
  });

  test('the verdict counts a lost message', () => {
    expect(judgeSentence(oneLost)).toBe('1 of 3 confirmed messages was lost.');
  });
});

/** A run that loses 199 transient messages with the leader of their queue. */
function transientLost(expectations: string): RunOutcome {
  const [scenario] = parse(`
name: transient
nodes: [rabbit1, rabbit2]
queues: [{ name: plain, durable: true, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: plain, via: rabbit2, rate: 10/s, stop: 20s, confirms: true, persistent: false } }
chaos:
  - { at: 30s, kill: rabbit1 }
  - { at: 40s, start: rabbit1 }
settle: 20s
${expectations}
`);
  return simulate(scenario!).result.outcome;
}

describe('"as expected"', () => {
  test.each([
    { expects: 'the figure of the run', text: 'messages: { confirmed_lost: { min: 190 } }' },
    { expects: 'the figure of its queue', text: 'queues: { plain: { confirmed_lost: { min: 190 } } }' },
    { expects: 'the event of the loss', text: 'timeline: [{ event: message_lost, hazard: HAZ-2 }]' },
    {
      expects: 'the loss as one of several outcomes',
      text: 'any_of: [{ messages: { confirmed_lost: 0 } }, { messages: { confirmed_lost: { min: 190 } } }]',
    },
  ])('a loss is "as expected" if the scenario expects $expects', ({ text }) => {
    expect(transientLost(`expect: { ${text} }`)).toMatchObject({
      kind: 'confirmed_lost',
      foreseen: 'expected',
      sentence: expect.stringMatching(/^\d+ of \d+ confirmed messages were lost, as expected\.$/) as string,
    });
  });

  test.each([
    {
      expects: 'a number of published messages',
      text: 'any_of: [{ messages: { published: 199 } }, { messages: { published: 200 } }]',
    },
    {
      expects: 'no loss by another hazard',
      text: 'timeline: [{ event: message_lost, hazard: HAZ-8, never: true }]',
    },
    {
      expects: 'a loss by another hazard',
      text: 'timeline: [{ event: message_lost, hazard: HAZ-8 }]',
    },
    { expects: 'no duplicates', text: 'messages: { duplicated: 0 }' },
  ])('a loss is not "as expected" if the scenario expects only $expects', ({ text }) => {
    const { foreseen, sentence } = transientLost(`expect: { ${text} }`);
    expect(foreseen).toBe('unmentioned');
    expect(sentence).toMatch(/were lost, which no expectation covers\.$/);
  });

  test('a loss is not "as expected" if the scenario only allows it or rules it out', () => {
    expect(transientLost('expect: { messages: { confirmed_lost: { max: 500 } } }').sentence).toMatch(
      /were lost, which the scenario allows\.$/,
    );
    expect(transientLost('expect: { messages: { confirmed_lost: 0 } }')).toMatchObject({
      foreseen: 'ruled_out',
      sentence: expect.stringMatching(/were lost, although line \d+ expects confirmed_lost = 0\.$/) as string,
    });
    expect(transientLost('expect: { workloads: { shop: { confirmed_lost: 0 } } }').sentence).toMatch(
      /were lost, although line \d+ expects shop: confirmed_lost = 0\.$/,
    );
  });
});

test('an unconfirmed loss is a worse outcome than duplicates, and its causes are named first', () => {
  const [scenario] = load('scenarios/partitions/quorum-leader-in-minority.yaml');
  const { result, causeSentences } = simulate(scenario!);
  expect(result.messages.confirmed_lost).toBe(0);
  expect(result.messages.duplicated).toBeGreaterThan(0);
  expect(result.outcome).toMatchObject({
    kind: 'unconfirmed_lost',
    messages: result.messages.unconfirmed_lost,
  });
  const first = (what: RegExp): number => causeSentences.findIndex((sentence) => what.test(sentence));
  expect(first(/unconfirmed messages never delivered/)).toBeGreaterThanOrEqual(0);
  expect(first(/unconfirmed messages never delivered/)).toBeLessThan(
    first(/messages delivered more than once/),
  );
});

describe('a run that reached a limit', () => {
  test('messages under way at the end of a run that reached a limit are neither stuck nor lost', () => {
    const metrics = computeMetrics((script) => {
      script.wholeLife('shop-1', 'q');
      script.publish('shop-2', 'q');
      script.publish('shop-3', 'q').store('shop-3', 'q', 'rabbit1');
    }, true);
    expect(metrics.causes).toEqual([]);
    expect(metrics.messages.unconfirmed_lost).toBe(0);
  });

  test('a run that reached a limit is undecided, and names the limit', () => {
    const [scenario] = parse(
      'name: short\nnodes: [rabbit1]\nsettle: 60s\nlimits: { virtual_time: 10s }\nexpect: { messages: { published: 1 } }',
    );
    const { result } = simulate(scenario!);
    expect(result).toMatchObject({
      verdict: 'unknown',
      outcome: {
        kind: 'undecided',
        sentence: expect.stringMatching(
          /^The run hit limits\.virtual_time = 10s at \d+(\.\d+)? s, so the result is inconclusive\./,
        ) as string,
      },
      expectations: { held: 0, failed: 0, undecided: 1 },
      failures: expect.arrayContaining([
        expect.objectContaining({ limit: 'virtual_time', line: 4 }),
      ]) as unknown[],
    });
  });

  test('a run that reached a limit still reports earlier losses', () => {
    const metrics = computeMetrics(oneLost, true);
    expect(metrics.messages.confirmed_lost).toBe(1);
    expect(metrics.causes).toMatchObject([{ hazard: 'HAZ-2', outcome: 'lost' }]);
  });
});
