/**
 * Confirms which faults a problem needed, by running the scenario again without each one.
 *
 * A chain shows what led to a problem, but not whether the problem would have come anyway. Leaving out any step shifts
 * later random choices, which can pass for a cause. For that reason, and because two faults may each suffice, a fault
 * is only cleared if it makes no difference beside fewer faults, or with other seeds, either. A fault is only added if
 * it makes the difference with other seeds too.
 */
import { SECOND_US } from '../time.ts';
import { LONG_DELAY_US } from '../analysis/result/ordering.ts';
import type { ProblemCause } from '../analysis/result/problems.ts';
import type { AnalysedResult } from '../analysis/result/result.ts';
import { type ScorecardColumn, scorecardColumns } from '../analysis/result/scorecard-columns.ts';
import { getPeriod } from '../analysis/result/wait-cause.ts';
import { type BlameClaim, listClaims, type RerunFinding } from '../analysis/causes/chain/blame.ts';
import type { Scenario } from '../scenario/model.ts';
import { ColumnSteps } from './column-steps.ts';
import { Reruns, type VariantPair } from './reruns.ts';
import { findSecondCauses } from './second-causes.ts';
import { findUnrelatedSteps } from './unrelated-steps.ts';
import { isStaging } from '../scenario/chaos/clients.ts';
import { assignBlame, type Blame } from '../analysis/diagnosis/assign-blame.ts';
import { hasProblem } from '../analysis/scorecard/scorecard.ts';
import type { AnalysedRounds } from './analysed-rounds.ts';
import type { AnalysedRun } from '../engine/scenario-run.ts';
import type { Unworded } from '../analysis/result/unworded.ts';
import { findMainCause } from '../analysis/diagnosis/main-cause.ts';

/** Finds the faults that the problems of a run needed. Null if there is nothing to choose, or if the run is too long. */
export function* confirmBlame(scenario: Scenario, run: AnalysedRun): AnalysedRounds<Blame | null> {
  const { result, faults = [] } = run;
  const claims = listClaims(result, scenario.workloads);
  const lines = [...new Set(faults.map(({ fault }) => fault!.line))];
  // With a single step, a run that only has a short wait leaves nothing to choose between.
  const hasChoice = result.diagnosis.lead !== undefined || lines.length > 1;
  if ((claims.length === 0 && !hasChoice) || result.verdict === 'unknown' || lines.length === 0) return null;
  const reruns = new Reruns(scenario, run);
  const rows = lines.flatMap((line) =>
    scenario.chaos.filter((row) => row.line === line && !isStaging(row.action)),
  );

  const { seed } = result;
  const removal = (line: number, others: readonly number[] = []): VariantPair => [
    { without: others, seed },
    { without: [...others, line], seed },
  ];
  const removeAll = (without: readonly number[], withSeed = seed): VariantPair => [
    { without: [], seed: withSeed },
    { without, seed: withSeed },
  ];
  const blamed = lines.filter((line) => claims.some((claim) => claim.lines.includes(line)));
  if (!(yield* reruns.make(blamed.map((line) => removal(line))))) return null;
  // A rerun that hit a limit neither clears a fault nor confirms one.
  if (blamed.some((line) => reruns.getResult({ without: [line], seed }) === null)) return null;

  /** One seed may differ by chance, so each of them has to. */
  function* mattersWithOtherSeeds(
    without: readonly number[],
    claim: BlameClaim,
  ): AnalysedRounds<boolean | null> {
    for (const other of reruns.otherSeeds) {
      const trial = removeAll(without, other);
      if (!(yield* reruns.make([trial]))) return null;
      if (!reruns.matters(trial, claim)) return false;
    }
    return true;
  }
  /**
   * A wait that had begun before a fault, and that an earlier fault makes last as long without it and all later ones,
   * is not due to that fault, even if it would also have caused one.
   */
  function* isPreempted(line: number, claim: BlameClaim): AnalysedRounds<boolean> {
    const { entry, measure } = claim;
    const { time } = faults.find(({ fault }) => fault!.line === line)!;
    if (entry === null || 'outcome' in entry || getPeriod(entry).from >= time) return false;
    for (let nth = lines.indexOf(line) - 1; nth >= 0; nth -= 1) {
      const trial = removal(lines[nth]!, lines.slice(nth + 1));
      if (!(yield* reruns.make([trial]))) return false;
      const withFault = reruns.getResult(trial[0]);
      if (withFault === null || measure(withFault) < measure(result)) return false;
      if (reruns.matters(trial, claim)) return true;
    }
    return false;
  }
  /** The first fault of a wait stays its cause if its own part is long too, however much later faults add. */
  function beginsWait(line: number, claim: BlameClaim): boolean {
    const isOutage = claim.isOfHeadline && result.diagnosis.lead?.column === 'outage';
    if (!isOutage || line !== blamed.find((each) => claim.lines.includes(each))) return false;
    const rest = reruns.getResult({ without: [line], seed })!.scorecard.outage;
    return result.scorecard.outage.seconds - rest.seconds >= LONG_DELAY_US / SECOND_US;
  }
  /** Null if the budget ends first. */
  function* isNeeded(line: number, claim: BlameClaim): AnalysedRounds<boolean | null> {
    if (reruns.matters(removal(line), claim) || beginsWait(line, claim)) return true;
    if (yield* isPreempted(line, claim)) return false;
    const others = lines.filter((other) => other !== line);
    const trials = [others, others.filter((other) => other > line), ...others.map((other) => [other])]
      .filter(({ length }) => length > 0)
      .map((without) => removal(line, without));
    const isMasked = yield* reruns.unmask(trials, claim);
    return isMasked === false ? yield* mattersWithOtherSeeds([line], claim) : isMasked;
  }
  /** For a problem that goes away without all faults, although it needs none that its records lead to. */
  function* findNeededSteps(claim: BlameClaim): AnalysedRounds<RerunFinding> {
    const open = lines.filter((line) => !claim.lines.includes(line));
    const unknown = { cause: 'unknown', lines } as const;
    if (!(yield* reruns.make(open.map((line) => removal(line))))) return unknown;
    if (open.some((line) => reruns.getResult({ without: [line], seed }) === null)) return unknown;
    const suspects = open.filter((line) => reruns.matters(removal(line), claim));
    // Reruns leave out whole lines, so they cannot tell the steps of one line apart.
    if (suspects.some((line) => rows.filter((row) => row.line === line).length > 1)) return unknown;
    const found: number[] = [];
    for (const line of suspects) {
      const verdict = yield* mattersWithOtherSeeds([line], claim);
      if (verdict === null) return unknown;
      if (verdict) found.push(line);
    }
    // A recorded step may have decided how the messages ended, which another one had doomed.
    const decisive = blamed.filter(
      (line) => claim.lines.includes(line) && reruns.changesOutcome(removal(line), claim),
    );
    if (found.length > 0) return { cause: 'step', lines: [...found, ...decisive] };
    const needsSeveral = suspects.length === 0 && (yield* mattersWithOtherSeeds(lines, claim)) === true;
    return needsSeveral ? { cause: 'several_steps', lines } : unknown;
  }
  const needed = new Map<BlameClaim, number[]>(claims.map((claim) => [claim, []]));
  for (const [claim, found] of needed)
    for (const line of blamed.filter((each) => claim.lines.includes(each))) {
      const verdict = yield* isNeeded(line, claim);
      if (verdict !== false) found.push(line);
    }
  const [ofHeadline] = [...needed].find(([claim, found]) => claim.isOfHeadline && found.length === 0) ?? [];
  const withoutFaults = removeAll(lines);
  const isJudged =
    ofHeadline !== undefined &&
    (yield* reruns.make([withoutFaults])) &&
    reruns.getResult(withoutFaults[1]) !== null;
  const needsFault = isJudged ? reruns.matters(withoutFaults, ofHeadline) : undefined;
  let finding: RerunFinding | undefined;
  if (needsFault === true) finding = yield* findNeededSteps(ofHeadline!);
  else if (isJudged && reruns.recurs(withoutFaults[1], ofHeadline)) finding = { cause: 'setup', lines };
  if (finding?.cause === 'step') needed.set(ofHeadline!, [...finding.lines]);

  // The headline's column needs further steps than its chain has if, say, a restart discards what a partition stranded.
  const { chain, lead } = result.diagnosis;
  const main = claims.find(({ isOfHeadline }) => isOfHeadline);
  const column = chain?.column ?? lead?.column;
  if (main !== undefined && column !== undefined && isMeasured(result, column)) {
    const steps = new ColumnSteps(reruns, rows, result, column);
    const shown = chain!.links.flatMap(({ key, fault }) => (key && fault?.line) || []);
    const known = needed.get(main)!;
    const corrected = yield* steps.correct(
      finding?.cause === 'step' ? known : known.filter((line) => shown.includes(line)),
    );
    needed.set(main, [...corrected]);
    if (corrected.some((line) => !shown.includes(line))) finding = { cause: 'step', lines: corrected };
    else if (corrected.length > 0) finding = undefined;
    else if ((yield* steps.findContributing()).length > 0) finding = { cause: 'several_steps', lines };
    else if (known.length > 0) finding = { cause: 'unknown', lines };
  }

  const isConfirmed = !reruns.isExhausted;

  const otherCauses = new Map<ProblemCause<Unworded>, readonly number[]>();
  for (const other of scorecardColumns.filter((each) => each !== column && isMeasured(result, each))) {
    const cause = findMainCause(result.diagnosis, other);
    // A cause that only sums up the chain has been confirmed with it.
    if (cause === undefined || !result.diagnosis.problems.some(({ causes }) => causes.includes(cause)))
      continue;
    const steps = new ColumnSteps(reruns, rows, result, other);
    const corrected = yield* steps.correct(cause.faults.map(({ line }) => line));
    otherCauses.set(cause, corrected.length > 0 ? corrected : yield* steps.findContributing());
  }

  const blame = assignBlame(result, faults, needed, {
    confirmed: isConfirmed,
    otherCauses,
    secondCauses: yield* findSecondCauses(result, reruns),
    needsFault,
    finding,
    findChainWithout: (line) => reruns.getResult({ without: [line], seed })?.diagnosis.chain,
  });
  const unrelated = yield* findUnrelatedSteps(blame.diagnosis, seed, reruns);
  if (unrelated.length === 0) return blame;
  return { ...blame, diagnosis: { ...blame.diagnosis, unrelated_steps: unrelated } };
}

function isMeasured({ scorecard }: AnalysedResult, column: ScorecardColumn): boolean {
  return column === 'outage' ? scorecard.outage.seconds > 0 : hasProblem(scorecard, column);
}
