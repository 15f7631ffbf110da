/**
 * The states of nodes and queues over time. Lanes, key events, stalls and causes select from these, and derive none of
 * their own. Each list is in order of time, without overlaps or equal neighbours.
 */
import type { ObservedNodeState } from '../../../../model/world/records/observation.ts';
import type { History } from './history.ts';
import type { QueueHistory } from './queue-history.ts';
import { separates } from './separations.ts';
import { deriveSpans, type Span } from './spans.ts';

export interface NodePeriod extends Span {
  /** `stopping` and `pausing`: the application is shutting down, and may wait long for an unreachable peer. */
  readonly state: ObservedNodeState | 'stopping' | 'pausing';
}

export interface QuorumPeriod extends Span {
  readonly members: readonly string[];
  /** The members that run and are not frozen. */
  readonly online: readonly string[];
  /** The online members that reach a majority of the voters. Empty: quorum is lost. */
  readonly withMajority: readonly string[];
}

export interface LeadershipPeriod extends Span {
  /** The oldest first. Several are a split-brain of a classic queue: superseded and forgotten leaders do not count. */
  readonly leaders: readonly string[];
  /** Whether any member reaches a majority. Null for a classic queue. */
  readonly hasMajority: boolean | null;
}

const ALWAYS: readonly Span[] = [{ fromUs: 0, untilUs: Infinity }];

/** Covers the whole run. */
export function listNodeStates(history: History, node: string): readonly NodePeriod[] {
  const { states, stops } = history.node(node);
  return deriveSpans({ run: ALWAYS, states: states.all, stops: stops.all }, (now) => {
    const state = now.states[0]?.state ?? 'down';
    return { state: state === 'frozen' ? state : (now.stops[0]?.state ?? state) };
  });
}

/** Covers the time in which the queue exists as a quorum queue or stream. */
export function listQuorumStates(history: History, queue: QueueHistory): readonly QuorumPeriod[] {
  const lists = queue.members.lists.all;
  if (lists.length === 0) return [];
  const nodes = new Set(lists.flatMap(({ members }) => members));
  const sources = {
    lists,
    states: queue.replicas.states.all,
    processes: queue.members.processes.all,
    cuts: history.separations.all,
    nodes: [...nodes].flatMap((node) => history.node(node).states.all.map((span) => ({ ...span, node }))),
  };
  return deriveSpans(sources, (now) => {
    if (now.lists.length === 0 || now.states.length === 0) return null;
    const { members, voters } = now.lists[0]!;
    const online = members.filter((member) => {
      const state = now.nodes.find(({ node }) => node === member)?.state;
      // An election stops all members of a stream, and their nodes vote for them.
      if (queue.type === 'stream' && state === 'running') return true;
      return state !== 'frozen' && now.processes.some(({ node }) => node === member);
    });
    const voting = online.filter((member) => voters.includes(member));
    const countReached = (node: string): number =>
      voting.filter((peer) => !now.cuts.some((cut) => separates(cut, node, peer))).length;
    const withMajority = online.filter((node) => countReached(node) >= countMajority(voters.length));
    return { members, online, withMajority };
  });
}

/** The smallest majority of this many members. */
export function countMajority(members: number): number {
  return Math.floor(members / 2) + 1;
}

/** Covers the time in which the queue exists. */
export function listLeadership(history: History, queue: QueueHistory): readonly LeadershipPeriod[] {
  const { states, leaders, forgotten } = queue.replicas;
  const sources = {
    states: states.all,
    leaders: leaders.all,
    forgotten: forgotten.all,
    lists: queue.members.lists.all,
    quorums: listQuorumStates(history, queue),
  };
  return deriveSpans(sources, (now) => {
    if (now.states.length === 0) return null;
    const newest = now.lists[0]?.leader;
    const [quorum] = now.quorums;
    return {
      leaders: now.leaders
        .map(({ node }) => node)
        .filter((node) => (newest ?? node) === node && !now.forgotten.some((each) => each.node === node)),
      hasMajority: quorum === undefined ? null : quorum.withMajority.length > 0,
    };
  });
}
