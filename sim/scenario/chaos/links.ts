/** Faults on links. `heal` ends all these faults. `reset` closes a connection, and the link keeps working. */
import * as z from 'zod';
import type { NodePair } from '../model-parts.ts';
import { bandwidth, duration, loss, nodeName, nodePair, oneOrMoreNodes } from '../schema/values.ts';
import { between, bitRateText, joined, listed, rounded, spreadText, were } from './phrases.ts';
import type { DirectedLink } from './target.ts';
import {
  checkedNodes,
  EVERY_LINK,
  isLink,
  LINKS_OF_CLIENTS,
  linkOf,
  type StepText,
  verb,
  type VerbPlace,
} from './verb.ts';

type Groups = readonly (readonly string[])[];

export const partition = verb('partition', {
  schema: z
    .array(z.array(nodeName).min(1, { error: 'an empty group' }))
    .min(2, { error: 'two groups at least' })
    .describe('splits the network into groups of nodes that do not reach each other'),
  takesFor: true,
  silencesNodes: true,
  check(groups: Groups, { at }) {
    const members = groups.flatMap((group, index) =>
      group.map((name, nth) => ({ name, place: at.in(index, nth) })),
    );
    for (const { name, place } of members) place.hosts(name);
    const names = members.map(({ name }) => name);
    at.distinct('node', names, (index) => members[index]!.place);
    return { groups };
  },
  breaks: ({ groups }) => [...new Set(acrossGroups(groups).map(linkOf))],
  describe({ groups }) {
    const sides = groups.map((group) => group.join(' ')).join(' | ');
    const { past, outage } = splitText(groups);
    return { began: `partition: ${sides}`, ended: `the partition ${sides} ends`, past, outage };
  },
  begin: ({ groups }, { links }, step) => links.cut(acrossGroups(groups), step),
});

/** Names the nodes that were cut off: the smaller groups, or the first of two equal groups. */
function splitText(groups: Groups): Pick<StepText, 'past' | 'outage'> {
  const sizes = groups.map((group) => group.length);
  const largest = groups[sizes.indexOf(Math.max(...sizes))]!;
  const others = groups.filter((group) => group !== largest);
  const isClear = others.every((group) => group.length < largest.length);
  if (groups.length > 2) return { past: `The network split into ${groups.length} parts`, outage: null };
  const nodes = isClear ? others.flat() : largest;
  const from = isClear ? '' : ` from ${joined(others.flat())}`;
  return { past: `${were(nodes)} cut off${from}`, outage: { nodes, how: 'cut_off' } };
}

function acrossGroups(groups: Groups): DirectedLink[] {
  return groups.flatMap((group) =>
    groups.filter((other) => other !== group).flatMap((other) => linksFromTo(group, other)),
  );
}

function linksFromTo(senders: readonly string[], receivers: readonly string[]): DirectedLink[] {
  return senders.flatMap((from) => receivers.map((to): DirectedLink => [from, to]));
}

export const cut = verb('cut', {
  schema: nodePair.describe('nothing passes between the two nodes, in either direction'),
  takesFor: true,
  silencesNodes: true,
  onLink: {
    likelihoods: [3, 3],
    value: (pair) => pair,
    words: (pair) => `the link ${between(pair)} is cut`,
  },
  check(pair: NodePair, { at }) {
    at.hosts(...pair);
    return { between: pair };
  },
  breaks: ({ between: pair }) => [linkOf(pair)],
  describe({ between: pair }) {
    const link = between(pair);
    return {
      began: `cut the link ${link}`,
      ended: `the link ${link} is back`,
      past: `The link ${link} was cut`,
    };
  },
  begin: ({ between: [a, b] }, { links }, step) =>
    links.cut(
      [
        [a, b],
        [b, a],
      ],
      step,
    ),
});

export const cutOneWay = verb('cut_one_way', {
  schema: nodePair.describe('nothing passes from the first node to the second; the other direction works'),
  takesFor: true,
  silencesNodes: true,
  check([from, to], { at }) {
    at.hosts(from, to);
    return { from, to };
  },
  breaks: ({ from, to }) => [linkOf([from, to])],
  describe({ from, to }) {
    const way = `from ${from} to ${to}`;
    return {
      began: `cut the way ${way}`,
      ended: `the way ${way} is back`,
      past: `Nothing came ${way}`,
      now: `Nothing comes ${way}`,
    };
  },
  begin: ({ from, to }, { links }, step) => links.cut([[from, to]], step),
});

export const cutClients = verb('cut_clients', {
  schema: oneOrMoreNodes.describe('no client reaches these nodes; the nodes reach each other'),
  takesFor: true,
  check: (nodes, place) => ({ nodes: checkedNodes(nodes, place) }),
  breaks: () => [LINKS_OF_CLIENTS],
  describe({ nodes }) {
    const names = listed(nodes);
    return {
      began: `cut clients off from ${names}`,
      ended: `clients reach ${names} again`,
      past: `Clients could not reach ${joined(nodes)}`,
      now: `Clients cannot reach ${joined(nodes)}`,
    };
  },
  begin: ({ nodes }, { links }, step) => links.cutClients(nodes, step),
});

const worse = {
  takesFor: true,
  kind: 'planned',
  breaks: ({ between: pair }: { readonly between: NodePair }) => [linkOf(pair)],
} as const;

const ends = { between: nodePair.describe('two nodes or proxies') };

function checkedEnds<Written extends { readonly between: NodePair }>(
  { between, ...worse }: Written,
  { at }: VerbPlace,
): Omit<Written, 'between'> & { readonly between: NodePair } {
  at.in('between').hosts(...between);
  return { between, ...worse };
}

function worseText(what: string, amount: string, pair: NodePair): StepText {
  const link = between(pair);
  return {
    began: `${what} of ${amount} ${link}`,
    ended: `the ${what} ${link} ends`,
    past: `The link ${link} had a ${what} of ${amount}`,
    now: `The link ${link} has a ${what} of ${amount}`,
  };
}

export const delay = verb('delay', {
  ...worse,
  schema: z
    .strictObject({ ...ends, latency: duration.describe('how long a packet travels one way') })
    .describe('packets between the two nodes take this long, each way'),
  notOnRealCluster: 'the latency of a link is fixed: that needs netem',
  check: (written, place) => checkedEnds(written, place),
  describe: ({ latency, between }) => worseText('delay', spreadText(latency), between),
  begin: ({ latency, between }, { links }, step) => links.degrade(between, { latency }, step),
});

export const drop = verb('drop', {
  ...worse,
  schema: z
    .strictObject({ ...ends, loss: loss.describe('the share of packets that are lost') })
    .describe('this share of the packets between the two nodes is lost, and sent again by TCP'),
  check: (written, place) => checkedEnds(written, place),
  describe: ({ loss, between }) => worseText('loss', `${rounded(loss * 100)} %`, between),
  begin: ({ loss, between }, { links }, step) => links.degrade(between, { loss }, step),
});

export const throttle = verb('throttle', {
  ...worse,
  schema: z
    .strictObject({ ...ends, bandwidth: bandwidth.describe('how much the link carries') })
    .describe('the link between the two nodes carries no more than this'),
  check(written, place) {
    const { between, bandwidth: bandwidthBitsPerSecond } = checkedEnds(written, place);
    return { between, bandwidthBitsPerSecond };
  },
  describe: ({ bandwidthBitsPerSecond, between }) =>
    worseText('limit', bitRateText(bandwidthBitsPerSecond), between),
  begin: ({ bandwidthBitsPerSecond, between }, { links }, step) =>
    links.degrade(between, { bandwidthBitsPerSecond }, step),
});

export const heal = verb('heal', {
  schema: z
    .union([z.literal('all'), z.array(nodePair).min(1, { error: 'the list is empty' })])
    .describe('ends every cut, delay, loss and limit on all links, or on the links between these pairs'),
  kind: 'harmless',
  check(written, { at }): { readonly pairs: readonly NodePair[] | null } {
    if (written === 'all') return { pairs: null };
    written.forEach((pair, index) => at.in(index).hosts(...pair));
    return { pairs: written };
  },
  mends: ({ pairs }) => (pairs === null ? EVERY_LINK : pairs.map(linkOf)),
  misses: (_action, broken) => ([...broken].some(isLink) ? [] : ['nothing has been cut']),
  describe: ({ pairs }) => ({
    began: pairs === null ? 'heal every link' : `heal the link ${pairs.map(between).join(' and ')}`,
    past:
      pairs === null ? 'Every link was whole again' : `The link ${pairs.map(between).join(' and ')} was back`,
  }),
  begin: ({ pairs }, { links }) => links.heal(pairs),
});

export const reset = verb('reset', {
  schema: nodePair.describe(
    'closes the connection between two nodes, as a firewall does; the link goes on working',
  ),
  check(pair: NodePair, { at }) {
    at.eachKnown(pair, 'node');
    return { between: pair };
  },
  describe: ({ between: pair }) => ({
    began: `reset the connection ${between(pair)}`,
    past: `The connection ${between(pair)} broke for a moment`,
  }),
  begin: ({ between: [a, b] }, target) => target.node(a).resetConnection(b),
});
