/** Builds the changes that keep one instance of a consumer at work: a rolling deployment, and a second instance. */
import { SECOND_US } from '../../time.ts';
import { measureProblem, needsAttention } from '../../analysis/result/problems.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { type DataMap, toList, toMap } from '../../scenario/text/document.ts';
import { formatTime } from '../../scenario/units.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { createEdit, type Edits } from '../edits/edit.ts';
import { toWrittenForm } from '../edits/sites.ts';
import { type ActionSubjects, makeAction, makeLineSource } from '../edits/edit-kinds.ts';

/** The time that a restarted instance gets to connect and subscribe, before the next one stops. */
const READY_US = 5 * SECOND_US;
/** A larger number of instances is restarted in this many batches, as with `maxUnavailable: 25%`. */
const BATCHES_MAX = 4;
/**
 * A second instance is only advised against a wait of at least this length. A failover with RabbitMQ's defaults can
 * cause a shorter one.
 */
const LONG_WAIT_S = 60;

/** Restarts the instances of a consumer in turn, where one step of the scenario restarts them all. */
export function staggerDeployments(scenario: Scenario): Edits {
  const written = toList(toWrittenForm(scenario)['chaos']).map(toMap);
  return scenario.chaos.flatMap(({ index, when, action }) => {
    const row = written[index] ?? {};
    // Only a restart with a grace period is a deployment. One without is a crash, whose order nobody chooses.
    const isDeployment = action.verb === 'restart_client' && action.graceUs > 0 && 'restart_client' in row;
    if (!isDeployment || when.kind !== 'at' || 'repeat' in row) return [];
    const { workloads: names, graceUs, downtimeUs } = action;
    const workload = scenario.workloads.find(({ name }) => names.length === 1 && name === names[0]);
    if (workload === undefined || workload.count < 2 || !sharesQueues(scenario, workload)) return [];
    const { shutdown } = 'shutdown' in workload ? workload : {};
    const stopUs = shutdown ? Math.min(graceUs, shutdown.timeoutUs ?? graceUs) : 0;
    const [first, ...later] = divideInstances(workload);
    const path = `chaos.${index}.restart_client`;
    const deployment = makeAction('rollingDeployment', workload.count > BATCHES_MAX);
    return createEdit({
      entryName: workload.name,
      action: deployment,
      changes: [
        { path, value: first! },
        ...later.map((batch, before) => ({
          path: 'chaos.+',
          value: {
            ...row,
            at: formatTime(when.atUs + (before + 1) * (stopUs + downtimeUs + READY_US)),
            restart_client: batch,
          },
        })),
      ],
      lines: [makeLineSource('instruction', deployment, workload.name)],
      cost: 'low',
      isWritten: true,
      isCited: true,
    });
  });
}

function divideInstances(workload: Workload): readonly (readonly string[])[] {
  const names = getWorkloadClients(workload).map(({ name }) => name);
  const batches = Math.min(names.length, BATCHES_MAX);
  return Array.from({ length: batches }, (_, batch) => names.filter((_name, nth) => nth % batches === batch));
}

/** True if another instance would take over its messages. Each reader of a stream gets all of them. */
function sharesQueues({ topology }: Scenario, workload: Workload): boolean {
  const names = getWorkloadQueues(workload);
  const isShared = (name: string): boolean =>
    topology.queues.some((queue) => queue.name === name && queue.arguments['x-queue-type'] !== 'stream');
  const isExclusive = 'exclusive' in workload && workload.exclusive;
  return ['consume', 'service'].includes(workload.kind) && !isExclusive && names.every(isShared);
}

/** Gives each consumer that waited, and that has no competitor, an instance where the fault does not reach it. */
export function addSecondInstances(scenario: Scenario, { diagnosis }: AnalysedResult): Edits {
  const written = toList(toWrittenForm(scenario)['workloads']).map(toMap);
  // A service that already has several workloads never matches below, because it is not named after any one of them.
  const waiting = diagnosis.problems
    .filter((each) => each.kind === 'wait' && needsAttention(each) && !each.planned)
    .filter((each) => measureProblem(each) >= LONG_WAIT_S)
    .map(({ service }) => service);
  return scenario.workloads.flatMap((workload) => {
    const row = written.find(({ name }) => name === workload.name);
    if (row === undefined || !waiting.includes(workload.name) || !sharesQueues(scenario, workload)) return [];
    const move = moveToOtherZone(scenario, workload) ?? moveToOtherNode(scenario, workload, row);
    if (move === undefined) return [];
    const { count: _, ...single } = row;
    const action = makeAction('secondInstance', move.where);
    return createEdit({
      target: `workloads.${workload.name}.${workload.kind}.instances`,
      entryName: workload.name,
      action,
      changes: [{ path: 'workloads.+', value: { ...single, ...move.keys, name: `${workload.name}-2` } }],
      lines: [makeLineSource('instruction', action, workload.name)],
    });
  });
}

interface InstancePlace {
  readonly where: ActionSubjects['secondInstance'][0];
  /** The keys in which the new workload differs. */
  readonly keys: DataMap;
}

/** Places the new instance in a zone that does not fail. Undefined unless the consumer's own zone fails. */
function moveToOtherZone({ chaos, nodes }: Scenario, { zone: own }: Workload): InstancePlace | undefined {
  const failing = chaos.flatMap(({ action }) => {
    const { zone } = 'zone' in action ? action : {};
    return typeof zone === 'object' ? zone.name : (zone ?? []);
  });
  const { zone } = nodes.find((node) => node.zone !== undefined && !failing.includes(node.zone)) ?? {};
  return own === undefined || zone === undefined || !failing.includes(own)
    ? undefined
    : { where: { zone }, keys: { zone } };
}

/**
 * Connects the new instance to a node of the majority, or leaves that to the consumer's load balancer. Undefined unless
 * a partition can leave the consumer's node in a minority, where it still answers heartbeats and health checks.
 */
function moveToOtherNode(
  { chaos, nodes, proxies }: Scenario,
  workload: Workload,
  row: DataMap,
): InstancePlace | undefined {
  const address = workload.via[0]!.name;
  const proxy = proxies.find(({ name }) => name === address);
  const reached = proxy?.servers ?? [address];
  const { cluster } = nodes.find(({ name }) => reached.includes(name)) ?? {};
  const peers = nodes.filter((node) => node.cluster === cluster).map(({ name }) => name);
  const isolated = chaos
    .flatMap(({ action }) => (action.verb === 'partition' ? action.groups : []))
    .filter((group) => 2 * group.filter((name) => peers.includes(name)).length < peers.length)
    .flat();
  const others = peers.filter((name) => !isolated.includes(name));
  if (!reached.some((name) => isolated.includes(name)) || others.length === 0) return undefined;
  if (proxy !== undefined)
    return proxy.balance === 'first' ? undefined : { where: { proxy: proxy.name }, keys: {} };
  const via = [...others, ...peers.filter((name) => isolated.includes(name))];
  return { where: { node: others[0]! }, keys: { [workload.kind]: { ...toMap(row[workload.kind]), via } } };
}
