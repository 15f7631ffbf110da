/** Corrects what a result blames on faults, by what reruns have shown. */
import type { ProblemCause, SecondCause } from '../result/problems.ts';
import type { CauseSummary, AnalysedResult } from '../result/result.ts';
import { attribute } from './attribution.ts';
import { findProblemLink, listCauseLinks } from '../causes/chain/shorten.ts';
import type { RerunFinding, BlameClaim } from '../causes/chain/blame.ts';
import type { FoundChain, FoundLink } from '../result/diagnosis.ts';
import type { MeasuredWaitCause } from '../result/wait-cause.ts';
import type { Unworded } from '../result/unworded.ts';

export interface RerunEvidence {
  /** False if the budget ended before every fault was tested. */
  readonly confirmed: boolean;
  /** Whether the headline's problem goes away without any faults. Only known if none on its chain was needed. */
  readonly needsFault?: boolean | undefined;
  /** What the headline's problem is due to, and the lines of the steps in question. Present in the same case. */
  readonly finding?: RerunFinding | undefined;
  readonly findChainWithout: (line: number) => FoundChain | undefined;
  /** The lines of the steps that the main causes of other problems need. */
  readonly otherCauses?: ReadonlyMap<ProblemCause<Unworded>, readonly number[]>;
  readonly secondCauses?: ReadonlyMap<ProblemCause<Unworded>, SecondCause>;
}

/** The parts of a result that name faults, as reruns have corrected them. */
export type Blame = Pick<AnalysedResult, 'diagnosis' | 'causes' | 'disruptions' | 'wait_causes'>;

/** Lets each claim name the lines that it `needed`. `faults` are the links of all steps. */
export function assignBlame(
  result: AnalysedResult,
  faults: readonly FoundLink[],
  needed: ReadonlyMap<BlameClaim, readonly number[]>,
  { confirmed, needsFault, finding, findChainWithout, otherCauses, secondCauses }: RerunEvidence,
): Blame {
  const blame = <Entry extends CauseSummary | MeasuredWaitCause>(entry: Entry): Entry => {
    const lines = [...needed].find(([claim]) => claim.entry === entry)?.[1];
    if (lines === undefined || lines.includes(entry.fault?.line ?? 0)) return entry;
    const { fault: _cleared, ...rest } = entry;
    const fault = faults.findLast((link) => lines.includes(link.fault!.line))?.fault;
    return { ...rest, ...(fault && { fault }) } as Entry;
  };
  const lines = [...needed].find(([claim]) => claim.isOfHeadline)?.[1];
  const { diagnosis } = result;
  const cleared = diagnosis.chain &&
    lines && {
      ...moveProblem(
        clearFaults(omitSideEffects(diagnosis.chain, lines, findChainWithout), lines, needsFault),
      ),
      confirmed,
    };
  const inQuestion = faults.filter(({ fault }) => finding?.lines.includes(fault!.line));
  const chain = cleared && finding ? attribute(cleared, finding.cause, inQuestion) : cleared;
  const problems = diagnosis.problems.map((problem) => ({
    ...problem,
    causes: problem.causes.map((cause) => {
      const second = secondCauses?.get(cause);
      return {
        ...attributeCause(cause, otherCauses?.get(cause), faults),
        ...(second && { second_cause: second }),
      };
    }),
  }));
  return {
    diagnosis: { ...diagnosis, problems, ...(chain && { chain }) },
    causes: result.causes.map(blame),
    disruptions: result.disruptions.map(blame),
    wait_causes: result.wait_causes.map(blame),
  };
}

/** The cause with the steps of these lines. */
function attributeCause(
  cause: ProblemCause<Unworded>,
  lines: readonly number[] | undefined,
  steps: readonly FoundLink[],
): ProblemCause<Unworded> {
  if (lines === undefined) return cause;
  const kept = cause.faults.filter(({ line }) => lines.includes(line));
  const added = lines
    .filter((line) => kept.every((each) => each.line !== line))
    .map((line) => steps.find(({ fault }) => fault!.line === line)!)
    .map(({ fault, text }) => ({ ...fault!, text }));
  return { ...cause, faults: [...kept, ...added].toSorted((a, b) => a.time - b.time) };
}

/** If the problem precedes all remaining faults, their first effect becomes the chain's problem instead. */
function moveProblem(chain: FoundChain): FoundChain {
  const { links } = chain;
  const problem = findProblemLink(links);
  const faults = links.filter(({ key, fault }) => key && fault);
  if (problem === undefined || faults.some(({ time }) => time <= problem.time)) return chain;
  const effects = links.filter(
    (link) => link.key && !link.fault && listCauseLinks(link, links).some((cause) => faults.includes(cause)),
  );
  const next = effects.find(({ role }) => role === undefined) ?? effects[0];
  if (next === undefined) return chain;
  const { role: _problem, ...former } = problem;
  const move = (link: FoundLink): FoundLink => {
    if (link === problem) return { ...former, key: false };
    return link === next ? { ...link, role: 'impact' } : link;
  };
  const { share: _share, ...rest } = chain;
  return { ...rest, links: links.map(move) };
}

/** What followed from a cleared fault stays in "Why" only if it also leads to the problem without that fault. */
function omitSideEffects(
  chain: FoundChain,
  needed: readonly number[],
  findChainWithout: RerunEvidence['findChainWithout'],
): FoundChain {
  const { links } = chain;
  const recurs = (link: FoundLink, line: number): boolean =>
    findChainWithout(line)?.links.some(({ kind }) => kind === link.kind) === true;
  const isSideEffect = (link: FoundLink): boolean => {
    const lines = listCauseLinks(link, links).flatMap(({ fault }) => fault?.line ?? []);
    const isRuledOut = (line: number): boolean =>
      !needed.includes(line) && recurs(findProblemLink(links)!, line) && !recurs(link, line);
    return link.fault === undefined && lines.length > 0 && lines.every(isRuledOut);
  };
  return { ...chain, links: links.map((link) => (isSideEffect(link) ? { ...link, key: false } : link)) };
}

/** The chain in which only the steps of these lines are still faults. */
function clearFaults(
  chain: FoundChain,
  lines: readonly number[],
  needsFault: boolean | undefined,
): FoundChain {
  const links = chain.links.map((link): FoundLink => {
    const { fault, ...event } = link;
    if (fault === undefined || !link.key) return link;
    if ((link.repeated_at ?? [fault.line]).some((line) => lines.includes(line))) return link;
    return { ...event, key: false };
  });
  const isDecided =
    needsFault !== undefined && links.length > 0 && !links.some(({ key, fault }) => key && fault);
  return { ...chain, links, complete: isDecided ? !needsFault : chain.complete };
}
