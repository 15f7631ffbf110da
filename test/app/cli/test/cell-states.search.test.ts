// The states of cells: faults that really happen, also on Kubernetes, and damage that is accepted.
import { describe, expect, test } from 'vitest';
import { verify } from '../../../../sim/app/api/verify.ts';
import { formatFaultId, SurvivalCheck } from '../../../../sim/commands/survival/index.ts';
import { fileWith, perform } from '../captured.ts';
import { testOne, writeShop } from './shop.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { loadFile, simulate } from '../../../simulation.ts';

interface DepotSetup {
  readonly cluster: string;
  readonly via: string;
  readonly type?: string;
  readonly rate?: string;
  readonly prefetch?: number;
  readonly consumer?: string;
  readonly expected?: string;
}

function writeDepot({
  cluster,
  via,
  type = 'quorum',
  rate = '1/s',
  prefetch = 5,
  consumer = '',
  expected = '',
}: DepotSetup): string {
  return fileWith(
    'depot.yaml',
    `name: depot
${cluster}
queues: [{ name: crates, type: ${type} }]
workloads:
  - { name: gate, publish: { routing_key: crates, via: ${via}, rate: ${rate}, stop: 9s, confirms: true, republish_unconfirmed: true } }
  - { name: crane, consume: { queue: crates, via: ${via}, prefetch: ${prefetch}, ${consumer} } }
expect: { survives: any_node, ${expected} }
`,
  );
}

function runCell(setup: DepotSetup, fault: string, seeds = 1) {
  const file = writeDepot(setup);
  const check = new SurvivalCheck({ file, scenario: loadFile(file)[0]!, firstSeed: 1, seeds });
  const cell = check.cells.find(({ added }) => formatFaultId(added) === fault)!;
  for (let seed = 1; seed <= seeds; seed++) check.add(cell, simulate(cell.scenario, { seed }));
  return { ...cell.outcome, caveats: check.caveats };
}

const onPods = (keys: string): DepotSetup => ({
  cluster: `rabbitmq: "4.2"\nnodes: { kind: StatefulSet, name: mq, ${keys} }`,
  via: 'mq',
});
const onMnesia = (strategy: string, more = ''): DepotSetup => ({
  cluster: `rabbitmq: "3.13"\nnodes: [a, b, c]\ncluster_partition_handling: ${strategy}\n${more}`,
  via: '[a, b, c]',
});

describe('on Kubernetes', () => {
  test.each([
    ['operator: "2.21", replicas: 3', 'power_off:mq-0', 'passed'],
    ['operator: "2.21", replicas: 2', 'power_off:mq-1', 'failed'],
    ['operator: "2.21", replicas: 1', 'power_off:mq-0', 'failed'],
    ['operator: "2.21", replicas: 1', 'kill:mq-0', 'passed'],
    ['operator: "2.21", machines: [east, west], podAntiAffinity: preferred', 'power_off:mq-2', 'failed'],
    ['operator: "2.21", replicas: 2', 'rolling_restart', 'failed'],
    ['chart: "16.0"', 'rolling_restart', 'passed'],
    ['chart: "16.0", updateStrategy: { type: OnDelete }', 'rolling_restart', 'passed'],
    ['chart: "16.0", updateStrategy: { rollingUpdate: { partition: 2 } }', 'rolling_restart', 'not_applied'],
  ])('with %s, %s has %s', (keys, fault, state) => {
    expect(runCell(onPods(keys), fault).state).toBe(state);
  });

  test('clients that bypass the Service cannot fail over, which too_few_nodes does not excuse', () => {
    const expected = 'accept: too_few_nodes';
    expect(runCell({ ...onPods('operator: "2.21"'), via: 'mq-1', expected }, 'power_off:mq-1').state).toBe(
      'failed',
    );
    expect(runCell({ ...onPods('replicas: 1'), expected }, 'power_off:mq-0').state).toBe('accepted');
  });
});

test.each([
  ['power_off:mq-0', onPods('replicas: 1'), ['a failover']],
  ['power_off:mq-0', { ...onPods('replicas: 1'), expected: 'accept: too_few_nodes' }, []],
  ['freeze:a', { ...onMnesia('pause_minority'), expected: 'accept: mnesia_split_brain' }, []],
  [
    'rolling_restart',
    onPods('replicas: 1, updateStrategy: { rollingUpdate: { partition: 1 } }'),
    ['the stated fault'],
  ],
])('run --fault %s agrees with its cell (%#)', async (fault, setup, broken) => {
  const { code, out } = await perform([
    'run',
    writeDepot(setup),
    '--fault',
    fault,
    '--json',
    '--no-remedies',
  ]);
  const { failures, answer } = JSON.parse(out) as RunResult;
  expect([code, failures.map(({ expected }) => expected)]).toEqual([broken.length, broken]);
  expect(answer.caveats.join().includes('the scenario accepts')).toBe(code === 0);
});

describe('the split-brain of Mnesia', () => {
  const expected = 'accept: mnesia_split_brain';
  const policy =
    'policies: [{ name: ha, pattern: ., definition: { ha-mode: all, ha-sync-mode: automatic } }]';
  const mirrored = { ...onMnesia('pause_minority', policy), type: 'classic', expected };

  test.each(['1/s', '6/s'])('is accepted by name at %s, with the messages that it strands', (rate) => {
    const { state, acceptedColumns } = runCell({ ...mirrored, rate }, 'freeze:a', 3);
    expect([state, acceptedColumns]).toEqual(['accepted', expect.arrayContaining(['stuck', 'ends'])]);
  });

  test('covers neither a consumer that gives up, nor the strategy ignore', () => {
    const consumer = 'heartbeat: 10s, reconnect: never';
    expect(runCell({ ...mirrored, consumer }, 'freeze:a').failedColumns).toEqual(['stuck', 'not_recovered']);
    expect(runCell({ ...onMnesia('ignore'), expected }, 'isolate:a').failedColumns).toEqual(['ends']);
  });

  test('is no pass under a limit either', () => {
    const limited = { ...onMnesia('pause_minority'), expected: 'under_faults: { ends: partitioned }' };
    expect(runCell(limited, 'freeze:a').state).toBe('accepted');
    expect(runCell(limited, 'kill:a').state).toBe('passed');
  });

  test('makes a pass with one seed doubtful', () => {
    expect(runCell(onMnesia('autoheal'), 'isolate:a').caveats).toEqual([
      expect.stringContaining('proves little'),
    ]);
  });

  test('is left by a fix, which only gets credit for the cells that pass without accepting it', async () => {
    const { out } = await perform(['test', writeDepot(onMnesia('ignore')), '--jobs', '1']);
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(
      /Do this Even with the fix, "watership test" fails in .* No setting prevents mnesia_split_brain.* 1\. .* This fixes \d of the 6 failed cells/,
    );
  });

  test('shows its share of seeds, is offered by name, and is then counted apart', async () => {
    const { accept, survival } = await testOne(writeDepot(onMnesia('pause_minority')));
    expect(survival!.cells.find(({ fault }) => fault === 'freeze')).toMatchObject({
      passed: 0,
      seeds: { tried: 5 },
    });
    expect(accept).toContain('accept: mnesia_split_brain }');
    expect(accept).not.toContain('receives_only');
    const { code, out } = await perform([
      'test',
      writeDepot({ ...onMnesia('pause_minority'), expected }),
      '--jobs',
      '1',
    ]);
    expect([code, out]).toEqual([
      0,
      expect.stringMatching(/survives \d+ faults, \d accepted.*~ partitioned/s),
    ]);
  });
});

test.each([
  ['{ survives: any_node }', 'poison: 50%', 'passed'],
  ['{ survives: any_node }', 'fail: 50%', 'failed'],
  ['{ survives: any_node, parked: 0 }', 'poison: 50%', 'failed'],
  ['{ strict: true }', 'poison: 50%', 'failed'],
])('under %s, a written run that parks messages with %s has %s', (expected, failures, verdict) => {
  const file = writeShop('parked.yaml', expected, ['dedupe: true', `${failures}, requeue: false`]);
  const { result } = simulate(loadFile(file)[0]!, { seed: 1 });
  expect([result.scorecard.parked > 0, result.verdict]).toEqual([true, verdict]);
});

describe('a failed check', () => {
  const single = { cluster: 'rabbitmq: "4.2"\nnodes: [a]\nnet_ticktime: 8s', via: 'a' };

  test('leads with a loss in a cell rather than with its written run, and warns of accepting it', async () => {
    const file = writeDepot({
      ...single,
      consumer: 'ack: early, processing_time: 200ms',
      expected: 'duplicates: 1',
    });
    const { story: summary, runs } = await testOne(file);
    expect(runs[0]!.verdict).toBe('failed');
    expect(summary).toMatchObject({
      fault: 'consumer_crash',
      accept_warning: expect.stringContaining('lost messages'),
    });
  });

  test('names the lack of a failover, and warns of accepting it', async () => {
    const file = writeDepot({ cluster: 'rabbitmq: "4.2"\nnodes: [a, b, c]\nnet_ticktime: 8s', via: 'a' });
    const { out } = await perform(['test', file, '--jobs', '1', '--no-remedies']);
    expect(out).toMatch(/despite the lack of a failover.*✗ no failover/s);
  });

  test('gets no change of a setting for an unavoidable hazard', async () => {
    const { do_this: advice } = (await verify(writeDepot(single), { seeds: 1 })).answer;
    expect([advice!.set, advice!.sentence]).toEqual([[], expect.stringContaining('accept: [too_few_nodes]')]);
  });

  test('gets the fix that holds in every failed cell', async () => {
    const file = fileWith(
      'lamps.yaml',
      `name: lamps
rabbitmq: "4.2"
nodes: [a, b, c]
net_ticktime: 8s
workloads:
  - { name: panel, publish: { exchange: amq.topic, routing_key: dim, via: [c, a, b], rate: 0.5/s, stop: 9s, confirms: true, republish_unconfirmed: true } }
  - { name: lamp, consume: { protocol: mqtt, topic: dim, qos: 1, clean_session: false, via: [a, b, c] } }
expect: { survives: any_node }
`,
    );
    const { out } = await perform(['test', file, '--json', '--jobs', '1']);
    expect(out).toMatch(/mqtt.durable_queue_type = quorum\. This fixes the \d failed cells\./);
  });
});

test('a run waits for a channel whose first publish has reached a deposed leader', () => {
  const file = fileWith(
    'deposed.yaml',
    `name: deposed
rabbitmq: "4.2"
nodes: [a, b, c]
net_ticktime: 30s
queues: [{ name: first, type: quorum, declare_on: b }, { name: idle, type: quorum, declare_on: a }]
workloads:
  - { name: gate, publish: { routing_key: [first, first, first, idle], via: a, rate: 0.0625/s, messages: 4, confirms: true } }
chaos: [{ at: 1s, freeze: a, for: 46700ms }]
`,
  );
  const runs = [1, 2, 3, 4, 5].map((seed) => simulate(loadFile(file)[0]!, { seed }).result);
  expect(runs.map(({ messages }) => messages.confirmed)).toEqual([4, 4, 4, 4, 4]);
  // Without the blocked channel, the run would end 20 s after the freeze.
  expect(runs.some(({ duration }) => duration > 83)).toBe(true);
});

test('a consumer that has lost many acknowledgements stalls, which its name accepts', () => {
  const busy = {
    cluster: 'rabbitmq: "4.2"\nnodes: [a, b, c]\nnet_ticktime: 8s',
    via: '[a, b, c]',
    rate: '20/s',
    prefetch: 100,
  };
  expect(runCell({ ...busy, expected: 'accept: mnesia_split_brain' }, 'freeze:a').state).toBe('failed');
  expect(runCell({ ...busy, expected: 'accept: stalled_quorum_consumer' }, 'freeze:a').state).toBe(
    'accepted',
  );
});
