/** Reads the `options` of a proxy, which are lines of `haproxy.cfg`. */
import type { Checker } from '../checks/checker.ts';
import type { Proxy } from '../model.ts';
import { PROXY_KEYWORDS, readKeyword } from '../schema/haproxy-keywords.ts';
import { parseHaproxyTimeUs } from '../schema/proxies.ts';

type ProxyTuning = Pick<
  Proxy,
  'connectUs' | 'clientUs' | 'serverUs' | 'hasTunnelTimeout' | 'retries' | 'redispatch'
>;

const CONNECT_US = 5_000_000;
/** Three hours: the default of a scenario, and the advice for a proxy that drops idle clients. */
const IDLE_US = 10_800_000_000;
const RETRIES = 3;

/** As in HAProxy, the later of two lines counts, and a timeout of 0 is none. */
export function parseProxyOptions(at: Checker, options: readonly string[]): ProxyTuning {
  const lines = options.map((line) => line.trim().split(/\s+/));
  const ignored = lines.filter((line) => PROXY_KEYWORDS.ignored.includes(readKeyword(line)));
  if (ignored.length > 0)
    at.warn(
      `the run ignores what is not modelled: ${ignored.map((line) => `"${line.join(' ')}"`).join(', ')}`,
    );
  const values = new Map(lines.map((line) => [readKeyword(line), line.at(-1)!]));
  const readTimeoutUs = (name: string, defaultUs: number): number => {
    const text = values.get(`timeout ${name}`);
    return text === undefined ? defaultUs : parseHaproxyTimeUs(text) || Infinity;
  };
  const tunnelUs = readTimeoutUs('tunnel', Infinity);
  return {
    connectUs: readTimeoutUs('connect', CONNECT_US),
    ...(tunnelUs === Infinity
      ? { clientUs: readTimeoutUs('client', IDLE_US), serverUs: readTimeoutUs('server', IDLE_US) }
      : { clientUs: tunnelUs, serverUs: tunnelUs, hasTunnelTimeout: true }),
    retries: Number(values.get('retries') ?? RETRIES),
    redispatch: values.has('option redispatch'),
  };
}

/** The silence after which the proxy closes a connection; null if it waits as long as advised. */
export function findShortIdleLimitUs({ clientUs, serverUs }: Proxy): number | null {
  const limitUs = Math.min(clientUs, serverUs);
  return limitUs < IDLE_US ? limitUs : null;
}
