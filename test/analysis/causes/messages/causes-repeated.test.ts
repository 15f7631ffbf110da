/** Promise: messages that arrive twice or late get the hazard and the rule of the mechanism in the journal. */
import { describe, expect, test } from 'vitest';
import { Ledger } from '../../../../sim/analysis/causes/ledger.ts';
import * as cluster from '../../../../sim/world/records/cluster.ts';
import * as messages from '../../../../sim/world/records/messages.ts';
import { consumer, publisher, Script } from '../../script.ts';

const workloads = [publisher('shop'), consumer('warehouse')];

/** The causes that the ledger finds in the journal written by `write`. */
function findCauses(write: (script: Script) => void) {
  const script = new Script();
  const ledger = new Ledger(script.journal, { workloads });
  script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
  write(script);
  return ledger.close({ endUs: 90_000_000, observation: null });
}

describe('a duplicated message', () => {
  const again = (write: (script: Script) => void) =>
    findCauses((script) => {
      script
        .at(1)
        .publish('shop-1', 'q')
        .store('shop-1', 'q', 'rabbit1')
        .store('shop-1', 'q', 'rabbit2', 'mirror');
      script.confirm('shop-1').take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
      write(script.at(20));
    }).causes;

  const requeued = (cited: string) => (script: Script) => {
    const fields = { message: 'shop-1', queue: 'q', node: 'rabbit1', rule: cited };
    script.write(messages.copyRequeued, fields).take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
  };

  test.each([
    ['BRK-32', 'HAZ-34'],
    ['MIR-40', 'HAZ-30'],
    ['BRK-36', 'HAZ-30'],
    ['MIR-33', 'HAZ-31'],
  ])('a message that was requeued by %s is duplicated: %s', (cited, hazard) => {
    expect(again(requeued(cited))).toMatchObject([{ hazard, outcome: 'duplicated', confirmed: 1 }]);
  });

  test('a promoted mirror enqueues a message again that it had never paired with its publish: HAZ-37', () => {
    const { causes } = findCauses((script) => {
      script.wholeLife('shop-1', 'q').promote('q', 'rabbit2', true);
      script.store('shop-1', 'q', 'rabbit2').take('shop-1', 'q', 'rabbit2').deliver('shop-1', 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-37', rule: 'MIR-38', outcome: 'duplicated' }]);
  });

  test('a publisher repeats a message because another of its queues refused it: HAZ-69', () => {
    const { causes } = findCauses((script) => {
      script
        .publish('shop-1', 'q')
        .write(messages.routed, { message: 'shop-1', queue: 'r', node: 'rabbit1' });
      script.store('shop-1', 'q', 'rabbit1').take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
      script.finish('shop-1', 'q', 'rabbit1');
      script.write(messages.nacked, { workload: 'shop', message: 'shop-1', node: 'rabbit1' });
      script.at(2).publish('shop-1', 'q', 'rabbit1', 2).store('shop-1', 'q', 'rabbit1');
      script.take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-69', rule: 'MIR-30', outcome: 'duplicated' }]);
  });

  test('leaders on both sides of a partition deliver the same message: HAZ-12', () => {
    const causes = again((script) => {
      script.write(cluster.nodedown, { node: 'rabbit2', peer: 'rabbit1', reason: 'net_tick_timeout' });
      script.promote('q', 'rabbit2', true).take('shop-1', 'q', 'rabbit2').deliver('shop-1', 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-12', rule: 'MIR-48' }]);
  });

  test('a leader that a policy moved delivers a message again: HAZ-31', () => {
    const causes = again((script) => {
      script.endReplica('q', 'rabbit1', '', 'dropped');
      script.promote('q', 'rabbit2', true, 'policy').take('shop-1', 'q', 'rabbit2').deliver('shop-1', 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-31', rule: 'MIR-33' }]);
  });

  test('the majority delivers a message again after the minority paused: HAZ-14', () => {
    const causes = again((script) => {
      script.endReplica('q', 'rabbit1', 'paused').promote('q', 'rabbit2', true);
      script.take('shop-1', 'q', 'rabbit2').deliver('shop-1', 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-14', rule: 'MIR-41' }]);
  });

  test('a promoted mirror delivers a message again after its leader was killed: HAZ-31', () => {
    const causes = again((script) => {
      script.endReplica('q', 'rabbit1', 'killed', 'vm_died').promote('q', 'rabbit2', true);
      script.take('shop-1', 'q', 'rabbit2').deliver('shop-1', 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-31', rule: 'MIR-33' }]);
  });

  test('a queue recovers an acknowledged message from disk: HAZ-33', () => {
    const causes = again((script) => {
      script.ack('shop-1', 'q').finish('shop-1', 'q', 'rabbit1');
      script.at(25).store('shop-1', 'q', 'rabbit1', 'leader', 'recover');
      script.take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-33', rule: 'BRK-26' }]);
  });
});

describe('a reordered message', () => {
  const late = (write: (script: Script) => void) =>
    findCauses((script) => {
      for (const id of ['shop-1', 'shop-2'])
        script.at(1).publish(id, 'q').store(id, 'q', 'rabbit1').confirm(id);
      write(script.at(2));
    }).causes;

  test('a message is late if it was requeued before its delivery: HAZ-40', () => {
    const causes = late((script) => {
      script.take('shop-1', 'q', 'rabbit1');
      script.write(messages.copyRequeued, { message: 'shop-1', queue: 'q', node: 'rabbit1', rule: 'BRK-36' });
      for (const id of ['shop-2', 'shop-1']) script.take(id, 'q', 'rabbit1').deliver(id, 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-40', rule: 'BRK-36', messages: 1, confirmed: 1 }]);
  });

  test('a message is overtaken by messages from the next connection of its publisher: HAZ-40 by BRK-50', () => {
    const { causes } = findCauses((script) => {
      script.at(1).publish('shop-1', 'q').store('shop-1', 'q', 'rabbit1').confirm('shop-1');
      script.write(cluster.connectionLost, {
        workload: 'shop',
        node: 'rabbit1',
        text: 'reset',
        client: 'shop',
      });
      script.at(2).publish('shop-2', 'q').store('shop-2', 'q', 'rabbit1').confirm('shop-2');
      for (const id of ['shop-2', 'shop-1']) script.take(id, 'q', 'rabbit1').deliver(id, 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-40', rule: 'BRK-50', messages: 1, confirmed: 1 }]);
  });

  test('two consumers get two messages in the wrong order: HAZ-40 by BRK-50', () => {
    const causes = late((script) => {
      script.take('shop-2', 'q', 'rabbit1').deliver('shop-2', 'q', 'warehouse');
      script.take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q', 'office');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-40', rule: 'BRK-50' }]);
  });

  describe('a reordered message on its way through a delegate', () => {
    const published = (script: Script, later: 'direct' | 'delegated'): void => {
      script.at(1).publish('shop-1', 'q').publish('shop-2', 'q');
      const handOn = (message: string): void =>
        void script.write(messages.delegated, { message, node: 'rabbit1', delegate: 3, receivers: 2 });
      handOn('shop-1');
      if (later === 'delegated') handOn('shop-2');
      for (const id of ['shop-2', 'shop-1']) script.store(id, 'q', 'rabbit1').confirm(id);
      script.at(2);
      for (const id of ['shop-2', 'shop-1']) script.take(id, 'q', 'rabbit1').deliver(id, 'q');
    };

    test('a delegated message is overtaken by a message without a delegate: HAZ-42, at the hop', () => {
      const { causes, groups } = findCauses((script) => published(script, 'direct'));
      expect(causes).toMatchObject([{ hazard: 'HAZ-42', rule: 'NET-13', messages: 1, confirmed: 1 }]);
      expect(groups[0]!.timeUs).toBe(1_000_000);
    });

    test('a delegated message is overtaken by a message that was stored before the hop: HAZ-42', () => {
      const { causes } = findCauses((script) => {
        script.at(1).publish('shop-1', 'q').publish('shop-2', 'q').store('shop-2', 'q', 'rabbit1');
        script.write(messages.delegated, { message: 'shop-1', node: 'rabbit1', delegate: 3, receivers: 2 });
        script.store('shop-1', 'q', 'rabbit1').confirm('shop-1').confirm('shop-2');
        for (const id of ['shop-2', 'shop-1']) script.take(id, 'q', 'rabbit1').deliver(id, 'q');
      });
      expect(causes).toMatchObject([{ hazard: 'HAZ-42', rule: 'NET-13', messages: 1, confirmed: 1 }]);
    });

    test('a delegate does not explain the wrong order of two messages that both used it', () => {
      const { causes } = findCauses((script) => published(script, 'delegated'));
      expect(causes).toMatchObject([{ hazard: 'unexplained' }]);
    });

    test('a delegate does not explain a wrong order that began behind the leader', () => {
      const { causes } = findCauses((script) => {
        script.at(1).publish('shop-1', 'q').publish('shop-2', 'q');
        script.write(messages.delegated, { message: 'shop-1', node: 'rabbit1', delegate: 3, receivers: 2 });
        for (const id of ['shop-1', 'shop-2']) script.store(id, 'q', 'rabbit1').confirm(id);
        script.take('shop-2', 'q', 'rabbit1').deliver('shop-2', 'q', 'warehouse');
        script.take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q', 'office');
      });
      expect(causes).toMatchObject([{ hazard: 'HAZ-40', rule: 'BRK-50' }]);
    });
  });

  test('a promoted mirror delivers a message late: HAZ-41', () => {
    const causes = late((script) => {
      script.take('shop-2', 'q', 'rabbit1').deliver('shop-2', 'q');
      script.endReplica('q', 'rabbit1', 'killed', 'vm_died').promote('q', 'rabbit2', true);
      script.take('shop-1', 'q', 'rabbit2').deliver('shop-1', 'q');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-41', rule: 'MIR-33' }]);
  });
});
