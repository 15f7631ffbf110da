// Logs are streamed out of support bundles, and out of files that are incomplete.
import { mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { expect, inject, test } from 'vitest';
import { LogBook, type Logs } from '../../../../sim/tools/incident/logs/log-book.ts';
import { readLog } from '../../../../sim/tools/incident/logs/read-log.ts';
import { readTexts } from '../../../../sim/tools/incident/logs/unpack.ts';

const line = (peer: string, second = 0): string =>
  `2026-12-22 15:11:${String(second).padStart(2, '0')}.500000+00:00 [info] <0.461.0> node rabbit@${peer} down: net_tick_timeout\n`;

function tar(files: Readonly<Record<string, string | Buffer>>): Promise<Buffer> {
  const archive = pack();
  for (const [name, content] of Object.entries(files)) archive.entry({ name }, content);
  archive.finalize();
  return buffer(Readable.from(archive));
}

async function read(content: Uint8Array): Promise<Logs> {
  const file = path.join(mkdtempSync(path.join(inject('temporaryFolder'), 'bundle-')), 'upload');
  writeFileSync(file, content);
  const book = new LogBook({ isWanted: () => true, assumedOffsetMinutes: null, eventsMax: 1_000 });
  await readLog(file, book);
  return book.close();
}

test('a tar.gz bundle yields the logs of its nodes, including rotated ones, and nothing else', async () => {
  const bundle = await tar({
    'a/rabbit@mq1.log': line('mq2'),
    'a/rabbitmq.conf': line('mq7'),
    'b/rabbit@mq2.log.1.gz': gzipSync(line('mq1')),
    'b/nginx.log': '10.0.0.1 - GET /\n',
  });
  const logs = await read(gzipSync(bundle));
  expect(logs.members).toEqual(['rabbit@mq1', 'rabbit@mq2']);
  expect(logs.events).toHaveLength(2);
  expect(logs.remarks).toEqual([expect.stringMatching(/upload\/b\/nginx\.log: not a RabbitMQ log/)]);
});

/** Holds rabbit@mq1.log with one line. */
const zip = Buffer.from(
  'UEsDBBQAAAAIAJo4ml0DCscQVgAAAFkAAAAOAAAAcmFiYml0QG1xMS5sb2czMjAy0zU00jUyUjA0tTI0tDIw0DM1AAFtAwMgRyE6My8tP1bBxkDPxMxQz8BOIS8/JVWhKDEpKbPEIbfQSCElvzzPSiEvtSS+JDM5G0jkpuaXlnABAFBLAQIUAxQAAAAIAJo4ml0DCscQVgAAAFkAAAAOAAAAAAAAAAAAAACAAQAAAAByYWJiaXRAbXExLmxvZ1BLBQYAAAAAAQABADwAAACCAAAAAAA=',
  'base64',
);

test('a zip bundle is read', async () => {
  expect((await read(zip)).events).toMatchObject([{ node: 'rabbit@mq1', peer: 'rabbit@mq2' }]);
});

test('a zip without its directory is refused', async () => {
  await expect(read(zip.subarray(0, -30))).rejects.toThrow('the zip archive is damaged');
});

const minute = Array.from({ length: 60 }, (_, second) => line('mq2', second)).join('');

test.each([
  ['gzip', async () => gzipSync(minute, { level: 0 })],
  ['tar', () => tar({ 'rabbit@mq1.log': minute })],
  ['tar.gz', async () => gzipSync(await tar({ 'rabbit@mq1.log': minute }), { level: 0 })],
])('a truncated %s file is read as far as it goes, with a remark', async (_, content) => {
  const logs = await read((await content()).subarray(0, 4_000));
  expect(logs.events.length).toBeGreaterThan(30);
  expect(logs.remarks.join()).toContain('truncated');
});

test('leading zero bytes are skipped', async () => {
  expect((await read(Buffer.concat([Buffer.alloc(4_096), Buffer.from(line('mq2'))]))).events).toHaveLength(1);
});

test.each([
  ['UTF-8', (text: string) => Buffer.from(text)],
  ['UTF-16LE', (text: string) => Buffer.from(text, 'utf16le')],
  ['UTF-16BE', (text: string) => Buffer.from(text, 'utf16le').swap16()],
])('a log in %s with a byte order mark is read from its first line', async (_, encode) => {
  const { events } = await read(encode(`\uFEFF${minute}`));
  expect(events).toHaveLength(60);
  expect(events[0]).toMatchObject({ line: 1, event: 'nodedown', peer: 'rabbit@mq2' });
});

test('a file that expands past the limit is refused', async () => {
  const chunks = Readable.from([gzipSync(await tar({ 'a.log': 'x'.repeat(500_000) }))]);
  const options = { path: null, bytesMax: 200_000, onRemark: () => {} };
  const readAll = async (): Promise<void> => {
    for await (const text of readTexts({ name: 'big.tgz', modifiedMs: 0, chunks }, options))
      await buffer(text.chunks);
  };
  await expect(readAll()).rejects.toThrow('big.tgz expands to more than');
});
