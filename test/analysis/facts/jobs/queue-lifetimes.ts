/** Publish/subscribe with every lifetime of a queue under every fault, judged by what the clients sent and received. */
import { classifyGroup } from '../../../../sim/analysis/result/job-outcomes.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { RunRecording } from '../../../../bench/checker/recording.ts';
import { loadText, simulate } from '../../../simulation.ts';

const declaring = (declare: object) => (queue: string) => ({ queue, declare, bind: [{ exchange: 'news' }] });

const LIFETIMES = {
  durable: declaring({ durable: true }),
  transient: declaring({ durable: false }),
  exclusive: declaring({ exclusive: true }),
  'auto-delete': declaring({ auto_delete: true }),
  'exclusive auto-delete': declaring({ exclusive: true, auto_delete: true }),
  expiring: declaring({ durable: true, arguments: { 'x-expires': 5000 } }),
  'server-named': declaring({ exclusive: true, auto_delete: true }),
  anonymous: (queue: string) => ({ queue, client: 'spring-cloud-stream', settings: { destination: 'news' } }),
};

const at = '10500ms';
const FAULTS = {
  none: [],
  kill: [{ at, kill: 'mq1', for: '30s' }],
  power_off: [{ at, power_off: 'mq1', for: '30s' }],
  freeze: [{ at, freeze: 'mq1', for: '30s' }],
  partition: [{ at, partition: ['mq1'], for: '30s' }],
  stop_app: [
    { at, rabbitmqctl: 'stop_app', on: 'mq1' },
    { at: '40500ms', rabbitmqctl: 'start_app', on: 'mq1' },
  ],
  cut_clients: [{ at, cut_clients: 'mq1', for: '40s' }],
  kill_client: [{ at, kill_client: 'reader' }],
  restart_client: [{ at, restart_client: 'reader', downtime: '8s' }],
  freeze_client: [{ at, freeze_client: 'reader', for: '40s' }],
};

interface LifetimeCell {
  readonly release: string;
  readonly lifetime: keyof typeof LIFETIMES;
  readonly fault: keyof typeof FAULTS;
  readonly subscribers: number;
  readonly confirms: boolean;
  /** The first subscriber stops while the publisher goes on. */
  readonly leaves: boolean;
}

const LEAVE_SECONDS = 60.5;

function* listCells(): Generator<LifetimeCell> {
  for (const release of ['3.10', '3.13', '4.2'])
    for (const lifetime of Object.keys(LIFETIMES) as LifetimeCell['lifetime'][])
      for (const fault of Object.keys(FAULTS) as LifetimeCell['fault'][])
        for (const subscribers of [1, 2])
          for (const confirms of [false, true])
            for (const leaves of [false, true])
              yield { release, lifetime, fault, subscribers, confirms, leaves };
}

function nameCell({ release, lifetime, fault, subscribers, confirms, leaves }: LifetimeCell): string {
  return `${release}, ${lifetime}, ${fault}, ${subscribers} subscribed${confirms ? ', confirms' : ''}${leaves ? ', one leaves' : ''}`;
}

export const lifetimeCells = new Map([...listCells()].map((cell) => [nameCell(cell), cell]));

interface CellVariation {
  readonly top?: object;
  readonly publish?: object;
  readonly consume?: object;
}

function formatCell(cell: LifetimeCell, { top, publish, consume }: CellVariation = {}): string {
  const { release, lifetime, fault, subscribers, confirms, leaves } = cell;
  const subscribe = (name: string, own: object) => ({
    name,
    consume: { ...LIFETIMES[lifetime](name), heartbeat: '10s', ...consume, ...own },
  });
  const traffic = { exchange: 'news', via: 'mq2', start: '2s', rate: '1/s', stop: '72s', confirms };
  return JSON.stringify({
    name: 'lifetimes',
    rabbitmq: release,
    nodes: ['mq1', 'mq2', 'mq3'],
    net_ticktime: '10s',
    exchanges: [{ name: 'news', type: lifetime === 'anonymous' ? 'topic' : 'fanout' }],
    workloads: [
      { name: 'editor', publish: { ...traffic, ...publish } },
      subscribe('reader', { via: ['mq1', 'mq2', 'mq3'], ...(leaves && { stop: `${LEAVE_SECONDS}s` }) }),
      ...(subscribers === 2 ? [subscribe('other', { via: 'mq3' })] : []),
    ],
    chaos: FAULTS[fault],
    ...top,
  });
}

/** A file cannot leave the name of a queue to the server, but the simulated client can. */
function loadCell(cell: LifetimeCell, variation?: CellVariation): Scenario {
  const scenario = loadText('lifetimes.yaml', formatCell(cell, variation))[0]!;
  if (cell.lifetime !== 'server-named') return scenario;
  const workloads = scenario.workloads.map((each) =>
    each.kind === 'consume' ? { ...each, queue: '' } : each,
  );
  return { ...scenario, workloads };
}

export function runCell(cell: LifetimeCell, variation?: CellVariation): RunResult {
  return simulate(loadCell(cell, variation)).result;
}

/** The differences between the counts of a cell and its clients' histories. */
export function checkCell(cell: LifetimeCell, variation?: CellVariation): readonly string[] {
  const { run, messages, deliveries, clients, endUs } = new RunRecording(loadCell(cell, variation));
  const { work, scorecard, causes } = run.result;
  const problems: string[] = [];
  // A lasting queue is meant to collect messages while its subscriber is away, and does so unless a fault strikes.
  const isLasting = cell.lifetime === 'durable' || cell.lifetime === 'transient';
  for (const [client, { kind, stopUs }] of clients) {
    if (kind === 'publish') continue;
    const received = new Set(deliveries.flatMap((each) => (each.client === client ? each.copy.message : [])));
    const untilUs = isLasting ? Infinity : (stopUs ?? Infinity);
    const missed = messages.filter((each) => each.publishedUs < untilUs && !received.has(each)).length;
    const counted = work.groups
      .filter(({ consumers, reason }) => consumers.includes(client) && reason !== 'unsent')
      .filter((group) => ![null, 'duplicates'].includes(classifyGroup(group, run.result.messages)))
      .reduce((sum, { jobs }) => sum + jobs, 0);
    if (counted !== missed) problems.push(`${client} missed ${missed}, and ${counted} are counted`);
  }
  if (cell.fault === 'none' && work.gone > 0) problems.push(`${work.gone} are gone without a fault`);
  const unrouted = messages.filter(({ copies }) => copies.length === 0).length;
  const unroutable = Math.max(scorecard.unroutable, run.result.messages.unroutable);
  if (unroutable > unrouted) problems.push(`${unroutable} are unroutable, but ${unrouted} reached no queue`);
  if (causes.some(({ hazard }) => hazard === 'unexplained')) problems.push('a loss is unexplained');
  if (run.result.answer.chain?.links.some(({ time }) => time * 1_000_000 > endUs))
    problems.push('the teardown is blamed');
  return problems;
}
