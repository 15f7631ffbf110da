/**
 * Finds the faults that can lose a dead letter on its way. Classic queues dead-letter without confirms, and no run aims
 * a fault at that moment.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { History } from '../facts/cluster/history.ts';
import { separates } from '../facts/cluster/separations.ts';
import { findSpanAt, type Span } from '../facts/cluster/spans.ts';
import { type LeadershipPeriod, listLeadership } from '../facts/cluster/states.ts';
import { listCrashes } from './gap-facts.ts';

type LetterRoute = History['deadLetterRoutes']['all'][number];
type LeaderFinder = (queue: string, timeUs: number) => readonly string[];

/** The routes from classic queues on which a fault of this run could have lost a dead letter. */
export function listExposedLetterRoutes(history: History): readonly LetterRoute[] {
  const listLeaders = createLeaderFinder(history);
  return history.deadLetterRoutes.all
    .filter(({ from }) => history.queues.find(from)?.type === 'classic')
    .filter(
      (route) =>
        hasCrashedEnd(history, route) ||
        hasStoppedTarget(history, route, listLeaders) ||
        wasSeparated(history, route, listLeaders),
    );
}

function hasCrashedEnd(history: History, { from, to }: LetterRoute): boolean {
  return listCrashes(history).some(({ node }) =>
    [from, to].some((queue) => history.queue(queue).leaderships.has(node)),
  );
}

/** A source on another node goes on sending while its target shuts down. A source on the same node stops with it. */
function hasStoppedTarget(history: History, { from, to }: LetterRoute, listLeaders: LeaderFinder): boolean {
  return [...history.nodes.all].some(({ name, outages }) =>
    outages.all.some(
      ({ how, fromUs }) =>
        how !== 'frozen' &&
        listLeaders(to, fromUs).includes(name) &&
        listLeaders(from, fromUs).some((source) => source !== name),
    ),
  );
}

/** TCP delivers a dead letter after a partition, unless the connection has ended or the target has a new leader. */
function wasSeparated(history: History, { from, to }: LetterRoute, listLeaders: LeaderFinder): boolean {
  const hasNewLeader = ({ fromUs, untilUs }: Span): boolean =>
    history.queue(to).promotions.some(({ timeUs }) => fromUs <= timeUs && timeUs <= untilUs);
  const hasLostPeer = (node: string, peer: string, span: Span): boolean =>
    history.peers.between(node, span).some((lost) => lost.peer === peer);
  return history.separations.all.some((span) =>
    listLeaders(from, span.fromUs).some((source) =>
      listLeaders(to, span.fromUs).some(
        (target) =>
          separates(span, source, target) &&
          (hasNewLeader(span) || hasLostPeer(source, target, span) || hasLostPeer(target, source, span)),
      ),
    ),
  );
}

/** Finds the leaders just before a time, because a fault can end one at once. */
function createLeaderFinder(history: History): LeaderFinder {
  const known = new Map<string, readonly LeadershipPeriod[]>();
  return (queue, timeUs) => {
    const periods = getOrInsert(known, queue, () => listLeadership(history, history.queue(queue)));
    return findSpanAt(periods, timeUs - 1)?.leaders ?? [];
  };
}
