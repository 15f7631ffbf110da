/** Explains an alarm or a crash that the workload caused: what filled the node, and what followed. */
import type {
  ResourceLimitMetrics,
  AlarmMetrics,
  NodeResources,
} from '../../../world/records/resource-metrics.ts';
import type { Shortage } from '../../facts/cluster/fact.ts';
import type { HazardId } from '../../../catalog/rules/hazard-id.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { RunAnswer } from '../../result/answer.ts';
import { computeLongestWorkUs, isSubscriber } from '../../../scenario/workload-roles.ts';

export interface ShortageFacts {
  readonly scenario: Pick<Scenario, 'workloads' | 'chaos'>;
  readonly shortages: readonly Shortage[];
  readonly resources: Readonly<Record<string, NodeResources>>;
}

interface ShortageExplanation {
  /** The context of the shortage. In a crash loop, it is the context of the first crash. */
  readonly context: ShortageContext;
  readonly crashes: readonly Shortage[];
  readonly cited: Pick<RunAnswer, 'hazard' | 'rule'>;
}

export function explainShortage(shortage: Shortage, facts: ShortageFacts): ShortageExplanation {
  const crashes = listCrashLoop(shortage, facts);
  const [first = shortage] = crashes;
  const context = buildContext(first, facts);
  const [hazard, rule] = citeShortage(context);
  return { context, crashes, cited: { hazard, rule } };
}

/** The crash that began a crash loop, and the boots that died of its WAL. Empty if the shortage is not a crash. */
export function listCrashLoop(shortage: Shortage, { shortages }: ShortageFacts): readonly Shortage[] {
  if (shortage.effect !== 'crash') return [];
  const nodeCrashes = shortages.filter(({ node, effect }) => node === shortage.node && effect === 'crash');
  const beginsLoop = ({ retained }: Shortage): boolean => retained !== 'wal_recovery';
  const from = nodeCrashes.findLastIndex((each) => beginsLoop(each) && each.number <= shortage.number);
  const until = nodeCrashes.findIndex((each) => beginsLoop(each) && each.number > shortage.number);
  return nodeCrashes.slice(Math.max(0, from), until === -1 ? undefined : until);
}

/** A follower is only blamed if it holds this many times what another node with a WAL ever held. */
const FOLLOWER_FACTOR = 1.5;

function buildContext(shortage: Shortage, { scenario, resources }: ShortageFacts): ShortageContext {
  const { node, resource, owner, isFollower, bytes, retained } = shortage;
  const walPeaks = Object.values(resources).flatMap(({ memory_at_peak: owners }) =>
    owners.filter(({ kind }) => kind === 'wal'),
  );
  return {
    shortage,
    limits: resources[node]!.limits,
    isLimitKnown: !scenario.chaos.some(
      ({ action }) =>
        action.verb === 'rabbitmqctl' && /^set_(?:vm_memory|disk_free)/.test(action.words[0] ?? ''),
    ),
    holders: findHolders(shortage, scenario),
    isFanoutFollower:
      resource === 'memory' &&
      owner === 'wal' &&
      isFollower &&
      retained !== 'wal_recovery' &&
      walPeaks.some((peak) => peak.bytes * FOLLOWER_FACTOR < bytes),
  };
}

/** The consumers of the queue whose settings fit the way in which its messages were held. */
function findHolders(
  { queue, retained, timeUs }: Shortage,
  { workloads }: ShortageFacts['scenario'],
): readonly string[] {
  const consumers = workloads
    .filter(isSubscriber)
    .filter(
      (each) =>
        each.ack !== 'auto' &&
        getWorkloadQueues(each).some((name) => formatDisplayName(each.vhost ?? '/', name) === queue),
    );
  const fitting = consumers.filter((each) => {
    if (retained === 'unlimited_prefetch') return each.prefetch === 0;
    const holdsOn =
      each.ack === 'never' || 'leavesUnanswered' in each || computeLongestWorkUs(each) >= timeUs;
    return retained !== 'log_pinned' || consumers.length === 1 || holdsOn;
  });
  return fitting.map(({ name }) => name);
}

function citeShortage({
  shortage,
  isFanoutFollower,
}: ShortageContext): readonly [hazard: HazardId, rule: string] {
  const { resource, effect, owner, retained } = shortage;
  if (retained === 'unlimited_prefetch') return ['HAZ-85', 'MEM-15'];
  if (retained === 'log_pinned') return ['HAZ-84', 'DSK-7'];
  if (resource === 'disk')
    return owner === 'wal'
      ? ['HAZ-87', retained === 'wal_not_full' ? 'DSK-5' : 'DSK-6']
      : ['HAZ-86', 'DSK-1'];
  if (retained === 'wal_recovery') return ['HAZ-83', 'MEM-11'];
  if (isFanoutFollower) return ['HAZ-82', 'MEM-10'];
  if (effect !== 'alarm') return ['KB-HAZ-23', 'MEM-2'];
  return retained === 'roll_over_skipped' ? ['HAZ-81', 'MEM-7'] : ['HAZ-55', 'MEM-1'];
}

export function findAlarm(
  { node, resource, timeUs }: Shortage,
  { resources }: ShortageFacts,
): AlarmMetrics | undefined {
  return resources[node]!.alarms.find(
    (alarm) => alarm.resource === resource && alarm.from === timeUs / 1_000_000,
  );
}

/** A shortage with what the scenario and the result add to its record. */
export interface ShortageContext {
  readonly shortage: Shortage;
  readonly limits: ResourceLimitMetrics;
  /** False if a command has changed the limit of the alarm, so that `limits` may be out of date. */
  readonly isLimitKnown: boolean;
  /** The consumers of the queue that hold its messages; empty if they are not known. */
  readonly holders: readonly string[];
  /** The node holds a copy of each message for each queue, while another node shares the bodies (MEM-10). */
  readonly isFanoutFollower: boolean;
}
