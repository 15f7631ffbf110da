/** Draws setups whose traffic ends before, during or after their fault. About a third end out of service. */
import { SetupDice } from '../planted/dice.ts';

const QUEUES = {
  quorum: 'type: quorum',
  classic: 'type: classic',
  transient: 'durable: false',
  stream: 'type: stream',
} as const;

export interface EndingsCase {
  readonly name: string;
  /** The consumers that have to get the messages. */
  readonly subscribers: readonly string[];
  /** The scenario whose traffic goes on for so many more seconds. */
  readonly write: (moreSeconds?: number) => string;
}

export function drawEndingsCase(seed: number, index: number): EndingsCase {
  const dice = new SetupDice(`endings ${seed} ${index}`);
  const pick = <Value>(...values: readonly Value[]): Value => dice.pick(values);
  const sometimes = (share: number, text: string): string => (dice.chance(share) ? text : '');
  const name = `endings-${seed}-${index}`;
  const version = pick('3.13', '4.2');
  const type = pick('quorum', 'quorum', 'quorum', 'classic', 'transient', 'stream');
  const shape = pick('plain', 'plain', 'fan-out', 'service');
  const hasProxy = dice.chance(0.25);
  const node = (): string => pick('mq1', 'mq2', 'mq3');
  const client = (): string =>
    [
      `via: ${hasProxy ? 'lb' : pick('[mq1, mq2, mq3]', '[mq2, mq3, mq1]', '[mq3, mq1, mq2]', node())}`,
      `heartbeat: ${pick(5, 30, 60)}s`,
      sometimes(0.2, 'reconnect: never') || sometimes(0.3, `reconnect: ${pick(5, 20, 45)}s`),
    ]
      .filter(Boolean)
      .join(', ');
  const stopSeconds = pick(6, 12, 20, 40);
  const safety = pick(
    ', confirms: true',
    ', confirms: true, republish_unconfirmed: true',
    ', mandatory: true',
    '',
  );
  const publisher = `exchange: events, ${client()}, rate: 0.5/s${safety}`;
  const declare =
    type === 'transient'
      ? `, declare: { durable: false }${sometimes(0.5, ', bind: [{ exchange: events }]')}`
      : '';
  const intake = `queue: jobs, ${client()}, prefetch: 10${declare}`;
  const consumers = [
    shape === 'service'
      ? `{ name: stage, service: { ${intake}, publish: { routing_key: more, confirms: true } } }`
      : `{ name: worker, consume: { ${intake} } }`,
    ...(shape === 'plain' ? [] : [`{ name: mailer, consume: { queue: more, ${client()}, prefetch: 10 } }`]),
  ];
  const length = (): string => sometimes(0.55, `, for: ${pick(3, 20, 90)}s`);
  const fault = pick(
    `kill: ${node()}${length()}`,
    `kill: ${node()}${length()}`,
    `power_off: ${node()}${length()}`,
    `kill: [mq1, ${pick('mq2', 'mq3')}]${length()}`,
    `partition: [${node()}], for: ${pick(5, 40, 100)}s`,
    `fill_disk: ${node()}${length()}`,
    'rolling_restart: [mq1, mq2, mq3]',
    `reset_client: ${pick('shop', shape === 'service' ? 'stage' : 'worker')}`,
  );
  const write = (moreSeconds = 0): string =>
    [
      `name: ${name}`,
      `rabbitmq: "${version}"`,
      'nodes: [mq1, mq2, mq3]',
      'net_ticktime: 20s',
      ...(version === '3.13' ? ['cluster_partition_handling: pause_minority'] : []),
      ...(hasProxy ? ['proxies: [{ name: lb }]'] : []),
      'exchanges: [{ name: events, type: fanout }]',
      `queues: [{ name: jobs, ${QUEUES[type]}, declare_on: mq1 }${shape === 'plain' ? '' : ', { name: more, type: quorum }'}]`,
      `bindings: [{ source: events, destination: jobs }${shape === 'fan-out' ? ', { source: events, destination: more }' : ''}]`,
      'workloads:',
      `  - { name: shop, publish: { ${publisher}, stop: ${stopSeconds + moreSeconds}s } }`,
      ...consumers.map((each) => `  - ${each}`),
      `chaos: [{ at: 10.5s, ${fault} }]`,
      // Only the end decides.
      'expect: { lost: any, unconfirmed: any, dropped: any, unroutable: any, accept: idle_fault }',
      '',
    ].join('\n');
  const subscribers = { plain: ['worker'], 'fan-out': ['worker', 'mailer'], service: ['mailer'] }[shape];
  return { name, subscribers, write };
}
