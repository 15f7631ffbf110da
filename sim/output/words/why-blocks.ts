/** Arranges the problems of a run as the blocks of "Why". Each block states some problems, and then their cause. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { RunAnswer } from '../../analysis/result/answer.ts';
import type { ChainShare } from '../../analysis/result/chain.ts';
import type { DamageFault } from '../../analysis/result/damage-shares.ts';
import {
  measureProblem,
  needsAttention,
  QUICK_FAILOVER_SECONDS,
  type ProblemCause,
  type RunProblem,
  needsCause,
} from '../../analysis/result/problems.ts';
import { listBlamedLines } from '../../analysis/diagnosis/blamed-lines.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import { measureWait } from '../../analysis/result/waits.ts';
import { formatDuplicateSize } from './duplicate-size.ts';
import { NamedFaults } from './named-faults.ts';
import { formatMoment, formatNumber, list } from '../../text/phrases.ts';
import { type ProblemFormat, stateProblems } from './problem-words.ts';
import { describeWaitParts, haveAlikeParts, saysMoreThanLanes, type WaitLines } from './wait-lines.ts';
import type { Vocabulary } from './vocabulary.ts';
import { describeSecondCause, formatCause } from './cause-text.ts';
import { listWhyLines, type WhyLine } from './why-lines.ts';

export interface WhyBlock {
  readonly problems: readonly RunProblem[];
  /** What it explains, in a sentence for each kind of problem. Empty if the headline has said that. */
  readonly titles: readonly string[];
  readonly lines: readonly WhyLine[];
  /** Present if its dated lines are the chain of the headline. */
  readonly isLead?: true;
  /** Present if it explains redeliveries that are all that some step did. */
  readonly isOnlyEffect?: true;
  /** The parts of the wait that it explains. */
  readonly wait?: WaitLines | undefined;
}

export interface WhyBlocks {
  /** The block of the headline comes first. */
  readonly blocks: readonly WhyBlock[];
  /** The blocks for which there was no room. */
  readonly rest: readonly WhyBlock[];
}

/** A set of runs and a tool have only `why`. */
export type WhyAnswer = Pick<RunAnswer, 'why' | 'chain' | 'is_uneventful'> &
  Partial<Pick<RunAnswer, 'problems' | 'unrelated_steps' | 'split_brains'>>;

const CAUSES_MAX = 3;
const FAULT_LINES_MAX = 2;
/** Endings that only say when a wait was over. A wait with no others also needs its cause, to say what was down. */
const BARE_ENDINGS: ReadonlySet<string> = new Set([
  'partition_ended',
  'autoheal_restart',
  'fault_ended',
  'unknown',
]);

/** Builds the headline's block and about `most` others. `isSystem` is true with several subscribers. */
export function arrangeWhy(
  answer: WhyAnswer,
  most: number,
  isSystem: boolean,
  words?: Vocabulary,
): WhyBlocks {
  const format = { words, namesHeirs: true };
  const { problems = [], chain, why, is_uneventful: isUneventful } = answer;
  const onlyEffects = problems.filter((each) => isOnlyEffect(each, answer));
  const shown = problems.filter(
    (each) => needsCause(each) || onlyEffects.includes(each) || isTelling(each, problems, isSystem),
  );
  const hasLead = !isUneventful && (chain !== undefined || why !== '');
  const ofLead = new Set(hasLead ? selectLead(shown) : []);
  const named = new NamedFaults(hasLead ? chain : undefined);
  const groups = groupByCause(shown.filter((each) => !ofLead.has(each))).toSorted(
    (a, b) =>
      Number(b.some(({ fails }) => fails)) - Number(a.some(({ fails }) => fails)) ||
      Number(a.every(isQuickFailover)) - Number(b.every(isQuickFailover)),
  );
  const timers = shown.flatMap((each) =>
    showsParts(each) ? each.parts!.flatMap(({ settings }) => settings) : [],
  );
  const listOpening = (omitsShare: boolean): readonly WhyLine[] => {
    if (chain === undefined) return [{ moment: '', text: why }];
    return listWhyLines(
      omitsShare && !chain.share?.recurred ? { ...chain, share: undefined } : chain,
      timers,
    );
  };
  const lead = hasLead
    ? [createLead([...ofLead], listOpening, chain?.share, named, format, groups.length === 0)]
    : [];
  // A single block beyond the limit is shown too, because the line that lists the rest would take as much room.
  const count = groups.length === most + 1 && most > 0 ? groups.length : most;
  const others = groups.map((own): WhyBlock => ({
    ...explainProblems(own, format, named),
    ...(own.some((each) => onlyEffects.includes(each)) && { isOnlyEffect: true }),
  }));
  return { blocks: [...lead, ...others.slice(0, count)], rest: others.slice(count) };
}

/** True for substantial redeliveries that go back to a step on which no other block is blamed. */
function isOnlyEffect(
  { kind, substantial, causes }: RunProblem,
  { chain, problems = [] }: WhyAnswer,
): boolean {
  if (kind !== 'redelivered' || !substantial) return false;
  const blamed = listBlamedLines({ ...(chain && { chain }), problems: problems.filter(needsCause) });
  return causes.some(({ faults }) => faults.length > 0 && faults.every(({ line }) => !blamed.has(line)));
}

/**
 * True if substantial redeliveries get a block. They do no damage, so they must fail a check or be all that happened.
 * With a single subscriber, it is enough that they clearly outnumber the duplicates.
 */
function isTelling(problem: RunProblem, all: readonly RunProblem[], isSystem: boolean): boolean {
  if (problem.kind !== 'redelivered' || !problem.substantial) return false;
  const duplicates = all.reduce((sum, { kind, size }) => sum + (kind === 'duplicates' ? size : 0), 0);
  const addsNews = isSubstantial('redelivered', problem.size - duplicates) || !all.some(needsAttention);
  return problem.fails === true || (addsNews && (!isSystem || !all.some(needsAttention)));
}

function isQuickFailover(problem: RunProblem): boolean {
  return problem.kind === 'wait' && measureProblem(problem) < QUICK_FAILOVER_SECONDS;
}

function showsParts(problem: RunProblem): boolean {
  return problem.parts !== undefined && saysMoreThanLanes(problem);
}

/** True for planned downtime with a single part, which is not shown because the title already says the same. */
function isAllPlanned({ planned, parts = [], recurrence }: RunProblem): boolean {
  return planned === true && parts.length === 1 && recurrence === undefined;
}

/**
 * Selects the problems of the headline's block: those that the chain explains, and waits with the same parts at about
 * the same time. A wait with other parts than the first one gets a block of its own.
 */
function selectLead(shown: readonly RunProblem[]): readonly RunProblem[] {
  const divided = shown.find((each) => each.in_chain && showsParts(each));
  const coincides = ({ parts, size, end }: RunProblem): boolean =>
    end === undefined && Math.abs(parts![0]!.from - divided!.parts![0]!.from) < size / 2;
  return shown.filter((each) =>
    divided !== undefined && showsParts(each)
      ? haveAlikeParts(each, divided) && (each.in_chain === true || coincides(each))
      : each.in_chain === true,
  );
}

/** Selects the causes that cite a written setting which the parts do not. Others would only repeat the parts. */
function selectCitingCauses({ causes, parts = [] }: RunProblem): readonly ProblemCause[] {
  const cited = new Set(parts.flatMap(({ settings }) => settings.map(({ key }) => key)));
  return causes.filter(({ settings }) => settings.some(({ key, line }) => line !== null && !cited.has(key)));
}

function listPartFaults({ parts = [] }: RunProblem): readonly DamageFault[] {
  return parts.flatMap(({ fault }) => fault ?? []);
}

/** Groups the problems that share a block: waits with the same parts, and others with the same single cause. */
function groupByCause(problems: readonly RunProblem[]): readonly (readonly RunProblem[])[] {
  const divided: RunProblem[] = [];
  // Causes are numbered by their text, so that a wait, whose cause has no number, joins messages with the same cause.
  const numbers = new Map(
    problems.flatMap(({ causes }) => causes.flatMap(({ text, number }) => (number ? [[text, number]] : []))),
  );
  const identify = (problem: RunProblem): RunProblem | string => {
    if (!showsParts(problem))
      return JSON.stringify([
        problem.causes.length === 0 && problem.kind,
        problem.causes.length > 1 && problem.key,
        problem.causes.map(({ text }) => numbers.get(text) ?? text),
      ]);
    const alike = divided.find((each) => haveAlikeParts(each, problem));
    if (alike === undefined) divided.push(problem);
    return alike ?? problem;
  };
  return [...groupBy(problems, identify).values()];
}

function createLead(
  problems: readonly RunProblem[],
  listOpening: (omitsShare: boolean) => readonly WhyLine[],
  share: ChainShare | undefined,
  named: NamedFaults,
  format: ProblemFormat,
  isAlone: boolean,
): WhyBlock {
  const further = problems.flatMap((problem) =>
    selectCauses(problem)
      .filter((cause) => !cause.in_chain && !named.isStated(cause) && cause.count !== undefined)
      .map((cause) => ({ cause, problem })),
  );
  const others = further.flatMap(({ cause, problem }) => {
    const [title] = stateProblems([{ ...problem, size: cause.count!, heirs: [] }], format);
    const description = describeCause(cause);
    const faults = named
      .claim(cause.faults.slice(0, 1))
      .flatMap(({ text }) => (description.includes(text) ? [] : text));
    return {
      moment: '',
      text: `${title} for another reason: ${[...faults, description].join(' ')}`,
    };
  });
  const joined = problems.filter(({ in_chain: inChain }) => !inChain);
  const ofJoined = joined
    .flatMap(selectCitingCauses)
    .slice(0, CAUSES_MAX)
    .map((cause) => ({ moment: '', text: describeCause(cause) }));
  const ofFaults = named.claimBeside([
    ...problems.flatMap(({ causes }) => causes.flatMap(({ faults }) => faults)),
    ...problems.flatMap(listPartFaults),
  ]);
  const ofReruns = problems
    .flatMap(({ causes }) => causes.filter((cause) => cause.in_chain ?? named.isStated(cause)))
    .flatMap(describeSecondCause)
    .map((text) => ({ moment: '', text }));
  const remarks =
    ofFaults.length > FAULT_LINES_MAX
      ? [
          `Part of this goes back to the steps at ${list([...new Set(ofFaults.map(({ time }) => formatMoment(time)))])}.`,
        ]
      : ofFaults.map(
          ({ time, text }) => `Part of this goes back to the step at ${formatMoment(time)}: ${text}`,
        );
  const titles = stateProblems(problems, format);
  const waits = problems.filter(showsParts);
  const hasTitles = !isAlone || titles.length > 1 || joined.length > 0;
  // The chain's line on its share is left out if the titles and the other causes account for all messages.
  const accounted = further.reduce((sum, { cause }) => sum + cause.count!, share?.messages ?? 0);
  const opening = listOpening(accounted === share?.of && (hasTitles || further.length > 0));
  return {
    problems,
    isLead: true,
    titles: hasTitles ? titles : [],
    lines: omitRepeats([
      ...opening,
      ...ofReruns,
      ...ofJoined,
      ...others,
      ...remarks.map((text) => ({ moment: '', text })),
    ]),
    wait: waits.length > 0 && !isAllPlanned(waits[0]!) ? describeWaitParts(waits, named.timers) : undefined,
  };
}

/** Builds the block for problems that share a cause which the chain of "Why" does not explain. */
export function explainProblems(
  problems: readonly RunProblem[],
  format: ProblemFormat,
  named = new NamedFaults(undefined),
): WhyBlock {
  const first = problems[0]!;
  const hasParts = showsParts(first);
  const isExplained =
    hasParts && first.end === undefined && first.parts!.some(({ kind }) => !BARE_ENDINGS.has(kind));
  const causes = isExplained ? selectCitingCauses(first) : selectCauses(first);
  const faults = named.claim([
    ...listPartFaults(first),
    ...(hasParts ? first.causes : causes).flatMap((cause) => cause.faults),
  ]);
  const isShared = problems.some(({ causes: [cause] }) => cause?.text !== first.causes[0]?.text);
  const owner = first.queue ?? first.service;
  const lines = causes.map((cause, nth) => {
    const hasCount = causes.length > 1 && cause.count !== undefined && format.counts !== 'light';
    const share = hasCount ? `${formatNumber(cause.count)} of them: ` : '';
    // If the causes differ, the line says whose it is. A wait needs no such words, because its cause names the client.
    const subject =
      isShared && !hasParts && owner !== '' ? `For "${owner}", and likewise for the others: ` : '';
    const isDecidedAlike = causes
      .slice(0, nth)
      .some((each) => each.decided_by?.text === cause.decided_by?.text);
    const text = describeCause(isDecidedAlike ? { ...cause, decided_by: undefined } : cause);
    return { moment: '', text: share + subject + text };
  });
  return {
    problems,
    titles: stateProblems(problems, format).map((title, nth) => (nth === 0 ? title + qualify(first) : title)),
    lines: omitRepeats([
      ...selectFaults(faults, first).map(({ time, text }) => ({ moment: formatMoment(time), text })),
      ...lines,
    ]),
    wait: hasParts && !isAllPlanned(first) ? describeWaitParts(problems, named.timers) : undefined,
  };
}

/** A cause can begin with the sentence of a step or of another cause, which its block has then stated already. */
function omitRepeats(lines: readonly WhyLine[]): readonly WhyLine[] {
  return lines.flatMap((line, nth) => {
    const earlier = lines.slice(0, nth).find(({ text }) => line.moment === '' && line.text.startsWith(text));
    const text = line.text.slice(earlier?.text.length).trimStart();
    return text === '' ? [] : { ...line, text };
  });
}

/**
 * Selects the faults with which a block opens. If there are any, they include the one behind most of its wait, even if
 * an earlier block has named that. Otherwise a minor fault would seem to explain the whole wait.
 */
function selectFaults(unnamed: readonly DamageFault[], { parts = [] }: RunProblem): readonly DamageFault[] {
  const shown = unnamed.slice(0, FAULT_LINES_MAX);
  const isSame = (a: DamageFault, b: DamageFault | undefined): boolean =>
    a.line === b?.line && (a.time === b.time || a.text === b.text);
  const measure = (step: DamageFault): number =>
    parts.reduce((sum, part) => sum + (isSame(step, part.fault) ? measureWait(part) : 0), 0);
  const [main] = parts.flatMap(({ fault }) => fault ?? []).toSorted((a, b) => measure(b) - measure(a));
  if (shown.length === 0 || main === undefined || shown.some((each) => isSame(each, main))) return shown;
  return [main, ...shown].toSorted((a, b) => a.time - b.time);
}

/** The main cause, and further ones that are substantial by themselves. */
function selectCauses({ causes, kind }: RunProblem): readonly ProblemCause[] {
  const measure = kind === 'lost' ? kind : 'dropped';
  const distinct = [...groupBy(causes, ({ text }) => text).values()].map((alike) => ({
    ...alike[0]!,
    count: alike.every(({ count }) => count !== undefined)
      ? alike.reduce((sum, { count }) => sum + count!, 0)
      : undefined,
  }));
  return distinct
    .filter(({ count = Infinity }, nth) => nth === 0 || isSubstantial(measure, count))
    .slice(0, CAUSES_MAX);
}

function qualify({ kind, causes, size }: RunProblem): string {
  if (kind === 'duplicates') {
    const times = formatDuplicateSize(Math.max(0, ...causes.map((cause) => cause.processed_max ?? 0)), size);
    return times && ` (${times})`;
  }
  return causes.length > 0 && causes.every((cause) => cause.without_confirms)
    ? ' (sent without confirms)'
    : '';
}

function describeCause(cause: ProblemCause): string {
  return `${cause.is_mixed && cause.kind !== '' ? 'Most often: ' : ''}${formatCause(cause)}`;
}
