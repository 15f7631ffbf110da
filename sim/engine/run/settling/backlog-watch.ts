/** Samples the messages that queues and clients hold, to tell a backlog that is moving from one that is stuck. */
import type { Journal } from '../../../kernel/journal.ts';
import { longestTaskBegan } from '../../../world/records/announcements.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../../scenario/queries/queue-settings.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { computeLongestWorkUs, isOriginator } from '../../../scenario/workload-roles.ts';
import type { Client } from '../../../clients/client.ts';
import { BEYOND_TICKTIME_US } from '../../../rabbitmq/queues/quorum/fifo-client.ts';
import { queueDown } from '../../../world/records/cluster.ts';
import { delivered, nacked } from '../../../world/records/messages.ts';
import type { Observation, ObservedQueue } from '../../../world/records/observation.ts';
import type { PendingChange } from '../../../world/records/pending-change.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { BacklogHolder } from '../backlog-holders.ts';
import { findLeaders } from '../backlogs.ts';
import type { World } from '../world.ts';
import { findConsumerTimeoutUs, findDeadLetterResendUs, findLongestStepUs, findTtlUs } from './timeouts.ts';
import { SECOND_US } from '../../../time.ts';

/** A backlog that has not moved for this long, beyond the timers of its clients, is stuck. */
const STUCK_AFTER_US = 15 * SECOND_US;
/** A handler module that works for longer imitates a hang. The run then ends with its message still pending. */
const AWAITED_TASK_MAX_US = 6 * 3_600 * SECOND_US;

/** A pending change, with the time up to which it is worth waiting for. */
export interface AwaitedChange extends PendingChange {
  readonly untilUs: number;
  /** True for a backlog that has shrunk since the last sample. */
  readonly hasShrunk?: boolean;
}

interface HeldBacklog extends PendingChange {
  readonly key: string;
  readonly messages: number;
  /** False if nobody takes these messages, so that only a timeout can move them. */
  readonly isServed: boolean;
  readonly timeoutUs: number;
}

export class BacklogWatch {
  private readonly trends = new Map<string, { messages: number; movedUs: number }>();
  /** Reading a stream removes nothing, so its backlog is what each consumer has not read yet. */
  private readonly reads = new Map<string, Map<number, number>>();
  /** By publisher: the furthest message that the broker has nacked. Republishing hides this progress from a count. */
  private readonly nacks = new Map<string, { sequence: number; timeUs: number }>();
  private readonly consumed: ReadonlySet<string>;
  private stepUs: number;
  /** The longest time that a handler takes for a message. That of a handler module only shows during the run. */
  longestWorkUs: number;
  private readonly endless: readonly { readonly count: number; readonly ratePerSecond: number | null }[];
  private settings: ScenarioQueueSettings | undefined;
  private sampledUs = 0;
  /** When any backlog last shrank. Its messages may have gone to a delay queue, whose TTL then began. */
  private shrunkUs = 0;
  /** A leader that steps down answers none of its callers. Until they time out, their channels do nothing (QQ-10). */
  private callsTimeOutUs = 0;

  constructor(
    private readonly scenario: Scenario,
    private readonly world: World,
    private readonly clients: readonly Client[],
    journal: Journal,
  ) {
    for (const { vhost, name, arguments: table } of scenario.topology.queues)
      if (table['x-queue-type'] === 'stream') this.reads.set(formatDisplayName(vhost, name), new Map());
    if (this.reads.size > 0) this.countReads(journal);
    journal.on(queueDown, ({ timeUs, why }) => {
      if (journal.text(why) === 'follower')
        this.callsTimeOutUs = timeUs + scenario.netTicktimeUs + BEYOND_TICKTIME_US;
    });
    const { workloads } = scenario;
    this.consumed = new Set(workloads.flatMap(getWorkloadQueues));
    this.stepUs = workloads.reduce((most, each) => Math.max(most, findLongestStepUs(each)), 0);
    this.longestWorkUs = workloads.reduce((most, each) => Math.max(most, computeLongestWorkUs(each)), 0);
    journal.on(longestTaskBegan, ({ durationUs }) => {
      this.stepUs = Math.max(this.stepUs, 2 * durationUs);
      this.longestWorkUs = Math.max(this.longestWorkUs, Math.min(durationUs, AWAITED_TASK_MAX_US));
    });
    this.endless = workloads
      .filter(isOriginator)
      .filter((each) => each.stopUs === null && each.messages === null);
    if (!this.hasEndlessTraffic) this.watchNacks(journal);
  }

  /** The messages that endless publishers keep in flight. Up to this many do not count as a backlog. */
  private countInFlight(): number {
    const workS = this.longestWorkUs / SECOND_US;
    return this.endless.reduce(
      (sum, { count, ratePerSecond }) => sum + count * (1 + (ratePerSecond ?? 0) * (1 + workS)),
      0,
    );
  }

  get hasEndlessTraffic(): boolean {
    return this.endless.length > 0;
  }

  /** Takes a sample. `changedUs` is the time of the latest change or retry, after which anything may move. */
  sample(observation: Observation, nowUs: number, changedUs: number): readonly AwaitedChange[] {
    // Under steady traffic only a new low counts as progress, because a backlog then rises and falls for ever.
    const mayRise = !this.hasEndlessTraffic || changedUs > this.sampledUs;
    const inFlight = this.countInFlight();
    this.sampledUs = nowUs;
    return [...this.listQueues(observation, inFlight), ...this.listClients()].flatMap(
      (holding): readonly AwaitedChange[] => {
        const { key, kind, subject, messages, isServed, timeoutUs } = holding;
        const trend = this.trends.get(key) ?? { messages, movedUs: 0 };
        this.trends.set(key, trend);
        const hasShrunk = messages < trend.messages - inFlight;
        if (hasShrunk) this.shrunkUs = trend.movedUs = nowUs;
        // An empty queue or client that gets messages, as from a delay queue, restarts its timer: they are not stuck
        // yet.
        if (isServed && !this.hasEndlessTraffic && trend.messages === 0 && messages > 0)
          trend.movedUs = nowUs;
        if (hasShrunk || (mayRise && messages > trend.messages)) trend.messages = messages;
        if (messages <= inFlight) return [];
        const nack = kind === 'client_backlog' ? this.nacks.get(subject) : undefined;
        const movedUs = Math.max(trend.movedUs, changedUs, nack?.timeUs ?? -Infinity);
        const untilUs = (isServed ? movedUs : trend.movedUs || -Infinity) + STUCK_AFTER_US + this.stepUs;
        if (untilUs > nowUs) return [{ kind, subject, untilUs, hasShrunk }];
        const unblockedUs = this.callsTimeOutUs + STUCK_AFTER_US;
        if (isServed && unblockedUs > nowUs) return [{ kind: 'timeout', subject, untilUs: unblockedUs }];
        return timeoutUs === 0
          ? []
          : [
              {
                kind: 'timeout',
                subject,
                untilUs: Math.max(movedUs, this.shrunkUs) + timeoutUs + STUCK_AFTER_US,
              },
            ];
      },
    );
  }

  private listClients(): readonly HeldBacklog[] {
    return this.clients.map(({ name, messagesHeld: messages }) => ({
      kind: 'client_backlog',
      key: `client ${name}`,
      subject: name,
      messages,
      isServed: true,
      timeoutUs: 0,
    }));
  }

  /** Lists the backlog of each queue. In a split-brain, each leader has its own. */
  private listQueues({ seenBy }: Observation, inFlight: number): readonly HeldBacklog[] {
    const holdings = new Map<string, HeldBacklog>();
    let leaders: ReturnType<typeof findLeaders> | undefined;
    for (const queues of Object.values(seenBy))
      for (const [name, queue] of Object.entries(queues)) {
        const key = `queue ${name} ${queue.type === 'classic' ? queue.master : ''}`;
        const messages = this.countBacklog(name, queue);
        if (messages <= (holdings.get(key)?.messages ?? -Infinity)) continue;
        const isBacklog = messages > inFlight;
        const leader = isBacklog ? (leaders ??= findLeaders(this.world)).get(name)?.[0] : undefined;
        const timeoutUs = isBacklog ? this.findTimeoutUs(name, queue, leader) : 0;
        const isServed = this.consumed.has(name) || queue.messages_unacknowledged > 0;
        holdings.set(key, { kind: 'backlog', key, subject: name, messages, isServed, timeoutUs });
      }
    return [...holdings.values()];
  }

  private countBacklog(name: string, queue: ObservedQueue): number {
    if (queue.type !== 'stream') {
      const held = queue.type === 'quorum' ? (queue.messages_delayed ?? 0) + (queue.messages_dlx ?? 0) : 0;
      return queue.messages_ready + queue.messages_unacknowledged + held;
    }
    const reads = [...(this.reads.get(name)?.values() ?? [])];
    return reads.length === 0 ? 0 : queue.messages_ready - Math.min(...reads);
  }

  private watchNacks(journal: Journal): void {
    journal.on(nacked, ({ timeUs, publisher, sequence }) => {
      const name = journal.text(publisher);
      if (sequence > (this.nacks.get(name)?.sequence ?? -1)) this.nacks.set(name, { sequence, timeUs });
    });
  }

  private countReads(journal: Journal): void {
    journal.on(delivered, ({ workload, queue }) => {
      const reads = this.reads.get(journal.text(queue));
      reads?.set(workload, (reads.get(workload) ?? 0) + 1);
    });
  }

  /** Finds the longest timeout that can move the messages. It asks the leader, since clients can declare queues too. */
  private findTimeoutUs(name: string, queue: ObservedQueue, leader: BacklogHolder | undefined): number {
    const { scenario } = this;
    const settings = (this.settings ??= new ScenarioQueueSettings(scenario));
    return Math.max(
      queue.messages_ready > 0 && leader ? findTtlUs(scenario, leader.limits) : 0,
      'messages_delayed' in queue ? (leader?.limits.delayedRetry?.maxUs ?? 0) : 0,
      'messages_dlx' in queue ? findDeadLetterResendUs(scenario) : 0,
      queue.messages_unacknowledged > 0 ? findConsumerTimeoutUs(scenario, settings, name) : 0,
    );
  }
}
