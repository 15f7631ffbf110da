/**
 * Finds the parts of a scenario that a real cluster cannot do, before anything starts. Each is reported as a problem at
 * its line. Refused are faults that cannot be caused in a real broker from outside (a crash of one process, a slow
 * disk), faults that need a kernel feature which the laboratory does not require (latency), and scenarios that last too
 * long.
 */
import { findExternalObstacle } from '../adapters/clients/external-target.ts';
import { createProblem, ScenarioError } from '../../scenario/problem.ts';
import { hasRandomArrivals, isPublisher, isSubscriber } from '../../scenario/workload-roles.ts';
import type { LinkProperties, Scenario } from '../../scenario/model.ts';
import { listRoles } from '../../scenario/chaos/action-nodes.ts';
import { parseRole } from '../../scenario/values/roles.ts';
import { listWrittenRows } from '../../scenario/chaos/repeats.ts';
import { refuseDelayedExchanges } from '../../scenario/delayed-exchanges.ts';
import { requireAmqp091 } from '../../scenario/protocol-support.ts';
import { computeScheduledEndUs } from '../../engine/run/schedule.ts';
import { amqpPort } from './addresses.ts';
import { sumPublishingRate } from './conformance/tolerance.ts';

/** Names that are valid for a host, a file and an Erlang node. */
const safeName = /^[A-Za-z][A-Za-z0-9_-]{0,40}$/;
/** AMQP, management, Prometheus and the distribution, without TLS. */
const checkedPorts = [amqpPort, 15_672, 15_692, 25_672];
const nodesMax = 7;
const secondsMax = 1_800;
const messagesPerSecondMax = 5_000;
const clientsMax = 200;
/** Latency that the switch may have anyway. Scenarios with at most this latency are accepted. */
const latencyUsMax = 1_000;

/** Throws a ScenarioError that lists all problems. Nothing has started by then. */
export function refuseUndoable(scenario: Scenario): void {
  requireAmqp091(scenario, 'the laboratory');
  refuseDelayedExchanges(scenario, 'the laboratory');
  const found: { readonly line: number; readonly message: string }[] = [];
  const refuse = (line: number, message: string): void => void found.push({ line, message });
  refuseNodes(scenario, refuse);
  if (scenario.statefulSet !== undefined)
    refuse(scenario.statefulSet.line, 'Kubernetes is not supported: list the nodes by name');
  for (const { name, line } of scenario.proxies)
    if (!safeName.test(name))
      refuse(line, `"${name}" is not a valid host name: use letters, digits, - and _`);
  for (const { check, line } of scenario.proxies)
    if (!checkedPorts.includes(check.port ?? amqpPort))
      refuse(line, `real nodes have no listener on port ${check.port}`);
  refuseLinks(scenario, refuse);
  for (const { name, line, backlog, members } of scenario.topology.queues)
    if ((backlog ?? members) !== undefined)
      refuse(line, `queue "${name}": backlog and members are not supported`);
  for (const workload of scenario.workloads) {
    const { name, line, library, framework } = workload;
    const client = framework?.name ?? library;
    if (client !== undefined && client !== 'amqplib')
      refuse(line, `workload "${name}": real clients use amqplib, not ${client}`);
    const { handlerModule, retry, errorTarget, acksEarly } = isSubscriber(workload) ? workload : {};
    if ((handlerModule ?? retry ?? errorTarget ?? acksEarly) !== undefined)
      refuse(line, `workload "${name}": handler, retry, error_queue and ack: early are not supported`);
    if (isPublisher(workload) && workload.countdownUs !== undefined)
      refuse(line, `workload "${name}": countdown is not supported`);
    // The seeds would each publish other messages than the real run, so no count could be compared.
    if (hasRandomArrivals(workload)) refuse(line, `workload "${name}": arrivals: random is not supported`);
    if (isPublisher(workload) && workload.exit !== undefined)
      refuse(line, `workload "${name}": exit is not supported`);
  }
  for (const row of listWrittenRows(scenario.chaos)) {
    const { action, when, line } = row;
    if (when.kind === 'after') refuse(line, '"after" waits for a simulated event: give this step an "at"');
    const why = findExternalObstacle(row);
    if (why !== null) refuse(line, `${action.verb}: ${why}`);
    for (const role of listRoles(action).filter((each) => isBehindProxy(each, scenario)))
      refuse(line, `the ${role} is hidden behind a proxy: name the node`);
    if (action.verb === 'partition' && action.clients !== undefined)
      refuse(line, 'partition: all real clients share one host, so use cut_clients to cut them off');
  }
  refuseExcess(scenario, refuse);
  if (found.length === 0) return;
  throw new ScenarioError(
    found.map(({ line, message }) =>
      createProblem(scenario.source, line, `not possible on a real cluster: ${message}`),
    ),
  );
}

type RefuseAtLine = (line: number, message: string) => void;

/** True for the node of a client that may connect through a proxy. A real client only knows the proxy. */
function isBehindProxy(role: string, { workloads, proxies }: Scenario): boolean {
  const { kind, of } = parseRole(role)!;
  const { via = [] } = workloads.find(({ name }) => name === of) ?? {};
  return kind === 'node' && via.some((host) => proxies.some(({ name }) => name === host.name));
}

function refuseNodes({ nodes }: Scenario, refuse: RefuseAtLine): void {
  const cookie = nodes[0]?.cookie;
  const seen = new Set<string>();
  for (const node of nodes) {
    const { line } = node;
    const lower = node.name.toLowerCase();
    if (!safeName.test(node.name) || lower === 'localhost' || seen.has(lower))
      refuse(line, `"${node.name}" is not a valid host name: use a unique name of letters, digits, - and _`);
    seen.add(lower);
    if (node.type === 'ram') refuse(line, `${node.name}: RAM nodes are not supported`);
    if (!node.clustered || !node.running)
      refuse(line, `${node.name}: every node must be a running cluster member at time 0`);
    if (node.cookie !== cookie) refuse(line, `${node.name}: all nodes must share one Erlang cookie`);
  }
  if (nodes.length > nodesMax)
    refuse(nodes[nodesMax]!.line, `at most ${nodesMax} real nodes fit on one machine`);
}

function refuseLinks({ links, clientLinks, nodes, proxies, source }: Scenario, refuse: RefuseAtLine): void {
  const line =
    Math.max(
      0,
      source.text.split('\n').findIndex((text) => text.startsWith('links:')),
    ) + 1;
  const isSlow = ({ latency, jitterUs }: LinkProperties): boolean => {
    const us = latency?.kind === 'lognormal' ? latency.p99Us : (latency?.us ?? 0);
    return us > latencyUsMax || (jitterUs ?? 0) > latencyUsMax;
  };
  if ([...links, ...clientLinks].some(isSlow)) refuse(line, 'a link latency above 1 ms needs netem');
  if (clientLinks.some((row) => (row.bandwidthBitsPerSecond ?? null) !== null || (row.loss ?? 0) > 0))
    refuse(line, 'client links cannot be shaped');
  const isServer = (host: string): boolean => [...nodes, ...proxies].some(({ name }) => name === host);
  if (links.some(({ idleTimeoutUs, pairs }) => idleTimeoutUs !== undefined && !pairs.flat().every(isServer)))
    refuse(line, 'all real clients share one host, so put their idle_timeout under "clients"');
}

/** Refuses scenarios that last too long, or that need more clients or messages than one Node process can handle. */
function refuseExcess(scenario: Scenario, refuse: RefuseAtLine): void {
  const seconds = computeScheduledEndUs(scenario) / 1_000_000;
  if (seconds > secondsMax)
    refuse(1, `it would take ${seconds} s of real time, but the limit is ${secondsMax} s`);
  const rate = sumPublishingRate(scenario.workloads);
  const clients = scenario.workloads.reduce((sum, { count }) => sum + count, 0);
  if (rate > messagesPerSecondMax)
    refuse(1, `${rate} messages per second exceed the limit of the real clients (${messagesPerSecondMax})`);
  if (clients > clientsMax) refuse(1, `${clients} clients exceed the limit (${clientsMax})`);
}
