/**
 * A record of a wait cites the timers that were running, but the wait may have ended for another reason. So a link
 * holds them in `timers`, and they only join its `settings` once a rerun with another value has changed the wait.
 */
import type { Chain, ChainLink, ChainSetting } from '../../result/chain.ts';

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

function isTimer({ key, value }: ChainSetting): boolean {
  return TIMER_KEY.test(key) && /^\d/.test(value);
}

/** For a chain whose impact is a wait. */
export function withholdTimers(chain: Chain): Chain {
  const links = chain.links.map((link) => {
    const { kind, settings, because } = link;
    const isOfWait = kind.startsWith('wait_') || (DETECTIONS.has(kind) && because.length > 0);
    const timers = settings.filter((each) => each.key === 'net_ticktime' || (isOfWait && isTimer(each)));
    if (timers.length === 0) return link;
    return { ...link, settings: settings.filter((each) => !timers.includes(each)), timers };
  });
  return { ...chain, links };
}

/** The link or cause with the timers of these paths among its settings. */
export function blameTimers<Link extends Pick<ChainLink, 'settings' | 'timers'>>(
  link: Link,
  paths: readonly string[],
): Link {
  const { timers = [], settings } = link;
  const blamed = timers.filter(({ path }) => paths.includes(path ?? ''));
  if (blamed.length === 0) return link;
  return {
    ...link,
    settings: [...blamed, ...settings],
    timers: timers.filter((each) => !blamed.includes(each)),
  };
}
