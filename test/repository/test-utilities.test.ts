// Promise: a test never waits for a process in silence, and a new case does not change which others are sampled.
import { expect, test } from 'vitest';
import { isWhole, share } from '../share.ts';
import { spawnSync, WatchedProcess } from '../../bench/shared/processes.ts';
import { needPosix } from '../posix.ts';

test('a wait ends when its process dies, and shows the exit code and the output', async () => {
  needPosix('a POSIX shell');
  const watched = new WatchedProcess(['sh', '-c', 'sleep 600 & echo broken >&2; exit 7'], { detached: true });
  await expect(watched.waitUntil('nothing', () => false)).rejects.toThrow(/with 7[^]*stderr: broken/);
});

test('a wait ends at its deadline, and kills the process', async () => {
  needPosix('a POSIX shell');
  const watched = new WatchedProcess(['sleep', '600'], { deadlineMs: 0 });
  await expect(watched.waitForExit()).rejects.toThrow('is running');
  expect(watched.child.killed).toBe(true);
  expect(() => spawnSync('sleep', ['600'], { timeout: 1 })).toThrow('deadline');
});

test.skipIf(isWhole)('a sample depends only on the names of the cases', () => {
  const names = Array.from({ length: 1_000 }, (_, index) => `case ${index}`);
  const sample = share(names, 10);
  expect(sample.length / names.length).toBeCloseTo(0.1, 1);
  expect(share(['new', ...names], 10).filter((name) => name !== 'new')).toEqual(sample);
});
