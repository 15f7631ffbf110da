/** Faults on links. `heal` ends all these faults. `reset` closes a connection, and the link keeps working. */
import * as z from 'zod';
import { checkLinkEnds, defineDirectionKeys, listDirections } from '../checks/link-ends.ts';
import type { LinkEnds, NodePair } from '../model-parts.ts';
import { stepNode, stepNodePair, stepNodes } from '../values/roles.ts';
import { bandwidth, duration, loss, time } from '../values/values.ts';
import {
  formatBetween,
  formatBitRate,
  formatDuration,
  joinNames,
  joinWithCommas,
  formatRounded,
  spreadText,
} from './phrases.ts';
import {
  checkNodes,
  EVERY_LINK,
  isLink,
  LINKS_OF_CLIENTS,
  toLinkKey,
  type StepText,
  defineVerb,
} from './verb.ts';
import { toNoEffect } from '../../../model/world/records/step-report.ts';
import { CUTS_LINKS, ON_LINKS, PLAIN_STEP } from './traits.ts';

const cut = defineVerb('cut', {
  traits: { ...CUTS_LINKS, fastForward: 'once_detected' },
  example: { value: '[NODE, PEER]', words: 'partial partition link down block blackhole' },
  schema: stepNodePair.describe(
    'drops all traffic between two nodes, in both directions (a partial partition)',
  ),
  takesFor: true,
  onLink: {
    likelihoods: [3, 3],
    value: (pair) => pair,
    words: (pair) => `the link ${formatBetween(pair)} is cut`,
    label: (pair) => `the link ${formatBetween(pair)} goes down`,
  },
  notOnRealCluster: null,
  check(pair: NodePair, { at }) {
    at.hosts(...pair);
    return { between: pair };
  },
  breaks: ({ between: pair }) => [toLinkKey(pair)],
  describe({ between: pair }) {
    const link = formatBetween(pair);
    return {
      began: `cut the link ${link}`,
      lane: `cut ${pair.join('–')}`,
      ended: `the link ${link} is back`,
      past: `The link ${link} was down`,
    };
  },
  begin: (link, { links }, step) => links.cut(listDirections(link), step),
});

const cutOneWay = defineVerb('cut_one_way', {
  traits: CUTS_LINKS,
  example: { value: '[NODE, PEER]', words: 'asymmetric oneway unidirectional partition' },
  schema: stepNodePair.describe(
    'drops traffic from the first node to the second, but not the reverse (an asymmetric partition)',
  ),
  takesFor: true,
  notOnRealCluster: null,
  check([from, to], { at }) {
    at.hosts(from, to);
    return { from, to };
  },
  breaks: ({ from, to }) => [toLinkKey([from, to])],
  describe({ from, to }) {
    const way = `from ${from} to ${to}`;
    return {
      began: `cut the way ${way}`,
      lane: `cut ${from}→${to}`,
      ended: `the way ${way} is back`,
      shown: { began: `block traffic ${way}`, ended: `traffic ${way} flows again` },
      past: `An asymmetric partition dropped all traffic ${way}`,
      now: `An asymmetric partition drops all traffic ${way}`,
    };
  },
  begin: ({ from, to }, { links }, step) => links.cut([[from, to]], step),
});

const cutClients = defineVerb('cut_clients', {
  traits: PLAIN_STEP,
  example: { value: 'NODE', words: 'firewall block' },
  schema: stepNodes.describe('makes these nodes unreachable for clients; inter-node traffic is unaffected'),
  takesFor: true,
  notOnRealCluster: null,
  check: (nodes, place) => ({ nodes: checkNodes(nodes, place) }),
  breaks: () => [LINKS_OF_CLIENTS],
  describe({ nodes }) {
    const names = joinWithCommas(nodes);
    return {
      began: `cut clients off from ${names}`,
      ended: `clients reach ${names} again`,
      past: `Clients could not reach ${joinNames(nodes)}`,
      now: `Clients cannot reach ${joinNames(nodes)}`,
    };
  },
  begin: ({ nodes }, { links }, step) => links.cutClients(nodes, step),
});

const degrading = {
  takesFor: true,
  kind: 'planned',
  breaks: ({ between: pair }: { readonly between: NodePair }) => [toLinkKey(pair)],
} as const;

const ends = {
  between: stepNodePair.optional().describe('two nodes or proxies, for both directions'),
  ...defineDirectionKeys(stepNode),
};

/** `past` and `now` complete the sentence "The link between a and b…". */
function describeDegradation(
  what: string,
  amount: string,
  { between, isOneWay }: LinkEnds,
  past: string,
  now: string,
): StepText {
  const link = isOneWay ? `from ${between[0]} to ${between[1]}` : formatBetween(between);
  return {
    began: `${what} of ${amount} ${link}`,
    lane: `${what} ${between.join(isOneWay ? '→' : '–')}`,
    ended: `the ${what} ${link} ends`,
    past: `The link ${link} ${past}`,
    now: `The link ${link} ${now}`,
  };
}

const delay = defineVerb('delay', {
  traits: ON_LINKS,
  example: { value: '{ between: [NODE, PEER], latency: 200ms }', words: 'network latency jitter' },
  ...degrading,
  schema: z
    .strictObject({
      ...ends,
      latency: duration.describe('the one-way latency'),
      jitter: time.optional().describe('how far the latency of a packet may deviate, up or down'),
    })
    .describe('sets the latency between two nodes, in each direction or in one'),
  notOnRealCluster: 'changing the latency of a real link requires netem',
  check({ latency, jitter, ...written }, { at }) {
    const link = checkLinkEnds(at, written);
    return link && { ...link, latency, ...(jitter !== undefined && { jitterUs: jitter }) };
  },
  describe({ latency, jitterUs, ...link }) {
    const jitter = jitterUs === undefined ? '' : ` ± ${formatDuration(jitterUs)}`;
    const usual =
      latency.kind === 'fixed'
        ? formatDuration(latency.us)
        : `${formatDuration(latency.medianUs)} (p99: ${formatDuration(latency.p99Us)})`;
    return describeDegradation(
      'delay',
      spreadText(latency) + jitter,
      link,
      `had a latency of ${usual}${jitter}`,
      `has a latency of ${usual}${jitter}`,
    );
  },
  begin: ({ latency, jitterUs, ...link }, { links }, step) =>
    links.degrade(listDirections(link), { latency, ...(jitterUs !== undefined && { jitterUs }) }, step),
});

const drop = defineVerb('drop', {
  traits: { ...ON_LINKS, threat: 'partition' },
  example: { value: '{ between: [NODE, PEER], loss: 5% }', words: 'packet loss' },
  ...degrading,
  schema: z
    .strictObject({ ...ends, loss: loss.describe('the packet loss rate') })
    .describe(
      'adds packet loss between two nodes, in each direction or in one; TCP retransmits the lost packets',
    ),
  notOnRealCluster: null,
  check(written, { at }) {
    const link = checkLinkEnds(at, written);
    return link && { ...link, loss: written.loss };
  },
  describe({ loss, ...link }) {
    const percent = formatRounded(loss * 100);
    return describeDegradation(
      'loss',
      `${percent} %`,
      link,
      `had ${percent}% packet loss`,
      `has ${percent}% packet loss`,
    );
  },
  begin: ({ loss, ...link }, { links }, step) => links.degrade(listDirections(link), { loss }, step),
});

const throttle = defineVerb('throttle', {
  traits: { ...ON_LINKS, allowsGrouping: false },
  example: { value: '{ between: [NODE, PEER], bandwidth: 1Mbit }', words: 'bandwidth' },
  ...degrading,
  schema: z
    .strictObject({ ...ends, bandwidth: bandwidth.describe('the bandwidth limit') })
    .describe('limits the bandwidth between two nodes, in each direction or in one'),
  notOnRealCluster: null,
  check(written, { at }) {
    const link = checkLinkEnds(at, written);
    return link && { ...link, bandwidthBitsPerSecond: written.bandwidth };
  },
  describe({ bandwidthBitsPerSecond, ...link }) {
    const rate = formatBitRate(bandwidthBitsPerSecond);
    return describeDegradation('limit', rate, link, `was throttled to ${rate}`, `is throttled to ${rate}`);
  },
  begin: ({ bandwidthBitsPerSecond, ...link }, { links }, step) =>
    links.degrade(listDirections(link), { bandwidthBitsPerSecond }, step),
});

const heal = defineVerb('heal', {
  traits: ON_LINKS,
  example: { value: 'all', words: 'restore recover' },
  schema: z
    .union([z.literal('all'), z.array(stepNodePair).min(1, { error: 'the list must not be empty' })])
    .describe(
      'heals partitions and removes added latency, packet loss and bandwidth limits, on all links or between the given pairs',
    ),
  kind: 'harmless',
  purpose: () => 'repair',
  notOnRealCluster: null,
  check(written, { at }): { readonly pairs: readonly NodePair[] | null } {
    if (written === 'all') return { pairs: null };
    written.forEach((pair, index) => at.in(index).hosts(...pair));
    return { pairs: written };
  },
  repairs: ({ pairs }) => (pairs === null ? EVERY_LINK : pairs.map(toLinkKey)),
  misses: (_action, broken) => ([...broken].some(isLink) ? [] : ['no earlier step disrupts a link']),
  describe: ({ pairs }) => ({
    began: pairs === null ? 'heal every link' : `heal the link ${pairs.map(formatBetween).join(' and ')}`,
    past:
      pairs === null
        ? 'The network healed'
        : `The link ${pairs.map(formatBetween).join(' and ')} was restored`,
  }),
  begin({ pairs }, { links }, step) {
    const before = links.faultCount;
    links.heal(pairs);
    if (before !== undefined && links.faultCount === before)
      step.report(toNoEffect('there was no fault to heal'));
  },
});

const reset = defineVerb('reset', {
  traits: { ...ON_LINKS, threat: 'partition' },
  example: { value: '[NODE, PEER]' },
  schema: stepNodePair.describe(
    'resets the TCP connection between two nodes, as a firewall might; they can reconnect immediately',
  ),
  notOnRealCluster: null,
  check(pair: NodePair, { at }) {
    at.eachKnown(pair, 'node');
    return { between: pair };
  },
  describe: ({ between: pair }) => ({
    began: `reset the connection ${formatBetween(pair)}`,
    lane: `reset link ${pair.join('–')}`,
    past: `The connection ${formatBetween(pair)} was reset`,
  }),
  begin({ between: [a, b] }, target, step) {
    if (!target.node(a).resetConnection(b)) step.report(toNoEffect(`${a} had no connection to ${b}`));
  },
});

export const linkVerbs = {
  cut,
  cut_one_way: cutOneWay,
  delay,
  drop,
  throttle,
  heal,
  reset,
  cut_clients: cutClients,
};
