/**
 * The states of nodes, queues and clients over time. Lanes, key events, wait causes and causes select from these, and
 * derive none of their own. Each list is in order of time, without overlaps or equal neighbours.
 */
import type { ObservedNodeState, ObservedQueue } from '../../../world/records/observation.ts';
import type { ClientPeriod } from './client-history.ts';
import type { History } from './history.ts';
import type { QueueHistory } from './queue-history.ts';
import { separates } from './separations.ts';
import { deriveSpans, type Span, findSpanAt } from './spans.ts';
import type { QueueStateSpan } from './replicas.ts';

export interface NodePeriod extends Span {
  /** `stopping` and `pausing`: the application is shutting down, and may wait long for an unreachable peer. */
  readonly state: ObservedNodeState | 'stopping' | 'pausing';
  /** The reason that the record of the state gives. Empty during a shutdown. */
  readonly why: string;
}

export interface QuorumPeriod extends Span {
  readonly members: readonly string[];
  /** The members that run and are not frozen. */
  readonly online: readonly string[];
  /** The online members that reach a majority of the voters. Empty: quorum is lost. */
  readonly withMajority: readonly string[];
}

export interface LeadershipPeriod extends Span {
  /** Several leaders mean a split-brain of a classic queue. Superseded and forgotten ones are omitted. */
  readonly leaders: readonly string[];
  /** Whether any member reaches a majority. Null for a classic queue. */
  readonly hasMajority: boolean | null;
}

export interface ReplicaState {
  readonly node: string;
  /** `superseded`: it does not know of a later election yet. `forgotten`: the metadata names another leader. */
  readonly role: 'leader' | 'superseded' | 'forgotten' | 'follower';
  /** False for a mirror that lacks older messages. */
  readonly synchronised: boolean;
  /** The leader of a mirror, during a split-brain. */
  readonly leader?: string;
  /** True if nothing arrives at a follower from its leader: they are partitioned, or one of them is frozen. */
  readonly isUnreachable?: true;
}

export interface ReplicaPeriod extends Span {
  /** One for each node that runs a replica, leaders first. */
  readonly replicas: readonly ReplicaState[];
}

export interface LinkPeriod extends Span {
  /** The nodes on which it runs, unless they are frozen. */
  readonly nodes: readonly string[];
}

const ALWAYS: readonly Span[] = [{ fromUs: 0, untilUs: Infinity }];

/** Covers the whole run. */
export function listNodeStates(history: History, node: string): readonly NodePeriod[] {
  const { states, stops } = history.node(node);
  return deriveSpans({ run: ALWAYS, states: states.all, stops: stops.all }, (now) => {
    const { state = 'down', why = '' } = now.states[0] ?? {};
    const [stop] = now.stops;
    return state === 'frozen' || stop === undefined ? { state, why } : { state: stop.state, why: '' };
  });
}

/** Covers the time in which the queue exists as a quorum queue or stream. */
export function listQuorumStates(history: History, queue: QueueHistory): readonly QuorumPeriod[] {
  const lists = queue.members.lists.all;
  if (lists.length === 0) return [];
  const sources = {
    lists,
    states: queue.replicas.states.all,
    processes: queue.members.processes.all,
    cuts: history.separations.all,
    nodes: listStatesOfNodes(
      history,
      lists.flatMap(({ members }) => members),
    ),
  };
  return deriveSpans(sources, (now) => {
    if (now.lists.length === 0 || now.states.length === 0) return null;
    const { type, members, voters } = now.lists[0]!;
    const online = members.filter((member) => {
      const state = now.nodes.find(({ node }) => node === member)?.state;
      // An election stops all members of a stream, and their nodes vote for them.
      if (type === 'stream' && state === 'running') return true;
      return state !== 'frozen' && now.processes.some(({ node }) => node === member);
    });
    const voting = online.filter((member) => voters.includes(member));
    const countReached = (node: string): number =>
      voting.filter((peer) => !now.cuts.some((cut) => separates(cut, node, peer))).length;
    const withMajority = online.filter((node) => countReached(node) >= countMajority(voters.length));
    return { members, online, withMajority };
  });
}

/** The time since which the queue has had no majority; null if it has one now, or needs none. */
export function findQuorumLossUs(history: History, queue: QueueHistory): number | null {
  const last = listQuorumLosses(history, queue).at(-1);
  return last?.untilUs === Infinity ? last.fromUs : null;
}

/** The periods in which no member reaches a majority. */
export function listQuorumLosses(history: History, queue: QueueHistory): readonly Span[] {
  return deriveSpans({ quorums: listQuorumStates(history, queue) }, ({ quorums }) =>
    quorums[0]?.withMajority.length === 0 ? {} : null,
  );
}

/** Whether a majority of the voters runs at this time, not counting some. A classic queue needs none. */
export function hasMajorityWithout(
  { members }: QueueHistory,
  timeUs: number,
  isLeftOut: (node: string) => boolean,
): boolean {
  const voters = members.lists.at(timeUs)[0]?.voters;
  if (voters === undefined) return true;
  const running = members.processes
    .at(timeUs)
    .filter(({ node }) => voters.includes(node) && !isLeftOut(node));
  return running.length >= countMajority(voters.length);
}

/** Whether the node that made this observation sees enough members online. A classic queue needs none. */
export function seesMajority(queue: ObservedQueue): boolean {
  return queue.type === 'classic' || queue.online.length >= countMajority(queue.members.length);
}

/** The smallest majority of this many members. */
export function countMajority(members: number): number {
  return Math.floor(members / 2) + 1;
}

/** Covers the time in which the queue exists. */
export function listLeadership(history: History, queue: QueueHistory): readonly LeadershipPeriod[] {
  const { states, claimants, forgotten, survivors } = queue.replicas;
  const sources = {
    states: states.all,
    claimants: [...survivors.all, ...claimants.all],
    forgotten: forgotten.all,
    lists: queue.members.lists.all,
    quorums: listQuorumStates(history, queue),
  };
  return deriveSpans(sources, (now) => {
    if (now.states.length === 0 && now.claimants.length === 0) return null;
    const newest = now.lists[0]?.leader;
    const [quorum] = now.quorums;
    return {
      leaders: now.claimants
        .map(({ node }) => node)
        .filter((node) => (newest ?? node) === node && !now.forgotten.some((each) => each.node === node)),
      hasMajority: quorum === undefined ? null : quorum.withMajority.length > 0,
    };
  });
}

/** Covers the time in which the queue exists. */
export function listQueueStates(history: History, queue: QueueHistory): readonly QueueStateSpan[] {
  return deriveSpans(
    { led: listLeadership(history, queue), states: queue.replicas.states.all },
    ({ led, states }) => {
      if (led.length === 0) return null;
      const recorded = states[0]?.state;
      if (led[0]!.leaders.length > 0)
        return { state: recorded === 'syncing' ? recorded : 'running' } as const;
      return { state: recorded === 'crashed' ? recorded : 'down' } as const;
    },
  );
}

/** Covers the time in which the queue exists, or has mirrors that a partition kept from its deletion. */
export function listReplicaStates(history: History, queue: QueueHistory): readonly ReplicaPeriod[] {
  const { claimants, survivors, mirrors } = queue.replicas;
  const { lists, processes } = queue.members;
  const hosts = [...claimants.all, ...mirrors.all, ...processes.all].map(({ node }) => node);
  const sources = {
    leadership: listLeadership(history, queue),
    claimants: [...survivors.all, ...claimants.all],
    mirrors: mirrors.all,
    lists: lists.all,
    processes: processes.all,
    cuts: history.separations.all,
    frozen: listStatesOfNodes(history, hosts).filter(({ state }) => state === 'frozen'),
  };
  return deriveSpans(sources, (now) => {
    const members = now.lists[0]?.members;
    if (now.leadership.length === 0 && (members !== undefined || now.mirrors.length === 0)) return null;
    const acting = now.leadership[0]?.leaders ?? [];
    const reaches = (node: string, peer: string): boolean =>
      !now.cuts.some((cut) => separates(cut, node, peer)) &&
      !now.frozen.some((each) => each.node === node || each.node === peer);
    const toFollower = (node: string, synchronised = true, leader = ''): ReplicaState => {
      const followed = acting.includes(leader) ? [leader] : acting;
      return {
        node,
        role: 'follower',
        synchronised,
        ...(acting.length > 1 && acting.includes(leader) && { leader }),
        ...(followed.length > 0 && !followed.some((each) => reaches(each, node)) && { isUnreachable: true }),
      };
    };
    const listClaimants = (role: ReplicaState['role']): readonly ReplicaState[] =>
      now.claimants.map(({ node }) => ({ node, role, synchronised: true }));
    // A node can start a mirror beside its forgotten leader. The first role of a node counts.
    const all = [
      ...listClaimants('leader').filter(({ node }) => acting.includes(node)),
      ...(members === undefined
        ? [
            ...now.mirrors.map((each) => toFollower(each.node, each.synchronised, each.leader)),
            ...listClaimants('forgotten'),
          ]
        : [
            ...listClaimants('superseded'),
            ...now.processes.flatMap(({ node }) => (members.includes(node) ? toFollower(node) : [])),
          ]),
    ];
    return { replicas: all.filter((each) => each === all.find(({ node }) => node === each.node)) };
  });
}

/** During a split-brain, the nodes that take `leader` for the leader, itself first. Otherwise null. */
export function findSide(replicas: readonly ReplicaState[], leader: string): readonly string[] | null {
  if (replicas.filter(({ role }) => role === 'leader').length === 1) return null;
  return [leader, ...replicas.flatMap((each) => (each.leader === leader ? each.node : []))];
}

/** The nodes that ever ran a replica of the queue, in any role. */
export function listHosts({ replicas }: QueueHistory): readonly string[] {
  return [...new Set([...replicas.claimants.all, ...replicas.mirrors.all].map(({ node }) => node))];
}

/** The nodes that run a replica of the queue at this time, in any role. */
export function listHostsAt({ replicas }: QueueHistory, timeUs: number): readonly string[] {
  return [...replicas.claimants.at(timeUs), ...replicas.mirrors.at(timeUs)].map(({ node }) => node);
}

/** While the run lasts: the other nodes that act as leader now, whether or not they know of the one on `node`. */
export function listRivals({ replicas }: QueueHistory, node: string): readonly string[] {
  const forgotten = replicas.forgotten.lasting();
  return replicas.leading().filter((name) => name !== node && forgotten.every((span) => span.node !== name));
}

/**
 * Lists a client's states from its first connection until it finally closes. If there are thousands, the shortest are
 * left out.
 */
export function listClientStates(history: History, client: string): readonly ClientPeriod[] {
  return history.clients.states.get(client)?.all ?? [];
}

/** Covers the time from the first attempt of a shovel or federation link until it has finished. */
export function listLinkStates(history: History, link: string): readonly LinkPeriod[] {
  const { lives, workers } = history.links.workers.get(link)!;
  const hosts = workers.all.map(({ node }) => node);
  const frozen = listStatesOfNodes(history, hosts).filter(({ state }) => state === 'frozen');
  return deriveSpans({ lives: lives.all, workers: workers.all, frozen }, (now) => {
    const nodes = now.workers.map(({ node }) => node);
    return now.lives.length === 0
      ? null
      : { nodes: nodes.filter((node) => !now.frozen.some((each) => each.node === node)) };
  });
}

function listStatesOfNodes(
  history: History,
  nodes: readonly string[],
): readonly (Omit<NodePeriod, 'why'> & { readonly node: string })[] {
  return [...new Set(nodes)].flatMap((node) =>
    history.node(node).states.all.map(({ fromUs, untilUs, state }) => ({ fromUs, untilUs, state, node })),
  );
}

/** Marks the states of a restart that autoheal ordered. */
export function findInitiator(
  history: History,
  node: string,
  { state, fromUs }: NodePeriod,
): { readonly by?: 'autoheal' } {
  const isRestarting = ['stopping', 'stopped', 'booting'].includes(state);
  return isRestarting && findSpanAt(history.node(node).listOutages('autoheal'), fromUs)
    ? { by: 'autoheal' }
    : {};
}
