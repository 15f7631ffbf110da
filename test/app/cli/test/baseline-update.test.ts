// `--update` loses no entry, and stores no secret.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { expect, test, vi } from 'vitest';
import { workUnderLock } from '../../../../sim/app/shared/file-lock.ts';
import { readBaseline } from '../../../../sim/commands/test/baseline-file.ts';
import { engine, fileWith, inFolder, perform } from '../captured.ts';
import { scenario } from './setting.ts';

const runner = engine(() => ({}));

test.each([
  ['nodes.mq1.cookie', 'quince', 'medlar'],
  ['config.default_pass', 'damson', 'bullace'],
  ['config.default_pass', '73519051', '80246113'],
])('cells that differ only in %s (%s) have an entry each', async (axis, first, second) => {
  const file = fileWith(
    'cells.yaml',
    `name: cells\nnodes: { mq1: {} }\nmatrix: { ${axis}: [${first}, ${second}] }\n`,
  );
  const baseline = inFolder(`cells-${first.length}-${axis}.json`);
  const check = (duplicates: number[], ...options: string[]) =>
    perform(['test', file, '--allow-unmodelled', '--baseline', baseline, ...options], {
      runner: engine(() => ({ messages: { duplicated: duplicates.shift() ?? 0 } })),
    });
  await check([1], '--update', '--shard', '1/2');
  const { out } = await check([9], '--update', '--shard', '2/2');
  expect(readBaseline(baseline)!.entries.map(({ variant }) => variant)).toEqual([1, 2]);
  expect(out + readFileSync(baseline, 'utf8')).not.toMatch(new RegExp(`${first}|${second}`));
  expect((await check([1, 9])).code).toBe(0);
  expect((await check([9, 9])).code).toBe(1);
});

test('an update keeps what another process has stored during its runs', async () => {
  const [baseline, other] = [inFolder('shared.json'), inFolder('other.json')];
  await perform(['test', scenario('a.yaml', 'a'), '--baseline', other, '--update'], { runner });
  await perform(['test', scenario('b.yaml', 'b'), '--baseline', baseline, '--update'], {
    runner: (...given) => {
      writeFileSync(baseline, readFileSync(other));
      return runner(...given);
    },
  });
  expect(readBaseline(baseline)!.entries.map(({ file }) => file)).toEqual(['a.yaml', 'b.yaml']);
});

test('a lock admits one at a time, and is released after an error', () => {
  const [lock, second] = [inFolder('turns.lock'), vi.fn<() => void>()];
  const first = (): void => {
    expect(workUnderLock(lock, second, 0)).toBe(false);
    expect(existsSync(lock)).toBe(true);
    throw new Error('disk full');
  };
  expect(() => workUnderLock(lock, first)).toThrow('disk full');
  expect(workUnderLock(lock, second, 0)).toBe(true);
  expect(second).toHaveBeenCalledOnce();
});

test.each([
  ['no holder', ''],
  // No system gives out such a process number.
  ['a dead holder', `${2 ** 31 - 1}@${hostname()}`],
  ['a holder on another host', `${process.pid}@not-${hostname()}`],
])('a lock with %s is taken over, also after a takeover was killed', (_, holder) => {
  const locks = [inFolder('left.lock'), inFolder('left.lock.lock')] as const;
  for (const lock of locks) writeFileSync(lock, holder);
  const work = vi.fn<() => boolean>(() => workUnderLock(locks[0], () => {}, 0));
  expect(workUnderLock(locks[0], work, 0)).toBe(true);
  expect(work).toHaveReturnedWith(false);
  expect(locks.filter(existsSync)).toEqual([]);
});
