/** Which steps of `chaos` an explanation blames. */
import type { ExplainedProblems } from '../result/diagnosis.ts';

/** The lines of the steps that the chain, a cause or a part of a wait goes back to. */
export function listBlamedLines<Text>({
  chain,
  problems = [],
}: Pick<ExplainedProblems<Text>, 'chain' | 'problems'>): ReadonlySet<number> {
  const { links = [], attribution } = chain ?? {};
  return new Set([
    ...links.flatMap(({ key, fault, repeated_at: lines }) => (key && fault ? (lines ?? fault.line) : [])),
    ...(attribution?.cause === 'unknown' ? [] : (attribution?.steps ?? [])).map(({ line }) => line),
    ...problems
      .flatMap(({ causes, parts = [] }) => [
        ...causes.flatMap(({ faults }) => faults),
        ...parts.flatMap(({ fault }) => fault ?? []),
      ])
      .map(({ line }) => line),
  ]);
}
