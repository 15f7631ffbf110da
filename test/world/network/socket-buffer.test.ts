// What the kernels hold between a client and a broker, and what becomes of it when the connection ends.
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../sim/inputs/load.ts';
import { deliveryLost } from '../../../sim/world/records/messages.ts';
import { simulate } from '../../simulation.ts';

function run(publisher: string, consumer: string, chaos: string) {
  const scenario = parseScenario(`
name: sockets
rabbitmq: "4.2"
nodes: [oak]
proxies: [{ name: gate }]
queues: [{ name: scans }]
workloads:
  - { name: camera, publish: { routing_key: scans, rate: 10/s, start: 1s, confirms: true, ${publisher} } }
  - { name: archive, consume: { queue: scans, ${consumer} } }
chaos: [${chaos}]
`);
  let recordedLosses = 0;
  const { result } = simulate(scenario, {
    seed: 1,
    onJournal: (journal) => journal.on(deliveryLost, () => void (recordedLosses += 1)),
  });
  return { ...result, recordedLosses };
}

describe('NET-31: a socket that nobody reads fills up', () => {
  test.each([
    { via: 'oak', fault: 'fill_memory: oak', megabytes: 1.3 },
    { via: 'oak', fault: 'freeze: oak', megabytes: 1.3 },
    { via: 'oak', fault: 'power_off: oak', megabytes: 0.2 },
    { via: 'gate', fault: 'fill_memory: oak', megabytes: 2.6 },
    { via: 'gate', fault: 'power_off: oak', megabytes: 1.5 },
  ])('a publisher writes $megabytes MB via $via after $fault', ({ via, fault, megabytes }) => {
    const { messages } = run(`via: ${via}, body: 20kB, stop: 20s`, 'via: oak', `{ at: 2s, ${fault} }`);
    expect(Math.abs((messages.published - messages.confirmed) * 0.02 - megabytes)).toBeLessThan(0.1);
  });

  test.each(['oak', 'gate'])(
    'a publisher via %s sends the rest in order when the node reads again',
    (via) => {
      const { messages } = run(
        `via: ${via}, body: 100kB, messages: 100`,
        'via: oak',
        '{ at: 2s, fill_memory: oak, for: 20s }',
      );
      expect(messages).toMatchObject({ confirmed: 100, delivered: 100, delivered_out_of_order: 0 });
    },
  );

  test.each(['oak', 'gate'])('a consumer via %s gets everything in order after its thaw', (via) => {
    const { messages } = run(
      'via: oak, body: 100kB, messages: 400',
      `via: ${via}, ack: auto`,
      '{ at: 2s, freeze_client: archive, for: 45s }',
    );
    expect(messages).toMatchObject({ delivered: 400, confirmed_lost: 0, delivered_out_of_order: 0 });
  });

  test('a proxy adds only its buffers to what a frozen consumer loses', () => {
    const chaos = '{ at: 2s, freeze_client: archive, for: 61s }, { at: 62s, kill_client: archive }';
    const countLost = (via: string): number =>
      run('via: oak, body: 50kB, stop: 60s', `via: ${via}, ack: auto`, chaos).messages.confirmed_lost;
    // 4 MiB, rounded to the queue's credit.
    expect(countLost('gate') - countLost('oak')).toBe(100);
  });
});

describe('NET-33: the broker discards unsent data when it closes a socket', () => {
  const FREEZE = '{ at: 2s, freeze_client: archive, for: 30s }';

  test.each([
    { body: '20kB', ack: 'auto', via: 'oak', lost: 34 },
    { body: '1kB', ack: 'auto', via: 'oak', lost: 0 },
    { body: '20kB', ack: 'manual', via: 'oak', lost: 0 },
    { body: '20kB', ack: 'auto', via: 'gate', lost: 0 },
  ])(
    'a frozen consumer via $via with ack: $ack loses $lost of 40 messages of $body',
    ({ body, ack, via, lost }) => {
      const { messages, causes } = run(
        `via: oak, body: ${body}, messages: 50`,
        `via: ${via}, ack: ${ack}, heartbeat: 5s`,
        FREEZE,
      );
      expect(messages.confirmed_lost).toBe(lost);
      expect(causes.some(({ hazard }) => hazard === 'HAZ-20')).toBe(lost > 0);
    },
  );
});

describe('MIR-42: each auto-acked delivery that a proxy loses has a record', () => {
  const FROZEN = '{ at: 2s, freeze_client: archive, for: 25s }';

  test.each([
    ['the client dies', '60s', `${FROZEN}, { at: 20s, kill_client: archive }`],
    ['the proxy loses power', '60s', `${FROZEN}, { at: 20s, power_off: gate, for: 1s }`],
    ['the frozen proxy dies', '60s', '{ at: 2s, freeze: gate }, { at: 20s, kill: gate, for: 1s }'],
    ['the broker gives up first', '2s', '{ at: 2s, freeze: gate }, { at: 20s, kill: gate, for: 1s }'],
    ['the proxy outlives the node', '60s', `${FROZEN}, { at: 20s, kill: oak, for: 1s }`],
  ])('%s', (name, heartbeat, chaos) => {
    const { messages, recordedLosses } = run(
      'via: oak, body: 50kB, stop: 15s',
      `via: gate, ack: auto, heartbeat: ${heartbeat}`,
      chaos,
    );
    // These had reached the client's own receive buffer.
    const arrived = name === 'the client dies' ? 4 : 0;
    expect(recordedLosses).toBeGreaterThan(0);
    expect(recordedLosses + arrived).toBe(messages.confirmed_lost);
  });
});

test('CLI-12: a publisher that connects on demand also does so to republish', () => {
  const { messages } = run(
    'via: oak, client: spring-boot, settings: { publisher-confirm-type: correlated }, republish_unconfirmed: true, stop: 3s',
    'via: oak',
    '{ at: 2s, fill_memory: oak, for: 3s }, { at: 4s, kill: oak, for: 10s }',
  );
  expect(messages).toMatchObject({ published: 20, confirmed: 20 });
});
