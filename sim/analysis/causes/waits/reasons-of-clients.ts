/** Reasons why queues do not serve at the end of a run, and what the history knows about clients that wait. */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { deadLetterKept, nacked } from '../../../world/records/messages.ts';
import type { Observation } from '../../../world/records/observation.ts';
import { findStarvingCause, findWaitingCause } from '../messages/causes-stuck.ts';
import { explainHeldLetters } from './obstacles/held-letters.ts';
import type { Obstacles } from './obstacles/obstacles.ts';
import { isLock } from '../../facts/cluster/replies.ts';
import type { DecisionMoment, OutageFact } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import { measureOverlapUs, type Span } from '../../facts/cluster/spans.ts';
import { compareByLength } from '../../facts/messages/gap-meter.ts';
import { getCauses, listEntryRecords } from '../evidence/explanation.ts';
import type { TracedScenario } from '../evidence/traced-scenario.ts';
import { findRecords } from '../evidence/trace.ts';
import { citeCause, createReason, type WaitReason } from '../evidence/wait-reason.ts';
import { state } from '../evidence/reasons/reason-table.ts';
import type { QueueHistory } from '../../facts/cluster/queue-history.ts';
import type { QueueUsers } from './obstacles/identity.ts';
import { findQuorumLossUs, listLeadership } from '../../facts/cluster/states.ts';

const CHANNEL_ERROR_MIN = 400;

export class ReasonsOfClients {
  constructor(
    private readonly history: History,
    private readonly scenario: TracedScenario,
    private readonly obstacles: Obstacles,
    private readonly listConsumers: QueueUsers['listConsumers'],
  ) {}

  /** Durable queues that were declared and not deleted since. */
  lastingQueues(): readonly string[] {
    return this.history.queues.all
      .filter(({ exists, durable, leaderships }) => exists && durable && leaderships.size > 0)
      .map(({ name }) => name);
  }

  /** Explains why a queue is down. If it has had a leader and no record shows its failure, the time is `endUs`. */
  explainQueue(name: string, endUs: number): WaitReason {
    const queue = this.history.queue(name);
    const knownUs = queue.leaderships.size === 0 ? 0 : endUs;
    const parted = this.firstPartition();
    if (!queue.exists && parted !== null)
      return createReason(this.history, state('deletedOnOneSide', { queue: name }), queue.lastGone ?? parted);
    if (queue.type === 'classic' && (!queue.exists || queue.leader === null)) {
      const at = queue.lastGone ?? { timeUs: knownUs };
      return createReason(this.history, state('recordWithoutProcess', { queue: name }), at);
    }
    // A leader without a majority still leads, so its queue has no record of an end.
    const memberLost = this.history.queues.lastMemberLost(queue);
    const outage = this.findReplicaOutage(queue);
    const last = listLeadership(this.history, queue).at(-1);
    const leaderlessUs = last?.leaders.length === 0 ? last.fromUs : null;
    const sinceUs =
      findQuorumLossUs(this.history, queue) ?? leaderlessUs ?? (memberLost ?? outage)?.timeUs ?? knownUs;
    const cause = findWaitingCause(queue, null, this.history, sinceUs);
    // If no record explains the outage, it is not dated by a lost replica, which left a majority.
    if (cause.chain?.onlySays === 'run_ended')
      return citeCause({ ...cause, timeUs: leaderlessUs ?? knownUs });
    return getCauses(cause).length > 0
      ? citeCause(cause)
      : { ...citeCause(cause), causes: findRecords(this.history, outage?.number) };
  }

  /** The last outage from which a replica has not returned: its node is still frozen or down, or was reset. */
  private findReplicaOutage({ replicas: { claimants, mirrors } }: QueueHistory): OutageFact | undefined {
    return [...claimants.all, ...mirrors.all]
      .flatMap(({ node, fromUs }) => this.history.node(node).outages.between(fromUs, Infinity))
      .filter(({ how, untilUs }) => untilUs === Infinity || how === 'reset')
      .toSorted((a, b) => b.number - a.number)[0];
  }

  /** Explains why these nodes consider a classic queue down while other nodes use it. */
  explainLostSight(
    name: string,
    nodes: readonly string[],
    running: Observation['running'],
    endUs: number,
  ): WaitReason {
    const { leader: home, lastGone } = this.history.queue(name);
    // If the queue's own node considers it down, the other nodes are the ones that are wrong.
    if (home === null || nodes.includes(home)) return this.explainQueue(name, endUs);
    const isApart = nodes.every((node) => running[node]?.includes(home) === false);
    const [node = ''] = nodes;
    const outage = this.history.node(node).outages.all.findLast(({ untilUs }) => untilUs !== Infinity);
    const lost = outage
      ? { timeUs: outage.untilUs, number: outage.number }
      : this.history.peers.findLast(node);
    const statement = isApart ? state('notRejoined', { nodes, home }) : state('lostSight', { nodes, home });
    // A restart alone keeps no node away. What separated it from the queue's node is the second cause.
    const separation = isApart ? this.history.peers.findLatest(node, home, outage?.fromUs ?? 0) : null;
    return createReason(
      this.history,
      statement,
      lastGone ?? lost ?? { timeUs: endUs },
      separation ? [separation.number] : [],
    );
  }

  /** The last partition of the first node that has detected any; null if none has. */
  private firstPartition(): DecisionMoment | null {
    return this.scenario.nodes.flatMap(({ name }) => this.history.node(name).partition ?? [])[0] ?? null;
  }

  /** The reason why a quorum queue keeps dead letters. */
  explainKeptLetters(name: string, endUs: number): WaitReason {
    const cycle = this.history.letterCircles.find(({ keptIn }) => keptIn === name);
    const [first] = this.history.records.selectSeries(deadLetterKept, { queue: name });
    return cycle === undefined
      ? explainHeldLetters(
          this.history,
          'lettersUnwanted',
          name,
          this.history.missingRoutes.listHeld(name),
          first?.timeUs ?? endUs,
        )
      : createReason(this.history, state('lettersInCircle', { queue: name, before: cycle.queue }), {
          timeUs: cycle.sinceUs,
        });
  }

  /** Since when and why this workload does not consume; null if it consumes or no reason is known. */
  findAbsence(
    workload: Workload,
    endUs: number,
  ): { readonly fromUs: number; readonly reason: WaitReason } | null {
    const fromUs = this.history.client(workload.name).idleSinceUs;
    if (fromUs === null) return null;
    const reason = this.obstacles.explainOwn(workload, { fromUs, untilUs: endUs });
    return reason && { fromUs, reason: this.findStarvation(workload, reason) ?? reason };
  }

  /** A queue that has given up on all of its consumers decides their wait, whatever `first` held them up. */
  private findStarvation(workload: Workload, first: WaitReason): WaitReason | null {
    const { history } = this;
    const queue = history.queues.all.find(
      ({ name, starvedBy }) =>
        starvedBy?.rule === 'Q4-31' && this.listConsumers(name, starvedBy.timeUs).includes(workload),
    );
    if (queue === undefined) return null;
    const cause = citeCause(findStarvingCause(queue, queue.starvedBy!, history));
    // What came later, such as the wait after the cancellation, is not a cause of the timeout.
    return first.kind === 'wait_prefetch'
      ? { ...cause, causes: [...getCauses(cause), ...listEntryRecords(first)] }
      : { ...cause, further: [first] };
  }

  /** The longest period in which the broker kept refusing this consumer before it could subscribe; else null. */
  findLockout(workload: Workload): { readonly span: Span; readonly reason: WaitReason } | null {
    const client = this.history.client(workload.name);
    const span = client.longestIdle;
    const disruptions = span === null ? [] : client.troublesIn(span.fromUs, span.untilUs);
    // An instance that stands by while another one has the queue is not locked out.
    if (workload.count > 1 && getWorkloadQueues(workload).length === 1 && disruptions.some(isLock))
      return null;
    const isRefused = disruptions.some(
      ({ kind, code }) => kind === 'channel_closed' && code >= CHANNEL_ERROR_MIN,
    );
    const reason = span !== null && isRefused ? this.obstacles.explainOwn(workload, span) : null;
    return span && reason && { span, reason };
  }

  /** True if the broker refuses this consumer because another one has its queue exclusively, as for a standby. */
  isStandby(workload: string): boolean {
    const refusal = this.history.client(workload).lasting('channel_closed');
    return refusal !== null && isLock(refusal);
  }

  /** True if the broker nacked the publishes of this workload for most of this period. */
  wasNacked(workload: Workload, period: Span): boolean {
    return getWorkloadClients(workload).some(({ name }) => {
      const nackRecords = this.history.records.selectSeries(nacked, { workload: name });
      const nacks = {
        fromUs: nackRecords[0]?.timeUs ?? Infinity,
        untilUs: Math.max(...nackRecords.map(({ untilUs }) => untilUs)),
      };
      return measureOverlapUs(nacks, period) * 2 > period.untilUs - period.fromUs;
    });
  }

  /** The longest period in which an alarm blocked a workload; null if no alarm did. */
  blockedFor(workload: string, endUs: number): { readonly fromUs: number; readonly untilUs: number } | null {
    const spans = this.history
      .client(workload)
      .blocks()
      .map(({ fromUs, untilUs }) => ({ fromUs, untilUs: Math.min(untilUs, endUs) }));
    return spans.toSorted(compareByLength)[0] ?? null;
  }

  /** The reason why a queue with a consumer is gone; null if the queue exists. */
  explainDeletion(name: string, endUs: number): WaitReason | null {
    const { exists, deletions, leaderships } = this.history.queue(name);
    // Closing the clients deletes exclusive queues, too, but only after the end of the run.
    const gone = deletions.findLast(({ timeUs }) => timeUs <= endUs);
    const isDeclaredAgain = [...leaderships.values()].some(
      ({ number }) => number > (gone?.number ?? NO_RECORD),
    );
    return exists || gone === undefined || isDeclaredAgain
      ? null
      : createReason(this.history, state('deletedUnderConsumer', { queue: name, node: gone.node }), gone);
  }

  explainUnroutable(exchange: string, queue: string, timeUs: number): WaitReason {
    return createReason(this.history, state('unbound', { exchange, queue }), { timeUs });
  }

  explainMove(clients: readonly string[], move: DecisionMoment): WaitReason {
    return createReason(this.history, state('moved', { clients }), move);
  }
}
