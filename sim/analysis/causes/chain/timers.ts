/**
 * Decides which timeout settings "Why" cites for a wait. A record of a wait names all timers that were running, but the
 * wait may have ended for another reason. So a link of the causal chain holds them in `timers`, and they only move to
 * its `settings` if they ended a part of the wait.
 */
import type { WaitPart } from '../../result/wait-parts.ts';
import type { Chain, ChainSetting, LinkFacts } from '../../result/chain.ts';
import type { TracedChain } from './traced-chain.ts';

/** Frameworks have names of their own, and often take a plain number. */
const TIMER_KEY = /heartbeat|keepalive|ticktime|watchdog|reconnect|timeout|interval|delay/i;

/** Links that say when somebody stopped waiting for a silent peer. Other timeouts begin an incident. */
const DETECTIONS: ReadonlySet<string> = new Set([
  'nodedown',
  'queue_promoted',
  'consumer_kept',
  'found_watchdog',
  'connection_lost',
  'client_given_up',
]);

type EndedPart = Pick<WaitPart, 'kind' | 'settings'>;

function isTimer({ key, value }: ChainSetting): boolean {
  return TIMER_KEY.test(key) && /^\d/.test(value);
}

/** Moves the timeouts that a chain cites from `settings` to `timers`. Use it if the chain's problem is a wait. */
export function withholdTimers(chain: TracedChain): TracedChain {
  const links = chain.links.map((link) => {
    const { kind, settings, because } = link;
    const isOfWait = kind.startsWith('wait_') || (DETECTIONS.has(kind) && because.length > 0);
    const timers = settings.filter((each) => each.key === 'net_ticktime' || (isOfWait && isTimer(each)));
    if (timers.length === 0) return link;
    return { ...link, settings: settings.filter((each) => !timers.includes(each)), timers };
  });
  return { ...chain, links };
}

/** Moves the timers that ended a part of a wait from `timers` to `settings`, so that "Why" cites them. */
export function citeTimers<Link extends LinkFacts, Text>(
  chain: Chain<Link, Text>,
  problems: readonly { readonly parts?: readonly EndedPart[] }[],
): Chain<Link, Text> {
  const parts = problems.flatMap((problem) => problem.parts ?? []);
  if (parts.length === 0) return chain;
  const paths = parts.flatMap(({ settings }) => settings.flatMap(({ path }) => path ?? []));
  return { ...chain, links: omitIdleDetection(chain, parts).map((link) => blameTimers(link, paths)) };
}

/** Leaves a `nodedown` out of "Why" if something else ended the wait. */
function omitIdleDetection<Link extends LinkFacts>(
  { links, wait_ended: ended }: Chain<Link, unknown>,
  parts: readonly EndedPart[],
): readonly Link[] {
  const hasMattered =
    parts.some(({ kind }) => kind === 'net_tick_timeout') ||
    links.some(({ key, role }) => key && role === 'strategy');
  if (ended === undefined || hasMattered) return links;
  return links.map((link) =>
    link.role === 'detection' && link.kind === 'nodedown' ? { ...link, key: false } : link,
  );
}

function blameTimers<Link extends LinkFacts>(link: Link, paths: readonly string[]): Link {
  const { timers = [], settings } = link;
  const blamed = timers.filter(({ path }) => paths.includes(path ?? ''));
  if (blamed.length === 0) return link;
  return {
    ...link,
    settings: [...blamed, ...settings],
    timers: timers.filter((each) => !blamed.includes(each)),
  };
}
