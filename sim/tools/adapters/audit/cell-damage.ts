/** Selects the problems behind the columns in which a cell failed, one for each recorded cause. */
import type { CitedHazard } from '../../../catalog/rules/hazard-id.ts';
import {
  type WaitCause,
  compareWaitCauses,
  listWaitingWorkloads,
  isOutlived,
} from '../../../analysis/result/wait-cause.ts';
import { listLongestWaits, pickLongest } from '../../../analysis/result/waits.ts';
import { findEnding, type Scorecard, type ScorecardColumn } from '../../../analysis/scorecard/scorecard.ts';
import { listCauses, mapEndlessWaits, selectColumn } from '../../../analysis/problems/problem.ts';
import type { AuditCell } from '../../../faults/selections/audit-cells.ts';
import type { JudgedCellRun } from '../../../commands/survival/index.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { UnavoidableHazardName } from '../../../scenario/results.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { isOriginator } from '../../../scenario/workload-roles.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';
import type { ProblemTraits } from '../../../analysis/problems/problem-traits.ts';

export interface AuditedRun {
  /** Why the run shows nothing; null if it does. */
  readonly doubt: string | null;
  /** Those that fail `survives`. `outage` is among them if clients did not fail over. */
  readonly columns: readonly ScorecardColumn[];
  readonly outage: Scorecard['outage'];
  readonly damage: readonly CellDamage[];
}

export interface CellDamage extends ProblemTraits {
  readonly column: ScorecardColumn;
  readonly hazard: CitedHazard;
  /** Empty if the setup may be at fault. */
  readonly unavoidable: readonly UnavoidableHazardName[];
  readonly queues: readonly string[];
  readonly workloads: readonly string[];
  /** A sentence; empty if no record shows one. */
  readonly cause: string;
}

type ClientDamage = Omit<CellDamage, 'unavoidable' | 'workloads'> & { readonly clients: readonly string[] };

export function describeCellRun(
  { workloads }: Scenario,
  { fault, purpose }: AuditCell,
  run: ScenarioRun,
  { state, failures, scorecard }: JudgedCellRun,
): AuditedRun {
  const owners = new Map(
    workloads.flatMap((each) => getWorkloadClients(each).map(({ name }) => [name, each] as const)),
  );
  const isPublishing = (client: string): boolean => owners.has(client) && isOriginator(owners.get(client)!);
  const isExcused = (column: ScorecardColumn): boolean =>
    purpose === 'backlog'
      ? column !== 'lost'
      : column === 'ends' && fault.gone.length > 0 && scorecard.ends.length === 0;
  const columns = [...new Set(failures.flatMap(({ column }) => column ?? []))].filter(
    (each) => !isExcused(each),
  );
  const selected = [
    ...selectLosses(run, 'lost'),
    ...selectLosses(run, 'stuck'),
    ...[...mapEndlessWaits(run.problems).keys()]
      .toSorted(compareWaitCauses)
      .flatMap((waitCause) => selectEndlessWait(waitCause, isPublishing)),
    ...selectMissingFailover(run, failures.find(({ lacksFailover }) => lacksFailover)?.cause),
  ];
  const damage = selected
    .filter(({ column }) => columns.includes(column))
    .map(({ clients, ...each }) => ({
      ...each,
      // A message that never reached a queue has an empty queue name.
      queues: each.queues.filter((queue) => queue !== ''),
      workloads: [...new Set(clients.map((client) => owners.get(client)?.name ?? client))],
      unavoidable: failures.find(({ column }) => column === each.column)!.hazards,
      cause: each.cause.replace(/(?<=[^.])$/, '.'),
    }));
  const doubt =
    state === 'not_applied' ? (failures[0]?.cause ?? 'It reached a limit of the simulator.') : null;
  return { doubt, columns, outage: scorecard.outage, damage };
}

/** Of the stuck messages, only confirmed ones in a queue that stays unavailable count here. */
function selectLosses({ problems }: ScenarioRun, column: 'lost' | 'stuck'): readonly ClientDamage[] {
  return listCauses(selectColumn(problems, column))
    .flatMap((cause) => cause.parts ?? cause)
    .filter(({ outcome, isConfirmed }) => outcome === column && (column === 'lost' || isConfirmed))
    .map(({ isConfirmed, hazard, queues, publishers, text }) => ({
      kind: column,
      confirmed: isConfirmed,
      column,
      hazard,
      queues,
      clients: publishers,
      cause: text,
    }));
}

function selectEndlessWait(
  waitCause: WaitCause,
  isPublishing: (client: string) => boolean,
): readonly ClientDamage[] {
  const { hazard, queues, cause } = waitCause;
  const clients = listWaitingWorkloads(waitCause);
  const found = { hazard, queues, clients, cause };
  const ending = findEnding(waitCause);
  if (ending !== undefined) return [{ ...found, kind: ending, column: 'ends' }];
  if (isOutlived(waitCause)) return [];
  const isOfPublishers =
    waitCause.kind === 'not_published' || (waitCause.kind === 'long_wait' && clients.every(isPublishing));
  if (isOfPublishers)
    return [{ ...found, kind: 'not_recovered', waiter: 'publisher', column: 'not_recovered' }];
  return [
    {
      ...found,
      kind: 'not_recovered',
      waiter: 'consumer',
      column: waitCause.messages > 0 ? 'stuck' : 'not_recovered',
    },
  ];
}

/**
 * A missing failover is a failed check, and names the single client that waited longest, where a problem names a whole
 * service. A wait that never ends is reported with its cause.
 */
function selectMissingFailover({ result }: ScenarioRun, cause = ''): readonly ClientDamage[] {
  if (result.scorecard.outage.end === 'never') return [];
  const longest = pickLongest(listLongestWaits(result));
  return [
    {
      kind: 'wait',
      column: 'outage',
      hazard: '',
      queues: [],
      clients: longest?.clients.slice(0, 1) ?? [],
      cause,
    },
  ];
}
