// Comments, blank lines, the style of YAML, the order of top-level keys and the file's name never change a run.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { randomScenario } from '../../bench/random/random-scenario.ts';
import { loadText, simulate } from '../simulation.ts';

/** Each scenario gets two, which share a line in JSON. */
const NEMESES = [
  {
    at: '1s',
    nemesis: { kinds: ['freeze', 'cut_clients'], every: '2s', lasting: ['100ms', '1s'], until: '6s' },
  },
  {
    at: '1s',
    nemesis: { kinds: ['partition', 'slow_disk'], every: '2s', lasting: ['100ms', '1s'], until: '6s' },
  },
];

const layouts = randomScenario.chain((drawn) => {
  const data = { ...drawn, chaos: [...drawn.chaos, ...NEMESES], limits: { events: 10_000 } };
  const entries = Object.entries(data);
  return fc.record({
    data: fc.constant(data),
    shuffled: fc.shuffledSubarray(entries, { minLength: entries.length }),
    fillers: fc.array(fc.constantFrom('', '\n', ' # a remark', '\n# a comment'), { minLength: 1 }),
    file: fc.stringMatching(/^[a-z]{1,8}\/[a-z]{1,8}\.yaml$/),
  });
});

function readTraceHash(file: string, text: string): string {
  return simulate(loadText(file, text)[0]!).result.trace_hash;
}

test('layout leaves the trace hash as it is', () => {
  fc.assert(
    fc.property(layouts, ({ data, shuffled, fillers, file }) => {
      const text = stringify(Object.fromEntries(shuffled), { lineWidth: 0, aliasDuplicateObjects: false })
        .split('\n')
        .map((line, index) => line + fillers[index % fillers.length])
        .join('\n');
      expect(readTraceHash(file, text)).toBe(readTraceHash('plain.json', JSON.stringify(data)));
    }),
    { seed: 1, numRuns: 15, endOnFailure: true },
  );
});
