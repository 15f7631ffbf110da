// Programs on which the simulator once diverged must still do what they did on real brokers.

import { describe, expect, test } from 'vitest';
import { readCorpus } from '../../../bench/differential/corpus.ts';
import { simulateProgram } from '../../../bench/differential/simulated-broker.ts';

const corpus = readCorpus();

test('the corpus is not empty', () => {
  expect(corpus.length).toBeGreaterThan(0);
});

describe.for(corpus)('$name', ({ program, traces }) => {
  // Versions with the same trace form a range, and its two ends show whether the model draws the line correctly.
  const cases = Object.entries(traces).flatMap(([key, trace]) => {
    const versions = key.split(' ');
    return [...new Set([versions[0]!, versions.at(-1)!])].map((version) => ({ version, trace }));
  });

  test.for(cases)('as on RabbitMQ $version', async ({ version, trace }) => {
    expect(await simulateProgram(program, version)).toEqual(trace);
  });
});
