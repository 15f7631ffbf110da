/** Draws small setups with round numbers, as people write them, and plants at most one mistake in each. */
import { SetupDice } from '../planted/dice.ts';

const SHAPES = ['service', 'proxy', 'partition', 'stream', 'two faults'] as const;
const MISTAKES = ['auto_ack', 'no_confirms', 'no_resend', 'no_dedupe', 'none'] as const;
const FIRST_US = 6_000_000;
const SECOND_US = 18_000_000;

export interface InstantsCase {
  readonly name: string;
  readonly shape: (typeof SHAPES)[number];
  readonly mistake: (typeof MISTAKES)[number];
  readonly intervalUs: number;
  /** The scenario in which its fault, or each of its two, comes so much later. */
  readonly write: (firstUs?: number, secondUs?: number) => string;
}

export function drawInstantsCase(seed: number, index: number): InstantsCase {
  const dice = new SetupDice(`instants ${seed} ${index}`);
  const pick = <Value>(...values: readonly Value[]): Value => dice.pick(values);
  const name = `instants-${seed}-${index}`;
  const shape = SHAPES[index % SHAPES.length]!;
  const mistake = pick(...MISTAKES.filter((each) => shape !== 'stream' || each !== 'auto_ack'), 'no_dedupe');
  const rate = pick(1, 2, 5);
  const work = `processing_time: ${pick(...[2, 20, 50, 100, 400].filter((ms) => ms * rate <= 800))}ms`;
  // In a chain, the mistake is in the service or at the end.
  const isInService =
    shape === 'service' && mistake !== 'no_resend' && mistake !== 'no_dedupe' && pick(true, false);
  const via = (first: number): string =>
    `via: ${shape === 'proxy' ? 'lb' : `[${[0, 1, 2].map((nth) => `mq${((first + nth) % 3) + 1}`).join(', ')}]`}, heartbeat: 2s`;
  const writeIntake = (isAuto: boolean): string => (isAuto ? 'ack: auto' : 'prefetch: 10');
  const confirms = mistake === 'no_confirms' && !isInService ? '' : ', confirms: true';
  const resend = confirms === '' || mistake === 'no_resend' ? '' : ', republish_unconfirmed: true';
  const dedupe = mistake === 'no_dedupe' ? '' : ', dedupe: shared';
  const offset = shape === 'stream' ? ', arguments: { x-stream-offset: first }, track_offset: true' : '';
  const output = `{ routing_key: done${mistake === 'no_confirms' && isInService ? '' : ', confirms: true'} }`;
  const workloads = [
    `{ name: shop, publish: { routing_key: jobs, ${via(0)}, rate: ${rate}/s, stop: ${shape === 'two faults' ? 32 : 20}s${confirms}${resend} } }`,
    ...(shape === 'service'
      ? [
          `{ name: stage, service: { queue: jobs, ${via(1)}, processing_time: 10ms, ${writeIntake(mistake === 'auto_ack' && isInService)}, publish: ${output} } }`,
        ]
      : []),
    `{ name: worker, consume: { queue: ${shape === 'service' ? 'done' : 'jobs'}, ${via(pick(0, 1))}, ${work}, ${writeIntake(mistake === 'auto_ack' && !isInService)}${dedupe}${offset} } }`,
  ];
  const node = (): string => pick('mq1', 'mq1', 'mq2', 'mq2', 'mq3');
  const drawFault = (): string =>
    pick(
      `kill: ${node()}, for: 4s`,
      `kill: ${node()}, for: 4s`,
      `power_off: ${node()}, for: 8s`,
      `rolling_restart: ${node()}, downtime: 4s`,
      `kill_client: ${shape === 'service' ? pick('stage', 'worker') : 'worker'}`,
      `reset_client: ${pick('shop', 'worker')}`,
    );
  const ofShape = {
    proxy: pick('kill: lb, for: 2s', drawFault()),
    partition: `partition: [${node()}], for: ${pick(2, 10)}s`,
    service: pick(drawFault(), drawFault(), 'rolling_restart: [mq1, mq2, mq3], downtime: 1s, pause: 4s'),
  };
  const first = shape in ofShape ? ofShape[shape as keyof typeof ofShape] : drawFault();
  const second = shape === 'two faults' ? drawFault() : null;
  const queues = [
    `{ name: jobs, type: ${shape === 'stream' ? 'stream' : 'quorum'}, declare_on: mq1 }`,
    ...(shape === 'service' ? [`{ name: done, type: quorum, declare_on: ${node()} }`] : []),
  ];
  const write = (firstUs = 0, secondUs = 0): string =>
    [
      `name: ${name}`,
      'rabbitmq: "4.3"',
      'nodes: [mq1, mq2, mq3]',
      'net_ticktime: 4s',
      ...(shape === 'proxy' ? ['proxies: [{ name: lb }]'] : []),
      `queues: [${queues.join(', ')}]`,
      'workloads:',
      ...workloads.map((each) => `  - ${each}`),
      'chaos:',
      `  - { at: ${FIRST_US + firstUs}us, ${first} }`,
      ...(second === null ? [] : [`  - { at: ${SECOND_US + secondUs}us, ${second} }`]),
      `expect: { guarantee: ${mistake === 'no_dedupe' ? 'exactly_once' : 'at_least_once'} }`,
      '',
    ].join('\n');
  return { name, shape, mistake, intervalUs: 1_000_000 / rate, write };
}
