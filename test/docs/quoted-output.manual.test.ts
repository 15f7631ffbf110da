// Whatever the documentation quotes from the program is current. `npm run docs:update` regenerates it.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fillPartitionTable, PARTITION_GUIDE } from '../../bench/docs/partition-table.ts';
import { drawRecordedPicture, RECORDED_PICTURES } from '../../bench/docs/real-and-simulated.ts';
import { REPLAY_IMAGE, replaySvg } from '../../bench/docs/replay.ts';
import { walkthroughs, Workspace } from '../../bench/docs/transcripts.ts';
import { inFolder } from '../app/cli/captured.ts';
import { program } from '../build.ts';
import { spawnSync } from '../../bench/shared/processes.ts';

const canRunAlerts = process.env['CI'] !== undefined || spawnSync('promtool', ['--version']).status === 0;

const read = (file: string): string => readFileSync(file, 'utf8');

// The README has a test of its own.
const manual = walkthroughs().filter(([first]) => first !== 'README.md');

test.for(manual.map((pages, index) => ({ pages, index, first: pages[0] })))(
  'the output quoted in $first is current (npm run docs:update)',
  async ({ pages, index }, { skip }) => {
    const needsPromtool = pages.some((page) => read(page).includes('$ npx watership alerts'));
    skip(needsPromtool && !canRunAlerts, 'promtool is not installed');
    const workspace = new Workspace(inFolder(`walkthrough-${index}`), program, true);
    for (const page of pages) expect(read(page)).toBe(await workspace.follow(page));
  },
);

test('the table of partitions is current (npm run docs:update)', () => {
  const page = read(PARTITION_GUIDE);
  expect(page).toContain('<!-- partition table -->');
  expect(page).toBe(fillPartitionTable(page));
});

test.each(RECORDED_PICTURES)('$image is current (npm run docs:update)', async ({ image, stem }) => {
  expect(read(image) === (await drawRecordedPicture(stem))).toBe(true);
  expect(read(image)).toContain('dark){svg{--page:');
});

test('the animated replay is current (npm run docs:update)', () => {
  expect(read(REPLAY_IMAGE) === replaySvg()).toBe(true);
});
