/** Timeline events about queues: promotions, split-brains, downtime, lost quorums and long synchronisations. */
import type { History } from '../../../analysis/facts/cluster/history.ts';
import type { QueueHistory } from '../../../analysis/facts/cluster/queue-history.ts';
import { deriveSpans, type Span } from '../../../analysis/facts/cluster/spans.ts';
import * as records from '../../../world/records/cluster.ts';
import type { TimelineBoard, KeyEvent } from './timeline-board.ts';
import {
  quoteFew,
  list,
  formatNounWithNames,
  quote,
  formatSeconds,
  formatSubject,
  chooseVerb,
} from '../../../text/phrases.ts';
import { listLeadership, listQuorumLosses, listRivals } from '../../../analysis/facts/cluster/states.ts';

/** Minimum length of an outage or synchronisation with a line of its own. The cause of shorter ones says enough. */
const NOTABLE_US = 1_000_000;

const SYNC_ENDS: Readonly<Record<string, string>> = {
  operator: 'cancelled by an operator',
  leader_ended: 'aborted because the leader stopped',
  syncer_died: 'aborted because its process exited',
};

export function watchQueues(history: History, board: TimelineBoard): void {
  const { text } = board;
  board.on(records.queuePromoted, 'promoted', 0, ({ queue, node, synchronised, why }) => {
    const others = listRivals(history.queue(text(queue)), text(node));
    return describePromotion({
      queue: text(queue),
      node: text(node),
      isElected: text(why) === 'election',
      synchronised,
      others,
      isOtherFrozen: others.some((name) => history.node(name).states.latest?.state === 'frozen'),
    });
  });
  board.on(records.mirrorRemoved, 'refused', 1, ({ queue, node, why }) =>
    text(why) !== 'not_synchronised'
      ? null
      : {
          about: text(queue),
          name: text(node),
          sentence: (who) =>
            `The unsynchronised ${chooseVerb(who, 'mirror', 'mirrors')} of ${quote(text(queue))} on ${list(who)} cannot be promoted`,
        },
  );
  for (const [type, change] of [
    [records.memberAdded, 'gain'],
    [records.memberRemoved, 'drop'],
  ] as const)
    board.on(type, 'members', 1, ({ queue, node }) => ({
      about: `${change}/${text(node)}`,
      name: text(queue),
      sentence: (which) =>
        `${formatSubject('queue', which)} ${chooseVerb(which, `${change}s`, change)} a replica on ${text(node)}`,
    }));
  board.on(records.queueDeleted, 'namesake', 2, ({ queue, why }) => {
    const name = text(queue);
    switch (text(why)) {
      case 'namesake_died':
        return {
          name,
          sentence: (which) =>
            `The cleanup after the dead node also deletes the redeclared ${chooseVerb(which, 'queue', 'queues')} (${quoteFew(which, 'queues')}); consumers are not notified`,
        };
      case 'late_removal':
        return {
          kind: 'deleted',
          name,
          sentence: (which) =>
            `A delayed deletion removes ${formatNounWithNames('redeclared queue', which)}; consumers are not notified`,
        };
      case 'node_silent':
      case 'node_unreachable':
        return {
          kind: 'deleted',
          name,
          sentence: (which) =>
            `The majority deletes ${formatNounWithNames('non-durable queue', which)}; consumers are not notified`,
        };
      case 'node_down':
        return {
          kind: 'deleted',
          weight: 1,
          name,
          sentence: (which) =>
            `${formatSubject('non-durable queue', which)} ${chooseVerb(which, 'is', 'are')} deleted with the node`,
        };
      default:
        return null;
    }
  });
  board.on(records.syncCancelled, 'sync', 1, ({ queue, why }) => ({
    about: `cancelled ${text(why)}`,
    name: text(queue),
    sentence: (which) =>
      `Synchronisation of ${quoteFew(which, 'queues')} is ${SYNC_ENDS[text(why)] ?? 'aborted'}`,
  }));
}

interface LeaderPromotion {
  readonly queue: string;
  /** The new leader. */
  readonly node: string;
  readonly isElected: boolean;
  readonly synchronised: boolean;
  /** Other nodes that still act as leader. A quorum queue's former leader does not know of the election yet. */
  readonly others: readonly string[];
  readonly isOtherFrozen: boolean;
}

function describePromotion(event: LeaderPromotion): Partial<KeyEvent> & Pick<KeyEvent, 'name' | 'sentence'> {
  const { queue, node, isElected, synchronised, others, isOtherFrozen } = event;
  const becomes = isElected
    ? `${node} is elected leader`
    : `The ${synchronised ? 'synchronised' : 'unsynchronised'} mirror on ${node} is promoted to leader`;
  const leaders = isElected || synchronised ? 'new leaders' : 'new, unsynchronised leaders';
  const ofOthers = isElected
    ? ', unknown to the previous ones'
    : ' while the previous ones keep running (split-brain)';
  return {
    about: [node, isElected, isElected || synchronised, isOtherFrozen, ...others].join(' '),
    name: queue,
    sentence: (which) => `${becomes} of ${quoteFew(which, 'queues')}${describeOtherLeaders(event)}`,
    inShort: {
      about: `${isElected} ${synchronised} ${others.length > 0}`,
      sentence: (which) =>
        `${formatSubject('queue', which)} ${chooseVerb(which, 'gets', 'get')} ${leaders}${others.length === 0 ? '' : ofOthers}`,
    },
  };
}

/** A clause about nodes that still act as leader; empty if there are none. */
function describeOtherLeaders({ others, isElected, isOtherFrozen }: LeaderPromotion): string {
  if (others.length === 0) return '';
  const names = `${list(others)} ${chooseVerb(others, 'is', 'are')}`;
  if (isOtherFrozen) return ` while the previous leader on ${list(others)} is frozen`;
  return isElected ? `; ${names} unaware of the election` : ` while ${names} still leader (split-brain)`;
}

/** Adds the lines about outages and synchronisations, after the run. */
export function addQueuePeriods(history: History, board: TimelineBoard, endUs: number): void {
  const queues = history.queues.all;
  const losses = queues.flatMap((queue) => listLostQuorums(history, queue));
  for (const loss of selectNotable(losses, endUs)) addOutage(board, loss, 'loses quorum', 'lose quorum');
  const outages = queues.flatMap((queue) => listOutages(history, queue));
  for (const outage of selectNotable(outages, endUs))
    addOutage(board, outage, 'is unavailable', 'are unavailable');
  for (const each of selectNotable(queues.flatMap(listSynchronisations), endUs))
    addSynchronisation(board, each);
}

/** Where all members go at once, the line about the outage says enough. */
function listLostQuorums(history: History, queue: QueueHistory): readonly PeriodOfQueue[] {
  return listQuorumLosses(history, queue)
    .filter(({ fromUs }) => queue.members.processes.at(fromUs).length > 0)
    .map((span) => toPeriod(queue.name, span));
}

function listOutages(history: History, queue: QueueHistory): readonly PeriodOfQueue[] {
  const { name, deletions } = queue;
  // The deletion of a queue says more than the outage before it.
  const deletedUs = new Set(deletions.map(({ timeUs }) => timeUs));
  return deriveSpans({ led: listLeadership(history, queue) }, ({ led }) =>
    led[0]?.leaders.length === 0 ? {} : null,
  )
    .filter(({ untilUs }) => !deletedUs.has(untilUs))
    .map((span) => toPeriod(name, span));
}

function listSynchronisations({ name, synchronisations }: QueueHistory): readonly PeriodOfQueue[] {
  return synchronisations.all
    .filter(({ isFinished, untilUs }) => isFinished || untilUs === Infinity)
    .map((sync) => toPeriod(name, sync));
}

/** A period of a queue. `untilUs` is null if the period lasts until the end. */
interface PeriodOfQueue {
  readonly name: string;
  readonly fromUs: number;
  readonly untilUs: number | null;
}

function toPeriod(name: string, { fromUs, untilUs }: Span): PeriodOfQueue {
  return { name, fromUs, untilUs: untilUs === Infinity ? null : untilUs };
}

/** The periods that are long enough to show, by start time. */
function selectNotable(periods: readonly PeriodOfQueue[], endUs: number): readonly PeriodOfQueue[] {
  return periods
    .filter(({ fromUs, untilUs }) => (untilUs ?? endUs) - fromUs >= NOTABLE_US)
    .toSorted((a, b) => a.fromUs - b.fromUs);
}

function addOutage(
  board: TimelineBoard,
  { name, fromUs, untilUs }: PeriodOfQueue,
  one: string,
  many: string,
): void {
  board.add(fromUs, {
    kind: one,
    about: untilUs === null ? 'for good' : 'for a while',
    weight: 1,
    name,
    untilUs,
    lastedUs: (untilUs ?? fromUs) - fromUs,
    sentence: (which, _from, until, lastedUs) => {
      const length = `for ${which.length > 1 ? 'up to ' : ''}${formatSeconds(lastedUs / 1_000_000)}`;
      return `${formatSubject('queue', which)} ${chooseVerb(which, one, many)} ${until === null ? 'until the end of the run' : length}`;
    },
  });
}

function addSynchronisation(board: TimelineBoard, { name, fromUs, untilUs }: PeriodOfQueue): void {
  board.add(fromUs, {
    kind: 'sync',
    weight: 2,
    name,
    untilUs,
    sentence: (which, from, until) =>
      `Synchronisation of ${quoteFew(which, 'queues')} starts and ${until === null ? 'does not finish' : `takes ${formatSeconds((until - from) / 1_000_000)}`}`,
  });
}
