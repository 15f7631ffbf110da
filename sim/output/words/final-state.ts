/** Chooses what `At end` adds to the lines above it. */
import type { FinalCondition } from '../../analysis/result/answer.ts';
import type { RunProblem } from '../../analysis/result/problems.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { findWorkloadName } from '../../analysis/result/client-names.ts';
import {
  type WaitCause,
  type RunWaitCauses,
  listWaitCauses,
  listWaitingWorkloads,
  lastsToEnd,
} from '../../analysis/result/wait-cause.ts';

/** The conditions that the sentence of a lasting wait states for its own subjects. */
const STATED_BY: Readonly<Partial<Record<WaitCause['kind'], FinalCondition['kind']>>> = {
  cluster_down: 'node',
  node_down: 'node',
  queue_down: 'queue',
  cluster_split: 'partitioned',
  partitioned: 'partitioned',
};

/** The conditions that neither the headline nor a block of "Why" states. `stated` has the problems of those blocks. */
export function listNewConditions(
  result: Pick<RunResult, 'answer' | 'services'> & RunWaitCauses,
  stated: readonly RunProblem[],
): readonly FinalCondition[] {
  const { answer, services } = result;
  const { at_end: conditions = [], lead } = answer;
  const waitCause = listWaitCauses(result)[lead?.waitCause ?? -1];
  const isLasting = waitCause !== undefined && lastsToEnd(waitCause);
  const waiting = isLasting ? listWaitingWorkloads(waitCause) : [];
  // The sentence of a wait with several clients need not name them all.
  const stalled = waiting.length === 1 ? waiting : [];
  const unrecovered = (services?.nodes ?? []).flatMap(({ name, workloads }) =>
    stated.some(({ service, kind, end }) => service === name && (kind === 'not_recovered' || end === 'never'))
      ? workloads
      : [],
  );
  const sumStated = (wanted: string): number =>
    stated.reduce((sum, { kind, size }) => sum + (kind === wanted ? size : 0), 0);
  const listSubjects = (...kinds: readonly RunProblem['kind'][]): readonly string[] =>
    stated.flatMap(({ kind, subjects = [] }) => (kinds.includes(kind) ? subjects : []));
  const isNamed = (client: string): boolean =>
    [...unrecovered, ...stalled].some((name) => client === name || findWorkloadName(client) === name);
  return conditions.filter(({ kind, subjects, count }) => {
    if (kind === 'not_recovered') return !subjects.every(isNamed);
    if (count !== undefined && count === sumStated(kind)) return false;
    if (kind === 'partitioned' && sumStated(kind) > 0) return false;
    const down = kind === 'queue' ? listSubjects('queue_down') : listSubjects('node_down', 'cluster_down');
    if ((kind === 'queue' || kind === 'node') && subjects.every((name) => down.includes(name))) return false;
    if (count !== undefined) return lead?.column !== kind || (lead.count ?? 0) < count;
    if (!isLasting || STATED_BY[waitCause.kind] !== kind) return true;
    return (
      kind !== 'partitioned' &&
      !subjects.every((name) => [...waitCause.nodes, ...waitCause.queues].includes(name))
    );
  });
}
