/**
 * Experiments whose outage is known beforehand. Without a fault, nobody waits. If the only path stops while work is
 * pending, its consumer waits for about as long, and at that time, whatever its prefetch.
 */
import { toLaneWait } from '../../sim/analysis/result/waits.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { parseScenario } from '../../sim/inputs/load.ts';

interface OutageSetup {
  /** Keys of the scenario, of its publisher and of its consumer. */
  readonly scenario?: object;
  readonly publish?: object;
  readonly consume?: { readonly via?: string; readonly [key: string]: unknown };
  readonly count?: number;
  readonly services?: readonly object[];
  readonly steps?: readonly object[];
  readonly isRpc?: true;
  /** For so many seconds after the fault, nothing may be pending, or a handler may still be at work. */
  readonly slackS?: number;
}

const BACK_TO_WORK = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'work' };
const DELAY_QUEUE = { name: 'delay', arguments: { ...BACK_TO_WORK, 'x-message-ttl': 9_000 } };
const DELAYED_RETRY = { 'x-delayed-retry-type': 'all', 'x-delayed-retry-min': 3_000 };
const SITES = {
  nodes: { near: { cluster: 'one' }, far: { cluster: 'two' } },
  queues: [DELAY_QUEUE, { name: 'work', cluster: ['one', 'two'] }],
};
const SHOVEL = {
  ...SITES,
  parameters: [
    {
      component: 'shovel',
      name: 'link',
      value: { 'src-uri': 'amqp://', 'src-queue': 'work', 'dest-uri': 'amqp://far', 'dest-queue': 'work' },
    },
  ],
};
const FEDERATION = {
  ...SITES,
  parameters: [
    { component: 'federation-upstream', name: 'one', cluster: 'two', value: { uri: 'amqp://near' } },
  ],
  policies: [
    {
      name: 'link',
      cluster: 'two',
      pattern: '^work$',
      'apply-to': 'queues',
      definition: { 'federation-upstream': 'one' },
    },
  ],
};

function retry(mode: string): OutageSetup {
  return { consume: { fail_first: 1, retry: { mode, delay: '2s', attempts: 5 } }, slackS: 2 };
}

function changeTtl(ttlMs: number): OutageSetup {
  return {
    scenario: {
      queues: [{ name: 'work' }, { name: 'delay', arguments: BACK_TO_WORK }],
      policies: [{ name: 'ttl', pattern: '^delay$', definition: { 'message-ttl': 5_000 } }],
    },
    publish: { routing_key: 'delay' },
    steps: [{ at: '3500ms', rabbitmqctl: `set_policy ttl ^delay$ '{"message-ttl": ${ttlMs}}'` }],
  };
}

const SETUPS: Readonly<Record<string, OutageSetup>> = {
  classic: {},
  quorum: { scenario: { queues: [{ name: 'work', type: 'quorum' }] } },
  stream: {
    scenario: { queues: [{ name: 'work', type: 'stream' }] },
    consume: { track_offset: true, arguments: { 'x-stream-offset': 'first' } },
    count: 2,
  },
  chain: {
    // After a kill, a classic queue would deliver finished inputs again, and the next stage would wait for those too.
    scenario: { queues: [{ name: 'work' }, { name: 'input', type: 'quorum' }] },
    publish: { routing_key: 'input' },
    services: [
      {
        name: 'stage',
        service: {
          queue: 'input',
          prefetch: 5,
          processing_time: '2s',
          publish: { routing_key: 'work', confirms: true },
        },
      },
    ],
    slackS: 4,
  },
  delay: { publish: { routing_key: 'delay' } },
  'raised-ttl': changeTtl(11_000),
  // Any lower, and messages would expire behind older ones, which does make them wait.
  'lowered-ttl': changeTtl(4_200),
  transaction: { publish: { confirms: false, transaction: 8 }, slackS: 7 },
  shovel: { scenario: SHOVEL, consume: { via: 'far' } },
  'delay-and-shovel': { scenario: SHOVEL, publish: { routing_key: 'delay' }, consume: { via: 'far' } },
  federation: { scenario: FEDERATION, consume: { via: 'far' } },
  rpc: { isRpc: true },
  poller: { consume: { poll: '6s' }, slackS: 6 },
  batch: { consume: { prefetch: 50, batch: { size: 5, timeout: '8s' }, processing_time: '2s' }, slackS: 2 },
  'retry-in-process': retry('in_process'),
  'retry-in-queue': retry('delay_queue'),
  'retry-countdown': { ...retry('countdown'), consume: { ...retry('countdown').consume, prefetch: 100 } },
  'retry-in-broker': {
    scenario: {
      rabbitmq: '4.3',
      queues: [{ name: 'work', type: 'quorum', arguments: DELAYED_RETRY }],
    },
    consume: { fail_first: 1, requeue: true },
    slackS: 3,
  },
  competitors: { count: 3, consume: { processing_time: '2s' }, slackS: 2 },
  'single-active': {
    scenario: { queues: [{ name: 'work', arguments: { 'x-single-active-consumer': true } }] },
    count: 2,
    consume: { processing_time: '2s' },
    slackS: 2,
  },
  mqtt: {
    publish: { protocol: 'mqtt', topic: 'work', routing_key: undefined, confirms: undefined, start: '1s' },
    consume: { protocol: 'mqtt', topic: 'work', clean_session: false, queue: undefined, prefetch: undefined },
  },
  'fast-forward': {
    scenario: { fast_forward: true },
    publish: { rate: '200/s', messages: undefined, stop: '10m' },
    consume: { processing_time: '1ms' },
  },
};

const FAULT_AT_S = 17.2;
/** A message is due each second. */
const EARLY_S = 1.5;
/** Covers a boot, a reconnection and a link's restart. */
const RECOVERY_S = 15;

export interface OutageExperiment {
  readonly name: string;
  readonly text: string;
  /** For how long the path stops; 0 without a fault. */
  readonly seconds: number;
  readonly slackS: number;
}

export function listOutageExperiments(seconds: number): readonly OutageExperiment[] {
  const traffics = { steady: { rate: '1/s', stop: `${seconds + 45}s` }, burst: { messages: 80 } };
  const all = Object.entries(SETUPS).flatMap(([name, setup]) =>
    Object.entries(traffics).flatMap(([traffic, pace]) =>
      [1, 200].flatMap((prefetch) =>
        ['none', 'crash', 'freeze_client', 'kill'].map((fault) => {
          const target = fault === 'kill' ? (setup.consume?.via ?? 'near') : 'worker';
          const steps =
            fault === 'none' ? [] : [{ at: `${FAULT_AT_S}s`, [fault]: target, for: `${seconds}s` }];
          return {
            name: `${name} ${traffic} ${prefetch} ${fault}`,
            text: writeScenario(setup, pace, prefetch, steps),
            seconds: steps.length * seconds,
            slackS: setup.slackS ?? 0,
          };
        }),
      ),
    ),
  );
  // Some setups have a prefetch or a pace of their own.
  return all.filter(({ text }, nth) => all.findIndex((each) => each.text === text) === nth);
}

function writeScenario(setup: OutageSetup, pace: object, prefetch: number, steps: readonly object[]): string {
  const consume = { queue: 'work', prefetch, processing_time: '400ms', ...setup.consume };
  const [source, worker] = setup.isRpc
    ? [{ rpc: { queue: 'work', ...pace } }, { rpc: { role: 'server', ...consume } }]
    : [{ publish: { routing_key: 'work', confirms: true, ...pace, ...setup.publish } }, { consume }];
  return JSON.stringify({
    name: 'outage',
    rabbitmq: '4.2',
    nodes: ['near'],
    queues: [DELAY_QUEUE, { name: 'work' }],
    ...setup.scenario,
    workloads: [
      { name: 'source', ...source },
      ...(setup.services ?? []),
      { name: 'worker', count: setup.count, ...worker },
    ],
    chaos: [...(setup.steps ?? []), ...steps],
  });
}

/** What is wrong with the result; null if nothing is. */
export function checkOutage({ text, seconds, slackS }: OutageExperiment): string | null {
  const { scorecard, waits, lanes } = simulate(parseScenario(text)).result;
  const { outage } = scorecard;
  const [wait] = waits
    .filter(({ awaited, clients }) => awaited === 'delivery' && clients.includes('worker'))
    .map(toLaneWait);
  const isAsLong = (length: number): boolean =>
    length >= seconds - slackS - EARLY_S && length <= seconds + slackS + RECOVERY_S;
  const isRight =
    seconds === 0
      ? outage.seconds < 1 && lanes!.traffic.every((lane) => lane.wait === null)
      : wait !== undefined &&
        outage.end === 'recovered' &&
        [outage.seconds, wait.until - wait.from].every(isAsLong) &&
        Math.abs(wait.from - FAULT_AT_S) <= slackS + EARLY_S;
  return isRight ? null : JSON.stringify({ outage, wait });
}
