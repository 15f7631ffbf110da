// Each subscriber of a system gets as many deliveries as on a real cluster. `npm run bench -- deliveries` prints the
// differences.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compareDeliveries } from '../../bench/systems/deliveries.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { compareWithSeeds } from '../../sim/tools/conform/compare-with-seeds.ts';
import { pairTimelines } from '../../sim/tools/conform/compared-lanes.ts';
import { simulateSeeds } from '../../sim/tools/conform/simulate-seeds.ts';
import { readRecording } from '../../sim/tools/conform/stored-recording.ts';
import { describeTimelines, summariseTimelines } from '../../sim/tools/conform/timelines-document.ts';
import { loadFile, loadText } from '../simulation.ts';

const FOLDER = 'test/recordings/systems';
const SPLIT_BRAIN = 'y1-mirrored-partition';
/** The known differences, which bench/validation-methods.md describes. */
const UNLIKELY = new Set([
  'z02-pause-minority-partition-delay',
  'z03-autoheal-partition-proxy',
  'z05-pause-minority-power-off-proxy',
  'z09-khepri-power-off-delay',
]);

function load(name: string, suffix = '') {
  const scenario = loadFile(`${FOLDER}/${name}.yaml`)[0]!;
  return {
    scenario,
    recording: readRecording(`${FOLDER}/${name}${suffix}.json`, scenario, (warning) => expect.fail(warning)),
  };
}

const names = readdirSync(FOLDER).flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? []);

test.each(names.filter((name) => !UNLIKELY.has(name)))('every real run of %s is likely', (name) => {
  const { scenario, recording } = load(name);
  expect(compareDeliveries(scenario, recording).filter(({ isLikely }) => !isLikely)).toEqual([]);
});

test.each([
  ['z05-pause-minority-power-off-proxy', '4.9s'],
  ['z09-khepri-power-off-delay', '4.3s'],
])('%s is likely with its real boot time of %s', (name, boot) => {
  const { scenario, recording } = load(name);
  const timed = loadText(`${name}.yaml`, `${scenario.source.text}timings: { vm_boot: ${boot} }\n`)[0]!;
  expect(compareDeliveries(timed, recording)).toMatchObject([{ isLikely: true }]);
});

test('a subscriber that got nothing on the real cluster is a difference', () => {
  const { scenario, recording } = load(SPLIT_BRAIN);
  const starved = { ...recording, workload_figures: { ...recording.workload_figures, stats: {} } };
  expect(compareDeliveries(scenario, starved, 1)[0]).toMatchObject({
    isLikely: false,
    differences: expect.arrayContaining([expect.objectContaining({ workload: 'stats', real: 0 })]),
  });
});

async function conform(suffix: string) {
  const { scenario, recording } = load(SPLIT_BRAIN, suffix);
  const seeds = await simulateSeeds(scenario, { seeds: 1, skipped: 0, observe: null });
  const { shares } = await compareWithSeeds({ recording, seeds: 1, ratePerSecond: 6 }, async () => seeds);
  const compared = pairTimelines(scenario, recording, seeds)!;
  return {
    outcomes: shares.map(({ outcome }) => outcome),
    real: summariseTimelines(compared).real[0],
    text: renderTerminal(describeTimelines(compared)),
  };
}

test('conform shows what one subscriber lost, although another got those messages', async () => {
  const { outcomes, real, text } = await conform('.by-queue');
  expect(outcomes).toEqual(['lost']);
  expect(real).toMatchObject({ lost: { count: 76 } });
  expect(text).toMatch(/mailer +mailer\.in +\d+ +\d+ +76 +7\d\n/);
});

test('a recording without the losses of each queue keeps its outcome, and has no count of losses', async () => {
  const { outcomes, real, text } = await conform('');
  expect(outcomes).toEqual(['kept']);
  expect(real).toMatchObject({ lost: null, queues: null });
  expect(text).toContain('What each subscriber lost is unknown');
});
