// Promise: a cluster that follows the advice of `capacity` survives, and no way of losing messages passes unnoticed.
import { describe, expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { capacity } from '../../../sim/tools/capacity/capacity.ts';

const publish = (name: string, keys = ''): string =>
  `{ name: ${name}, publish: { routing_key: crates, rate: 10/s, body: 10kB, confirms: true${keys} } }`;
const consume = (time = '10ms'): string =>
  `{ name: picker, consume: { queue: crates, prefetch: 10, processing_time: ${time} } }`;

/** 100 kB/s arrive in "crates", or 360 MB per hour. An empty `away` asks how long consumers can be away. */
function ask(
  crates: string,
  { disk = '9GB', others = '', clients = [publish('dock'), consume()], away = '1h' } = {},
) {
  const [cluster] = parse(`name: yard
rabbitmq: "4.2"
nodes: [yard1]
memory: 4GiB
disk: ${disk}
queues: [{ name: crates, ${crates} }, ${others}]
workloads: [${clients.join(', ')}]`);
  return capacity({ cluster: cluster!, consumersAway: away || undefined }, { jobs: 1 });
}

describe('the limits of a queue', () => {
  test('are all named, and the advised values survive', async () => {
    const { answer } = await ask(
      'arguments: { x-max-length: 600, x-message-ttl: 120000, x-max-length-bytes: 9000000, x-expires: 7200000 }',
    );
    expect(
      [...answer.do_this!.sentence.matchAll(/the (\S+) of "crates" above ([\d,]+)/g)].map((each) =>
        each.slice(1),
      ),
    ).toEqual([
      ['max-length', '36,000'],
      ['max-length-bytes', '360,000,000'],
      ['message-ttl', '1'],
    ]);
    const advised = await ask(
      'arguments: { x-max-length: 36001, x-message-ttl: 3600001, x-max-length-bytes: 360000001, x-expires: 7200000 }',
    );
    expect(advised.passed).toBe(true);
  });

  test('are raised even if an alarm comes before them, and the disk fits the whole backlog', async () => {
    const { answer, data } = await ask('arguments: { x-message-ttl: 1800000 }', { disk: '120MB' });
    expect([answer.kind, answer.do_this!.sentence]).toEqual([
      'blocked',
      expect.stringMatching(/message-ttl.* of disk/),
    ]);
    expect(data.needs!.disk_bytes).toBeGreaterThan(360e6);
  });

  const deadLetters = 'x-message-ttl: 60000, x-dead-letter-exchange: "", x-dead-letter-routing-key: spoilt';
  test.each([
    ['dead letters that are kept', `arguments: { ${deadLetters} }`, '{ name: spoilt }', 'survives'],
    [
      'an expiry after dead-lettering',
      `arguments: { ${deadLetters}, x-expires: 600000 }`,
      '{ name: spoilt }',
      'dropped',
    ],
    [
      'a short dead-letter queue',
      `arguments: { ${deadLetters} }`,
      '{ name: spoilt, arguments: { x-max-length: 9 } }',
      'not_checked',
    ],
    [
      'auto-delete beside a stream',
      'auto_delete: true',
      '{ name: log, type: stream, arguments: { x-max-age: 1h } }',
      'dropped',
    ],
  ])('%s', async (_, crates, others, verdict) => {
    const logger = '{ name: logger, publish: { routing_key: log, rate: 1/s, body: 1kB } }';
    const clients = [publish('dock'), consume(), ...(others.includes('log') ? [logger] : [])];
    const { answer, passed } = await ask(crates, { others, clients });
    expect([answer.kind, passed]).toEqual([verdict, verdict === 'survives']);
  });

  test.each([
    ['{ name: spoilt }', true],
    ['{ name: spoilt, arguments: { x-max-length: 9 } }', false],
  ])('are only said to discard nothing if the dead letters are kept: %s', async (others, isPromised) => {
    const { answer } = await ask(`arguments: { ${deadLetters}, x-expires: 600000 }`, { others });
    expect(answer.do_this!.gain.includes('no limit that discards')).toBe(isPromised);
  });

  test('include the TTL of one publisher among several', async () => {
    const clients = [publish('dock'), publish('van', ', expiration: 5m'), consume()];
    expect((await ask('durable: true', { clients })).answer.kind).toBe('dropped');
  });
});

describe('a stream', () => {
  const stream = (table: string): string =>
    `type: stream, arguments: { x-stream-max-segment-size-bytes: 10000000, ${table} }`;

  test('fills the disk at its rate, and the advised disk holds its whole retention', async () => {
    const { answer, data } = await ask(stream('x-max-age: 10h'), { disk: '230MB' });
    expect(answer.kind).toBe('blocked');
    expect(data.troubles[0]!.after_seconds / 1_800).toBeCloseTo(1, 1);
    expect(data.needs!.disk_bytes).toBeGreaterThan(3.6e9);
    expect((await ask(stream('x-max-age: 10h'), { disk: `${data.needs!.disk_bytes}B` })).passed).toBe(true);
  });

  test('leaves no headroom if it fills the disk by itself', async () => {
    const { answer, passed } = await ask(stream('x-max-age: 10h'), { disk: '1GB', away: '' });
    expect([answer.kind, passed]).toEqual(['blocked', false]);
  });

  test.each([
    ['x-max-age: 7D', 'possible', /of disk/],
    ['', 'possible', /max-age of 1 h/],
    ['x-max-age: 10m', 'dropped', /max-age of "crates" to 1 h/],
    ['x-max-length-bytes: 50000000', 'dropped', /max-length-bytes of "crates" to 362,/],
  ])('with { %s } is %s', async (table, verdict, advice) => {
    const { answer, passed } = await ask(stream(table));
    expect([answer.kind, passed, answer.do_this!.sentence]).toEqual([
      verdict,
      false,
      expect.stringMatching(advice),
    ]);
  });

  test('is read in full by each consumer, so a slow one never catches up', async () => {
    const clients = [publish('dock'), consume('200ms').replace('picker,', 'picker, count: 5,')];
    expect((await ask(stream('x-max-age: 2h'), { clients })).answer.kind).toBe('behind');
  });
});
