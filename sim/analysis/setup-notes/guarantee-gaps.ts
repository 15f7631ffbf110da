/** Finds what a run lacks to prove a `guarantee`: processed messages at each consumer, and an end that has settled. */
import type { RunEnding } from '../../scenario/run-ending.ts';
import type { Scenario } from '../../scenario/model.ts';
import { guarantees } from '../../scenario/results.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import type { PendingChange } from '../../world/records/pending-change.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import { type FoundGap, makeGapStatement } from '../notes/found-gap.ts';
import { listIdleConsumers } from './proof.ts';

type Ending = Pick<RunEnding, 'unsettled' | 'pendingWork' | 'durationUs' | 'limitReached'>;

export function listGuaranteeGaps(
  scenario: Scenario,
  metrics: LedgerMetrics,
  ending: Ending,
): readonly FoundGap[] {
  // A run without messages, and one that a limit ended, already fail for that reason.
  if (ending.limitReached !== null || metrics.work.total === metrics.work.refused) return [];
  // A broken guarantee needs no further proof, unless `at_least_once` still holds and can take its place.
  const { name = 'at_least_once' } = scenario.expect?.guarantee ?? {};
  const promised = [guarantees[name], guarantees.at_least_once];
  if (promised.every((each) => each.some((metric) => metrics.work[metric] > 0))) return [];
  return [...listIdleConsumers(scenario, metrics), ...findUnsettled(scenario, metrics, ending)];
}

function findUnsettled(
  { workloads, settlesUntilQuiet }: Scenario,
  { work }: LedgerMetrics,
  { unsettled, pendingWork, durationUs }: Ending,
): readonly FoundGap[] {
  // A long TTL or delay may outlast any run. If a consumer waits for such a message, that counts as stuck.
  const changes = (unsettled?.pending ?? []).filter(({ kind }) => kind !== 'timeout' && kind !== 'delay');
  // Messages that keep moving between queues look like a constant backlog, which ends a run.
  const hasEnded = pendingWork?.hasEndlessTraffic === false && workloads.some(isOriginator);
  const moving = new Set(
    work.groups.flatMap(({ reason, queue }) =>
      hasEnded && reason === 'draining' && queue !== '' ? queue : [],
    ),
  );
  const pending =
    changes.length > 0
      ? changes
      : [...moving].map((subject): PendingChange => ({ kind: 'backlog', subject }));
  if (pending.length === 0) return [];
  const end = { ended_by: settlesUntilQuiet ? 'cap' : 'settle', pending } as const;
  return [{ kind: 'unsettled', statement: makeGapStatement('unsettled', end, durationUs) }];
}
