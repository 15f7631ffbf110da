/** The first stage of the analysis: gathers the facts about what happened in a run. */
import type { FlowWatch } from './jobs/flows.ts';
import type { CauseSummary } from '../result/result.ts';
import { getVersion, type BrokerVersion } from '../../catalog/versions/versions.ts';
import type { History } from './cluster/history.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { EndedRun } from './ended-run.ts';
import type { RunFlows } from '../result/flows.ts';
import { resolveRuleId, rules } from '../../catalog/rules/registry.ts';
import type { BrokenOff } from '../result/broken-off.ts';

export interface RunFacts extends EndedRun {
  /** The scenario with the steps that happened, and the nodes that the run found for their roles. */
  readonly performedScenario: Scenario;
  readonly model: BrokerVersion;
  readonly history: History;
  /** The state of the cluster at the end; null if a limit ended the run before. */
  readonly atEnd: Observation | null;
  readonly brokenOff: BrokenOff | null;
  readonly flows: RunFlows;
}

/** Empty observation, for a run that a limit stopped before anything was observed. */
export const NOTHING_SEEN: Observation = {
  timeUs: null,
  nodes: {},
  members: {},
  running: {},
  queues: {},
  seenBy: {},
  clients: {},
};

export function gatherFacts(
  run: EndedRun,
  { history, flows }: { readonly history: History; readonly flows: FlowWatch },
): RunFacts {
  const atEnd = run.observations.find(({ timeUs }) => timeUs === null) ?? null;
  return {
    ...run,
    performedScenario: { ...run.scenario, chaos: run.chaos },
    model: getVersion(run.scenario.rabbitmq).name,
    history,
    atEnd,
    brokenOff: describeReachedLimit(run),
    flows: flows.close(atEnd?.queues ?? {}),
  };
}

const LONGEST_QUEUES_MAX = 3;

function describeReachedLimit({
  scenario: { limits },
  limitReached: limit,
  queuesAtLimit = {},
  endUs,
}: EndedRun): BrokenOff | null {
  if (limit === null) return null;
  const values = {
    events: `${limits.events}`,
    virtual_time: `${limits.virtualTimeUs / 1_000_000}s`,
    messages: `${limits.messages}`,
    memory: '',
    interrupt: '',
  };
  const longestQueues = Object.entries(queuesAtLimit)
    .map(([name, queue]) => ({ name, messages: queue.messages_ready + queue.messages_unacknowledged }))
    .filter(({ messages }) => messages > 0)
    .toSorted((a, b) => b.messages - a.messages)
    .slice(0, LONGEST_QUEUES_MAX);
  return { limit, value: values[limit], timeUs: endUs, longestQueues };
}

/** The rules by which processes decided, and the rules that the causes cite, in the order of the registry. */
export function listExercisedRules(
  version: BrokerVersion,
  decided: readonly number[],
  causes: readonly Pick<CauseSummary, 'rule'>[],
): string[] {
  const named = new Set(causes.map(({ rule }) => rule));
  for (const index of decided) named.add(resolveRuleId(version, rules[index]!.id));
  return rules.filter(({ id }) => named.has(id)).map(({ id }) => id);
}
