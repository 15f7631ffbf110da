/**
 * Searches a cluster for findings. The search yields rounds of experiments and receives their results in order, so
 * its answer does not depend on where or how fast they run.
 */
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import type { Journal } from '../../kernel/journal.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { DataMap } from '../../scenario/text/document.ts';
import type { Scenario } from '../../scenario/model.ts';
import {
  type BestRemedy,
  retestRemedy,
  type ClusterRemedy,
  testRemedies,
  dropDisproved,
} from './cluster-remedies.ts';
import { type Draft, formatDraft, setKeys } from '../../fixes/edits/draft.ts';
import { buildFaultMap, type FaultMapReport } from './fault-map.ts';
import { selectSearchFaults } from '../../faults/selections/search.ts';
import { EXAMINED_MAX, type SearchFinding, SearchFindings } from './search-findings.ts';
import { ProblemFilter, type FilterOptions } from './problem-filter.ts';
import { Instants } from './instants.ts';
import { OWN_FAULTS, placeOwnFaults } from './own-faults.ts';
import { createQueueClassifier } from './queue-classes.ts';
import type { Racks } from '../../faults/racks.ts';
import { type Rounds, runUntil } from '../../runner/rounds.ts';
import { listReached } from './memory.ts';
import { loadScenario, shrink, type Reproduction } from './shrink.ts';
import { planAfterRestarts, planPairs, planSingleFaults, planSuddenFaults } from './space.ts';
import { type TimedFault, computeSettledUs, Stage } from './stage.ts';
import type { Fault } from '../../faults/fault.ts';
import { guardPlanning, tryInTime } from './time-limit.ts';
import { Supports } from './supports.ts';
import { type SearchCoverage, type Effort, type Lab, type SearchPart, toUntried, tryAll } from './try-all.ts';
import { redactScenarioText } from '../../scenario/redaction/scenario-text.ts';
import { type CountedProblem, isContainedIn } from './counted-problem.ts';
import { runTogether } from '../../runs/run-together.ts';

export interface SearchOptions extends FilterOptions, Effort {
  /** Nodes that fail together. If absent or null, the racks are taken from the scenario. */
  readonly racks?: Racks | null;
  /** The rows of `chaos` that were taken out of the scenario, to try first. */
  readonly ownFaults?: readonly DataMap[];
  /** True once this share of the time for the work on findings is used up. Without it, that work has no limit. */
  readonly isLate?: (share: number) => boolean;
  /** Runs a scenario at once, with a listener on its journal. Null if the run does not fit into the time budget. */
  readonly listen: (scenario: Scenario, onJournal: (journal: Journal) => void) => ScenarioRun | null;
}

/** A finding with its file and its fault map. */
export interface ReproducedFinding extends SearchFinding {
  /** The smallest scenario that shows the finding; null if none was made. */
  readonly file: ReproductionFile | null;
  /** The map of the worst finding, if its cause is a single fault with a duration; null for all others. */
  readonly map: FaultMapReport | null;
}

export interface SearchResult {
  /** The findings, the worst and most likely first. */
  readonly findings: readonly ReproducedFinding[];
  readonly covered: readonly SearchCoverage[];
  /** Number of pairs of faults that were not tried, because they leave each message a majority of its copies. */
  readonly harmless: number;
  /** Single changes that prevent at least one finding, the most effective first. */
  readonly remedies: readonly ClusterRemedy[];
  /** The best set of changes against all findings; null if nothing helps. */
  readonly best: BestRemedy | null;
  /** The work on the findings for which the time budget did not suffice. */
  readonly unfinished: readonly FollowUp[];
}

export type FollowUp = 'files' | 'remedies' | 'advice';

/** The share of the time after the advice by which each piece of work has to end. */
const DEADLINES = { files: 0.45, remedies: 0.95, map: 1 } as const;

/** Length of the traffic in which states of messages are searched. */
const WATCHED_US = 20_000_000;

/** The findings of a search, before they are minimised and fixes are tested. */
export interface Exploration {
  readonly stage: Stage;
  readonly findings: readonly SearchFinding[];
  readonly covered: readonly SearchCoverage[];
  readonly harmless: number;
}

/** Makes a small file for each finding, and searches for changes that prevent them. */
export function* examine(
  { stage, findings, covered, harmless }: Exploration,
  asked: SearchOptions,
): Rounds<SearchResult> {
  const { scenario } = stage;
  const options = { ...asked, handlers: listHandlerModules(scenario) };
  const reproduced = findings.slice(0, EXAMINED_MAX);
  const until = <Result>(work: keyof typeof DEADLINES, rounds: Rounds<Result>): Rounds<Result | null> =>
    runUntil(guardPlanning(rounds, options.deadline), () => options.isLate?.(DEADLINES[work]) === true);
  const reproductions = reproduced.map((finding, nth) =>
    buildReproduction(stage, finding, nameFile(scenario, nth), options),
  );
  // Work that runs together is cut short together, so with a deadline the worst finding comes first.
  const batches = options.isLate === undefined ? [reproductions] : reproductions.map((each) => [each]);
  const files: { readonly reproduction: Reproduction; readonly file: ReproductionFile }[] = [];
  for (const batch of batches) files.push(...((yield* until('files', runTogether(batch))) ?? []));
  const shares = reproduced.map((_, nth) =>
    files[nth] ? files[nth].file.shown / files[nth].file.of : UNKNOWN_SHARE,
  );
  const tested = yield* until('remedies', findRemedies(scenario, findings, shares, options));
  const [worst] = files;
  const map = worst
    ? yield* until('map', buildFaultMap(worst.reproduction, reproduced[0]!.placed, options))
    : null;
  return {
    findings: findings.map((finding, nth) => ({
      ...finding,
      file: files[nth]?.file ?? null,
      map: nth === 0 ? map : null,
    })),
    ...(tested ?? { remedies: [], best: null }),
    covered,
    harmless,
    unfinished: [
      ...(files.length < reproduced.length ? (['files'] as const) : []),
      ...(tested === null && findings.length > 0 ? (['remedies'] as const) : []),
    ],
  };
}

/** Taken for the share of seeds that reproduce a finding, if there was no time to measure it. */
const UNKNOWN_SHARE = 0.5;

function* findRemedies(
  scenario: Scenario,
  findings: readonly SearchFinding[],
  shares: readonly number[],
  options: SearchOptions,
): Rounds<Pick<SearchResult, 'remedies' | 'best'>> {
  const remedies = yield* testRemedies(scenario, findings.slice(0, EXAMINED_MAX), shares, options);
  const best = remedies[0] ? yield* retestRemedy(scenario, remedies[0], findings, options) : null;
  return { remedies: dropDisproved(remedies, best), best };
}

export function* explore(scenario: Scenario, options: SearchOptions): Rounds<Exploration> {
  const faults = selectSearchFaults(scenario, options.racks);
  const singles = {
    what: 'single faults',
    experiments: planSingleFaults(faults, computeSettledUs(scenario)),
  };
  const prepared = tryInTime(options.deadline, () => prepare(scenario, faults, options));
  if (prepared === null)
    return { stage: new Stage(scenario, []), findings: [], covered: [toUntried(singles)], harmless: 0 };
  const { lab, parts, pairs, supports } = prepared;
  options.onProgress?.(0, lab.findings);
  const own = yield* tryOwnFaults(lab, options.ownFaults ?? []);
  const covered = yield* tryAll([singles, ...parts], faults, pairs.experiments, supports, lab);
  const { stage, findings } = lab;
  return { stage, findings: findings.ranked(), covered: [...covered, ...own], harmless: pairs.harmless };
}

/** Makes the fault-free run, and plans the experiments that depend on it. Null if that run does not fit. */
function prepare(scenario: Scenario, faults: readonly Fault[], options: SearchOptions) {
  const stage = new Stage(scenario, faults);
  const classOf = createQueueClassifier(scenario);
  const filter = new ProblemFilter(scenario, options, classOf);
  const findings = new SearchFindings(filter);
  const steadyUs = computeSettledUs(scenario);
  const untilUs = steadyUs + WATCHED_US;
  let witnesses: { readonly instants: Instants; readonly supports: Supports } | undefined;
  const usual = options.listen(stage.with([], untilUs), (journal) => {
    witnesses = { instants: new Instants(journal, steadyUs, classOf), supports: new Supports(journal) };
  });
  if (usual === null) return null;
  if (witnesses === undefined) throw new Error('the fault-free run provided no journal');
  findings.add([], findings.see([], usual));
  filter.setBaseline(usual);
  const { instants, supports } = witnesses;
  const pairs = planPairs(faults, steadyUs, supports);
  const parts: readonly SearchPart[] = [
    {
      what: 'sudden faults at critical moments',
      experiments: planSuddenFaults(faults, instants.choose(untilUs)),
    },
    { what: 'failures after a restart', experiments: planAfterRestarts(scenario, faults, steadyUs) },
  ];
  const usually = new Set(listReached(usual));
  const lab: Lab = {
    stage,
    findings,
    options,
    recall: (nth) => options.memory?.recall(nth, usual.judgement.checked),
    see: (placed, run) => ({
      problems: findings.see(placed, run),
      reached: listReached(run).filter((each) => !usually.has(each)),
    }),
  };
  return { lab, parts, pairs, supports };
}

/** Like the fault-free run, this one does not count as an experiment, so that kept searches keep their numbering. */
function* tryOwnFaults(
  { stage, findings, options }: Lab,
  written: readonly DataMap[],
): Rounds<readonly SearchCoverage[]> {
  if (written.length === 0) return [];
  const own = tryInTime(options.deadline, () => placeOwnFaults(stage.scenario, written));
  let tried = 0;
  if (own !== null)
    yield {
      scenarios: [stage.with([own])],
      onRun: (_, run) => {
        const problems = run === null ? [] : findings.see([own], run);
        if (run === null || (run.result.verdict === 'unknown' && problems.length === 0)) return;
        tried = 1;
        findings.add([own], problems);
      },
      isEnough: () => options.isOver?.() === true,
      getText: () => stage.getText([own]),
    };
  return [{ what: OWN_FAULTS, tried, of: 1 }];
}

function* buildReproduction(
  stage: Stage,
  { problem, placed, beside }: SearchFinding,
  name: string,
  options: FilterOptions,
): Rounds<{ readonly reproduction: Reproduction; readonly file: ReproductionFile }> {
  const { draft: whole, events } = stage.buildDraft(placed);
  const draft = problem.kind === 'expectation' ? whole : setKeys(whole, { expect: undefined });
  const reproduction = yield* shrink({ draft, problem }, events, { placed, beside }, options);
  return { reproduction, file: yield* buildReproductionFile(name, reproduction, placed, options) };
}

/** A file name that is valid in every file system. */
function nameFile({ name }: Scenario, nth: number): string {
  return `${name.replaceAll(/[^A-Za-z0-9_-]+/g, '-').slice(0, 60) || 'finding'}-${nth + 1}`;
}

export type FindingFile = Pick<ReproductionFile, 'name' | 'text'>;

/** The experiments that showed the worst findings. They take no run, so a search that is cut short still has them. */
export function draftUnminimisedFiles(
  scenario: Scenario,
  findings: readonly SearchFinding[],
): readonly FindingFile[] {
  return findings.slice(0, EXAMINED_MAX).map(({ problem, placed }, nth) => {
    const name = nameFile(scenario, nth);
    const { draft } = new Stage(scenario, []).buildDraft(placed);
    const text = formatDraft(
      {
        name,
        seed: scenario.seed,
        seeds: 1,
        ...draft,
        ...(problem.kind !== 'expectation' && { expect: { ...problem.expect, other_damage: 'any' } }),
      },
      [
        describeOrigin(placed),
        'The search ended before it could minimise this scenario, or try other seeds.',
      ],
    );
    return { name, text: redactScenarioText(text) };
  });
}

function describeOrigin(placed: readonly TimedFault[]): string {
  return `Generated by watership find: ${placed.map(({ fault }) => fault.words).join('; ') || 'no fault needed'}.`;
}

interface ReproductionFile {
  /** Name of the scenario, also used as file name. */
  readonly name: string;
  readonly text: string;
  /** The first seed that reproduces the finding, and the timeline of that run; null and empty if none does. */
  readonly seed: number | null;
  readonly story: readonly { readonly timeUs: number; readonly sentence: string }[];
  /** Number of runs that show the finding, out of `of` runs with different seeds. */
  readonly shown: number;
  readonly of: number;
}

/** Number of runs with different seeds. They show whether the finding depends on chance. */
const SEEDS = 10;

function* buildReproductionFile(
  name: string,
  { draft, problem }: Reproduction,
  placed: readonly TimedFault[],
  options: FilterOptions,
): Rounds<ReproductionFile> {
  const scenario = loadScenario(draft, options);
  if (scenario === null) throw new Error('the shrunken draft is not a valid scenario');
  const filter = new ProblemFilter(scenario, options);
  let shown = 0;
  let seed: number | null = null;
  let keyEvents: ReproductionFile['story'] = [];
  yield {
    scenarios: Array.from({ length: SEEDS }, (_, nth) => ({ ...scenario, seed: scenario.seed + nth })),
    onRun: (nth, run) => {
      if (run === null || !filter.select(run, placed).some((each) => isContainedIn(each, problem))) return;
      shown += 1;
      seed ??= scenario.seed + nth;
      if (shown === 1) keyEvents = run.story.map(({ timeUs, sentence }) => ({ timeUs, sentence }));
    },
  };
  const text = formatDraft(
    {
      name,
      description: shortenSentence(problem.plainSentence ?? problem.sentence),
      ...draft,
      ...draftExpectations(problem, shown),
    },
    [
      describeOrigin(placed),
      shown === SEEDS
        ? `Reproduced with all ${SEEDS} seeds tested.`
        : `Reproduced with ${shown} of ${SEEDS} seeds.`,
      ...(problem.kind === 'expectation'
        ? ['The expectation comes from your scenario, and fails until this weakness is fixed.']
        : []),
    ],
  );
  return { name, text: redactScenarioText(text), seed, story: keyEvents, shown, of: SEEDS };
}

/** The expectations that detect the problem. For a failed expectation, the draft already has them. */
function draftExpectations({ kind, expect }: CountedProblem, shown: number): Draft {
  if (kind === 'expectation') return shown === SEEDS ? {} : { seeds: SEEDS };
  // The scenario demonstrates this finding, whatever else goes wrong in it.
  const rest = { other_damage: 'any' };
  return shown === SEEDS
    ? { expect: { ...expect, ...rest } }
    : { seeds: SEEDS, expect: { sometimes: expect, ...rest } };
}

/** A short form for descriptions: at most 300 characters. */
function shortenSentence(sentence: string): string {
  return sentence.length > 300 ? `${sentence.slice(0, 299)}…` : sentence;
}
