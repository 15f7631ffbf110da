/** The cluster at one moment of a replay. A frame depends on nothing but the replay and the time. */
import { chooseTimelineTone } from '../../sim/output/document/tone.ts';
import { drawClusterPicture } from './cluster-picture.ts';
import type { Badge, ClusterState, PictureClient, PictureNode } from './cluster-state.ts';
import { getRoleAt, formatRole, getStateAt } from './node-words.ts';
import {
  findCaption,
  findEntryAt,
  isWithin,
  type Replay,
  type ReplayClient,
  type ReplayNode,
} from './replay.ts';
import { covers } from './periods.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import { nameOutcome, readVocabulary } from '../../sim/output/words/vocabulary.ts';

/** As a share of the replay. */
const RESTART_SHOWN = 1 / 20;

export function drawFrame(replay: Replay, us: number, width: number): string {
  return drawClusterPicture(getClusterAt(replay, us), width);
}

export function getClusterAt(replay: Replay, atUs: number): ClusterState {
  const { nodes, links, clients, proxies, endUs } = replay;
  // Spans are half open, so nothing covers the very end.
  const us = Math.min(atUs, endUs - 1);
  const sides = links.some(({ cuts }) => cuts.length > 0) ? 1 : 0;
  const zonePlace = ({ zone }: ReplayNode): number => nodes.findIndex((node) => node.zone === zone);
  return {
    description: findCaption(replay, us),
    nodes: nodes
      .toSorted((a, b) => sides * (a.side - b.side) || zonePlace(a) - zonePlace(b))
      .map((node) => getNodeAt(replay, node, atUs, us)),
    cuts: links
      .filter(({ cuts }) => isWithin(cuts, us))
      .map(({ between: [a, b] }) => [nodes[a]!.name, nodes[b]!.name]),
    clients: clients.map((client) => getClientAt(client, us)),
    proxies: proxies.map(({ name, states }) => ({ name, trouble: findEntryAt(states, us)![1] })),
    peak: {
      messages: Math.max(0, ...nodes.flatMap(({ pile }) => pile.map(([, messages]) => messages))),
      lost: Math.max(0, ...nodes.map(({ losses }) => sumLosses(losses))),
    },
  };
}

function sumLosses(losses: ReplayNode['losses']): number {
  return losses.reduce((sum, { messages }) => sum + messages, 0);
}

/** Messages may still be falling at `lossUs`, after the last moment `us` that has a state. */
function getNodeAt(replay: Replay, node: ReplayNode, lossUs: number, us: number): PictureNode {
  const { name, zone, zoneName, pile, conditions } = node;
  const [, messages = 0, toBeLost = 0, toBeDuplicated = 0] = findEntryAt(pile, us) ?? [];
  const kinds = new Set(conditions.filter((each) => covers(each, us)).map(({ kind }) => kind));
  const losses = node.losses.filter(({ atUs }) => atUs <= lossUs);
  const steps = node.losses[losses.length]?.steps ?? [];
  const last = losses.at(-1);
  const progress = last === undefined ? 1 : (lossUs - last.atUs) / last.fallsUs;
  return {
    name,
    state: getStateAt(node, us),
    role: formatRole(getRoleAt(node, us), replay),
    isLeader: getRoleAt(node, us) === 'leader',
    ...(zone !== null && { zone, zoneName }),
    isUnreachable: kinds.has('unreachable'),
    badges: [
      ...[...kinds]
        .filter((kind) => kind !== 'unreachable' && kind !== 'partitioned')
        .map((kind): Badge => ({ text: kind, tone: kind === 'no quorum' ? 'stalled' : 'fault' })),
      ...(hasJustBooted(node, us, replay.endUs) ? [{ text: 'restarted', tone: 'fault' } as const] : []),
    ],
    messages,
    toBeLost,
    toBeDuplicated,
    lost: steps.reduce((sum, [atUs, count]) => sum + (atUs <= lossUs ? count : 0), sumLosses(losses)),
    ...(last !== undefined &&
      progress < 1 && { falling: { messages: last.steps?.at(-1)?.[1] ?? last.messages, progress } }),
  };
}

/** A restart may take less than a second, so its node is marked for a while afterwards. */
function hasJustBooted({ states }: ReplayNode, us: number, endUs: number): boolean {
  const nth = states.findLastIndex(([fromUs]) => fromUs <= us);
  const hasRunBefore = states.slice(0, nth).some(([, state]) => state === 'running');
  return hasRunBefore && states[nth - 1]?.[1] === 'booting' && us - states[nth]![0] < endUs * RESTART_SHOWN;
}

function getClientAt(client: ReplayClient, us: number): PictureClient {
  const { name, kind, size, connections, cuts, isolations, waits, impacts: problems } = client;
  const waiting = waits.filter((wait) => covers(wait, us));
  const [wait] = waiting;
  const share = waiting.length < size ? `${waiting.length} ` : '';
  const problem = problems.findLast(([fromUs]) => fromUs <= us);
  const open = connections.filter((each) => covers(each, us));
  const via = open.flatMap(({ node, proxy }) => (proxy === undefined ? [] : [{ node, proxy }]));
  const cutFrom = cuts.filter((cut) => covers(cut, us)).map(({ node }) => node);
  return {
    name,
    kind,
    isGroup: size > 1,
    nodes: open.map(({ node }) => node),
    ...(via.length > 0 && { via }),
    ...(cutFrom.length > 0 && { cutFrom, isIsolated: isWithin(isolations, us) }),
    ...(wait !== undefined && { status: { text: `${share}${wait.kind}`, tone: 'stalled' } }),
    ...(problem !== undefined && {
      impact: {
        text: `${formatNumber(problem[1])} ${nameOutcome(problem[2], readVocabulary([client]))}`,
        tone: chooseTimelineTone(problem[2]),
      },
    }),
  };
}
