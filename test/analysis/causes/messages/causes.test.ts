/** Promise: each fate gets the hazard and the rule of the mechanism in the journal, and no fate is left out. */
import { describe, expect, test } from 'vitest';
import { Ledger } from '../../../../sim/analysis/causes/ledger.ts';
import { describeReason } from '../../../../sim/output/clauses/describe-reason.ts';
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

/** Publishes a message of which only rabbit1 has a copy, with or without a confirm. */
function onRabbit1(script: Script, id: string, confirmed: boolean): Script {
  script.publish(id, 'q').store(id, 'q', 'rabbit1');
  return confirmed ? script.confirm(id) : script;
}

function pausedAndWiped(script: Script, confirmed: boolean, lostPeer = 0): void {
  onRabbit1(script, 'shop-1', confirmed);
  script.at(12).endReplica('q', 'rabbit1', 'paused', 'shutdown', lostPeer);
  script.at(13).promote('q', 'rabbit2', true);
  script.at(40).erase('shop-1', 'q', 'rabbit1');
}

describe('a lost message', () => {
  test('autoheal erases messages of the losing side: HAZ-8, at the time of the erasure', () => {
    const { causes, groups } = findCauses((script) => {
      onRabbit1(script.at(12), 'shop-1', true);
      onRabbit1(script, 'shop-2', false);
      script.promote('q', 'rabbit2', true);
      script.at(30).write(cluster.nodeRestarting, { node: 'rabbit1', by: 'rabbit2' });
      script.at(31).endReplica('q', 'rabbit1', 'autoheal');
      script.at(33).erase('shop-1', 'q', 'rabbit1').destroy('shop-2', 'q', 'rabbit1', 'erased');
    });
    expect(causes).toEqual([
      { hazard: 'HAZ-8', rule: 'PAR-26', outcome: 'lost', messages: 2, confirmed: 1, first: 'shop-1' },
    ]);
    expect(groups[0]).toMatchObject({ timeUs: 33_000_000, queue: 'q' });
    expect(describeReason(groups[0]!.cause)).toContain('(split-brain). Autoheal then restarted rabbit1');
  });

  test('a paused minority loses messages that it had not confirmed: HAZ-14', () => {
    expect(findCauses((script) => pausedAndWiped(script, false)).causes).toMatchObject([
      { hazard: 'HAZ-14', rule: 'PAR-10', confirmed: 0 },
    ]);
  });

  test.each([
    ['when a peer that had given it up connected again', 'called_anew', 'HAZ-70', 'NET-11'],
    ['while it was alone between two cuts', 'net_tick_timeout', 'HAZ-15', 'PAR-12'],
  ])('a paused minority loses messages that it had confirmed %s', (_when, reason, hazard, rule) => {
    const { causes } = findCauses((script) => {
      script.at(11.9).write(cluster.nodedown, { node: 'rabbit1', peer: 'rabbit2', reason });
      pausedAndWiped(script, true, script.last);
    });
    expect(causes).toMatchObject([{ hazard, rule, confirmed: 1 }]);
  });

  test('a manual restart of one side after an ignored partition loses its messages: HAZ-9', () => {
    const { causes } = findCauses((script) => {
      onRabbit1(script.at(12), 'shop-1', true).promote('q', 'rabbit2', true);
      script.at(40).endReplica('q', 'rabbit1', 'app_stopped').at(45).erase('shop-1', 'q', 'rabbit1');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-9', rule: 'CLU-11' }]);
  });

  test('an unsynchronised promotion loses messages at the promotion, not at the later erasure: HAZ-3', () => {
    const { causes, groups } = findCauses((script) => {
      onRabbit1(script.at(1), 'shop-1', true);
      script.at(10).endReplica('q', 'rabbit1', 'killed', 'vm_died');
      script.at(10.2).promote('q', 'rabbit2', false);
      script.at(30).erase('shop-1', 'q', 'rabbit1');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-3', rule: 'MIR-18' }]);
    expect(groups[0]?.timeUs).toBe(10_200_000);
  });

  test.each([
    ['shutdown', 'HAZ-5'],
    ['policy', 'HAZ-19'],
  ])('a leader that moves by %s to an unsynchronised mirror loses messages: %s', (why, hazard) => {
    const { causes } = findCauses((script) => {
      onRabbit1(script.at(1), 'shop-1', true);
      script.at(10).endReplica('q', 'rabbit1', '', 'dropped').destroy('shop-1', 'q', 'rabbit1', 'dropped');
      script.at(10.1).promote('q', 'rabbit2', false, why);
    });
    expect(causes).toMatchObject([{ hazard }]);
  });

  test.each([
    ['always', '', 'HAZ-3', 'MIR-18', 'rabbit2 became the leader of queue "q" with an unsynchronised mirror'],
    ['when-synced', 'rabbit3', 'HAZ-4', 'MIR-17', ', although rabbit3 was listed as synchronised'],
  ])(
    'a failover with ha-promote-on-failure %s and the synchronised mirrors "%s" loses messages: %s',
    (promote, listed, hazard, rule, says) => {
      const { causes, groups } = findCauses((script) => {
        onRabbit1(script.at(1), 'shop-1', true);
        script.at(9).endReplica('q', 'rabbit1', 'killed', 'vm_died');
        script.at(10).promote('q', 'rabbit2', false, 'failure', { promote, listed });
        script.at(30).erase('shop-1', 'q', 'rabbit1');
      });
      expect(causes).toMatchObject([{ hazard, rule }]);
      expect(describeReason(groups[0]!.cause)).toContain(says);
    },
  );

  test('a node that wakes up after its peers gave it up loses messages: HAZ-64', () => {
    const { causes } = findCauses((script) => {
      onRabbit1(script.at(1), 'shop-1', true).at(5);
      script.write(cluster.outageBegan, { node: 'rabbit1', kind: 'frozen' });
      const lost = { node: 'rabbit1', peer: 'rabbit2', reason: 'connection_closed', because: script.last };
      script.at(20).write(cluster.nodedown, lost);
      script.endReplica('q', 'rabbit1', '', 'outdated', script.last);
      script.destroy('shop-1', 'q', 'rabbit1', 'mirror_ended', 'MIR-22');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-64', rule: 'NET-21' }]);
  });

  test.each([
    ['shutdown', 'MIR-21', 'A replica of mirrored queue "q" went down'],
    ['vm_died', 'MIR-20', 'A replica of mirrored queue "q" went down'],
  ])('a publish is refused while no mirror can lead after %s: HAZ-48, %s', (why, rule, says) => {
    const { causes, groups } = findCauses((script) => {
      script.write(cluster.mirrorAdded, { queue: 'q', node: 'rabbit2', by: 'rabbit2', leader: 'rabbit1' });
      script.at(5).endReplica('q', 'rabbit1', 'killed', why);
      const because = script.last;
      script.at(6).publish('shop-1', 'q', 'rabbit2');
      script.at(20).write(messages.nacked, { workload: 'shop', message: 'shop-1', node: 'rabbit2', because });
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-48', rule, confirmed: 0 }]);
    expect(describeReason(groups[0]!.cause)).toContain(says);
  });

  test('a publish is refused because its transient queue ended with the node: HAZ-25', () => {
    const { causes } = findCauses((script) => {
      script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: false });
      script.at(6).publish('shop-1', 'q', 'rabbit2').endReplica('q', 'rabbit1', 'killed', 'vm_died');
      const because = script.last;
      script.write(messages.nacked, { workload: 'shop', message: 'shop-1', node: 'rabbit2', because });
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-25', rule: 'MIR-30' }]);
  });

  test('a leader dies while a synchronisation has emptied its mirror: HAZ-6', () => {
    const { causes } = findCauses((script) => {
      onRabbit1(script.at(1), 'shop-1', true).store('shop-1', 'q', 'rabbit2', 'mirror', 'gm');
      script.at(5).write(cluster.syncStarted, { queue: 'q', node: 'rabbit1', messages: 1 });
      script.destroy('shop-1', 'q', 'rabbit2', 'purged_for_sync', 'MIR-28', 'mirror');
      script.at(5.1).endReplica('q', 'rabbit1', 'killed', 'vm_died');
      script.at(5.3).promote('q', 'rabbit2', false, 'failure', { emptied: true });
      script.at(30).erase('shop-1', 'q', 'rabbit1');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-6', rule: 'MIR-29' }]);
  });

  test.each([
    ['BRK-21', 'HAZ-2', true],
    ['BRK-23', 'HAZ-22', false],
    ['BRK-15', 'HAZ-25', true],
    ['BRK-16', 'HAZ-24', true],
    ['BRK-52', 'HAZ-29', true],
    ['CLU-6', 'HAZ-17', true],
  ])('a message whose end cites %s is lost: %s', (cited, hazard, confirmed) => {
    const { causes } = findCauses((script) => {
      onRabbit1(script.at(1), 'shop-1', confirmed).at(2).destroy('shop-1', 'q', 'rabbit1', 'gone', cited);
    });
    expect(causes).toMatchObject([{ hazard, outcome: 'lost' }]);
  });

  test('a message is lost on its way to a consumer with automatic acknowledgement: HAZ-20', () => {
    const { causes } = findCauses((script) => {
      onRabbit1(script.at(1), 'shop-1', true)
        .take('shop-1', 'q', 'rabbit1', true)
        .finish('shop-1', 'q', 'rabbit1');
      script.write(messages.deliveryLost, { message: 'shop-1', queue: 'q', node: 'rabbit1', rule: 'MIR-42' });
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-20', rule: 'MIR-42' }]);
  });

  test('a message is removed by the acknowledgement of another message: HAZ-65', () => {
    const { causes } = findCauses((script) => {
      onRabbit1(script.at(1), 'shop-1', true).take('shop-1', 'q', 'rabbit1').finish('shop-1', 'q', 'rabbit1');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-65', rule: 'MIR-39' }]);
  });

  test('a lost connection loses publishes: HAZ-23 if the broker had read them, else HAZ-21; later publishes are stuck', () => {
    const { causes } = findCauses((script) => {
      for (const n of [1, 2, 3]) {
        const fields = { workload: 'shop', message: `shop-${n}`, attempt: 1, node: 'rabbit1' };
        script.at(n).write(messages.published, fields);
        if (n === 1)
          script.write(messages.publishDropped, { message: 'shop-1', node: 'rabbit1', rule: 'BRK-37' });
        if (n === 2) {
          script.write(cluster.connectionLost, {
            workload: 'shop',
            node: 'rabbit1',
            code: 0,
            text: 'reset',
            client: 'shop',
          });
        }
      }
    });
    expect(causes.map(({ hazard, outcome, first }) => [hazard, outcome, first])).toEqual([
      ['HAZ-23', 'lost', 'shop-1'],
      ['HAZ-21', 'lost', 'shop-2'],
      ['HAZ-45', 'stuck', 'shop-3'],
    ]);
  });

  test('a message with several copies is lost by the end of the last copy, not by a copy that never arrived: HAZ-27', () => {
    const { causes } = findCauses((script) => {
      script
        .at(1)
        .publish('shop-1', 'q')
        .publish('shop-1', 'r', 'rabbit1', 2)
        .store('shop-1', 'r', 'rabbit1');
      const died = { message: 'shop-1', queue: 'r', node: 'rabbit1', how: 'dead_lettered', rule: 'BRK-40' };
      script.confirm('shop-1').write(messages.copyEnded, died);
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-27', rule: 'BRK-40', messages: 1, confirmed: 1 }]);
  });

  test('a loss without a matching hazard is unexplained, and cites the record that ended the message', () => {
    const { causes, groups } = findCauses((script) => {
      onRabbit1(script.at(1), 'shop-1', true).at(2).destroy('shop-1', 'q', 'rabbit1', 'mystery', 'OVR-2');
    });
    expect(causes).toMatchObject([{ hazard: 'unexplained', rule: 'OVR-2', messages: 1 }]);
    expect(describeReason(groups[0]!.cause)).toContain('no known hazard');
  });
});

describe('a message that still exists', () => {
  test('a message on a forgotten node is lost at the time of forget_cluster_node: HAZ-18', () => {
    const script = new Script();
    const ledger = new Ledger(script.journal, { workloads });
    onRabbit1(script.at(1), 'shop-1', true);
    script.at(20).write(cluster.memberForgotten, { node: 'rabbit1', by: 'rabbit2', rule: 'CLU-20' });
    script.at(30).write(cluster.queueRecovered, { queue: 'q', node: 'rabbit2', messages: 0 });
    const queue = {
      type: 'classic',
      state: 'running',
      master: 'rabbit2',
      mirrors: [],
      synchronised_mirrors: [],
      messages_ready: 0,
      messages_unacknowledged: 0,
    } as const;
    const observation = {
      timeUs: null,
      nodes: {},
      members: {},
      running: {},
      queues: { q: queue },
      seenBy: {},
      clients: {},
    };
    const { causes, groups } = ledger.close({ endUs: 90_000_000, observation });
    expect(causes).toMatchObject([{ hazard: 'HAZ-18', rule: 'CLU-20', outcome: 'lost' }]);
    expect(groups[0]?.timeUs).toBe(20_000_000);
  });

  test('a minority publishes to replicas unreachable: HAZ-14', () => {
    const { causes } = findCauses((script) => {
      script.at(1).publish('shop-1', 'q');
      script.at(2).write(cluster.outageBegan, { node: 'rabbit1', kind: 'paused' });
      const lost = { workload: 'shop', node: 'rabbit1', code: 320, text: '', client: 'shop' };
      script.write(cluster.connectionLost, { ...lost, because: script.last });
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-14', rule: 'PAR-11' }]);
  });

  test('a confirmed message on its way to a deleted queue is lost by HAZ-29, even if its connection is lost later', () => {
    const { causes } = findCauses((script) => {
      script.at(1).publish('shop-1', 'q').confirm('shop-1');
      script.at(2).write(cluster.queueDeleted, { queue: 'q', node: 'rabbit1', why: 'deleted' });
      const lost = { workload: 'shop', node: 'rabbit1', code: 0, text: '', client: 'shop' };
      script.at(50).write(cluster.connectionLost, lost);
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-29', rule: 'BRK-52', messages: 1, confirmed: 1 }]);
  });

  test('a message is stuck if no node knows its queue and no client deleted it', () => {
    const script = new Script();
    const ledger = new Ledger(script.journal, { workloads });
    onRabbit1(script.at(1), 'shop-1', true);
    const observation = {
      timeUs: null,
      nodes: {},
      members: {},
      running: {},
      queues: {},
      seenBy: {},
      clients: {},
    };
    const { causes, messages } = ledger.close({ endUs: 90_000_000, observation });
    expect(messages).toMatchObject({ unreachable: 1, confirmed_lost: 1 });
    // No record has taken its node down, so no hazard is claimed.
    expect(causes).toMatchObject([{ hazard: '', outcome: 'stuck' }]);
  });
});
