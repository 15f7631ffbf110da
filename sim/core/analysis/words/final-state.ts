/** Chooses what `At end` adds to the lines above it. */
import type { FinalCondition } from '../result/answer.ts';
import type { RunResult, Stall } from '../result/result.ts';
import type { WhyEntries } from './damage-lines.ts';
import { findWorkloadName } from './names.ts';

/** The conditions that the sentence of a lasting stall states for its own subjects. */
const STATED_BY: Readonly<Partial<Record<Stall['kind'], FinalCondition['kind']>>> = {
  cluster_down: 'node',
  node_down: 'node',
  queue_down: 'queue',
  cluster_split: 'partitioned',
  partitioned: 'partitioned',
};

/** The conditions that neither the headline nor an entry of "Why" states. */
export function listNewConditions(
  { answer, standstills: stalls }: Pick<RunResult, 'answer' | 'standstills'>,
  { unrecovered, stuck }: WhyEntries,
): readonly FinalCondition[] {
  const { at_end: conditions = [], statements = [], effects = [] } = answer;
  const lead = effects[statements[0]?.effect ?? -1];
  const stall = stalls[lead?.stall ?? -1];
  // The sentence of a stall with several clients need not name them all.
  const stalled = stall?.until === null && stall.clients.length === 1 ? stall.clients : [];
  const isNamed = (client: string): boolean =>
    [...unrecovered, ...stalled].some((name) => client === name || findWorkloadName(client) === name);
  return conditions.filter(({ kind, subjects, count }) => {
    if (kind === 'not_recovered') return !subjects.every(isNamed);
    if (kind === 'stuck' && count === stuck) return false;
    if (count !== undefined)
      return (
        lead?.column !== kind ||
        (lead.count !== count && effects.some((each) => each !== lead && each.column === kind))
      );
    if (stall?.until !== null || STATED_BY[stall.kind] !== kind) return true;
    return (
      kind !== 'partitioned' && !subjects.every((name) => [...stall.nodes, ...stall.queues].includes(name))
    );
  });
}
