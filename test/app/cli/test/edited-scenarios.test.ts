// A baseline tells edits that only change names from those that do less work, or test less.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { computeFingerprint, isOnlyRenamed } from '../../../../sim/commands/test/fingerprint.ts';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const sound = `name: depot
seeds: 1
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
exchanges: [{ name: events, type: topic }]
queues: [{ name: parcels, declare_on: mq1 }]
bindings: [{ source: events, destination: parcels, routing_key: "box.*" }]
policies:
  - { name: mirrors, pattern: ^parcels$, definition: { ha-mode: all } }
workloads:
  - { name: scanner, publish: { exchange: events, routing_key: [box.in, box.out], via: [mq1, mq2], rate: 5/s, stop: 9s, confirms: true, republish_unconfirmed: true } }
  - { name: sorter, consume: { queue: parcels, via: [mq2, mq3], processing_time: { median: 20ms, p99: 90ms } } }
chaos:
  - { at: 3s, kill: { leader_of: parcels }, for: 4s }
`;

const swapWithNext = (text: string, word: string): string =>
  text.replace(new RegExp(`(.*${word}.*\n)(.*\n)`), '$2$1');

describe('a fingerprint', () => {
  const take = (text: string) => computeFingerprint(parse(text)[0]!);

  test.each([
    ...['mq1', 'parcels', 'events', 'sorter', 'mirrors'].map((name) => [
      `a new name for ${name}`,
      sound.replaceAll(name, 'other'),
    ]),
    ['reordered nodes', sound.replace('mq1, mq2, mq3', 'mq3, mq1, mq2')],
    ['reordered clients', swapWithNext(sound, 'scanner')],
  ])('recognises %s', (_, text) => {
    expect(isOnlyRenamed(take(sound), take(text))).toBe(true);
  });

  test.each([
    ['a comment', `# Notes\n${sound}`],
    ['a queue that has left its policy', sound.replaceAll(' parcels', ' other')],
    ['another order of addresses', sound.replace('[mq1, mq2]', '[mq2, mq1]')],
    ['another leader', sound.replace('on: mq1', 'on: mq2')],
    ['a rename with another rate', sound.replaceAll('mq1', 'other').replace('5/s', '6/s')],
  ])('does not take %s for a rename', (_, text) => {
    expect(isOnlyRenamed(take(sound), take(text))).toBe(false);
  });

  test.each([
    ['config', 'config: { heartbeat: 30, channel_max: 100 }', 'b6971de18fb7d56b'],
    ['a password', 'users: [{ name: app, password: example }]', '24440a6b684f04af'],
  ])('of a scenario with %s is the one that 3.0.0 stored', (_, line, structure) => {
    const orders = readFileSync('test/app/cli/released/3.0.0/orders.yaml', 'utf8');
    expect(take(`${orders}${line}`).structure).toBe(structure);
  });
});

describe('a baseline', () => {
  const baseline = inFolder('baseline.json');
  const run = (text: string, ...words: string[]) =>
    perform(['test', fileWith('depot.yaml', text), '--json', ...words]);
  const summarise = ({ code, out }: { code: number; out: string }) => {
    const { verdict, shortfalls = [] } = (JSON.parse(out) as TestReport).files[0]!.cases[0]!.comparison!;
    return [code, verdict, ...shortfalls.map(({ kind }) => kind)];
  };
  const late = sound.replace('at: 3s', 'at: 30s');

  beforeAll(async () => void (await run(sound, '--baseline', baseline, '--update')));

  test.each([
    ['a renamed consumer', sound.replace('sorter', 'loader'), [0, 'changed']],
    ['a mistyped key', sound.replace('box.out', 'bx.out'), [1, 'worse', 'flow', 'work']],
    ['no publisher', sound.replace(/.*scanner.*\n/, ''), [1, 'worse', 'flow', 'work']],
    ['no consumer', sound.replace(/.*sorter.*\n/, ''), [1, 'worse', 'flow', 'work']],
    ['a late fault', late, [1, 'worse', 'faults']],
    ['no fault', sound.replace(/chaos:[^]*/, ''), [1, 'worse', 'faults']],
  ])('judges %s in a merged result', async (_, text, expected) => {
    const shard = fileWith('shard.json', (await run(text)).out);
    expect(summarise(await perform(['merge', shard, '--json', '--baseline', baseline]))).toEqual(expected);
  });
});
