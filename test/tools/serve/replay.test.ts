// A recording of an earlier release opens, although the simulator has changed since.
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { connect } from 'amqplib';
import { expect, test } from 'vitest';
import { replayRecording } from '../../../sim/tools/serve/replay.ts';
import { inFolder } from '../../file-folder.ts';
import { serve } from './live-cluster.ts';

test('a recording whose events the simulator counts otherwise is repeated by its times', async () => {
  const { urls, end, recording } = await serve();
  const connection = await connect(urls[0]!);
  const channel = await connection.createConfirmChannel();
  await channel.assertQueue('orders');
  for (let order = 0; order < 5; order += 1) channel.sendToQueue('orders', Buffer.from('a book'));
  await channel.waitForConfirms();
  await connection.close();
  const { result } = await end();
  const [beginning = '', ...inputs] = gunzipSync(readFileSync(recording)).toString().trimEnd().split('\n');
  const others = inputs.map((line) => {
    const [events, ...input] = JSON.parse(line) as [number, ...unknown[]];
    return JSON.stringify([events + 7, ...input]);
  });
  const older = inFolder('older.run');
  writeFileSync(older, gzipSync(`${[beginning, ...others].join('\n')}\n`));
  const parted: number[] = [];
  const run = replayRecording(older, {
    version: '0',
    forReport: false,
    onOtherCourse: (fromUs) => void parted.push(fromUs),
  });
  expect(parted).toHaveLength(1);
  expect(run.result.messages).toEqual(result.messages);
});

test('a recording of 2.2.0 replays with the faults that its nemesis drew', () => {
  const file = inFolder('nemesis.run');
  writeFileSync(file, gzipSync(readFileSync('test/app/cli/released/2.2.0/recording.jsonl')));
  const { result } = replayRecording(file, { version: '0', forReport: false });
  expect(result.trace_hash).toBe('a3795226e177fe0311e9520fac7542a2');
});
