/**
 * Finds the gaps of a run: the parts of the scenario that it did not test, such as a consumer that received nothing.
 * Checks and baselines both use them.
 */
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import { DEFAULT_VHOST, formatDisplayName, toPlainName } from '../../world/records/resource-name.ts';
import { collectDeclarations, createHostClusterLookup } from '../../scenario/declared.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { listFailureTargets, listFallbackQueues } from '../../scenario/queries/fallback-queues.ts';
import { matchesExchange } from '../../scenario/queries/policies-in-force.ts';
import type { ProofGapKind } from '../../scenario/results.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { describeRole, isPublisher } from '../../scenario/workload-roles.ts';
import type { History } from '../facts/cluster/history.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import { judgeFaults, noteIdleRows } from './idle-faults.ts';
import type { Note } from '../notes/note.ts';
import { listPolicyNotes } from './policies.ts';
import { isExchangePolicyKey } from '../../catalog/rules/setting-purposes.ts';
import { type FoundGap, makeGapStatement } from '../notes/found-gap.ts';

/** `performedChaos` is null if a limit ended the run, which then says nothing about what would have had traffic. */
export function measureProof(
  scenario: Scenario,
  metrics: LedgerMetrics,
  history: History,
  notes: readonly Note[],
  performedChaos: PerformedChaos | null,
): { readonly processed: number; readonly gaps: readonly FoundGap[] } {
  const processed = metrics.work.processed_once + metrics.work.processed_repeatedly;
  const ofFile = [
    ...[...notes, ...noteOtherPolicies(scenario)]
      .filter((note) => note.kind === 'policy_matches_nothing')
      .map((note) => toGap('idle_policy', note)),
    ...listRefusedDefinitions(scenario),
  ];
  if (performedChaos === null) return { processed, gaps: ofFile };
  const steps = notes.flatMap((note) =>
    note.kind === 'step_outcome' && note.isIdle ? toGap('idle_fault', note) : [],
  );
  if (metrics.messages.published === 0 && processed === 0)
    return {
      processed,
      gaps: [
        { kind: 'nothing_published', statement: makeGapStatement('nothingPublished') },
        ...steps,
        ...ofFile,
      ],
    };
  const consumers: readonly FoundGap[] =
    processed === 0
      ? [{ kind: 'nothing_consumed', statement: makeGapStatement('nothingConsumed') }]
      : listIdleConsumers(scenario, metrics);
  const hasIdleSteps = notes.some(({ kind }) => kind === 'load_over' || kind === 'fault_misses_traffic');
  const faults = hasIdleSteps ? noteIdleRows(judgeFaults(scenario, performedChaos, metrics, history)) : [];
  return {
    processed,
    gaps: [...consumers, ...steps, ...faults.map((note) => toGap('idle_fault', note)), ...ofFile],
  };
}

function listRefusedDefinitions({ warnings = [] }: Scenario): readonly FoundGap[] {
  return warnings
    .filter(({ isRefused }) => isRefused)
    .map((warning) => ({
      kind: 'refused_definition',
      statement: makeGapStatement('refusedDefinition', warning),
    }));
}

function toGap(kind: ProofGapKind, note: Note & { readonly line: number }): FoundGap {
  return { kind, line: note.line, statement: makeGapStatement('noted', note) };
}

/** The notes of a run leave out operator policies, and policies for queues that happen to match an exchange. */
function noteOtherPolicies(scenario: Scenario): readonly Note[] {
  const { topology } = scenario;
  const { operatorPolicies = [] } = topology;
  if (topology.policies.length + operatorPolicies.length === 0) return [];
  const declared = collectDeclarations(scenario);
  const misplaced = topology.policies.filter(
    (policy) =>
      !Object.keys(policy.definition).some(isExchangePolicyKey) &&
      matchesExchange(policy, declared.exchanges),
  );
  const policies = [...misplaced, ...operatorPolicies];
  return listPolicyNotes(
    { ...scenario, topology: { ...topology, policies } },
    { ...declared, exchanges: [] },
  );
}

/**
 * Lists the consumers that had no messages, or processed none. A standby shares the jobs of its queue or waits in
 * another cluster, and a consumer of dead letters is meant to have none. Neither is idle.
 */
export function listIdleConsumers(
  scenario: Scenario,
  { work, byWorkload, byQueue }: LedgerMetrics,
): readonly FoundGap[] {
  const { workloads, topology } = scenario;
  let fallbacks: ReadonlySet<string> | undefined;
  const isRegular = (queue: string): boolean => !(fallbacks ??= listFallbackQueues(scenario)).has(queue);
  const hasWork = ({ name }: Workload): boolean =>
    Object.hasOwn(work.by_consumer, name) || (byWorkload.get(name)?.delivered ?? 0) > 0;
  // Behind a shovel or a federation link, a queue of the same name is meant to get messages of its own.
  const hasLinks = topology.parameters.length + (topology.shovels?.length ?? 0) > 0;
  const findCluster = createHostClusterLookup(scenario);
  const standsByElsewhere = ({ via }: Workload, queue: string): boolean =>
    !hasLinks &&
    workloads.some(
      (other) =>
        hasWork(other) &&
        getWorkloadQueues(other).includes(queue) &&
        findCluster(other.via[0]!.name) !== findCluster(via[0]!.name),
    );
  return workloads.flatMap((workload): readonly FoundGap[] => {
    const { name, line, vhost = DEFAULT_VHOST } = workload;
    const { consumes } = describeRole(workload);
    if (consumes.length === 0) return [];
    const isEmpty = (queue: string): boolean => {
      const counts = byQueue.get(formatDisplayName(vhost, queue));
      return counts?.published === 0 && counts.delivered === 0;
    };
    const queues = getWorkloadQueues(workload)
      .filter((queue) => !hasWork(workload) || (consumes.length > 1 && isEmpty(queue)))
      .filter((queue) => isRegular(queue) && !standsByElsewhere(workload, queue));
    if (queues.length > 0)
      return [{ kind: 'idle_consumer', line, statement: makeGapStatement('idleConsumer', name, queues) }];
    const own = work.by_consumer[name];
    const hasProcessedNone = own !== undefined && own.processed_once + own.processed_repeatedly === 0;
    return hasProcessedNone && getWorkloadQueues(workload).some(isRegular)
      ? [{ kind: 'nothing_consumed', line, statement: makeGapStatement('unproductiveConsumer', name) }]
      : [];
  });
}

/** True if the queue got no message, and is not one that only gets messages when something fails. */
export function isUnusedQueue(queue: string, scenario: Scenario, { byQueue, work }: LedgerMetrics): boolean {
  const { published = 0, delivered = 0 } = byQueue.get(queue) ?? {};
  return (
    published + delivered === 0 &&
    !work.groups.some((group) => group.queue === queue) &&
    !listFailureTargets(scenario).has(toPlainName(queue))
  );
}

/** Lists the gaps that can fail a check: `ofRun`, and the gaps that only matter if the run is checked. */
export function listGapsOfCheck(
  scenario: Scenario,
  { byWorkload }: LedgerMetrics,
  ofRun: readonly FoundGap[],
): readonly FoundGap[] {
  const { workloads, warnings = [], isVersionAssumed, nodes, statefulSet, rabbitmq } = scenario;
  const silent = workloads
    .filter((workload) => isPublisher(workload) && (byWorkload.get(workload.name)?.published ?? 0) === 0)
    .map(({ name, line }): FoundGap => ({
      kind: 'nothing_published',
      line,
      statement: makeGapStatement('silentPublisher', name),
    }));
  const certain = warnings
    .filter(({ cannotFail }) => cannotFail)
    .map((warning): FoundGap => ({
      kind: 'idle_expectation',
      line: warning.line,
      statement: makeGapStatement('idleExpectation', warning),
    }));
  const hasVersion =
    !isVersionAssumed ||
    Boolean(statefulSet?.template.rabbitmq) ||
    nodes.every((node) => node.rabbitmq !== undefined);
  return [
    ...silent,
    ...ofRun.filter(({ kind }) => kind !== 'nothing_published' || silent.length === 0),
    ...certain,
    ...(hasVersion
      ? []
      : [{ kind: 'no_version', statement: makeGapStatement('noVersion', rabbitmq) } as const]),
  ];
}
