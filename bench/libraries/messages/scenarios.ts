/** The scenario of each cell. */
import { loadText } from '../../../sim/scenario/load.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { findHandlerMs, type LibraryCell } from './drivers.ts';
import {
  CONSUMER_START_MS,
  LATER_MESSAGES,
  type LibrarySituation,
  listNodes,
  QUEUE,
  type SituationAction,
  TURN_MS,
} from './situations.ts';

const NODE = 'rabbit1';
const RATE = `${1_000 / TURN_MS}/s`;

/** The step of `chaos` for each action. An action without a row ends the one before it, or is done by a client. */
const CHAOS_STEPS: Readonly<Partial<Record<SituationAction, object>>> = {
  'close-connections': { rabbitmqctl: 'close_all_connections test' },
  'suspend-listeners': { rabbitmqctl: 'suspend_listeners' },
  'resume-listeners': { rabbitmqctl: 'resume_listeners' },
  'stop-app': { rabbitmqctl: 'stop_app' },
  'start-app': { rabbitmqctl: 'start_app' },
  'raise-alarm': { fill_memory: NODE },
  kill: { kill: NODE },
  start: { start: NODE },
  'delete-queue': { amqp: { 'queue.delete': { queue: QUEUE } } },
  'declare-queue': { amqp: { 'queue.declare': { queue: QUEUE, durable: true } } },
  cut: { cut_clients: NODE },
  reset: { reset_client: 'driver' },
};

/** A scenario without clients or faults, from which the real cluster is started. */
export function buildClusterScenario(situation: LibrarySituation): Scenario {
  return loadWritten(situation, { queues: [{ name: QUEUE }], settle: '1s' });
}

export function buildCellScenario(cell: LibraryCell): Scenario {
  const { situation } = cell;
  const { quorum } = situation;
  return loadWritten(situation, {
    queues: [{ name: QUEUE, ...(quorum && { type: 'quorum', declare_on: quorum.leader }) }],
    policies: describeLimit(situation),
    workloads: listWorkloads(cell),
    chaos: listChaosSteps(situation),
    settle: `${situation.lengthS}s`,
  });
}

/** The policy that limits the queue, if there is one. */
export function describeLimit(situation: LibrarySituation): readonly object[] {
  if (situation.role === 'consume' || situation.maxLength === undefined) return [];
  const definition = { 'max-length': situation.maxLength, overflow: 'reject-publish' };
  return [{ name: 'limit', pattern: `^${QUEUE}$`, definition }];
}

function loadWritten(situation: LibrarySituation, rest: object): Scenario {
  const written = { name: situation.name, rabbitmq: '4.2', nodes: listNodes(situation), ...rest };
  return loadText(`${situation.name}.yaml`, JSON.stringify(written))[0]!;
}

function listChaosSteps({ steps }: LibrarySituation): readonly object[] {
  return steps.flatMap(([atMs, action], index) => {
    const step = CHAOS_STEPS[action];
    if (step === undefined) return [];
    const lasts = action === 'raise-alarm' || action === 'cut';
    return [{ at: `${atMs}ms`, ...step, ...(lasts && { for: `${steps[index + 1]![0] - atMs}ms` }) }];
  });
}

/** The workloads of a cell: the driver, and default clients that do what the recorder does on a real cluster. */
function listWorkloads({ situation, driver, keys }: LibraryCell): readonly object[] {
  const { messages, quorum, lengthS, steps } = situation;
  const own = { ...keys, via: quorum?.client ?? NODE };
  if (situation.role === 'publish')
    return [
      {
        name: 'driver',
        publish: { ...own, routing_key: QUEUE, rate: RATE, stop: `${messages * TURN_MS}ms` },
      },
      { name: 'reader', consume: { queue: QUEUE, start: `${lengthS}s` } },
    ];
  const recorder = { routing_key: QUEUE, confirms: true };
  const times = { start: `${CONSUMER_START_MS}ms`, processing_time: `${findHandlerMs(situation, driver)}ms` };
  const later = steps
    .filter(([, action]) => action === 'publish-more')
    .map(([atMs]) => ({
      name: 'later',
      publish: { ...recorder, messages: LATER_MESSAGES, rate: RATE, start: `${atMs}ms` },
    }));
  return [
    { name: 'backlog', publish: { ...recorder, messages } },
    { name: 'driver', consume: { ...own, ...times, queue: QUEUE } },
    ...later,
  ];
}
