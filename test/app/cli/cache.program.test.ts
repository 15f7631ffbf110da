// A second command about the same run takes its answer from the cache, and its output stays the same to the byte.
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { expect, inject, test } from 'vitest';
import { spawnSync } from '../../../bench/shared/processes.ts';
import { program } from '../../build.ts';

const SCENARIO = `name: shop
rabbitmq: "4.2"
nodes: [oak]
definitions: definitions.json
workloads:
  - { name: web, publish: { routing_key: orders, rate: 5/s, stop: 8s, confirms: true } }
  - { name: worker, consume: { queue: orders, ack: auto, processing_time: 400ms } }
chaos: [{ at: 5s, kill_client: worker }]
`;

const writeDefinitions = (maxLength: number): string =>
  JSON.stringify({
    queues: [{ name: 'orders', vhost: '/', durable: true, arguments: { 'x-max-length': maxLength } }],
    users: [{ name: 'ada', password: 'barley-sugar', tags: [] }],
  });

function createProject() {
  const cwd = mkdtempSync(path.join(inject('temporaryFolder'), 'cached-'));
  const write = (name: string, text: string): void => writeFileSync(path.join(cwd, name), text);
  write('shop.yaml', SCENARIO);
  write('definitions.json', writeDefinitions(1_000));
  const answers = path.join(cwd, 'cache/watership/answers');
  const env = { PATH: process.env['PATH'], XDG_CACHE_HOME: path.join(cwd, 'cache') };
  const node = (...words: string[]): string => {
    const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd, env, encoding: 'utf8' });
    if (status !== 0) throw new Error(stderr);
    return stdout;
  };
  const listEntries = (): string[] =>
    existsSync(answers) ? readdirSync(answers).map((name) => path.join(answers, name)) : [];
  return {
    write,
    node,
    listEntries,
    run: (...flags: string[]): string => node(program, 'run', 'shop.yaml', ...flags),
    read: (name: string): string => readFileSync(path.join(cwd, name), 'utf8'),
    /** An entry that is computed again is a new file. */
    listFileIds: (): number[] => listEntries().map((file) => statSync(file).ino),
  };
}

test('every output of a known run equals that of a new one, and nothing is computed again', () => {
  const { run, read, listEntries, listFileIds } = createProject();
  const first = run();
  const ofFirstScreen = listFileIds();
  expect(run()).toBe(first);
  // Hardening adds one entry.
  expect(run('--json', '--harden')).toBe(run('--json', '--harden', '--no-cache'));
  const ids = listFileIds();
  expect(ids.filter((id) => !ofFirstScreen.includes(id))).toHaveLength(1);
  const collect = (...more: string[]): string[] => [
    run('--details', '--harden', '--patch', 'fix.patch', '--report', 'page.html', ...more),
    read('fix.patch'),
    read('page.html'),
  ];
  expect(collect()).toEqual(collect('--no-cache'));
  expect(listFileIds()).toEqual(ids);
  for (const file of listEntries()) expect(readFileSync(file, 'latin1')).not.toContain('barley');
});

test('another seed, override, text or import is another answer', () => {
  const { run, write, listEntries } = createProject();
  const count = (...flags: string[]): number => {
    run('--no-remedies', ...flags);
    return listEntries().length;
  };
  const counts = [count(), count('--details'), count('--seed', '2'), count('--set', 'settle=5s')];
  write('shop.yaml', `# a comment moves every line\n${SCENARIO}`);
  counts.push(count());
  write('definitions.json', writeDefinitions(100));
  expect([...counts, count()]).toEqual([1, 1, 2, 3, 4, 5]);
});

test('nothing is kept with --no-cache, with a handler, or by the library unless it is asked', () => {
  const { run, node, write, listEntries } = createProject();
  const library = pathToFileURL(path.join(program, '../../library/index.js')).href;
  const call = (more: string): string =>
    node(
      '--input-type=module',
      '--eval',
      `import { commands } from '${library}'; await commands.run({ files: ['shop.yaml'], remedies: false, ${more} });`,
    );
  run('--no-remedies', '--no-cache');
  write('job.mjs', 'export default () => ({});');
  run('--no-remedies', '--set', 'workloads.worker.consume.handler=job.mjs');
  call('');
  expect(listEntries()).toEqual([]);
  call('cache: true');
  expect(listEntries()).toHaveLength(1);
});
