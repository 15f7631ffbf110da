/** Reads what the net compares from the data of a run, without any of its sentences. */
import type { AnalysedRun } from '../../sim/engine/scenario-run.ts';
import type { RunRecord } from './compare.ts';

/** When the internal types change, change where these values come from, but not their names or their shape. */
export function readRun({ result, judgement }: AnalysedRun, advice: readonly string[] = []): RunRecord {
  const { problems, chain } = result.diagnosis;
  const { refusals: _, ...scorecard } = result.scorecard;
  const { checked, anyOf, sometimes, otherSometimes, hazard } = judgement;
  const byKey = (read: (problem: (typeof problems)[number]) => unknown) =>
    Object.fromEntries(problems.map((problem) => [problem.key, read(problem)]));
  return {
    trace_hash: result.trace_hash,
    check: {
      verdict: result.verdict,
      failed_lines: result.failures.map(({ line }) => line),
      failed_columns: checked.flatMap(({ held, column }) => (held ? [] : (column ?? []))),
      counts: result.expectations,
      across_seeds: { anyOf, sometimes, otherSometimes, hazard },
    },
    totals: { scorecard, messages: result.messages, availability: result.availability },
    problems: byKey(({ kind, size, of, end, substantial, planned, follows, heirs, fails }) => ({
      kind,
      size,
      of,
      end,
      substantial,
      planned,
      follows,
      heirs,
      fails,
    })),
    order: problems.map(({ key }) => key),
    causes: byKey(({ causes, parts = [] }) => ({
      causes: causes.map(({ kind, count, faults }) => [kind, count ?? null, faults.map(({ line }) => line)]),
      parts: parts.map(({ kind, fault }) => [kind, fault?.line ?? null]),
    })),
    why: (chain?.links ?? []).filter(({ key }) => key).map(({ kind, fault }) => [kind, fault?.line ?? null]),
    advice,
  };
}
