/** Measures the memory and disk that a backlog takes while consumers are away. */
import { alarmCleared, alarmSet } from '../../../world/records/cluster.ts';
import type { NodeResources, ResourceSeries } from '../../../world/records/resource-metrics.ts';
import { resourceExhausted } from '../../../world/records/resources.ts';
import type { OpenExperiment } from '../../../engine/run/experiment.ts';
import { defineProbe } from '../../../runner/probe.ts';
import { measureAll, type Rounds } from '../../../runner/rounds.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { advanceInSlices, measureRestingBytes, openEndlessRun } from './endless-run.ts';
import { SECOND_US } from '../../../time.ts';

/** A scenario with steady publishers whose consumers are away. */
export interface OutageScenario {
  readonly scenario: Scenario;
  readonly awayUntilUs: number;
  /** Later than `awayUntilUs` if consumers return: a quorum queue frees its segments only some time after that. */
  readonly endUs: number;
  /** The messages that reach queues, and classic queues among them, in each second. */
  readonly perSecond: number;
  readonly classicPerSecond: number;
  /** For a scenario that stands for a larger cluster; null if it has all queues and connections. */
  readonly resting: RestingMemory | null;
}

/** The memory that each node of the larger cluster needs without messages, and when the scenario's clients are up. */
interface RestingMemory {
  readonly bytes: Readonly<Record<string, number>>;
  readonly fromUs: number;
}

type OutageInput = Omit<OutageScenario, 'scenario'>;

/** The memory and disk of each node during an outage. */
export interface OutageUsage {
  readonly resources: Readonly<Record<string, NodeResources>>;
  readonly series: ResourceSeries;
  /** How far the run went. */
  readonly reachedUs: number;
  /** Why the run was cut short, as a clause; null if it has its answer. */
  readonly obstacle: string | null;
}

/** An alarm that clears by itself does so within seconds. This also covers one interval of the disk monitor. */
const LASTING_US = 25 * SECOND_US;
/** For each node. Every alarm needs exact traffic, and further ones show nothing new. */
const SHORT_ALARMS_MAX = 3;
/** The work of one run: about three seconds of CPU, plus the messages that measure the flow. */
const EVENTS_MAX = 1_500_000;
const EVENTS_PER_MESSAGE = 15;
const MEASURED_S = 10;
/** When a fast-forwarded period ends, classic queues need memory for each message of their backlog. */
const CLASSIC_MESSAGES_MAX = 2_000_000;
/** Earlier than fast-forward ends a period for an alarm. */
const LIMIT_LEAD_S = 6;
const EVENTS_PER_CHECKPOINT = 50_000;

/**
 * Runs each outage with fast-forward until it ends, an alarm stays, a node is exhausted, or the run has used up its
 * share of work.
 */
export function measureOutages(outages: readonly OutageScenario[]): Rounds<readonly OutageUsage[], unknown> {
  return measureAll(
    outageProbe,
    outages.map(({ scenario, ...input }) => ({ scenario, input })),
  );
}

const outageProbe = defineProbe<OutageInput, OutageUsage>(
  'consumer outage',
  async (scenario, outage, { checkpoint }) => {
    const run = await openEndlessRun(scenario, checkpoint, { isFastForwarded: true });
    const isOver = watch(run, outage);
    if (outage.resting !== null) addRestingMemory(run, outage.resting);
    const eventsMax = run.events + EVENTS_MAX + outage.perSecond * MEASURED_S * EVENTS_PER_MESSAGE;
    let alarms = 0;
    run.simulation.journal.on(alarmCleared, () => void (alarms += 1));
    let obstacle: string | null = null;
    for (let checkedAt = 0; obstacle === null && !isOver();) {
      await advanceInSlices(run, run.nowUs + SECOND_US, checkpoint);
      const isRepeating = alarms > SHORT_ALARMS_MAX * scenario.nodes.length && !hasAlarm(run);
      obstacle = isRepeating ? 'short alarms kept recurring' : findObstacleAhead(run, outage, eventsMax);
      if (run.events - checkedAt < EVENTS_PER_CHECKPOINT) continue;
      checkedAt = run.events;
      await checkpoint();
    }
    return {
      resources: run.resources.summarise(),
      series: run.resources.series()!,
      reachedUs: run.nowUs,
      obstacle,
    };
  },
);

/** Charges each node for the queues and connections that the run does not have. */
function addRestingMemory(run: OpenExperiment, { fromUs, bytes }: RestingMemory): void {
  run.advance(fromUs);
  const ownBytes = measureRestingBytes(run);
  for (const [name, { resources }] of run.world.nodes)
    resources.usage.memory.line({ kind: 'runtime' }).set(bytes[name]! - ownBytes[name]!);
}

/** Returns a function that says whether the run has its answer. */
function watch(run: OpenExperiment, { awayUntilUs, endUs }: OutageInput): () => boolean {
  const { journal } = run.simulation;
  const nodes = [...run.world.nodes.values()];
  const alarmsSinceUs = new Map<string, number>();
  for (const [node, { alarms }] of Object.entries(run.resources.summarise()))
    for (const { resource, until } of alarms) if (until === null) alarmsSinceUs.set(`${node} ${resource}`, 0);
  const toKey = (node: number, resource: number): string => `${journal.text(node)} ${journal.text(resource)}`;
  journal.on(alarmSet, ({ node, resource }) => alarmsSinceUs.set(toKey(node, resource), run.nowUs));
  journal.on(alarmCleared, ({ node, resource }) => alarmsSinceUs.delete(toKey(node, resource)));
  let isExhausted = false;
  journal.on(resourceExhausted, () => {
    isExhausted = true;
  });
  const segmentBytes = (): number =>
    nodes
      .flatMap(({ resources }) => resources.owners('disk'))
      .reduce((sum, { kind, bytes }) => sum + (kind === 'segments' ? bytes : 0), 0);
  let bytesAtReturn: number | undefined;
  return () => {
    if (isExhausted) return true;
    if (alarmsSinceUs.size > 0) return run.nowUs - Math.min(...alarmsSinceUs.values()) >= LASTING_US;
    if (run.nowUs < awayUntilUs) return false;
    bytesAtReturn ??= segmentBytes();
    return run.nowUs >= endUs || bytesAtReturn === 0 || segmentBytes() < bytesAtReturn;
  };
}

function hasAlarm({ resources }: OpenExperiment): boolean {
  return Object.values(resources.summarise()).some(({ alarms }) =>
    alarms.some(({ until }) => until === null),
  );
}

function findObstacleAhead(run: OpenExperiment, outage: OutageInput, eventsMax: number): string | null {
  const fastForward = run.fastForward!;
  if (run.events > eventsMax) {
    const { exact, periods } = fastForward.summarise();
    const isBulk = periods.at(-1)?.until === run.nowUs / SECOND_US;
    return (isBulk ? undefined : exact[0]?.reason) ?? 'a longer run would take too long';
  }
  const isLarge = (outage.classicPerSecond * run.nowUs) / SECOND_US > CLASSIC_MESSAGES_MAX;
  if (!isLarge || fastForward.bulkUntilUs === Infinity) return null;
  const isEnding =
    fastForward.bulkUntilUs <= run.nowUs + SECOND_US ||
    [...run.world.nodes.values()].some(({ resourceGuard }) => resourceGuard.isNearLimit(LIMIT_LEAD_S));
  return isEnding ? 'the backlog of classic queues was too large to simulate message by message' : null;
}
