/** Proxies that cannot fail over, or that close healthy connections. */
import { findShortIdleLimitUs } from '../../../scenario/build/proxy-options.ts';
import {
  predictHeartbeatIntervalUs,
  predictLongestSilenceUs,
} from '../../../scenario/predictions/clients.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { SECOND_US } from '../../../time.ts';
import { formatNounWithNames, formatSeconds } from '../../../text/phrases.ts';
import { createRisk, type DetectedRisk, type RuleCheck } from '../rule.ts';

/** `setting` is the key of the proxy that has the mistake. */
type ProxyMistake = Pick<DetectedRisk, 'kind' | 'title' | 'message' | 'since' | 'detail'> & {
  readonly setting: string;
};
type ProxyCheck = (proxy: Scenario['proxies'][number], scenario: Scenario) => ProxyMistake | null;

const checkServers: ProxyCheck = ({ name, servers }, { nodes }) => {
  const server = nodes.find((node) => node.name === servers[0])!;
  const hasPeers =
    server.clustered &&
    nodes.some((node) => node !== server && node.clustered && node.cluster === server.cluster);
  if (servers.length > 1 || !hasPeers) return null;
  return {
    kind: 'proxy_single_server',
    setting: 'servers',
    title: `Proxy "${name}" has only ${server.name} behind it`,
    message: `While ${server.name} is down, the proxy cannot pass its clients to another node.`,
  };
};

const checkHealthCheck: ProxyCheck = ({ name, check, servers }) => {
  if (!check.isOff || servers.length < 2) return null;
  return {
    kind: 'proxy_without_health_check',
    setting: 'check',
    title: `Proxy "${name}" has no health check`,
    message: 'It keeps sending new connections to a node that is down.',
  };
};

const checkTimeouts: ProxyCheck = (proxy, scenario) => {
  const { name, clientUs, hasTunnelTimeout } = proxy;
  const idleUs = findShortIdleLimitUs(proxy);
  if (idleUs === null) return null;
  const beatsTooSlowly = (each: Workload): boolean => predictHeartbeatIntervalUs(scenario, each) >= idleUs;
  const mayFallSilent = (each: Workload): boolean =>
    Math.min(predictLongestSilenceUs(scenario, each), findPublishIntervalUs(each)) >= idleUs;
  const dropped = scenario.workloads.filter(
    (each) => each.via.some((host) => host.name === name) && (beatsTooSlowly(each) || mayFallSilent(each)),
  );
  if (dropped.length === 0) return null;
  const silenceUs = Math.min(...dropped.map((each) => predictLongestSilenceUs(scenario, each)));
  const heartbeats =
    silenceUs === Infinity
      ? 'they have no heartbeats'
      : `their heartbeats can be ${formatSeconds(silenceUs / SECOND_US)} apart`;
  const side = clientUs === idleUs ? 'client' : 'server';
  const option = `timeout ${hasTunnelTimeout ? 'tunnel' : side}`;
  const clients = formatNounWithNames(
    'client',
    dropped.map((each) => each.name),
  );
  return {
    kind: 'proxy_timeout',
    setting: 'options',
    title: `Proxy "${name}" drops idle clients after ${formatSeconds(idleUs / SECOND_US)} ("${option}"), but ${heartbeats}`,
    message: `It can close healthy connections of ${clients} when their traffic pauses. HAProxy reads a time without a unit as milliseconds.`,
    // Rule set 2 did not report heartbeats that are skipped or off.
    ...(!dropped.some(beatsTooSlowly) && { since: 3 }),
  };
};

function findPublishIntervalUs(workload: Workload): number {
  return workload.kind === 'publish' && workload.ratePerSecond
    ? SECOND_US / workload.ratePerSecond
    : Infinity;
}

export const checkProxies: RuleCheck = ({ scenario, model }) =>
  (scenario?.proxies ?? []).flatMap((proxy, nth) =>
    [checkServers, checkHealthCheck, checkTimeouts]
      .flatMap((check) => check(proxy, scenario!) ?? [])
      .map(({ setting, ...mistake }) =>
        createRisk({ ...mistake, key: proxy.name, location: model!.locate('proxies', nth, setting) }),
      ),
  );
