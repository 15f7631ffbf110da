// Promise: a step is advised for what a user gains, and a higher limit comes with what catches the next excess.
import { expect, test } from 'vitest';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { omitWaivedTimeouts } from '../../sim/fixes/measures/waived-timeouts.ts';
import { loadText, simulate } from '../simulation.ts';
import { createChange } from '../output/document/create-steps.ts';

const load = (text: string) => loadText('gains.yaml', `name: gains\nrabbitmq: "4.2"\n${text}`)[0]!;

function advise(text: string) {
  const scenario = load(text);
  return findFix(scenario, simulate(scenario), { goal: 'damage' }).result.answer.do_this;
}

test('fewer confirm timeouts are only a gain for a publisher that still has its timeout', () => {
  const fixed = load(`nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: patient, publish: { routing_key: q, messages: 1, confirms: true, confirm_timeout: never } }
  - { name: strict, publish: { routing_key: q, messages: 1, confirms: true, confirm_timeout: 5s } }`);
  const gains = ['patient', 'strict'].map((name) => createChange('confirm_timeouts', name, 40, 0));
  expect(omitWaivedTimeouts(gains, fixed)).toEqual([gains[1]]);
});

test.each(['mode: delay_queue, delay: 15s', 'queue: later'])('retries with %s get no advice', (retry) => {
  const advice = advise(`nodes: [n1]
queues:
  - { name: q }
  - { name: later, arguments: { x-message-ttl: 15000, x-dead-letter-exchange: "", x-dead-letter-routing-key: q } }
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 40s, confirms: true } }
  - name: till
    consume: { queue: q, prefetch: 10, processing_time: 150ms, fail: 20%, error_queue: failed,
      retry: { ${retry}, attempts: 6 } }`);
  expect(advice?.set ?? []).toEqual([]);
});

test('a higher size limit comes with confirms, and without republishing', () => {
  const { set, choice } = advise(`nodes: [n1]
config: { max_message_size: 1000 }
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 4s, body: 2kB } }
  - { name: till, consume: { queue: q } }`)!;
  const changes = (choice?.set ?? set!).join();
  expect(changes).toMatch(/max_message_size.*shop\.publish\.confirms=true/);
  expect(changes).not.toContain('republish');
});

test('more attempts come with a dead-letter queue', () => {
  const { set, choice } = advise(`nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 15s, confirms: true } }
  - { name: till, consume: { queue: q, prefetch: 10, retry: { attempts: 2, delay: 1s } } }
chaos: [{ at: 2s, dependency_down: till, for: 10s }]`)!;
  expect((choice?.set ?? set!).join()).toMatch(/^(?=.*attempts)(?=.*dead-letter-exchange)/);
});

test('a consumer that a fault makes redeliver its whole backlog gets a prefetch', () => {
  const advice = advise(`nodes: [n1]
queues: [{ name: q, backlog: 300 }]
workloads: [{ name: till, consume: { queue: q, processing_time: 20ms } }]
chaos: [{ at: 2s, kill_client: till }]`)!;
  expect(advice.set).toEqual(['workloads.till.consume.prefetch=10']);
  expect(advice.step_table!.rows[0]!.run!.other_metric).toMatchObject({ name: 'redeliveries', value: 10 });
});

test('a mistake behind both lateness and duplicates is corrected, rather than hidden by deduplication', () => {
  const { set } = advise(`nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 30s, confirms: true } }
  - { name: till, consume: { queue: q, prefetch: 1, processing_time: 4s, acks_on_new_channel: true } }
chaos: [{ at: 6s, kill_client: till }]
expect: { queues: { q: { end_to_end_latency_max: "< 100s" } } }`)!;
  expect(set).toEqual(['workloads.till.consume.acks_on_new_channel=false']);
});
