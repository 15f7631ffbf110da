/** Draws fan-outs in which one queue is unavailable or full, while the others stay healthy. */
import { SetupDice } from '../planted/dice.ts';

const QUEUES = ['invoices', 'parcels', 'emails', 'audit', 'stock'];
const REPLICATED = { type: 'quorum' };
const SINGLE_MEMBER = { type: 'quorum', arguments: { 'x-quorum-initial-group-size': 1 } };
const LIMIT = { 'x-max-length': 5, 'x-overflow': 'reject-publish' };

export interface DrawnFanOut {
  readonly scenario: object;
  readonly culprit: string;
  readonly healthy: readonly string[];
}

/** Only the culprit depends on mq3. All clients use the other nodes. */
export function drawFanOut(seed: number): DrawnFanOut {
  const dice = new SetupDice(`fan-out/${seed}`);
  const names = QUEUES.slice(0, dice.between(2, QUEUES.length));
  const culprit = dice.pick(names);
  const fault = dice.pick(['full', 'full', 'kill', 'freeze', 'power_off', 'partition']);
  const weakness =
    fault === 'full'
      ? { ...dice.pick([{}, REPLICATED]), arguments: LIMIT }
      : dice.pick([{}, {}, SINGLE_MEMBER]);
  const step =
    fault === 'full' ? { crash: `${culprit}-worker` } : { [fault]: fault === 'partition' ? ['mq3'] : 'mq3' };
  const pickNode = (): string => dice.pick(['mq1', 'mq2']);
  const traffic = { via: pickNode(), rate: `${dice.between(2, 4)}/s`, stop: '45s', confirms: true };
  const output = { exchange: 'events', confirms: true };
  const senders = dice.pick([
    [{ name: 'shop', publish: { ...traffic, ...output } }],
    [{ name: 'shop', publish: { ...traffic, ...output, republish_unconfirmed: true } }],
    [
      { name: 'shop', publish: { ...traffic, routing_key: 'intake' } },
      {
        name: 'router',
        service: { via: pickNode(), queue: 'intake', prefetch: 5, processing_time: '200ms', publish: output },
      },
    ],
  ]);
  const scenario = {
    name: `fan-out-${seed}`,
    rabbitmq: dice.pick(['3.10', '3.13', '4.2']),
    nodes: ['mq1', 'mq2', 'mq3'],
    net_ticktime: '8s',
    exchanges: [{ name: 'events', type: 'fanout' }],
    queues: [...names, 'intake'].map((name) =>
      name === culprit
        ? { name, declare_on: 'mq3', ...weakness }
        : { name, declare_on: pickNode(), ...dice.pick([{}, REPLICATED]) },
    ),
    bindings: names.map((destination) => ({ source: 'events', destination })),
    workloads: [
      ...senders,
      ...names.map((queue) => ({
        name: `${queue}-worker`,
        consume: { via: pickNode(), queue, prefetch: 10 },
      })),
    ],
    chaos: [{ at: dice.seconds(4, 9), ...step, for: dice.seconds(20, 30) }],
  };
  return { scenario, culprit, healthy: names.filter((name) => name !== culprit) };
}
