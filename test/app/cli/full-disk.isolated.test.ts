// A full disk gives exit code 2 and one line, and leaves nothing behind. Like a real one, it still takes empty files.
import type * as Files from 'node:fs';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import process from 'node:process';
import { afterEach, expect, test, vi } from 'vitest';
import { engine, fileWith, inFolder, perform } from './captured.ts';

vi.mock('node:fs', async (importOriginal) => {
  const real = await importOriginal<typeof Files>();
  const names = new Map<number, Files.PathLike>();
  const openSync: typeof real.openSync = (file, ...rest) => {
    const descriptor = real.openSync(file, ...rest);
    names.set(descriptor, file);
    return descriptor;
  };
  const limit =
    (write: typeof real.appendFileSync): typeof real.appendFileSync =>
    (file, data, options) => {
      if (!/\bfull-\d/.test(String(typeof file === 'number' ? names.get(file) : file)))
        return write(file, data, options);
      write(file, '', options);
      const error = new Error('ENOSPC: no space left on device, write');
      throw Object.assign(error, { code: 'ENOSPC', syscall: 'write' });
    };
  return {
    ...real,
    openSync,
    writeFileSync: limit(real.writeFileSync),
    appendFileSync: limit(real.appendFileSync),
  };
});

const file = fileWith('small.yaml', 'name: small\nnodes: [mq1]\nqueues: [{ name: q }]\n');
const runner = engine(() => ({}));
const NO_SPACE = /^watership: .* cannot be written: ENOSPC.*\n$/m;

let disks = 0;
function createFullDisk(): string {
  const folder = inFolder(`full-${++disks}`);
  mkdirSync(folder);
  return folder;
}

afterEach(() => void vi.unstubAllEnvs());

test.each([
  'test --baseline DISK/baseline.json --update',
  'test --junit DISK/j.xml',
  'run --no-remedies --report static=DISK/r.html',
  'export --format conf --out DISK',
])('%s', async (line) => {
  const disk = createFullDisk();
  const [command, ...options] = line.split(' ').map((word) => word.replace('DISK', disk));
  const { code, err } = await perform([command!, file, ...options], { runner });
  expect([code, err, readdirSync(disk)]).toEqual([2, expect.stringMatching(NO_SPACE), []]);
});

test('results reach a healthy disk although the baseline does not, also from `merge`', async () => {
  const [shard, junit] = [inFolder('shard.json'), inFolder('merged.xml')];
  const update = ['--baseline', `${createFullDisk()}/baseline.json`, '--update'];
  await perform(['test', file, '--reporter', `json=${shard}`, ...update], { runner });
  const { code, err } = await perform(['merge', shard, '--junit', junit, ...update]);
  expect([code, err]).toEqual([2, expect.stringContaining('baseline.json cannot be written')]);
  expect(readFileSync(junit, 'utf8')).toMatch(/the baseline was not updated[^]*<testcase name="small"/);
});

test('a full temporary folder is no internal error', async () => {
  const disk = createFullDisk();
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, disk);
  const { code, err } = await perform(['serve', file, '--port', '0', '--', process.execPath, '--version']);
  expect([code, err]).toEqual([2, expect.stringMatching(NO_SPACE)]);
  expect(readdirSync(disk, { recursive: true })).toHaveLength(1);
});
