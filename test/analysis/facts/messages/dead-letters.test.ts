/**
 * Promise: the ledger follows a message through its deaths. A dead-lettered message is not lost, the fate of its
 * successor counts, and each death has its reason.
 */
import { describe, expect, test } from 'vitest';
import { Ledger } from '../../../../sim/analysis/causes/ledger.ts';
import { describeReason } from '../../../../sim/output/clauses/describe-reason.ts';
import * as cluster from '../../../../sim/world/records/cluster.ts';
import * as messages from '../../../../sim/world/records/messages.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { consumer, publisher, Script } from '../../script.ts';

const workloads = [publisher('shop'), consumer('warehouse')];

function closed(write: (script: Script) => void) {
  const script = new Script();
  const ledger = new Ledger(script.journal, { workloads });
  for (const queue of ['q', 'dead']) {
    script.write(cluster.queueDeclared, { queue, node: 'rabbit1', type: 'classic', durable: true });
  }
  write(script);
  return ledger.close({ endUs: 90_000_000, observation: null });
}

function stored(script: Script, id: string, confirmed = true): Script {
  script.publish(id, 'q').store(id, 'q', 'rabbit1');
  return confirmed ? script.confirm(id) : script;
}

function dies(script: Script, id: string): Script {
  return script.write(messages.copyEnded, {
    message: id,
    queue: 'q',
    node: 'rabbit1',
    how: 'dead_lettered',
    rule: 'BRK-40',
  });
}

function comesTo(script: Script, id: string, queue = 'dead'): Script {
  return script.write(messages.deadLetterRouted, {
    message: id,
    queue,
    from: 'q',
    reason: 'expired',
    node: 'rabbit1',
  });
}

function refuses(script: Script, id: string, queue: string): Script {
  return script.write(messages.publishRefused, { message: id, queue, node: 'rabbit1', rule: 'BRK-41' });
}

describe('a dead letter', () => {
  test('a dead letter that leaves its new queue is not lost', () => {
    const { messages, causes, byQueue } = closed((script) => {
      comesTo(dies(stored(script, 'shop-1'), 'shop-1'), 'shop-1').store('shop-1', 'dead', 'rabbit1');
      script.drain('shop-1', 'dead');
    });
    expect(messages).toMatchObject({ dead_lettered: 1, drained: 1, confirmed_lost: 0 });
    expect(byQueue.get('dead')).toMatchObject({ published: 1, drained_deliveries: 1 });
    expect(causes).toEqual([]);
  });

  test.each<[string, (script: Script) => void, string]>([
    ['a dead letter without a queue', (script) => void dies(stored(script, 'shop-1'), 'shop-1'), 'q'],
    [
      'a dead letter that never arrived',
      (script) => void comesTo(dies(stored(script, 'shop-1'), 'shop-1'), 'shop-1'),
      'dead',
    ],
    [
      'a dead letter whose old copy a mirror lost later',
      (script) =>
        void dies(stored(script, 'shop-1').store('shop-1', 'q', 'rabbit2', 'mirror'), 'shop-1')
          .at(5)
          .destroy('shop-1', 'q', 'rabbit2', 'mirror_ended', 'MIR-22'),
      'q',
    ],
    [
      'a dead letter that a full queue refused',
      (script) => void refuses(comesTo(dies(stored(script, 'shop-1'), 'shop-1'), 'shop-1'), 'shop-1', 'dead'),
      'dead',
    ],
    [
      'a dead letter that was lost with the memory of its node',
      (script) =>
        void comesTo(dies(stored(script, 'shop-1'), 'shop-1'), 'shop-1')
          .store('shop-1', 'dead', 'rabbit1')
          .at(5)
          .destroy('shop-1', 'dead', 'rabbit1', 'vm_died', 'BRK-23'),
      'dead',
    ],
  ])('%s is lost by HAZ-27', (_what, write, queue) => {
    const { causes, groups } = closed(write);
    expect(causes).toEqual([
      { hazard: 'HAZ-27', rule: 'BRK-40', outcome: 'lost', messages: 1, confirmed: 1, first: 'shop-1' },
    ]);
    expect(groups[0]?.queue).toBe(queue);
  });

  test('a dead letter that returns to its queue counts as a repeat, and the messages that it overtakes as out of order', () => {
    const { causes } = closed((script) => {
      stored(script, 'shop-1').take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
      dies(script, 'shop-1');
      comesTo(script, 'shop-1', 'q').store('shop-1', 'q', 'rabbit1');
      script.at(4).take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q').finish('shop-1', 'q', 'rabbit1');
      script.publish('shop-2', 'q').publish('shop-3', 'dead');
      comesTo(script, 'shop-3', 'q').store('shop-3', 'q', 'rabbit1').take('shop-3', 'q', 'rabbit1');
      script.deliver('shop-3', 'q').finish('shop-3', 'q', 'rabbit1');
      script.store('shop-2', 'q', 'rabbit1').take('shop-2', 'q', 'rabbit1');
      script.deliver('shop-2', 'q').finish('shop-2', 'q', 'rabbit1');
    });
    expect(causes).toMatchObject([
      { hazard: 'HAZ-34', rule: 'BRK-40', outcome: 'duplicated', first: 'shop-1' },
      { hazard: 'HAZ-44', rule: 'BRK-40', outcome: 'reordered', first: 'shop-2' },
    ]);
  });
});

test.each(['expired', 'dropped_by_limit'] as const)('a message that ended as %s is not lost', (how) => {
  const { messages: counts, causes } = closed((script) => {
    const rule = how === 'expired' ? 'BRK-39' : 'BRK-41';
    stored(script, 'shop-1').write(messages.copyEnded, {
      message: 'shop-1',
      queue: 'q',
      node: 'rabbit1',
      how,
      rule,
    });
  });
  expect(counts).toMatchObject({ [how]: 1, confirmed_lost: 0 });
  expect(causes).toEqual([]);
});

test('messages that a full queue refused are lost by HAZ-66, with or without a nack', () => {
  const { causes, groups } = closed((script) => {
    refuses(script.publish('shop-1', 'q'), 'shop-1', 'q');
    refuses(script.publish('shop-2', 'q'), 'shop-2', 'q').write(messages.nacked, {
      workload: 'shop',
      message: 'shop-2',
      node: 'rabbit1',
    });
  });
  expect(causes.map(({ hazard, rule, messages: count }) => [hazard, rule, count])).toEqual([
    ['HAZ-66', 'BRK-41', 2],
  ]);
  expect(groups.map(({ cause }) => describeReason(cause)).join()).toContain('without a nack');
});

test('BRK-40: retries that 3.10 takes for an endless cycle count as dropped, not as handled', () => {
  const next = (queue: string): string => `x-dead-letter-exchange: "", x-dead-letter-routing-key: ${queue}`;
  const { messages, answer } = simulateResult(`rabbitmq: "3.10"
nodes: [rabbit1]
queues:
  - { name: work, arguments: { ${next('wait1')} } }
  - { name: wait1, arguments: { ${next('wait2')}, x-message-ttl: 100 } }
  - { name: wait2, arguments: { ${next('work')}, x-message-ttl: 100 } }
workloads:
  - { name: shop, publish: { routing_key: work, messages: 10, rate: 10/s, confirms: true } }
  - { name: worker, consume: { queue: work, fail_first: 3 } }
settle: 5s
`);
  expect(messages).toMatchObject({ delivered: 20, acked: 0, dropped_in_circles: 10 });
  expect(answer.label).toBe('Dropped');
});

test('BRK-40: a message that reached its delivery limit does not return through a retry queue', () => {
  const { messages, answer } = simulateResult(`rabbitmq: "4.0"
nodes: [rabbit1]
queues:
  - { name: work, type: quorum, arguments: { x-delivery-limit: 2, x-dead-letter-exchange: "", x-dead-letter-routing-key: wait } }
  - { name: wait, arguments: { x-message-ttl: 200, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
workloads:
  - { name: shop, publish: { routing_key: work, messages: 5, confirms: true } }
  - { name: worker, consume: { queue: work, prefetch: 1, fail: 100%, requeue: true } }
settle: 3s
`);
  expect(messages).toMatchObject({ delivered: 15, dropped_in_circles: 5 });
  expect(answer.why).toMatchInlineSnapshot(
    `"The handler of "worker" failed. Queue "work" dead-lettered messages that were requeued more often than its delivery limit allows. Dead-lettering would have routed messages back to queue "work". The broker drops messages in such a cycle unless a consumer has rejected them."`,
  );
});
