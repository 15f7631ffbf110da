/** Draws incidents in which one careless setting meets a fault, so that messages are lost, unconfirmed or stuck. */
import { stringify } from 'yaml';
import { SetupDice } from '../planted/dice.ts';

interface CarelessSetup {
  readonly queue: 'classic' | 'mirrored' | 'quorum';
  readonly chaos: readonly object[];
  readonly publish?: object;
  readonly consume?: object;
  readonly policy?: object;
  readonly strategy?: string;
}

const NODES = ['mq1', 'mq2', 'mq3'];
const CONSUMER_AWAY = { at: '5s', restart_client: 'worker', downtime: '70s' };

function listSetups(dice: SetupDice): Readonly<Record<string, CarelessSetup>> {
  const queue = dice.pick(['mirrored', 'quorum'] as const);
  const timing = { at: dice.seconds(15, 25), for: dice.seconds(30, 45) };
  const isolation = { ...timing, partition: ['mq1'] };
  const powerLoss = { ...timing, power_off: 'mq1' };
  return {
    'no-confirms': {
      queue,
      publish: { confirms: false, republish_unconfirmed: false },
      chaos: [dice.pick<object>([isolation, powerLoss])],
    },
    'no-republishing': {
      queue,
      publish: { republish_unconfirmed: false },
      chaos: [dice.pick<object>([isolation, powerLoss])],
    },
    'automatic-acks': {
      queue,
      consume: { ack: 'auto', prefetch: undefined, processing_time: '700ms' },
      chaos: [{ ...timing, ...dice.pick<object>([{ crash: 'worker' }, { power_off: 'mq2' }]) }],
    },
    transient: {
      queue: 'classic',
      publish: { persistent: false },
      chaos: [CONSUMER_AWAY, { at: timing.at, restart: 'mq1', downtime: dice.seconds(5, 20) }],
    },
    'manual-sync': {
      queue: 'mirrored',
      policy: { 'ha-sync-mode': 'manual' },
      chaos: [
        CONSUMER_AWAY,
        { at: timing.at, rolling_restart: ['mq2', 'mq3'] },
        { at: '65s', kill: 'mq1', for: '15s' },
      ],
    },
    'both-sides-serve': {
      queue: 'mirrored',
      strategy: dice.pick(['ignore', 'autoheal']),
      chaos: [isolation],
    },
  };
}

export function drawCarelessIncident(
  seed: number,
  index: number,
): { readonly name: string; readonly text: string } {
  const dice = new SetupDice(`cures/${seed}/${index}`);
  const setups = Object.entries(listSetups(dice));
  const [kind, { queue, chaos, publish, consume, policy, strategy = 'pause_minority' }] =
    setups[index % setups.length]!;
  const name = `${seed}-${index}-${kind}`;
  const scenario = {
    name,
    rabbitmq: dice.pick(queue === 'mirrored' ? ['3.10', '3.13'] : ['3.13', '4.1']),
    nodes: NODES,
    net_ticktime: dice.pick(['10s', '20s']),
    cluster_partition_handling: strategy,
    queues: [{ name: 'jobs', declare_on: 'mq1', ...(queue === 'quorum' && { type: queue }) }],
    ...(queue === 'mirrored' && {
      policies: [
        {
          name: 'ha',
          pattern: '^jobs$',
          definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic', ...policy },
        },
      ],
    }),
    workloads: [
      {
        name: 'source',
        publish: {
          routing_key: 'jobs',
          via: NODES,
          rate: `${dice.between(2, 4)}/s`,
          stop: '90s',
          confirms: true,
          republish_unconfirmed: true,
          ...publish,
        },
      },
      {
        name: 'worker',
        consume: {
          queue: 'jobs',
          via: ['mq2', 'mq3', 'mq1'],
          prefetch: dice.between(5, 20),
          processing_time: '100ms',
          ...consume,
        },
      },
    ],
    chaos,
  };
  return { name, text: stringify(scenario, { aliasDuplicateObjects: false }) };
}
