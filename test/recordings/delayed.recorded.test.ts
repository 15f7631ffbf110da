// The scenarios in delayed/ ran on three real nodes: RabbitMQ 3.13.7 with the delayed message plugin 3.13.0, or 4.2.5
// with 4.2.0. The model was built with two runs each of d1 to d10. The others ran once, after it was finished. `lost`
// counts the confirmed messages that were never delivered, and `bootSeconds` is how long the step `start` took.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { loadText, simulate } from '../simulation.ts';
import runs from './delayed/runs.json' with { type: 'json' };

const SEEDS = 20;
const OUTCOMES = ['lost', 'repeated', 'returned'] as const;

type RealRun = (typeof runs)[number];
type DelayCounts = Pick<RealRun, (typeof OUTCOMES)[number]>;

const countsByRun = new Map<string, DelayCounts>();

function countOutcomes({ scenario: name, bootSeconds }: RealRun, seed: number): DelayCounts {
  return getOrInsert(countsByRun, `${name} ${bootSeconds} ${seed}`, () => {
    const text = readFileSync(`test/recordings/delayed/${name}.yaml`, 'utf8');
    const timings =
      bootSeconds === undefined ? '' : `timings: { vm_boot: ${Math.round(bootSeconds * 1_000)}ms }`;
    const { messages } = simulate(loadText(`${name}.yaml`, text + timings)[0]!, { seed }).result;
    return { lost: messages.confirmed_lost, repeated: messages.duplicated, returned: messages.returned };
  });
}

/** True if at least `wanted` seeds match. It stops as soon as they are found. */
function hasSeeds(run: RealRun, wanted: number, matches: (counts: DelayCounts) => boolean): boolean {
  let found = 0;
  for (let seed = 1; seed <= SEEDS && found < wanted; seed += 1)
    if (matches(countOutcomes(run, seed))) found += 1;
  return found === wanted;
}

test.each(runs)('$scenario: a seed loses, repeats and returns messages if the real run did', (run) => {
  // A single message can race with the fault.
  const agrees = (counts: DelayCounts): boolean =>
    OUTCOMES.every((key) => counts[key] > 0 === run[key] > 0 || Math.abs(counts[key] - run[key]) <= 1);
  expect(hasSeeds(run, 1, agrees)).toBe(true);
});

test('for all real runs but two, a tenth of the seeds are within 25 % or 5 messages of the loss', () => {
  const missed = runs.filter(
    (run) => !hasSeeds(run, SEEDS / 10, ({ lost }) => Math.abs(lost - run.lost) <= Math.max(5, run.lost / 4)),
  );
  expect(missed.length).toBeLessThanOrEqual(2);
});
