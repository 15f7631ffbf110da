/** Clients whose heartbeats do not keep a firewall from forgetting their idle connections. */
import { createLinkLookup } from '../../../engine/run/topology.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import {
  predictHeartbeatIntervalUs,
  predictHeartbeatRhythm,
  predictLongestSilenceUs,
} from '../../../scenario/predictions/clients.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { SECOND_US } from '../../../time.ts';
import { formatSeconds, quote } from '../../../text/phrases.ts';
import { createRisk, type RuleCheck } from '../rule.ts';

export const checkIdleTimeouts: RuleCheck = ({ scenario, model }) => {
  if (!scenario || ![...scenario.links, ...scenario.clientLinks].some((row) => 'idleTimeoutUs' in row))
    return [];
  const findLink = createLinkLookup(scenario);
  return scenario.workloads.flatMap((workload, nth) => {
    const timeoutUs = listHops(scenario, workload)
      .flatMap(([a, b]) => [findLink(a, b), findLink(b, a)])
      .reduce((least, { idleTimeoutUs = Infinity }) => Math.min(least, idleTimeoutUs), Infinity);
    const silenceUs = predictLongestSilenceUs(scenario, workload);
    if (timeoutUs === Infinity || silenceUs < timeoutUs) return [];
    const heartbeats =
      silenceUs === Infinity
        ? 'it has no heartbeats'
        : `its heartbeats can be ${formatSeconds(silenceUs / SECOND_US)} apart`;
    // Rule set 2 took these libraries to skip no heartbeat.
    const isLaterCase =
      predictHeartbeatRhythm(workload) === 'after_data' &&
      (predictHeartbeatIntervalUs(scenario, workload) || Infinity) < timeoutUs;
    return createRisk({
      kind: 'idle_timeout',
      key: workload.name,
      title: `A firewall forgets the connection of ${quote(workload.name)} after ${formatSeconds(timeoutUs / SECOND_US)} without traffic, but ${heartbeats}`,
      message: 'Neither end is told, so the client keeps a dead connection after a quiet period.',
      hazard: 'HAZ-94',
      location: model!.locate('workloads', nth),
      ...(isLaterCase && { since: 3 }),
    });
  });
};

/** The pairs of hosts between which the workload's connections may run. */
function listHops({ nodes, proxies }: Scenario, workload: Workload): readonly (readonly [string, string])[] {
  return getWorkloadClients(workload).flatMap(({ name: client, spec }) =>
    spec.via.flatMap(({ name }) => {
      const host = `client-${client}`;
      const proxy = proxies.find((each) => each.name === name);
      if (proxy !== undefined) return [host, ...proxy.servers].map((other) => [name, other] as const);
      // Any other name that is no node stands for the pods.
      const named = nodes.filter((node) => node.name === name);
      return (named.length > 0 ? named : nodes).map((node) => [host, node.name] as const);
    }),
  );
}
