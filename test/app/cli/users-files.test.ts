// No command overwrites a file that it reads, or a user's edits.
import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { readOrdinaryFile } from '../../../sim/scenario/files/ordinary-file.ts';
import { trackFilesRead } from '../../../sim/scenario/files/files-read.ts';
import { OutputFile, writeWhole } from '../../../sim/app/shared/output-file.ts';
import { isResult } from '../../../sim/app/shared/result-signatures.ts';
import { fileWith, inFolder, perform, scenarioText } from './captured.ts';
import { needPosix } from '../../posix.ts';

const formatExport = (queue: string): string => JSON.stringify({ queues: [{ name: queue, durable: true }] });
const definitions = fileWith('definitions.json', formatExport('orders'));
const conf = fileWith('rabbitmq.conf', 'heartbeat = 30\n');
const cluster = ['--definitions', definitions, '--conf', conf, '--nodes', 'a,b,c'];
const importing = fileWith('importing.yaml', `${scenarioText}definitions: definitions.json\n`);
const upgrade = ['upgrade', '--to', '3.11', '--no-rehearsal'];

describe('inputs', () => {
  const hardLink = inFolder('hard-link');
  linkSync(conf, hardLink);

  test.each([
    ['a file behind an option', [...upgrade, ...cluster, '--report'], conf],
    ['a file that the scenario imports', [...upgrade, importing, '--report'], definitions],
    ['a hard link to an input', ['init', ...cluster, '--out'], hardLink],
    ['an input as a kept search', ['find', ...cluster, '--keep'], conf],
  ])('%s is not overwritten', async (_, args, file) => {
    const before = readFileSync(file, 'utf8');
    const { code, err } = await perform([...args, file]);
    expect(err).toContain('will not be overwritten');
    expect(code).toBe(2);
    expect(readFileSync(file, 'utf8')).toBe(before);
  });

  test('a file that is read after the output was opened is protected, too', () => {
    trackFilesRead();
    const file = fileWith('late.txt', 'mine');
    const output = new OutputFile(file, 'result');
    readOrdinaryFile(file, 100);
    expect(() => output.commit()).toThrow('will not be overwritten');
    output.discard();
    expect(readFileSync(file, 'utf8')).toBe('mine');
  });
});

test('a partial output has no name, so no signal can leave it behind', () => {
  const output = new OutputFile(inFolder('partial/large.txt'), 'result');
  for (let part = 0; part < 3; part++) output.write('x'.repeat(100_000));
  expect(readdirSync(inFolder('partial'))).toEqual([]);
  output.commit();
  expect(statSync(inFolder('partial/large.txt')).size).toBe(300_000);
});

test('a private file stays private when it is replaced', () => {
  needPosix('file modes');
  const file = inFolder('private.txt');
  writeFileSync(file, 'old', { mode: 0o600 });
  writeWhole(file, 'result', 'new');
  expect(statSync(file).mode & 0o777).toBe(0o600);
});

test.each(['--json', '--answer=json'])('the saved output of run %s needs no backup', async (option) => {
  const { out } = await perform(['run', importing, '--no-remedies', option]);
  expect(isResult(Buffer.from(out))).toBe(true);
});

test('upgrade --report none writes no file', async () => {
  const { out } = await perform([...upgrade, importing, '--report', 'none']);
  expect(out).toContain('3.11');
  expect(existsSync('none')).toBe(false);
});

describe('init --out', () => {
  const init = async (file: string, queue: string) =>
    perform([
      'init',
      '--definitions',
      fileWith('now.json', formatExport(queue)),
      '--nodes',
      'a',
      '--out',
      file,
    ]);

  test('replaces an unedited file, also after the cluster has changed', async () => {
    const file = inFolder('unedited/shop.yaml');
    await init(file, 'orders');
    expect((await init(file, 'invoices')).code).toBe(0);
    expect(readFileSync(file, 'utf8')).toContain('invoices');
    expect(readdirSync(path.dirname(file))).toEqual(['shop.yaml']);
  });

  test('backs up each edited version, and says so', async () => {
    const file = inFolder('edited/shop.yaml');
    await init(file, 'orders');
    const edited = readFileSync(file, 'utf8').replace('# seeds: 10', 'seeds: 10');
    for (const [text, backup] of [
      [edited, `${file}.bak`],
      ['name: written by hand\n', `${file}.2.bak`],
    ] as const) {
      writeFileSync(file, text);
      const { code, err } = await init(file, 'orders');
      expect(code).toBe(0);
      expect(err).toContain(`saved as ${backup}\n`);
      expect(readFileSync(backup, 'utf8')).toBe(text);
    }
    expect(readFileSync(`${file}.bak`, 'utf8')).toBe(edited);
  });

  test('quotes the file name in the command that it suggests', async () => {
    mkdirSync(inFolder('quoted'));
    const file = inFolder('quoted/last night;x.yaml');
    expect((await init(file, 'orders')).err).toContain(`watership run "${file}"\n`);
  });
});

describe('a result', () => {
  test.each([
    ['a scenario with a syntax error', 'name: shop\nnodes: [a\n'],
    ['rabbitmq.conf', '# TLS\r\nlisteners.ssl.default = 5671\r\n'],
    ['advanced.config', '% ours\n[\n {rabbit, []}\n].\n'],
    ['definitions', formatExport('orders')],
    ['a manifest', '---\napiVersion: v1\nkind: Service\n'],
  ])('is refused in place of %s', (name, text) => {
    expect(() => writeWhole(fileWith(name, text), 'result', 'new')).toThrow('will not be overwritten');
  });

  test.each([
    ['a page', '<!doctype html>\n<html lang="en">\n<head><title>Notes on Watership</title>'],
    ['the JUnit file of another tool', '<?xml version="1.0"?>\n<testsuites name="vitest">'],
    ['a patch from quilt', '--- a/notes\n+++ b/notes\n@@ -1,2 +1,2 @@\n a\n-b\n+c\n'],
    ['the annotations of another tool', '::error file=app.js,line=1::Missing semicolon\n'],
    ['notes that end with a test summary', '# Monday\n\n Scenarios  1 passed (1)\n'],
    ['a real log', '2026-03-01 10:00:00.123456+00:00 [info] <0.223.0> Starting RabbitMQ\n'],
  ])('backs up %s', (name, text) => {
    const file = writeWhole(fileWith(name, text), 'result', 'new').path;
    expect([file, `${file}.bak`].map((each) => readFileSync(each, 'utf8'))).toEqual(['new', text]);
  });
});

test('a second export backs up only the file that was edited', async () => {
  const folder = inFolder('deploy');
  const args = ['export', importing, '--format', 'conf', '--out', folder];
  await perform(args);
  const edited = path.join(folder, 'rabbitmq.conf');
  writeFileSync(edited, 'listeners.ssl.default = 5671\n', { flag: 'a' });
  await perform([...args, '--set', 'queues.orders.durable=false']);
  expect(readdirSync(folder)).toEqual(['definitions.json', 'rabbitmq.conf', 'rabbitmq.conf.bak']);
  expect(readFileSync(`${edited}.bak`, 'utf8')).toContain('5671');
});
