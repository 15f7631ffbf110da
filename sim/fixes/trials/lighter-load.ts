/**
 * Lowers a scenario's traffic without hiding what a limit does. A queue that holds 8,000 messages fills in 20 s at 400
 * a second, so at 4 a second its limit has to be 80. Where a limit cannot follow, as a disk cannot, the rates stay.
 */
import { SECOND_US } from '../../time.ts';
import { endsInSetting } from '../../catalog/rules/setting-purposes.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { lowerRates, RATE_PER_SECOND_MIN, type RateChooser } from '../../runs/lower-rates.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { computeNodeSizes } from '../../scenario/predictions/node-sizes.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { describeRole, isOriginator } from '../../scenario/workload-roles.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { Change } from '../edits/change.ts';
import { listNamedQueues } from '../edits/declarations.ts';
import { listSites } from '../edits/sites.ts';

/** A limit is not lowered below this many messages. Rounding and a prefetch would then decide whether it is reached. */
const LIMIT_MESSAGES_MIN = 50;
/** A limit is out of reach if all the traffic of this time, or of four times the scenario's own, would not fill it. */
const HORIZON_S = 600;
const HORIZON_FACTOR = 4;
const LIMIT_KEYS = ['max-length', 'max-length-bytes'];

export interface LighterLoad {
  /** Empty if the traffic has to stay as it is. */
  readonly rates: readonly Change[];
  /** The share of its value that each limit keeps. */
  readonly share: number;
  /** The limits that go with these rates. `fixed` is the scenario, perhaps with a fix that has changed a limit. */
  readonly lowerLimits: (fixed: Scenario) => readonly Change[];
}

interface ReachableLimit {
  readonly key: string;
  readonly value: number;
  /** The fewest messages that fill it. */
  readonly messages: number;
  /** True if a lower value would not act alike: a backlog or slow handlers fill the queue too, or a step sets it. */
  readonly isPinned: boolean;
}

/** `choose` gives the lowest rate that the caller wants. */
export function planLighterLoad(scenario: Scenario, choose: RateChooser): LighterLoad {
  const limits = listReachableLimits(scenario);
  if (limits.length === 0) return { rates: lowerRates(scenario, choose), share: 1, lowerLimits: () => [] };
  const written = listWrittenLimits(scenario);
  // All publishers keep one share of their rates, because any of them may feed a limited queue through other services.
  const share = Math.max(
    ...scenario.workloads
      .filter(isOriginator)
      .map(({ ratePerSecond: rate, count }) =>
        rate === null ? 1 : Math.max(RATE_PER_SECOND_MIN, choose(rate, count)) / rate,
      ),
    ...limits.map(({ key, value, messages, isPinned }) =>
      isPinned || !written.some((each) => each.key === key && each.value === value)
        ? 1
        : LIMIT_MESSAGES_MIN / messages,
    ),
  );
  if (share >= 1) return { rates: [], share: 1, lowerLimits: () => [] };
  return {
    rates: lowerRates(scenario, (rate) => rate * share),
    share,
    lowerLimits: (fixed) =>
      listWrittenLimits(fixed).map(({ path, value }) => ({ path, value: Math.round(value * share) })),
  };
}

/** True if a longer fault could fill a queue to its length limit, or a node's memory or disk. */
export function hasReachableLimit(scenario: Scenario): boolean {
  return listReachableLimits(scenario).length > 0;
}

const knownLimits = new WeakMap<Scenario, readonly ReachableLimit[]>();

function listReachableLimits(scenario: Scenario): readonly ReachableLimit[] {
  return getOrInsert(knownLimits, scenario, () => {
    const { workloads, topology } = scenario;
    const originators = workloads.filter(isOriginator);
    const perSecond = originators.reduce((sum, each) => sum + (each.ratePerSecond ?? 0) * each.count, 0);
    const trafficS = Math.max(0, ...originators.map(({ stopUs }) => stopUs ?? 0)) / SECOND_US;
    const arrivals = perSecond * Math.max(HORIZON_S, HORIZON_FACTOR * trafficS);
    const bodyBytes = Math.max(1, ...workloads.map(findBodyBytes));
    const settings = new ScenarioQueueSettings(scenario);
    const backlogs = new Map(topology.queues.map(({ name, backlog }) => [name, backlog?.messages ?? 0]));
    const ofQueues = listNamedQueues(scenario).flatMap(({ vhost, name }) =>
      LIMIT_KEYS.flatMap((key) => {
        const queue = formatDisplayName(vhost, name);
        const limit = settings.smallest(queue, key);
        if (limit === null) return [];
        const backlog = backlogs.get(name) ?? 0;
        const messages = key === 'max-length' ? limit.value : limit.value / bodyBytes;
        if (messages > backlog + arrivals) return [];
        // A stream drops whole segments, whatever its limit.
        const isPinned =
          settings.getType(queue) === 'stream' ||
          backlog > 0 ||
          limit.sinceUs > 0 ||
          mayFallBehind(workloads, name, perSecond);
        return { key, value: limit.value, messages, isPinned };
      }),
    );
    const ofNodes = listStatedRooms(scenario)
      .map((value) => ({ key: 'room', value, messages: value / bodyBytes, isPinned: true }))
      .filter(({ messages }) => messages <= arrivals);
    return [...ofQueues, ...ofNodes];
  });
}

/** The bytes up to each alarm, for the sizes that the scenario gives. */
function listStatedRooms(scenario: Scenario): readonly number[] {
  return scenario.nodes.flatMap((node) => {
    const sizes = computeNodeSizes(scenario, node);
    const rooms = {
      memory: sizes.memory_watermark_bytes,
      disk: (sizes.disk_bytes ?? Infinity) - sizes.disk_free_limit_bytes,
    };
    return (['memory', 'disk'] as const).flatMap((each) => (sizes.assumed.includes(each) ? [] : rooms[each]));
  });
}

function findBodyBytes(workload: Workload): number {
  const target = 'publish' in workload ? workload.publish : workload;
  return 'bodyBytes' in target ? target.bodyBytes : 0;
}

/** True if the queue's handlers are too slow for this rate. They would keep up with a lower one. */
function mayFallBehind(workloads: readonly Workload[], queue: string, perSecond: number): boolean {
  const capacities = workloads
    .filter((each) => describeRole(each).consumes.includes(queue))
    .map((each) => {
      if ('everyUs' in each) return (each.count * SECOND_US) / each.everyUs;
      if (!('processingTime' in each)) return Infinity;
      const { count, processingTime: time, concurrency = 1 } = each;
      return (
        (count * (concurrency || Infinity) * SECOND_US) / (time.kind === 'fixed' ? time.us : time.medianUs)
      );
    });
  return capacities.length > 0 && capacities.reduce((sum, each) => sum + each) < perSecond;
}

/** Each length limit that an override can change: in a declaration, a policy or a framework's settings. */
function listWrittenLimits(scenario: Scenario) {
  return listSites(scenario, []).flatMap(({ path, setting: { standsFor = [path] }, context: { value } }) => {
    const key = LIMIT_KEYS.find((name) => standsFor.some((each) => endsInSetting(each, name)));
    return key === undefined || typeof value !== 'number' ? [] : { path, key, value };
  });
}
