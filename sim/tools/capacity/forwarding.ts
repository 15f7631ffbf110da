/** Finds out where services pass their messages on, from the service graph of a short run. */
import { defineProbe } from '../../runner/probe.ts';
import { measureAll, type Rounds } from '../../runner/rounds.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import { type ConsumeWorkload, createDirectPublisher, LEAD_US, makeInstant } from './clients.ts';
import { type DelayQueue, findDelayQueues, shortenDelays } from './delay-queues.ts';
import type { Setup } from './setup.ts';
import { backsUp, buildSampleScenario, declaresTemporary, type Inflow } from './traffic.ts';

/** What one service passes on to one queue. */
export interface ForwardedFlow {
  /** The queues that the service consumes. */
  readonly from: readonly string[];
  /** Without any traffic of publishers. */
  readonly to: Inflow;
  /** The messages that arrive for each one that the service processes. */
  readonly share: number;
  readonly bodyBytes: number;
  /** The delay queues on the way. */
  readonly delays: readonly DelayQueue[];
}

export interface ForwardedTraffic {
  /** Each comes after the flows into its own service. */
  readonly flows: readonly ForwardedFlow[];
  /** The queues of outputs that nobody consumes, that lead back to their service, or that are streams or temporary. */
  readonly unfollowed: readonly string[];
}

interface OutputRoute {
  readonly queue: string;
  readonly passed: readonly DelayQueue[];
}

/** The inputs for each routing key of a service. Those from other services may not divide evenly among its keys. */
const SAMPLES_PER_KEY = 12;
/** A loop of services would never end by itself. */
const SAMPLE_US = 20 * SECOND_US;
const HANDLING = { kind: 'fixed', us: 10_000 } as const;

const graphProbe = defineProbe<null, Pick<RunResult, 'services' | 'queues'>>(
  'service graph',
  async (scenario, _, context) => {
    const { services, queues } = (await context.simulate(scenario)).result;
    return { queues, ...(services && { services }) };
  },
);

export function* measureForwarding(setup: Setup): Rounds<ForwardedTraffic, unknown> {
  if (setup.outputs.size === 0) return { flows: [], unfollowed: [] };
  const sample = planSample(setup);
  let [measured] = yield* measureAll(graphProbe, [{ scenario: sample, input: null }]);
  // A TTL may come from a policy for one type of queue, and the first run shows the types.
  const delayQueues = findDelayQueues(setup, measured!.queues);
  if (delayQueues.length > 0)
    [measured] = yield* measureAll(graphProbe, [
      { scenario: shortenDelays(sample, delayQueues), input: null },
    ]);
  const { nodes = [], queues = [] } = measured!.services ?? {};
  const targets = new Map(
    setup.consumers
      .flatMap((each) => describeQueues(each, measured!.queues))
      .map((each) => [each.queue, each]),
  );
  const follow = (queue: string, passed: readonly DelayQueue[]): readonly OutputRoute[] => {
    const delay = delayQueues.find((each) => each.queue === queue && !passed.includes(each));
    const next = queues.find(({ name }) => name === queue)?.moves_to ?? [];
    return delay === undefined || next.length === 0
      ? [{ queue, passed }]
      : next.flatMap((each) => follow(each, [...passed, delay]));
  };
  const flows: ForwardedFlow[] = [];
  const unfollowed = new Set<string>();
  for (const [nth, { name, workloads, processed }] of nodes.entries()) {
    const outputs = workloads.flatMap((workload) => setup.outputs.get(workload) ?? []);
    if (outputs.length === 0) continue;
    const bodyBytes = Math.max(...outputs.map((output) => output.bodyBytes));
    const from = queues.filter(({ subscribers }) => subscribers.includes(name)).map((queue) => queue.name);
    const edges = nodes
      .slice(nth + 1)
      .flatMap(({ sources }) => sources.filter((source) => source.name === name));
    const routes = queues
      .filter(({ publishers }) => publishers.includes(name))
      .flatMap((queue) => follow(queue.name, []));
    for (const [queue, alike] of groupBy(routes, (route) => route.queue)) {
      const delays = [...new Set(alike.flatMap(({ passed }) => passed))];
      const edge = edges.find((each) => each.queues.includes(queue));
      const to = targets.get(queue);
      if (edge === undefined || to === undefined || !backsUp(to)) unfollowed.add(queue);
      if (edge !== undefined && to !== undefined)
        flows.push({
          from,
          to,
          share: edge.due / edge.queues.length / Math.max(1, processed),
          bodyBytes,
          delays,
        });
    }
  }
  return { flows, unfollowed: [...unfollowed] };
}

/** Every service gets messages of its own, because the publishers may be thousands. */
function planSample(setup: Setup): Scenario {
  const { scenario, consumers, declarers, outputs } = setup;
  const workloads = [...consumers, ...declarers].flatMap((consumer): readonly Workload[] => {
    const plain = makeInstant(consumer, declarers.includes(consumer) ? LEAD_US - SECOND_US : SAMPLE_US);
    const publish = outputs.get(consumer.name);
    if (publish === undefined) return [plain];
    return [
      {
        ...plain,
        kind: 'service',
        processingTime: HANDLING,
        publish: { ...publish, bodyBytes: 1, mandatory: false },
      },
      ...describeQueues(consumer).map((queue) => ({
        ...createDirectPublisher(scenario, queue, 1),
        name: `filling ${queue.queue} for ${consumer.name}`,
        messages: SAMPLES_PER_KEY * publish.routingKeys.length,
      })),
    ];
  });
  return buildSampleScenario(scenario, workloads);
}

function describeQueues(consumer: ConsumeWorkload, observed: RunResult['queues'] = {}): readonly Inflow[] {
  const { vhost = DEFAULT_VHOST } = consumer;
  return getWorkloadQueues(consumer).map((name) => {
    const queue = formatDisplayName(vhost, name);
    return {
      queue,
      vhost,
      name,
      type: observed[queue]?.type ?? 'classic',
      isTemporary: declaresTemporary(consumer),
      perSecond: 0,
      bytesPerSecond: 0,
      publishers: [],
      feeds: [],
      nodes: [],
      initial: { messages: 0, bytes: 0 },
    };
  });
}

/** The messages that reach each queue: its `own`, and its share of what services have `processed` of theirs. */
export function passOn(
  flows: readonly ForwardedFlow[],
  own: ReadonlyMap<string, number>,
  countProcessed = (queue: string, arrived: ReadonlyMap<string, number>): number => arrived.get(queue) ?? 0,
): ReadonlyMap<string, number> {
  const arrived = new Map(own);
  for (const { from, to, share } of flows) {
    const inputs = from.reduce((sum, queue) => sum + countProcessed(queue, arrived), 0);
    arrived.set(to.queue, (arrived.get(to.queue) ?? 0) + share * inputs);
  }
  return arrived;
}

/** What arrives in each queue while all consumers work. An inflow that no service adds to stays the same object. */
export function addForwarded(direct: readonly Inflow[], flows: readonly ForwardedFlow[]): readonly Inflow[] {
  const inflows = new Map(direct.map((inflow) => [inflow.queue, inflow]));
  for (const { from, to, share, bodyBytes } of flows) {
    const perSecond = share * from.reduce((sum, queue) => sum + (inflows.get(queue)?.perSecond ?? 0), 0);
    const known = inflows.get(to.queue) ?? to;
    if (perSecond > 0)
      inflows.set(to.queue, {
        ...known,
        perSecond: known.perSecond + perSecond,
        bytesPerSecond: known.bytesPerSecond + perSecond * bodyBytes,
      });
  }
  return [...inflows.values()];
}
