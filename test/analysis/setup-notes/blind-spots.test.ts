/** Promise: an answer names what its scenario asks for and its run did not test, and nothing that it did test. */
import { describe, expect, test } from 'vitest';
import { simulateResult } from '../../language/one-run.ts';
import { describeBlindSpots } from '../../../sim/output/notes/blind-spot-caveats.ts';

interface Parts {
  readonly version?: string;
  readonly queue?: string;
  readonly publisher?: string;
  readonly consumer?: string;
  readonly more?: string;
}

/** The blind spots of a run whose clients are on node `a`, and publish from 5 s to 10 s. */
function listBlindSpots(parts: Parts): readonly string[] {
  const { version = '3.13', queue = '', publisher = '', consumer = '', more = '' } = parts;
  const { answer, notes } = simulateResult(`rabbitmq: "${version}"
nodes: [a, b, c]
queues: [{ name: orders, declare_on: a, ${queue} }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: a, rate: 1/s, start: 5s, stop: 10s, ${publisher} } }
  - { name: depot, consume: { queue: orders, via: a, ${consumer} } }
settle: 2s
${more}`);
  const spots = describeBlindSpots(notes);
  expect(answer.caveats).toEqual(expect.arrayContaining([...spots]));
  return spots;
}

const QUORUM = 'type: quorum';
const mirror = (pattern: string): string =>
  `policies: [{ name: ha, pattern: "${pattern}", definition: { ha-mode: all } }]`;
const briefPartition = 'chaos: [{ at: 6s, partition: [[a, b], [c]], for: 1s }]';

describe('a blind spot is a caveat', () => {
  test.each<readonly [string, Parts, RegExp]>([
    [
      'a strategy that the version ignores',
      { version: '4.3', more: 'cluster_partition_handling: autoheal' },
      /ignores cluster_partition_handling/,
    ],
    [
      'a strategy that no partition triggered',
      { queue: QUORUM, more: `cluster_partition_handling: autoheal\n${briefPartition}` },
      /so autoheal never acted/,
    ],
    ['a policy that matches nothing', { more: mirror('^order$') }, /"ha" has no effect/],
    ['mirrors for a quorum queue', { queue: QUORUM, more: mirror('.*') }, /quorum queues ignore .*ha-mode/],
    ['a fault after the last message', { more: 'chaos: [{ at: 12s, kill: a }]' }, /0:12 meets no traffic/],
    [
      'a fault before the first message',
      { more: 'chaos: [{ at: 1s, freeze: a, for: 1s }]' },
      /publishing does not start until 0:05/,
    ],
    ['a fault on an unused node', { more: 'chaos: [{ at: 6s, kill: c }]' }, /are all on a\./],
    ['a partition beside the traffic', { more: briefPartition }, /are all on a\./],
    [
      'a fault of a client that has not started',
      { consumer: 'start: 8s', more: 'chaos: [{ at: 6s, freeze_client: depot, for: 1s }]' },
      /client "depot" is not connected/,
    ],
  ])('%s', (_, parts, sentence) => {
    expect(listBlindSpots(parts)).toEqual([expect.stringMatching(sentence)]);
  });
});

describe('there is no blind spot', () => {
  test.each<readonly [string, Parts]>([
    ['with a fault on a mirror', { more: `${mirror('.*')}\nchaos: [{ at: 6s, kill: c }]` }],
    ['with a fault on a follower', { queue: QUORUM, more: 'chaos: [{ at: 6s, kill: c }]' }],
    [
      'with a fault while a message is being processed',
      { consumer: 'processing_time: 1.5s', more: 'chaos: [{ at: 11s, freeze: a, for: 1s }]' },
    ],
  ])('%s', (_, parts) => {
    expect(listBlindSpots(parts)).toEqual([]);
  });
});

test('many blind spots are counted', () => {
  const notes = ['a', 'b', 'c', 'd', 'e'].map((sentence) => ({
    kind: 'policy_matches_nothing',
    sentence,
    is_reason: false,
    advice: '',
  }));
  expect(describeBlindSpots(notes)).toEqual(['a', 'b', 'c', expect.stringMatching(/^2 more /)]);
});
