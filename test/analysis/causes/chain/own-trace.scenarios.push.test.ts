// Promise: "Why" agrees with what happened to the messages, and only a rerun adds what would have happened otherwise.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { describeRun } from '../../../../sim/output/describe-run.ts';
import { shortenWhy } from '../../../../sim/output/words/shorten-why.ts';
import { arrangeWhy } from '../../../../sim/output/words/why-blocks.ts';
import { describeSplitBrains, describeUnrelatedSteps } from '../../../../sim/output/words/why-remarks.ts';
import { confirmBlame } from '../../../../sim/runs/confirm-blame.ts';
import { loadText, simulate } from '../../../simulation.ts';

const load = (text: string) => loadText('depot.yaml', `name: depot\n${text}`)[0]!;
const run = (text: string) => simulate(load(text));

function confirm(text: string): RunResult {
  const scenario = load(text);
  const first = simulate(scenario);
  const rounds = confirmBlame(scenario, first);
  for (let step = rounds.next(); ; step = rounds.next()) {
    if (step.done === true) return describeRun(first, { blame: step.value }).result;
    for (const [nth, rerun] of step.value.scenarios.entries()) step.value.onRun(nth, simulate(rerun));
  }
}

const findCauses = ({ answer }: RunResult, key: string) =>
  answer.problems.find((each) => each.key === key)!.causes;
const listLines = ({ answer }: RunResult): readonly string[] =>
  shortenWhy(arrangeWhy(answer, 5, false)).blocks.flatMap(({ lines }) => lines.map(({ text }) => text));

describe('automatic acknowledgements into a partition', () => {
  const write = (queue: string, stop = '40s') => `rabbitmq: "3.12"
nodes: [oak, elm, ash]
cluster_partition_handling: autoheal
net_ticktime: 20s
queues: [{ name: ${queue}, declare_on: oak }]
policies: [{ name: ha, pattern: mirrored, definition: { ha-mode: all } }]
workloads:
  - { name: till, publish: { routing_key: ${queue}, via: oak, rate: 1/s, stop: ${stop}, confirms: true } }
  - { name: packer, consume: { queue: ${queue}, via: ash, ack: auto } }
chaos: [{ at: 5s, partition: [oak], for: 45s }]`;

  test('lose each message as it is sent, and autoheal only takes those that were still queued', () => {
    const { outcomes, result } = run(write('mirrored'));
    const lost = [...outcomes].filter(({ outcome }) => outcome === 'lost');
    const [sent, queued] = ['auto_acked', 'autoheal'].map((kind) =>
      lost.filter(({ cause }) => cause === kind),
    );
    expect(sent!.length + queued!.length).toBe(lost.length);
    expect(sent!.length).toBeGreaterThan(15);
    for (const row of sent!) expect(row.at_s).toBeCloseTo(row.published_s, 1);
    expect(queued![0]!.at_s).toBeGreaterThan(50);
    expect(result.series.lost[0]!.at).toBeCloseTo(5, 1);
    expect(findCauses(result, 'lost:packer')).toMatchObject([
      { kind: 'found_auto_acked', count: sent!.length, settings: [{ key: 'ack', value: 'auto' }] },
      {
        kind: 'found_autoheal',
        count: queued!.length,
        decided_by: { text: expect.stringMatching(/^Autoheal/) },
      },
    ]);
  });

  test('have a second cause if a rerun with manual ones loses the messages too', () => {
    const result = confirm(write('mirrored'));
    expect(findCauses(result, 'lost:packer')[0]).toMatchObject({
      kind: 'found_auto_acked',
      second_cause: { hazard: 'HAZ-8', lost: result.scorecard.lost },
    });
    expect(listLines(result)).toContainEqual(
      expect.stringMatching(/^Manual acknowledgements alone .* autoheal/),
    );
  });

  test('are the only cause if the queue would have kept the messages', () => {
    const causes = findCauses(confirm(write('single', '15s')), 'lost:packer');
    expect(causes.map(({ kind, second_cause: second }) => [kind, second])).toEqual([
      ['found_auto_acked', undefined],
    ]);
  });
});

describe('two queues of one name', () => {
  test.each([
    ['3.13.2', '{ durable: true }'],
    ['4.2', '{ durable: true, arguments: { x-queue-type: quorum } }'],
  ])('strand messages if fresh pods form separate clusters (%s)', (version, declare) => {
    const { result } = run(`rabbitmq: "${version}"
seed: 3
nodes: { kind: StatefulSet, name: bus, operator: "2.9", volumes: emptyDir }
settle: 30s
workloads:
  - { name: till, publish: { routing_key: orders, start: 3m, rate: 1/s, stop: 200s, confirms: true, declare: ${declare} } }
  - { name: packer, consume: { queue: orders, start: 3m, declare: ${declare} } }
chaos: [{ at: 1s, kubectl: delete pod --all --force }]`);
    expect(findCauses(result, 'stuck:packer')).toMatchObject([
      {
        kind: 'found_declaredTwice',
        text: expect.stringContaining('different clusters'),
        faults: [{ time: 1 }],
      },
    ]);
    if (version !== '4.2') expect(result.answer.caveats.join()).not.toContain('Khepri');
  });

  const split = (strategy: string, fault: string) =>
    run(`rabbitmq: "3.10"
nodes: [oak, elm, ash]
cluster_partition_handling: ${strategy}
net_ticktime: 10s
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]
queues: [{ name: orders, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 35s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: oak } }
chaos:
  - { at: 5500ms, ${fault} }
  - { at: 40500ms, rolling_restart: oak }`).result;

  test('are stated even if nothing was lost', () => {
    const { answer, scorecard } = split('ignore', 'reset: [[oak], [elm, ash]]');
    expect(scorecard.lost).toBe(0);
    expect(describeSplitBrains(answer)).toEqual([
      expect.stringMatching(/^Split-brain: .* from 0:0\d to 0:4\d \(cluster_partition_handling: ignore\)\.$/),
    ]);
  });

  test.each([
    ['pause_minority', 'partition: [oak], for: 25s'],
    ['ignore', 'kill: oak, for: 10s'],
  ])('are not claimed for a plain failover (%s, %s)', (strategy, fault) => {
    expect(split(strategy, fault).answer.split_brains).toBeUndefined();
  });
});

describe('a step that no record leads to', () => {
  const write = (step: string) => `rabbitmq: "3.13"
nodes: [oak, elm, ash]
queues: [{ name: orders, declare_on: oak }, { name: spare, declare_on: elm }]
policies: [{ name: both, pattern: orders, definition: { ha-mode: all } }]
workloads:
  - { name: till, publish: { routing_key: orders, via: elm, messages: 5, start: 4s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: ash, start: 12s } }
chaos:
  - { at: 1s, rabbitmqctl: "${step}", on: oak }
  - { at: 7s, rabbitmqctl: stop, on: oak }`;
  const mirror = (queue: string) => `set_policy ha ${queue} '{\\"ha-mode\\":\\"all\\"}'`;

  test('is not called unrelated if it created the mirror that was promoted', () => {
    const { answer, messages } = confirm(write(mirror('orders')).replace(/^policies.*\n/m, ''));
    expect([messages.redelivered, answer.unrelated_steps]).toEqual([5, undefined]);
  });

  test('is called unrelated after a rerun without it, and not before', () => {
    const text = write(mirror('spare'));
    expect(describeUnrelatedSteps(run(text).result.answer)).toEqual([]);
    expect(describeUnrelatedSteps(confirm(text).answer)).toEqual([
      expect.stringMatching(/^The same problems occur without the step at 0:01: An operator ran/),
    ]);
  });
});

describe('lateness', () => {
  const write = (queue: string, publish: string, consume: string, chaos = '[]') => `nodes: [oak]
queues: [{ name: orders, ${queue} }, { name: dead }]
workloads:
  - { name: till, publish: { routing_key: orders, ${publish} } }
  - { name: packer, consume: { queue: orders, ${consume} } }
chaos: ${chaos}`;
  const findText = (text: string): string => findCauses(run(text).result, 'late:packer')[0]!.text;

  test('is blamed on the starting backlog, unless arrivals added more', () => {
    const consume = 'prefetch: 1, processing_time: 2s';
    expect(findText(write('backlog: 80', 'rate: 6/m, stop: 30s', consume))).toContain(
      'began with a backlog of 80',
    );
    expect(findText(write('backlog: 5', 'rate: 3/s, stop: 30s', consume))).toContain('faster than');
  });

  test.each(['global_prefetch', 'poll'])('cites the setting %s, which limits the pace', (key) => {
    const consume = `${key === 'poll' ? 'poll: 1s' : 'global_prefetch: 1, concurrency: 8'}, processing_time: 2s`;
    expect(listLines(run(write('durable: true', 'rate: 3/s, stop: 30s', consume)).result)[0]).toContain(
      `${key}: 1`,
    );
  });

  test('is not blamed on a few poison messages in a long backlog', () => {
    const queue =
      'type: quorum, arguments: { x-delivery-limit: 2, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead }';
    const consume =
      'poll: 1s, processing_time: 3s, poison: 5%, refuse_with: crash, supervisor: { delay: 2s }';
    const { result } = run(write(queue, 'messages: 60', consume));
    expect(result.scorecard.parked).toBeGreaterThan(0);
    expect(findCauses(result, 'late:packer')).toMatchObject([{ kind: 'found_draining' }]);
  });

  test('does not hide redeliveries that are the only effect of a step', () => {
    const consume = 'prefetch: 5, processing_time: 500ms, shutdown: finish_running';
    const chaos = '[{ at: 5s, restart_client: packer, downtime: 1s, repeat: 3, every: 5s }]';
    const { result } = run(write('backlog: 100', 'rate: 1/s, stop: 20s', consume, chaos));
    expect(result.answer.lead?.problem).not.toBe('redelivered');
    expect(listLines(result)).toContainEqual(
      expect.stringMatching(/requeued its unacknowledged .*prefetch: 5/),
    );
  });
});

describe('a setting', () => {
  const findLimit = (queue: string, chaos = '') =>
    listLines(
      run(`rabbitmq: "4.1"
nodes: [oak]
queues: [{ name: orders, type: quorum${queue} }]
workloads:
  - { name: till, publish: { routing_key: orders, messages: 5, start: 3s, confirms: true } }
  - { name: packer, consume: { queue: orders, poison: 100%, requeue: true } }
chaos: [${chaos}]`).result,
    ).flatMap((line) => /delivery-limit: [^,;)]*/.exec(line)?.[0] ?? []);

  test('is marked as a default only if nothing sets it', () => {
    expect(findLimit('')).toEqual(['delivery-limit: 20 by default since RabbitMQ 4.0']);
    expect(findLimit(', arguments: { x-delivery-limit: 20 }')).toEqual(['delivery-limit: 20']);
    const policy = String.raw`{ at: 1s, rabbitmqctl: "set_policy cap orders '{\"delivery-limit\":3}'" }`;
    expect(findLimit('', policy)).toEqual(['delivery-limit: 3']);
  });

  test('that refused a promotion is named beside the one that left the mirrors unsynchronised', () => {
    const { result } = run(`rabbitmq: "3.10"
nodes: [oak, elm]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]
queues: [{ name: orders, declare_on: oak, backlog: { messages: 10, synchronised: false } }]
workloads: [{ name: till, publish: { routing_key: orders, via: elm, rate: 1/s, stop: 30s, confirms: true } }]
chaos:
  - { at: 5s, rabbitmqctl: stop_app, on: oak }
  - { at: 20s, rabbitmqctl: start_app, on: oak }`);
    expect(listLines(result).join()).toContain(
      'ha-sync-mode: manual by default, ha-promote-on-shutdown: when-synced by default',
    );
  });
});

test.each([
  { second: 60, counts: [23, 13] },
  { second: 22, counts: [23, 13] },
])(
  'each call that timed out belongs to the fault that it met (the second at $second s)',
  ({ second, counts }) => {
    const { result } = run(`rabbitmq: "3.13"
nodes: [oak]
queues: [{ name: quotes }]
workloads:
  - { name: web, rpc: { role: client, queue: quotes, rate: 1/s, timeout: 3s, stop: 100s } }
  - { name: pricer, rpc: { role: server, queue: quotes, processing_time: 10ms } }
chaos:
  - { at: 10s, freeze_client: pricer, for: 15s }
  - { at: ${second}s, fill_memory: oak, for: 25s }`);
    const causes = findCauses(result, 'timed out:web');
    expect(causes.map(({ faults }) => faults.map(({ time }) => time))).toEqual([[second], [10]]);
    for (const [nth, { count }] of causes.entries())
      expect(Math.abs(count! - counts[nth]!)).toBeLessThanOrEqual(2);
    expect(
      listLines(result)
        .join()
        .match(/was frozen/g),
    ).toHaveLength(1);
  },
);
