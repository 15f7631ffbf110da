/** What the cells of zones and proxies demand: all other clients work again before the zone or proxy returns. */
import type { MeasuredFailover } from '../../analysis/result/flows.ts';
import { describeCheck } from '../../output/checks/describe-check.ts';
import { chooseVerb, formatNounWithNames, formatSubject, list } from '../../text/phrases.ts';
import type { AddedFault } from '../../faults/selections/survives.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import type { Zone } from '../../scenario/zones.ts';
import { findCellLimit } from './cell-limits.ts';
import { checkColumns } from '../../analysis/checks/expect-columns.ts';
import type { Scorecard } from '../../analysis/scorecard/scorecard.ts';

/** If so, the run's longest wait is usually theirs, and its cause says nothing about the other clients. */
export function takesClientsDown({ zone }: AddedFault): boolean {
  return zone !== undefined && zone.workloads.length > 0;
}

/** Null if there was a failover. `traced` is the cause of the run's longest wait. */
export function explainMissingFailover(
  scenario: Scenario,
  added: AddedFault,
  { waiting, queues }: MeasuredFailover,
  traced = '',
): string | null {
  const { node, zone } = added;
  const needed = queues.filter(({ isNeeded }) => isNeeded);
  if (waiting.length + needed.length === 0) return null;
  const place = `${zone ? 'zone' : 'proxy'} ${node}`;
  const away = zone ? [...zone.nodes, ...zone.proxies] : [node!];
  const stranded = scenario.workloads
    .filter((each) => waiting.includes(each.name) && hasNoAddressLeft(scenario, each, away))
    .map(({ name }) => name);
  const causes = [
    ...(zone ? describeLostQueues(zone, needed.length + stranded.length > 0 ? needed : queues) : []),
    ...(stranded.length > 0
      ? [`Without ${place}, ${formatNounWithNames('client', stranded)} had no address left.`]
      : []),
  ];
  if (causes.length > 0) return causes.join(' ');
  const still = `${formatSubject('client', waiting)} ${chooseVerb(waiting, 'was', 'were')} still waiting when ${place} returned.`;
  return takesClientsDown(added) ? still : `${still} ${traced}`.trim();
}

export function hasNoAddressLeft({ proxies }: Scenario, { via }: Workload, away: readonly string[]): boolean {
  const isAway = (host: string): boolean =>
    away.includes(host) || proxies.some(({ name, servers }) => name === host && servers.every(isAway));
  return via.every(({ name }) => isAway(name));
}

function describeLostQueues(zone: Zone, [first, ...others]: MeasuredFailover['queues']): readonly string[] {
  if (first === undefined) return [];
  const { name, replicas } = first;
  const inside = zone.nodes.filter((node) => replicas.includes(node));
  const share =
    replicas.length === 1 ? 'its only replica' : `${inside.length} of its ${replicas.length} replicas`;
  const names = others.map((each) => each.name);
  return [
    inside.length > 0 && 2 * inside.length >= replicas.length
      ? `Queue "${name}" has ${share} in zone ${zone.name} (${list(inside)}).`
      : `Queue "${name}" had no running leader outside zone ${zone.name}.`,
    ...(names.length > 0
      ? [`${formatSubject('queue', names)} ${chooseVerb(names, 'was', 'were')} unavailable too.`]
      : []),
  ];
}

/** The file's limit on the outage, if a client outside the zone has broken it; null otherwise. */
export function findBrokenOutageLimit(
  scenario: Scenario,
  { kind, zone }: AddedFault,
  scorecard: Scorecard,
): string | null {
  const { limit } = findCellLimit(scenario, kind, 'outage');
  if (zone === undefined || limit === null) return null;
  const failed = checkColumns([limit], scorecard).find(({ held }) => !held);
  return failed === undefined ? null : describeCheck(failed).expected;
}

/** Why a cell has no traffic that could fail over; null if it has some. */
export function explainMissingTraffic(
  { workloads, topology }: Scenario,
  { node, zone, fault }: AddedFault,
): string | null {
  if (zone !== undefined)
    return workloads.some((each) => isOriginator(each) && !zone.workloads.includes(each.name))
      ? null
      : `No publisher runs outside zone ${node}. Add one in another zone, or in none.`;
  const linkWords = JSON.stringify([topology.parameters, topology.shovels]).split(/[^\w.-]+/);
  const isUsed =
    linkWords.includes(node!) || workloads.some(({ via }) => via.some(({ name }) => name === node));
  return fault.kind === 'proxy_outage' && !isUsed ? `No client has proxy ${node} in its "via".` : null;
}

/** Such a cell passes, although the work waits for the zone. */
export function describeUnconsumedQueues(
  { workloads }: Scenario,
  faults: readonly AddedFault[],
): readonly string[] {
  return [...new Set(faults.flatMap(({ zone }) => zone ?? []))].flatMap((zone) => {
    const isOutside = ({ name }: Workload): boolean => !zone.workloads.includes(name);
    const consumers = workloads.filter((each) => !isOriginator(each));
    const served = new Set(consumers.filter(isOutside).flatMap(getWorkloadQueues));
    const queues = [...new Set(consumers.flatMap(getWorkloadQueues))].filter((queue) => !served.has(queue));
    return queues.length === 0
      ? []
      : `While zone ${zone.name} is away, nothing consumes ${formatNounWithNames('queue', queues)}.`;
  });
}
