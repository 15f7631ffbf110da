/** Finds what held up publishers or consumers during a period, from the waits that they recorded. */
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import type { Workload } from '../../../scenario/model.ts';
import { computeLongestTurnUs, computeTurnUs, listClientNames } from '../../facts/messages/availability.ts';
import type { Span } from '../../facts/cluster/spans.ts';
import type { ClientWait } from '../../result/wait.ts';
import { findBinEndUs } from '../../facts/jobs/publish-clock.ts';
import type { UnsentBatch } from '../../facts/jobs/unsent.ts';
import type { JobGroup } from '../../result/work.ts';
import type { HeldPeriod } from '../waits/obstacles/obstacle.ts';
import type { WaitExplainer } from './wait-explainer.ts';
import type { Explanation, Reason } from '../evidence/explanation.ts';
import { SECOND_US } from '../../../time.ts';
import { isOriginator } from '../../../scenario/workload-roles.ts';
import type { PaceExplainer } from './pace.ts';
import { findWorkloadName } from '../../result/client-names.ts';

/** Messages that were due one after another, and were never sent. */
interface UnsentEpisode extends Span {
  messages: number;
}

export interface PublisherLeads {
  readonly episode?: UnsentEpisode | undefined;
  /** The queues to which the publishers publish. */
  readonly targets?: readonly string[];
}

export class HoldUpTracer {
  constructor(
    private readonly obstacles: WaitExplainer | null,
    private readonly workloads: readonly Workload[],
    private readonly endUs: number,
    readonly pace: PaceExplainer,
  ) {}

  /** What kept publishers from sending in the episode. */
  findUnsent(
    { publishers, queue, from, messages: unsent }: JobGroup,
    { episode, targets }: PublisherLeads,
  ): Reason | null {
    const { fromUs, untilUs } = episode ?? { fromUs: Math.round(from * SECOND_US) - 1, untilUs: this.endUs };
    return this.findHoldUp(publishers, queue, 'episode', fromUs - 1, untilUs, { unsent, targets });
  }

  /** The period in which most of the messages were due that their publishers could not send. */
  findLargestEpisode({ publishers }: JobGroup, batches: readonly UnsentBatch[]): UnsentEpisode | undefined {
    const workloads = this.workloads.filter(({ name }) => publishers.includes(name));
    const turnUs = Math.max(0, ...workloads.map(computeTurnUs));
    const longestTurnUs = Math.max(0, ...workloads.map(computeLongestTurnUs));
    const episodes: UnsentEpisode[] = [];
    for (const { timeUs, messages: count } of batches.toSorted((a, b) => a.timeUs - b.timeUs)) {
      // Without a rate, a message has no turn: it stays due until the run ends.
      const dueUntilUs = turnUs === 0 ? Infinity : timeUs + count * turnUs;
      const untilUs = Math.min(this.endUs, Math.max(findBinEndUs(timeUs), dueUntilUs));
      const last = episodes.at(-1);
      if (last === undefined || timeUs > last.untilUs + longestTurnUs)
        episodes.push({ fromUs: timeUs, untilUs, messages: count });
      else Object.assign(last, { untilUs: Math.max(last.untilUs, untilUs), messages: last.messages + count });
    }
    return episodes.toSorted((a, b) => b.messages - a.messages)[0];
  }

  findWait({ clients: [client = ''], fromUs, untilUs }: ClientWait, target: string | null): Reason | null {
    const workload = this.workloads.find(({ name }) => name === client || name === findWorkloadName(client));
    if (workload === undefined) return null;
    const queue = target ?? getWorkloadQueues(workload)[0] ?? '';
    return this.findHoldUp([workload.name], queue, target === null ? 'delivery' : 'confirm', fromUs, untilUs);
  }

  /** The end of the chain behind a backlog that took long to drain. */
  findLag(queue: string): Explanation {
    const consumers = this.workloads
      .filter((each) => getWorkloadQueues(each).includes(queue))
      .map(({ name }) => name);
    const subject = { reason: 'draining', queue, consumers, from: 0 } as const;
    return this.findHoldUp(consumers, queue, 'relief', 0, this.endUs) ?? this.pace.explain(subject);
  }

  /** What held up a message during this period. `wasBusy` is true if the consumers worked through most of it. */
  findDelay(
    consumers: readonly string[],
    queue: string,
    { fromUs, untilUs }: Span,
    wasBusy: boolean,
  ): Explanation | null {
    if (wasBusy) return this.pace.explain({ reason: 'draining', queue, consumers, from: fromUs / SECOND_US });
    return (
      this.findHoldUp(consumers, queue, 'relief', fromUs, untilUs) ??
      this.findHoldUp(consumers, queue, 'delivery', fromUs, untilUs)
    );
  }

  /** Finds what kept a publisher from sending a late message. Null unless it was held up when the message was due. */
  findHeldPublisher(client: string, queue: string, period: Span): Explanation | null {
    const workloads = this.workloads.filter(
      (each) => isOriginator(each) && listClientNames(each).includes(client),
    );
    if (workloads.length === 0 || this.obstacles === null) return null;
    const held = {
      ...period,
      workloads,
      queue,
      wants: 'publish',
      isLasting: false,
      isCutShort: true,
    } as const;
    return this.obstacles.divide(held)[0]?.reason ? this.obstacles.explain(held) : null;
  }

  findHeldDelivery(queue: string, period: Span): Explanation | null {
    const held = { ...period, workloads: [], queue, wants: 'delivery', isLasting: false } as const;
    return this.obstacles?.explainHeldDelivery(held) ?? null;
  }

  findHoldUp(
    names: readonly string[],
    queue: string,
    wants: HeldPeriod['wants'],
    fromUs: number,
    untilUs: number,
    { unsent = 0, targets = [] }: Pick<HeldPeriod, 'unsent' | 'targets'> = {},
  ): Reason | null {
    const workloads = this.workloads.filter(({ name }) => names.includes(name));
    const period = { workloads, queue, wants, fromUs, untilUs, isLasting: false, unsent, targets };
    return this.obstacles?.explain(period) ?? null;
  }
}
