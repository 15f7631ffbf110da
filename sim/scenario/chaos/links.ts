/** Faults on links. `heal` ends all these faults. `reset` closes a connection, and the link keeps working. */
import * as z from 'zod';
import {
  checkBetween,
  checkLinkEnds,
  checkOccupied,
  defineDirectionKeys,
  listSides,
} from '../checks/link-ends.ts';
import type { LinkEnds, LinkSides, NodePair } from '../model-parts.ts';
import { stepGroups, stepNode, stepNodePair, stepNodes } from '../values/roles.ts';
import { bandwidth, duration, loss, name, time } from '../values/values.ts';
import {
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
import { TOOK_EFFECT, toNoEffect } from '../../world/records/step-report.ts';
import { CUTS_LINKS, ON_LINKS, PLAIN_STEP } from './traits.ts';
import { listLinksAcross, listSideKeys, listSideLinks } from './partition.ts';
import { didYouMean } from '../text/suggest.ts';
import { findClientReset } from './clients.ts';
import { mergeReports } from './reports.ts';
import type { ChaosAction } from './actions.ts';
import type { ChaosTarget, DirectedLink } from './target.ts';

const GROUPS_TITLE = '[node, node], or groups of nodes';
const groupsOrAll = z.union([z.literal('all'), stepGroups]).meta({ title: `\`all\`, ${GROUPS_TITLE}` });

function toSides({ between, sides }: LinkEnds): LinkSides {
  return sides ?? { groups: between.map((host) => [host]) };
}

function listDirections(link: LinkEnds, target: ChaosTarget): readonly DirectedLink[] {
  const sides = toSides(link);
  const [senders = [], receivers = []] = sides.groups;
  // Clients have no links to each other, so one end of each link is in a group.
  return listSideLinks(sides, target).filter(
    ([from, to]) => !link.isOneWay || senders.includes(from) || receivers.includes(to),
  );
}

function listLinkKeys(link: LinkEnds): readonly string[] {
  return listSideKeys(toSides(link));
}

function nameEnds(link: LinkEnds): readonly string[] {
  return listSides(toSides(link)).map((side) => (side.length > 1 ? `[${joinWithCommas(side)}]` : side[0]!));
}

/** `between a and [b, c]`, or `from a to b`. */
function formatEnds(link: LinkEnds): string {
  const names = nameEnds(link);
  if (link.isOneWay) return `from ${names.join(' to ')}`;
  return `between ${joinWithCommas(names.slice(0, -1))} and ${names.at(-1)}`;
}

function formatBetween(between: NodePair): string {
  return formatEnds({ between });
}

function formatLane(what: string, link: LinkEnds): string {
  return `${what} ${nameEnds(link).join(link.isOneWay ? '→' : '–')}`;
}

/** `The link between a and b`, or `Each link between a and [b, c]`. */
function formatSubject(link: LinkEnds, noun = 'link'): string {
  return `${link.sides ? 'Each' : 'The'} ${noun} ${formatEnds(link)}`;
}

function toOneWay({ from, to, sides }: ChaosAction<'cut_one_way'>): LinkEnds {
  return { between: [from, to], isOneWay: true, ...(sides && { sides }) };
}

const cut = defineVerb('cut', {
  traits: { ...CUTS_LINKS, fastForward: 'once_detected' },
  example: { value: '[NODE, PEER]', words: 'partial partition link down block blackhole' },
  schema: groupsOrAll.describe(
    'drops all traffic between nodes or groups, in both directions (a partial partition)',
  ),
  takesFor: true,
  onLink: {
    likelihoods: [3, 3],
    value: (pair) => pair,
    words: (pair) => `the link ${formatBetween(pair)} is cut`,
    label: (pair) => `the link ${formatBetween(pair)} goes down`,
  },
  notOnRealCluster: null,
  check: (written, { at }) => checkBetween(at, written),
  breaks: listLinkKeys,
  describe(link) {
    const which = `${link.sides ? 'each' : 'the'} link ${formatEnds(link)}`;
    return {
      began: `cut ${which}`,
      lane: formatLane('cut', link),
      ended: `${which} is back`,
      past: `${formatSubject(link)} was down`,
    };
  },
  begin: (link, target, step) => target.links.cut(listDirections(link, target), step),
});

const cutOneWay = defineVerb('cut_one_way', {
  traits: CUTS_LINKS,
  example: { value: '[NODE, PEER]', words: 'asymmetric oneway unidirectional partition' },
  schema: stepGroups
    .meta({ title: GROUPS_TITLE })
    .describe(
      'drops traffic from the first node or group to the second, but not the reverse (an asymmetric partition)',
    ),
  takesFor: true,
  notOnRealCluster: null,
  check(written, { at }) {
    if (written.length > 2) at.problem('expected a sender and a receiver', 'write [a, b], or [[a], [b, c]]');
    const link = checkBetween(at, written);
    return link && { from: link.between[0], to: link.between[1], ...(link.sides && { sides: link.sides }) };
  },
  breaks: (action) => listLinkKeys(toOneWay(action)),
  describe(action) {
    const way = formatEnds(toOneWay(action));
    return {
      began: `cut the way ${way}`,
      lane: formatLane('cut', toOneWay(action)),
      ended: `the way ${way} is back`,
      shown: { began: `block traffic ${way}`, ended: `traffic ${way} flows again` },
      past: `An asymmetric partition dropped all traffic ${way}`,
      now: `An asymmetric partition drops all traffic ${way}`,
    };
  },
  begin: (action, target, step) => target.links.cut(listDirections(toOneWay(action), target), step),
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
  breaks: listLinkKeys,
} as const;

const ends = {
  between: groupsOrAll
    .optional()
    .describe('two nodes or proxies, or groups as in `links`, for both directions'),
  ...defineDirectionKeys(stepNode),
};

/** `past` and `now` complete the sentence "The link between a and b…". */
function describeDegradation(
  what: string,
  amount: string,
  link: LinkEnds,
  past: string,
  now: string,
): StepText {
  return {
    began: `${what} of ${amount} ${formatEnds(link)}`,
    lane: formatLane(what, link),
    ended: `the ${what} ${formatEnds(link)} ends`,
    past: `${formatSubject(link)} ${past}`,
    now: `${formatSubject(link)} ${now}`,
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
    .describe('sets the latency between nodes or groups, in each direction or in one'),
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
  begin: ({ latency, jitterUs, ...link }, target, step) =>
    target.links.degrade(
      listDirections(link, target),
      { latency, ...(jitterUs !== undefined && { jitterUs }) },
      step,
    ),
});

const drop = defineVerb('drop', {
  traits: { ...ON_LINKS, threat: 'partition' },
  example: { value: '{ between: [NODE, PEER], loss: 5% }', words: 'packet loss' },
  ...degrading,
  schema: z
    .strictObject({ ...ends, loss: loss.describe('the packet loss rate') })
    .describe(
      'adds packet loss between nodes or groups, in each direction or in one; TCP retransmits the lost packets',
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
  begin: ({ loss, ...link }, target, step) =>
    target.links.degrade(listDirections(link, target), { loss }, step),
});

const throttle = defineVerb('throttle', {
  traits: { ...ON_LINKS, allowsGrouping: false },
  example: { value: '{ between: [NODE, PEER], bandwidth: 1Mbit }', words: 'bandwidth' },
  ...degrading,
  schema: z
    .strictObject({ ...ends, bandwidth: bandwidth.describe('the bandwidth limit') })
    .describe('limits the bandwidth between nodes or groups, in each direction or in one'),
  notOnRealCluster: null,
  check(written, { at }) {
    const link = checkLinkEnds(at, written);
    return link && { ...link, bandwidthBitsPerSecond: written.bandwidth };
  },
  describe({ bandwidthBitsPerSecond, ...link }) {
    const rate = formatBitRate(bandwidthBitsPerSecond);
    return describeDegradation('limit', rate, link, `was throttled to ${rate}`, `is throttled to ${rate}`);
  },
  begin: ({ bandwidthBitsPerSecond, ...link }, target, step) =>
    target.links.degrade(listDirections(link, target), { bandwidthBitsPerSecond }, step),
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
  schema: z.union([name, stepGroups]).meta({
    title: `\`all\`, a client, ${GROUPS_TITLE}`,
    description:
      'resets the TCP connections between nodes or groups, as a firewall might; they can reconnect immediately. With a client, or `[client, node]`, it is `reset_client`',
  }),
  notOnRealCluster: null,
  redirect: (written, place) => (written === 'all' ? undefined : findClientReset([written].flat(2), place)),
  check(written, { at }) {
    if (written === 'all') return checkBetween(at, written);
    if (typeof written === 'string') {
      const hint = didYouMean(written, [...at.file.names.workload]) ?? 'write a client, [node, node] or all';
      at.problem(`"${written}" is not a client`, hint);
      return undefined;
    }
    // Only connections between nodes are reset, so a zone stands for its nodes.
    const groups = written.map((group, index) =>
      'zone' in group ? (at.in(index).findZone(group)?.nodes ?? []) : group,
    );
    return checkOccupied(at, written, groups) ? checkBetween(at, groups, true) : undefined;
  },
  describe: (link) => ({
    began: `reset ${link.sides ? 'each' : 'the'} connection ${formatEnds(link)}`,
    lane: formatLane('reset link', link),
    past: `${formatSubject(link, 'connection')} was reset`,
  }),
  begin(link, target, step) {
    const { groups } = toSides(link);
    const nodes = groups.flat();
    const reports = listLinksAcross(groups)
      .filter(([a, b]) => nodes.indexOf(a) < nodes.indexOf(b))
      .map(([a, b]) =>
        target.node(a).resetConnection(b) ? TOOK_EFFECT : toNoEffect(`${a} had no connection to ${b}`),
      );
    step.report(mergeReports(reports));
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
