/**
 * Decides whether a run has become quiet: nothing is under way that could still change its outcome. A lasting state,
 * such as a node that nobody starts or a partition that nothing heals, is quiet. Looking does not change the run.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { Network } from '../../../world/network/network.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import {
  findLastTurnUs,
  SETTLE_CAP_US,
  MISSED_HEARTBEATS_MAX,
  RETRANSMISSION_US_MAX,
} from '../../../scenario/queries/planned-size.ts';
import type { Client } from '../../../clients/client.ts';
import * as records from '../../../world/records/cluster.ts';
import type { Observation } from '../../../world/records/observation.ts';
import { podState } from '../../../world/records/pods.ts';
import { waitBegan, waitEnded } from '../../../world/records/reasons.ts';
import type { PendingWork } from '../../../world/records/pending-change.ts';
import { findLeaders } from '../backlogs.ts';
import { observe } from '../observe.ts';
import type { World } from '../world.ts';
import { listBacklogLimits } from './backlog-limits.ts';
import { type AwaitedChange, BacklogWatch } from './backlog-watch.ts';
import { RetryWatch } from './retry-watch.ts';
import { SyncWatch } from './sync-watch.ts';
import { SECOND_US } from '../../../time.ts';
import { findLongTaskUs } from './timeouts.ts';
import { PacedClient } from '../../../clients/paced-client.ts';
import { clusterChanges } from '../../../world/records/cluster-changes.ts';

/** The time between two looks. It is also how long the cluster must go without a change. */
export const LOOK_INTERVAL_US = 5 * SECOND_US;
/** A paused node pings its peers every second, and an attempt to connect gives up after 7 s. */
const RESUME_US = 20 * SECOND_US;
/** The winner and the losers of autoheal each wait a minute for the other (PAR-23, PAR-24). */
const AUTOHEAL_US = 65 * SECOND_US;
/** A Raft leader repeats an ignored snapshot at its first tick after two minutes. A failed transfer ends sooner. */
const MEMBER_WAIT_US = 130 * SECOND_US;
/** A rolling update that has waited this long for one pod is stuck. Kubernetes gives a Deployment as long. */
const ROLLOUT_PROGRESS_US = 600 * SECOND_US;

const CLUSTER_CHANGES: ReadonlySet<AwaitedChange['kind']> = new Set([
  'cluster',
  'silence',
  'boot',
  'pause',
  'autoheal',
  'rollout',
]);

export class QuietWatch {
  /** When a synchronisation was last seen to make progress. */
  synchronisingUs = 0;
  private readonly syncs: SyncWatch;
  private readonly backlogs: BacklogWatch;
  private readonly retries: RetryWatch;
  private changedUs = 0;
  private autohealedUs = -Infinity;
  /** When a rolling update deleted each pod whose replacement is not ready yet. */
  private readonly rolledUs = new Map<string, number>();
  /** Nodes that autoheal has begun to restart. */
  private readonly losers = new Set<string>();
  /** The hosts that hear nothing from a peer, by the record of their wait. */
  private readonly silences = new Map<RecordNumber, string>();
  /** When each wait of a quorum queue's member began, by its record. */
  private readonly memberWaits = new Map<RecordNumber, number>();
  /** The time within which a silent connection is either given up or works again. */
  private readonly detectionUs: number;

  /** `originUs` is the simulation's time at time 0 of the scenario, from which all other times count. */
  constructor(
    private readonly scenario: Scenario,
    private readonly world: World,
    private readonly clients: readonly Client[],
    network: Network,
    private readonly originUs: number,
  ) {
    const { journal } = network.simulation;
    this.syncs = new SyncWatch(journal, network);
    this.backlogs = new BacklogWatch(scenario, world, clients, journal);
    this.retries = new RetryWatch(scenario.workloads, world, journal);
    this.detectionUs = scenario.workloads.reduce(
      (most, { heartbeatUs }) => Math.max(most, MISSED_HEARTBEATS_MAX * heartbeatUs),
      Math.max(RETRANSMISSION_US_MAX, 2 * scenario.netTicktimeUs),
    );
    for (const type of clusterChanges) journal.on(type, ({ timeUs }) => void (this.changedUs = timeUs));
    journal.on(records.autohealWinner, ({ timeUs }) => void (this.autohealedUs = timeUs));
    journal.on(records.nodeRestarting, ({ node }) => void this.losers.add(journal.text(node)));
    journal.on(records.nodeState, ({ node, state }) => {
      if (['running', 'down'].includes(journal.text(state))) this.losers.delete(journal.text(node));
    });
    journal.on(podState, ({ timeUs, node, state, why }) => {
      if (journal.text(why) === 'rolling update') this.rolledUs.set(journal.text(node), timeUs);
      else if (journal.text(state) === 'ready') this.rolledUs.delete(journal.text(node));
    });
    journal.on(waitBegan, ({ number, timeUs, kind, subject }) => {
      if (['transfer', 'snapshot'].includes(journal.text(kind))) this.memberWaits.set(number, timeUs);
      if (journal.text(kind) === 'silence') this.silences.set(number, journal.text(subject));
    });
    journal.on(waitEnded, ({ timeUs, explains }) => {
      if (this.silences.delete(explains) || this.memberWaits.delete(explains)) this.changedUs = timeUs;
    });
  }

  get hasEndlessTraffic(): boolean {
    return this.backlogs.hasEndlessTraffic;
  }

  /** The time that long tasks add to the cap on settling. */
  get longTaskUs(): number {
    return this.hasEndlessTraffic ? 0 : findLongTaskUs(this.scenario, this.backlogs.longestWorkUs);
  }

  /** When a message last used up one of a limited number of attempts; 0 if such retries never cease. */
  get countedRetryUs(): number {
    return this.backlogs.hasEndlessTraffic ? 0 : this.retries.countedUs;
  }

  /** What is still under way. `busyUntilUs` is the end of the last step. Call every `LOOK_INTERVAL_US`. */
  look(nowUs: number, busyUntilUs: number): readonly AwaitedChange[] {
    const { workloads } = this.scenario;
    const changedUs = workloads.reduce(
      (latest, { startUs }) => (startUs <= nowUs ? Math.max(latest, startUs) : latest),
      Math.max(this.changedUs, busyUntilUs),
    );
    const observation = observe(this.world, {}, nowUs);
    const syncs = this.syncs.listProgressing(observation, LOOK_INTERVAL_US);
    // One that keeps starting over must not keep the run going for ever.
    if (syncs.some(({ fromUs }) => fromUs < busyUntilUs + SETTLE_CAP_US)) this.synchronisingUs = nowUs;
    const retriedUs = this.backlogs.hasEndlessTraffic ? 0 : this.retries.retriedUs;
    const awaited: readonly AwaitedChange[] = [
      ...workloads.map((workload) => awaitWorkload(workload, nowUs)),
      ...this.listLateArrivals(nowUs),
      ...this.listNodes(observation, nowUs, changedUs),
      ...[...this.rolledUs].map(
        ([subject, timeUs]) => ({ kind: 'rollout', subject, untilUs: timeUs + ROLLOUT_PROGRESS_US }) as const,
      ),
      ...this.listSilences(observation, changedUs),
      ...[...this.memberWaits.values()].map(
        (timeUs) => ({ kind: 'cluster', subject: '', untilUs: timeUs + MEMBER_WAIT_US }) as const,
      ),
      ...this.clients
        .filter((client) => client.mayReconnectAfter(this.originUs + changedUs))
        .map(({ name }) => ({ kind: 'reconnect', subject: name, untilUs: nowUs + 1 }) as const),
      ...Object.values(observation.seenBy)
        .flatMap((queues) => Object.entries(queues).filter(([, { state }]) => state === 'syncing'))
        .map(([name]) => ({ kind: 'synchronisation', subject: name, untilUs: nowUs + 1 }) as const),
      ...syncs.map(({ queue }) => ({ kind: 'synchronisation', subject: queue, untilUs: nowUs + 1 }) as const),
      ...this.backlogs.sample(observation, nowUs, Math.max(changedUs, retriedUs, this.synchronisingUs)),
      ...this.listDelays(nowUs, changedUs),
      { kind: 'cluster', subject: '', untilUs: changedUs + LOOK_INTERVAL_US },
    ];
    return awaited.filter(({ untilUs }) => untilUs > nowUs);
  }

  /** True if no node is starting, or about to notice something. Messages may still be under way. */
  isClusterQuiet(nowUs: number, busyUntilUs: number): boolean {
    return !this.look(nowUs, busyUntilUs).some(({ kind }) => CLUSTER_CHANGES.has(kind));
  }

  /** `awaited` is the result of the last look. */
  describeWork(awaited: readonly AwaitedChange[], nowUs: number): PendingWork {
    const retrying = this.retries.listRetryingQueues();
    // A dead letter that no queue accepts never gets its next attempt.
    const isHeldUp =
      retrying.length > 0 &&
      Object.values(observe(this.world, {}, nowUs).queues).some((queue) => 'messages_dlx' in queue);
    const delaying = [...findLeaders(this.world)].filter(([, leaders]) =>
      leaders.some(({ limits }) => limits.messageTtlUs !== null && limits.deadLetter !== null),
    );
    return {
      retryingQueues: new Set(isHeldUp ? [] : retrying),
      delayQueues: new Set(delaying.map(([name]) => name)),
      limits: listBacklogLimits(this.scenario, this.world),
      isMoving: awaited.some(
        ({ kind }) => kind === 'backlog' || kind === 'client_backlog' || kind === 'timeout',
      ),
      hasEndlessTraffic: this.backlogs.hasEndlessTraffic,
    };
  }

  /** With random arrivals, a fixed number of messages can take longer than its rate implies. */
  private listLateArrivals(nowUs: number): readonly AwaitedChange[] {
    return this.clients
      .filter((client) => client instanceof PacedClient)
      .filter(({ spec, turns }) => spec.arrivals === 'random' && spec.messages !== null && turns.hasMore)
      .map(({ name }) => ({ kind: 'publishing', subject: name, untilUs: nowUs + 1 }));
  }

  private listNodes({ nodes }: Observation, nowUs: number, changedUs: number): readonly AwaitedChange[] {
    return Object.entries(nodes).flatMap(([subject, { state, partitions }]): readonly AwaitedChange[] => {
      if (this.losers.has(subject))
        return [{ kind: 'autoheal', subject, untilUs: changedUs + 2 * AUTOHEAL_US }];
      if (state === 'booting') return [{ kind: 'boot', subject, untilUs: nowUs + 1 }];
      if (state === 'paused') return [{ kind: 'pause', subject, untilUs: changedUs + RESUME_US }];
      if (partitions.length === 0) return [];
      return [{ kind: 'autoheal', subject: '', untilUs: this.autohealedUs + AUTOHEAL_US }];
    });
  }

  /**
   * When the next delayed message of each node is due. Endless traffic always has some, so then only those count that
   * were published until the cluster had come to rest.
   */
  private listDelays(nowUs: number, changedUs: number): readonly AwaitedChange[] {
    const lastUs = this.hasEndlessTraffic ? this.originUs + changedUs + LOOK_INTERVAL_US : Infinity;
    return [...this.world.nodes].flatMap(([subject, node]) => {
      let dueUs = Infinity;
      for (const { sinceUs, delayUs } of node.listDelays())
        if (sinceUs <= lastUs) dueUs = Math.min(dueUs, sinceUs + delayUs - this.originUs);
      return dueUs === Infinity ? [] : { kind: 'delay', subject, untilUs: Math.max(dueUs, nowUs + 1) };
    });
  }

  /** A frozen node gives up nobody. */
  private listSilences({ nodes }: Observation, changedUs: number): readonly AwaitedChange[] {
    return [...this.silences.values()]
      .filter((host) => nodes[host]?.state !== 'frozen')
      .map((subject) => ({ kind: 'silence', subject, untilUs: changedUs + this.detectionUs }));
  }
}

function awaitWorkload(workload: Workload, nowUs: number): AwaitedChange {
  const { name: subject, startUs, stopUs } = workload;
  if (startUs >= nowUs) return { kind: 'start', subject, untilUs: startUs + 1 };
  return { kind: 'publishing', subject, untilUs: Math.min(findLastTurnUs(workload), stopUs ?? Infinity) };
}
