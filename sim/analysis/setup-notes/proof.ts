/**
 * Finds the gaps of a run: the parts of the scenario that it did not test, such as a consumer that received nothing.
 * Checks and baselines both use them.
 */
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listFallbackQueues } from '../../scenario/queries/fallback-queues.ts';
import { matchesExchange } from '../../scenario/queries/policies-in-force.ts';
import type { ProofGapKind } from '../../scenario/results.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { describeRole, isPublisher } from '../../scenario/workload-roles.ts';
import type { History } from '../facts/cluster/history.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import { noteIdleRows } from './idle-faults.ts';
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
  const faults = hasIdleSteps ? noteIdleRows(scenario, performedChaos, metrics, history) : [];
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

/** A standby shares the jobs of its queue, and a consumer of dead letters is meant to have none. Neither is idle. */
function listIdleConsumers(
  scenario: Scenario,
  { work, byWorkload, byQueue }: LedgerMetrics,
): readonly FoundGap[] {
  let fallbacks: ReadonlySet<string> | undefined;
  return scenario.workloads.flatMap((workload): readonly FoundGap[] => {
    const { name, line, vhost = DEFAULT_VHOST } = workload;
    const { consumes } = describeRole(workload);
    if (consumes.length === 0) return [];
    const hasWork = Object.hasOwn(work.by_consumer, name) || (byWorkload.get(name)?.delivered ?? 0) > 0;
    const isEmpty = (queue: string): boolean => {
      const counts = byQueue.get(formatDisplayName(vhost, queue));
      return counts?.published === 0 && counts.delivered === 0;
    };
    const queues = getWorkloadQueues(workload)
      .filter((queue) => !hasWork || (consumes.length > 1 && isEmpty(queue)))
      .filter((queue) => !(fallbacks ??= listFallbackQueues(scenario)).has(queue));
    if (queues.length === 0) return [];

    return [{ kind: 'idle_consumer', line, statement: makeGapStatement('idleConsumer', name, queues) }];
  });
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
