// Answers use RabbitMQ's terms only where they are true, and labels never change the released verdicts.
import { describe, expect, test } from 'vitest';
import { simulateResult } from '../language/one-run.ts';

function partitioned(strategy: string, queue: string): string {
  return `rabbitmq: "3.13"
nodes: [oak, elm, ash]
net_ticktime: 5s
cluster_partition_handling: ${strategy}
policies: [{ name: ha, pattern: "^mirrored$", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: ${queue}, declare_on: oak }]
workloads:
  - { name: site, publish: { routing_key: ${queue}, via: oak, rate: 2/s, stop: 20s, confirms: true, persistent: false } }
  - { name: others, count: 2, publish: { routing_key: ${queue}, via: elm, rate: 1/s, stop: 20s, confirms: true } }
chaos: [{ at: 2s, partition: [[oak], [elm, ash]], for: 20s }]`;
}

describe('split-brain', () => {
  test('is named when autoheal discards one of two leaders', () => {
    const { answer } = simulateResult(partitioned('autoheal', 'mirrored'));
    expect(answer.why).toMatch(/network partition.*kept leading: a split-brain\. Autoheal .*restarted oak/);
  });

  test('is named while both leaders remain', () => {
    const { answer } = simulateResult(partitioned('ignore', 'mirrored'));
    expect(answer.sentence).toContain('split-brain');
  });

  test.each([
    ['autoheal', 'single'],
    ['pause_minority', 'mirrored'],
  ])('is not named with %s and a %s queue', (strategy, queue) => {
    const { answer } = simulateResult(partitioned(strategy, queue));
    expect(answer.why).toContain('network partition');
    expect(JSON.stringify(answer)).not.toMatch(/split-brain/i);
  });
});

test('a lost quorum is reported as a stall, under the released verdict', () => {
  const { answer } = simulateResult(`rabbitmq: "4.2"
nodes: [oak, elm, ash]
queues: [{ name: jobs, type: quorum, declare_on: oak }]
workloads:
  - { name: site, publish: { routing_key: jobs, via: oak, rate: 1/s, stop: 60s, confirms: true } }
chaos: [{ at: 5s, kill: [elm, ash] }, { at: 35s, start: [elm, ash] }]`);
  expect(answer).toMatchObject({ label: 'Stalled' });
  expect(answer.sentence).toMatch(/^Publisher "site" got no confirms for \d+ s\./);
  expect(answer.why).toMatchInlineSnapshot(
    `"elm and ash were killed. Queue "jobs" lost quorum: 2 of its 3 replicas (ash and elm) were down."`,
  );
});
