/** Finds the steps that made no difference. Records cannot show that, so it takes a run without them. */
import { listBlamedLines } from '../analysis/diagnosis/blamed-lines.ts';
import type { RunDiagnosis } from '../analysis/result/diagnosis.ts';
import { FEW_SHARE } from '../analysis/result/substantial.ts';
import type { AnalysedRounds } from './analysed-rounds.ts';
import type { Reruns } from './reruns.ts';

/**
 * The steps that no problem is blamed on, if a rerun without all of them has the same problems with about the same
 * sizes. Otherwise none, because the rerun does not show which of them matters.
 */
export function* findUnrelatedSteps(
  diagnosis: RunDiagnosis,
  seed: number,
  reruns: Reruns,
): AnalysedRounds<RunDiagnosis['faults']> {
  const listStated = ({ problems }: RunDiagnosis) =>
    problems.filter(({ substantial, headline, in_chain: inChain }) => substantial || headline || inChain);
  const stated = listStated(diagnosis);
  // Every fault makes some client wait for a moment, which "Why" does not mention.
  const problems = diagnosis.problems.filter((each) => each.kind !== 'wait' || stated.includes(each));
  const blamed = listBlamedLines({ ...diagnosis, problems });
  const steps = diagnosis.faults.filter(({ line }) => !blamed.has(line));
  if (stated.length === 0 || blamed.size === 0 || steps.length === 0) return [];
  const rerun = yield* reruns.run({ without: steps.map(({ line }) => line), seed });
  const after = rerun ? listStated(rerun.diagnosis) : [];
  const recurs = ({ key, size, end }: (typeof stated)[number]): boolean =>
    after.some(
      (each) => each.key === key && each.end === end && Math.abs(each.size - size) <= FEW_SHARE * size,
    );
  return after.length === stated.length && stated.every(recurs) ? steps : [];
}
