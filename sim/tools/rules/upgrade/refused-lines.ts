/** What the newer version refuses for a reason that no other rule knows, in the words of `watership check`. */
import type { Problem } from '../../../scenario/problem.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { ModelledCluster } from '../cluster/cluster.ts';
import type { QueueDefinition } from '../cluster/definitions.ts';
import type { Hop } from '../cluster/hop.ts';
import { type HopObstacle, nameQueues } from './obstacle.ts';
import { describePolicy } from './policies.ts';

type Culprit = Pick<HopObstacle, 'subject' | 'place'>;

/** `known` are the other obstacles up to this hop. */
export function findRefusedLines(
  hop: Hop,
  cluster: ModelledCluster,
  known: readonly HopObstacle[],
): readonly HopObstacle[] {
  const toLine = (place: FindingLocation | null): string | null => place && `${place.file}:${place.line}`;
  const refused = known.filter(({ weight }) => weight === 'refused');
  const places = [...known.map(({ place }) => place), ...refused.flatMap((each) => each.places ?? [])];
  const lines = new Set(places.map(toLine));
  const refusedQueues = new Set(refused.flatMap(({ queues = [] }) => queues));
  const subjects = new Set([
    ...refused.flatMap(({ queues, subject }) => (queues === undefined ? subject : [])),
    ...known.flatMap(({ kind, subject }) => (kind === 'delayed_exchange' ? subject : [])),
    ...cluster.definitions.queues.flatMap((queue) =>
      refusedQueues.has(queue.shownName) ? nameQueues([queue]) : [],
    ),
  ]);
  return hop.problems
    .filter(({ kind }) => kind !== 'unmodelled')
    .flatMap((problem) => {
      const { file, line, column, message, hint = 'change it' } = problem;
      const isGenerated = cluster.model.generated !== null;
      const culprits = isGenerated ? traceLine(hop, cluster, problem) : [];
      const isKnown = isGenerated
        ? culprits.some(({ subject }) => subjects.has(subject))
        : lines.has(toLine(problem));
      if (isKnown) return [];
      const { subject, place } = isGenerated
        ? (culprits[0] ?? { subject: 'the configuration', place: null })
        : { subject: 'this line', place: { file, line, column } };
      lines.add(toLine(problem));
      if (culprits.length > 0) subjects.add(subject);
      return {
        kind: 'refused_line',
        weight: 'refused',
        place,
        subject,
        effect: `is rejected by ${hop.to}: ${message}`,
        remedy: hint,
      };
    });
}

/** A generated scenario has one line for each queue, policy, client and setting of the real cluster. */
function traceLine(
  { scenario: { topology, workloads } }: Hop,
  { definitions }: ModelledCluster,
  { line, excerpt }: Problem,
): readonly Culprit[] {
  const isAtLine = (row: { readonly line: number }): boolean => row.line === line;
  const workload = workloads.find(isAtLine);
  const row = [...topology.queues, ...topology.policies, ...(topology.operatorPolicies ?? [])].find(isAtLine);
  const isRow = ({ vhost, name }: { readonly vhost: string; readonly name: string }): boolean =>
    row !== undefined && formatDisplayName(vhost, name) === formatDisplayName(row.vhost, row.name);
  const isQueueRow = topology.queues.some(isAtLine);
  const isDeclaredHere = (queue: QueueDefinition): boolean =>
    workload === undefined ? isQueueRow && isRow(queue) : queue.declarer?.name === workload.name;
  return [
    ...definitions.queues
      .filter(isDeclaredHere)
      .map((queue) => ({ subject: nameQueues([queue]), place: queue.location })),
    ...definitions.policies
      .filter((policy) => !isQueueRow && isRow(policy))
      .map((policy) => ({ subject: describePolicy(policy), place: policy.locate() })),
    ...topology.exchanges
      .filter(isAtLine)
      .map(({ vhost, name }) => ({ subject: `exchange "${formatDisplayName(vhost, name)}"`, place: null })),
    ...(workload === undefined ? [] : [{ subject: `client "${workload.name}"`, place: null }]),
    ...definitions.settings
      .filter(({ key }) => excerpt.trimStart().startsWith(`${key}:`))
      .map(({ key, value, place }) => ({ subject: `${key} = ${value}`, place })),
  ];
}
