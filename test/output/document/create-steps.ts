import type { StepEffect, StepRun, StepTable } from '../../../sim/analysis/result/advice-steps.ts';
import type { Scorecard } from '../../../sim/analysis/result/measured-run.ts';
import type { ProblemKind } from '../../../sim/analysis/result/problem-order.ts';
import { measureProblem, type ProblemChange } from '../../../sim/analysis/result/problems.ts';

/** `runs` begins with the one as written, and so does `fields`. */
export function createSteps(
  instructions: readonly string[],
  runs: readonly Scorecard[],
  fields: readonly Partial<StepRun>[] = [],
): StepTable {
  const [asWritten, ...others] = runs.map((scorecard, nth) => ({
    seed: 1,
    command: '',
    scorecard,
    ...fields[nth],
  }));
  const changes = instructions.map((_, nth) => `key${nth}=value`);
  const rows = instructions.map((instruction, nth) => ({
    role: 'cure' as const,
    instruction,
    parts: [{ label: String(nth + 1), instruction, changes: [changes[nth]!] }],
    note: '',
    effects: [],
    reason: `for reason ${nth}`,
    changes: [changes[nth]!],
    set: changes.slice(0, nth + 1),
    run: others[nth]!,
  }));
  return { title: '', as_written: asWritten!, rows, remarks: [] };
}

export function createChange(
  kind: ProblemKind,
  service: string,
  before: number,
  after: number,
): ProblemChange {
  return { key: `${kind}:${service}`, kind, service, before: { size: before }, after: { size: after } };
}

export function createEffect(
  changes: readonly ProblemChange[],
  fields: Partial<StepEffect> = {},
): StepEffect {
  const run = { seed: 1, command: '' };
  const gains = changes.filter(({ before, after }) => measureProblem(after) < measureProblem(before));
  return {
    before: run,
    after: run,
    gains,
    costs: changes.filter((each) => !gains.includes(each)),
    ...fields,
  };
}
