/**
 * Promise: some hazards can only be distinguished by the history of nodes and queues. The ledger names them by that
 * history alone.
 */
import { describe, expect, test } from 'vitest';
import { NO_RECORD } from '../../../../sim/kernel/record-values.ts';
import { Ledger } from '../../../../sim/analysis/causes/ledger.ts';
import * as cluster from '../../../../sim/world/records/cluster.ts';
import * as messages from '../../../../sim/world/records/messages.ts';
import type { Observation } from '../../../../sim/world/records/observation.ts';
import { consumer, publisher, Script } from '../../script.ts';

const workloads = [publisher('shop'), consumer('warehouse')];

const buildQueue = (master: string, state: 'running' | 'down') =>
  ({
    type: 'classic',
    state,
    master,
    mirrors: [],
    synchronised_mirrors: [],
    messages_ready: 0,
    messages_unacknowledged: 0,
  }) as const;

function seen(queues: Observation['queues']): Observation {
  return {
    timeUs: null,
    nodes: {},
    members: {},
    running: {},
    queues,
    seenBy: { rabbit2: queues },
    clients: {},
  };
}

function findCauses(observation: Observation | null, write: (script: Script) => void) {
  const script = new Script();
  const ledger = new Ledger(script.journal, { workloads });
  script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
  write(script);
  return ledger.close({ endUs: 90_000_000, observation }).causes;
}

function onRabbit1(script: Script): Script {
  return script.at(1).publish('shop-1', 'q').store('shop-1', 'q', 'rabbit1').confirm('shop-1');
}

describe('an unavailable queue', () => {
  const waiting = (leaderIsAway: boolean) =>
    findCauses(seen({ q: buildQueue('rabbit1', 'down') }), (script) => {
      onRabbit1(script).store('shop-1', 'q', 'rabbit2', 'mirror', 'gm');
      script.at(20).erase('shop-1', 'q', 'rabbit2', leaderIsAway ? 'leader_away' : 'erased', 'mirror');
      script.at(30).write(cluster.nodeState, { node: 'rabbit1', state: 'frozen', why: 'freeze' });
    });

  test('messages are stuck by HAZ-7 if a mirror booted without its leader and erased the other copy', () => {
    expect(waiting(true)).toMatchObject([{ hazard: 'HAZ-7', rule: 'MIR-49', outcome: 'stuck' }]);
  });

  test('messages are stuck by HAZ-48 if the leader was there when its mirror was erased, and went down later', () => {
    expect(waiting(false)).toMatchObject([{ hazard: 'HAZ-48', outcome: 'stuck' }]);
  });
});

describe('a copy on the losing side of an autoheal', () => {
  const wiped = (queues: Observation['queues']) =>
    findCauses(seen(queues), (script) => {
      onRabbit1(script);
      script.at(30).write(cluster.nodeRestarting, { node: 'rabbit1', by: 'rabbit2' });
      script.at(31).endReplica('q', 'rabbit1', 'autoheal');
      script.at(33).erase('shop-1', 'q', 'rabbit1', queues['q'] === undefined ? 'queue_unknown' : 'erased');
    });

  test('autoheal erases the copy of a queue that the winning side knows: HAZ-8', () => {
    expect(wiped({ q: buildQueue('rabbit2', 'running') })).toMatchObject([{ hazard: 'HAZ-8' }]);
  });

  test('autoheal erases the copy of a queue that the winning side does not know: HAZ-11', () => {
    expect(wiped({})).toMatchObject([{ hazard: 'HAZ-11', rule: 'PAR-26' }]);
  });
});

test('a forced boot loses the messages of a node that was down: HAZ-16', () => {
  const causes = findCauses(seen({ q: buildQueue('rabbit2', 'running') }), (script) => {
    onRabbit1(script).at(12).write(cluster.forcedBoot, { node: 'rabbit2' });
    script.write(cluster.queueRecovered, { queue: 'q', node: 'rabbit2', forced: script.last });
  });
  expect(causes).toMatchObject([{ hazard: 'HAZ-16', rule: 'CLU-14', outcome: 'lost' }]);
});

describe('an unsynchronised promotion', () => {
  const promoted = (emptied: boolean) =>
    findCauses(null, (script) => {
      onRabbit1(script);
      script.at(6).endReplica('q', 'rabbit1', 'killed', 'vm_died');
      script.promote('q', 'rabbit2', false, 'failure', { emptied });
      script.at(9).erase('shop-1', 'q', 'rabbit1');
    });

  test('the promotion of a mirror that an unfinished synchronisation had emptied loses messages: HAZ-6', () => {
    expect(promoted(true)).toMatchObject([{ hazard: 'HAZ-6', rule: 'MIR-29' }]);
  });

  test('the promotion of an unsynchronised mirror that was not emptied loses messages: HAZ-3', () => {
    expect(promoted(false)).toMatchObject([{ hazard: 'HAZ-3' }]);
  });
});

describe('a redelivery after the end of a channel', () => {
  const repeated = (isBehind: boolean) =>
    findCauses(null, (script) => {
      onRabbit1(script).take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
      script.at(20).write(cluster.clientGivenUp, { node: 'rabbit1', rule: 'BRK-48' });
      const because = isBehind ? script.last : NO_RECORD;
      const fields = { message: 'shop-1', queue: 'q', node: 'rabbit1', rule: 'MIR-40', because };
      script.write(messages.copyRequeued, fields);
      script.take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
    });

  test('messages are repeated because their client missed its heartbeats: HAZ-38', () => {
    expect(repeated(true)).toMatchObject([{ hazard: 'HAZ-38', rule: 'BRK-48' }]);
  });

  test('messages are repeated at the moment at which another client missed its heartbeats: HAZ-30', () => {
    expect(repeated(false)).toMatchObject([{ hazard: 'HAZ-30', rule: 'MIR-40' }]);
  });
});

describe('a leader that is dropped before its unsynchronised successor takes over', () => {
  const moved = (cited: string) =>
    findCauses(null, (script) => {
      onRabbit1(script).at(10).endReplica('q', 'rabbit1', '', 'dropped');
      script.destroy('shop-1', 'q', 'rabbit1', 'dropped', cited);
      script.at(10.1).promote('q', 'rabbit2', false, 'policy');
    });

  test('a policy moves a leader to an unsynchronised mirror: HAZ-19 by MIR-25', () => {
    expect(moved('MIR-25')).toMatchObject([{ hazard: 'HAZ-19', rule: 'MIR-25' }]);
  });

  test('an operator who rebalances leaders moves one to an unsynchronised mirror: HAZ-19 by MIR-51', () => {
    expect(moved('MIR-51')).toMatchObject([{ hazard: 'HAZ-19', rule: 'MIR-51' }]);
  });
});

describe('a consumer that skips redelivered messages', () => {
  const skip = (script: Script) =>
    script
      .deliver('shop-1', 'q', 'warehouse', true)
      .ack('shop-1', 'q')
      .write(messages.skipped, { workload: 'warehouse', message: 'shop-1', queue: 'q' });

  test('a message is lost if its consumer skips the only delivery: HAZ-39', () => {
    const causes = findCauses(null, (script) => {
      skip(onRabbit1(script).take('shop-1', 'q', 'rabbit1')).finish('shop-1', 'q', 'rabbit1');
    });
    expect(causes).toMatchObject([{ hazard: 'HAZ-39', rule: 'CLI-20', outcome: 'lost', confirmed: 1 }]);
  });

  test('a message is not lost if its consumer skips the second delivery', () => {
    const causes = findCauses(null, (script) => {
      onRabbit1(script).take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
      script.write(messages.copyRequeued, {
        message: 'shop-1',
        queue: 'q',
        node: 'rabbit1',
        rule: 'MIR-40',
      });
      skip(script.take('shop-1', 'q', 'rabbit1')).finish('shop-1', 'q', 'rabbit1');
    });
    expect(causes).toEqual([]);
  });
});
