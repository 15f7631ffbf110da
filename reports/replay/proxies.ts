/** The proxies of the picture: those that served a client. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { ReplayProxy } from './replay.ts';

/** More would not fit on a phone. The clients of the others are drawn with direct connections. */
const PROXIES_MAX = 3;

export function buildProxies({ clientLanes, result }: RunReport): readonly ReplayProxy[] {
  const names = new Set(
    clientLanes.flatMap(({ connections }) => connections.flatMap(({ proxy }) => proxy ?? [])),
  );
  return [...names].slice(0, PROXIES_MAX).map((name) => {
    const down = new Set<string>();
    const states: [number, string][] = [[0, '']];
    for (const { time, event, proxy, server } of result.timeline) {
      if (proxy !== name || event === 'proxy_session' || event === 'proxy_refused') continue;
      if (event === 'proxy_server_down') down.add(String(server));
      else if (event === 'proxy_server_up') down.delete(String(server));
      else down.clear();
      const marked = down.size === 1 ? [...down][0]! : `${down.size} nodes`;
      const health = down.size === 0 ? '' : `skips ${marked}`;
      states.push([Math.round(time * 1_000_000), event === 'proxy_killed' ? 'down' : health]);
    }
    return { name, states };
  });
}
