/** Chooses the links of a causal chain that the "Why" section shows. */
import type { LinkRole, LinkFacts, Chain } from '../../result/chain.ts';

const KEY_LINKS_MAX = 5;

const FAULT_RANK = 6;
const DECIDING_RANK = 7;
const ROLE_RANKS: Readonly<Record<LinkRole, number>> = {
  impact: 8,
  condition: 5,
  strategy: 5,
  failover: 4,
  detection: 3,
};

/**
 * Unmarks key links until five are left. The problem and the link that decided it always stay. Then come the faults,
 * the mechanism, and links with a setting.
 */
export function shortenChain<Link extends LinkFacts>(links: readonly Link[]): readonly Link[] {
  const candidates = links.filter(({ key }) => key);
  const deciding = findDecidingLink(links);
  const rank = (link: Link): number => {
    if (link === deciding) return DECIDING_RANK;
    if (link.role !== undefined) return ROLE_RANKS[link.role];
    if (link.fault !== undefined) return FAULT_RANK;
    if (link.settings.some(({ line }) => line !== null)) return 2;
    return link.settings.length > 0 ? 1 : 0;
  };
  const kept = new Set(candidates.toSorted((a, b) => rank(b) - rank(a)).slice(0, KEY_LINKS_MAX));
  return links.map((link) => (link.key && !kept.has(link) ? { ...link, key: false } : link));
}

/** The nearest key link among the main causes of the problem. */
export function findDecidingLink<Link extends LinkFacts>(links: readonly Link[]): Link | undefined {
  const line = new Set(findProblemLink(links)?.because.slice(0, 1));
  for (const index of line) for (const cause of links[index]!.because.slice(0, 1)) line.add(cause);
  return [...line].map((index) => links[index]!).find(({ key }) => key);
}

/** The links that say why an outage lasted, rather than how it began. */
const OF_OUTAGES: ReadonlySet<string> = new Set([
  'queue_down',
  'found_no_promotion',
  'found_pods_never_created',
  'found_pod_is_no_majority',
  'found_paused_pod_blocks',
]);

/** What kept a queue or the cluster down during the problem, if the chain has that as a condition. */
export function findOutageCondition<Link extends LinkFacts>(links: readonly Link[]): Link | undefined {
  return links.find(({ key, role, kind }) => key && role === 'condition' && OF_OUTAGES.has(kind));
}

/** The link that a chain explains. Later links only say how the problem ended. */
export function findProblemLink<Link extends LinkFacts>(links: readonly Link[]): Link | undefined {
  return links.findLast(({ role }) => role === 'impact') ?? links.at(-1);
}

/**
 * The link that states the problem: its own, or the one before it if the problem is a mere detail. Links that only tell
 * the course of a partition are skipped, unless the problem follows from them.
 */
export function findStatedLink<Link extends LinkFacts>(links: readonly Link[]): Link | undefined {
  const found = findProblemLink(links);
  if (found === undefined || found.key) return found;
  const causes = listCauseLinks(found, links);
  const bearsOnProblem = (link: Link): boolean =>
    link.role === undefined || link.role === 'condition' || causes.includes(link);
  return links.findLast((link) => link.key && !link.fault && bearsOnProblem(link)) ?? found;
}

/** The links from which this one follows, directly or not. */
export function listCauseLinks<Link extends LinkFacts>(
  { because }: Link,
  links: readonly Link[],
): readonly Link[] {
  const ancestors = new Set(because);
  for (const index of ancestors) for (const cause of links[index]!.because) ancestors.add(cause);
  return [...ancestors].map((index) => links[index]!);
}

/** True if the chain begins with a fault, or with something that the workload and the settings explain. */
export function isRooted({ links }: Chain<LinkFacts, unknown>): boolean {
  return links.some(({ fault, origin }) => fault !== undefined || origin === true);
}

/** The key links that get a line of their own. The others follow from their neighbours. */
export function listShownLinks<Link extends LinkFacts>({ links }: Chain<Link>): readonly Link[] {
  const keys = links.filter(({ key }) => key);
  return keys.filter(
    (link, nth) => link.settings.length > 0 || !onlyConnects(keys[nth - 1], link, keys[nth + 1]),
  );
}

/** True for a repeated error, and for a node's stop or a failed handler between a fault and its effect. */
function onlyConnects(before: LinkFacts | undefined, link: LinkFacts, after: LinkFacts | undefined): boolean {
  if (link.kind === 'channel_closed' && before?.kind === 'found_channel_closed')
    return link.actor === before.actor && link.time === before.time;
  if (link.role !== undefined || before?.fault === undefined || after === undefined) return false;
  // A fault only makes a handler fail by taking its dependency down.
  if (link.kind === 'handler_failed') return link.because.length > 0;
  return link.kind === 'outage_began' && after.kind === 'connection_lost' && after.actor === link.actor;
}
