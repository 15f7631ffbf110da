/**
 * Lists the offers, which are the candidate changes to try against one kind of damage, in order. Nothing else can be
 * advised.
 */
import { practices, type StandardPractice, standardPractices } from '../../catalog/rules/practices.ts';
import { endsInSetting, isDeadline } from '../../catalog/rules/setting-purposes.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { type SummedKind, failureKinds, findSummedKind } from '../../analysis/result/problem-order.ts';
import { divideWaitCauses } from '../../analysis/result/wait-cause.ts';
import { listCauses, selectColumn } from '../../analysis/problems/problem.ts';
import { listFaults } from '../../runs/fault-lengths.ts';
import { DECLARED_TYPE } from '../../scenario/frameworks/framework.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listCandidates } from '../candidates/candidates.ts';
import type { Plan } from '../candidates/complete.ts';
import { listLaterFeatures } from '../candidates/later-features.ts';
import { listRepairs } from '../candidates/own-preventions.ts';
import { limitPrefetch, listGreedyConsumers } from '../candidates/prefetch-limits.ts';
import { STRATEGY_KEY } from '../candidates/recipes.ts';
import { listEdits } from '../candidates/setting-edits.ts';
import { isOfPublisher, staggerMaintenance } from '../candidates/standard-setup.ts';
import {
  type Edit,
  type Edits,
  findIntent,
  getPractice,
  identifyEdits,
  isCorrection,
  isNewLimit,
  isOfClients,
  listChanges,
  mayRepeat,
  onlyContains,
  sets,
} from '../edits/edit.ts';
import { listSites } from '../edits/sites.ts';
import { listShortages } from '../trials/affected.ts';
import type { Trial, TriedRun } from '../trials/trials.ts';
import type { ProblemLimit } from './goals.ts';
import { listHitServices } from './places.ts';
import { hasOnlyPlannedWaits } from './problems.ts';
import type { FixSearcher } from './searcher.ts';
import { type ProblemSigns, readSigns } from './signs.ts';
import { admitMove } from './vetoes.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';

export interface FixOffer {
  readonly move: Edits;
  /**
   * `own`: a correction or the cause's own prevention, which has to remove that cause. `standard`: a practice of the
   * standard setup, which may only gain together with the next one. `fallback`: it only has to lessen the problem.
   */
  readonly kind: 'own' | 'standard' | 'fallback';
}

/** Limits on the offers, because a problem can have many preventions, and a topology dozens of routing keys. */
const PRACTICES_MAX = 3;
const CHOICES_MAX = 4;

/** The damages that a consumer which receives nothing can cause. */
const IDLE_CONSUMER: readonly SummedKind[] = ['stuck', 'not_recovered', 'wait', 'late', 'expectations'];

/** `trial` is the run that has the problem, with the steps so far. */
export function listOffers(searcher: FixSearcher, trial: Trial, limit: ProblemLimit): readonly FixOffer[] {
  // What a fault redelivers only depends on the prefetch.
  if (limit.kind === 'redelivered' && listFaults(trial.scenario).length > 0) {
    const move = limitPrefetch(trial.scenario, listGreedyConsumers(trial.scenario, trial.run.result));
    return move.length === 0 ? [] : [{ kind: 'fallback', move }];
  }
  const problem = { ...limit, kind: findBrokenKind(limit.kind, trial.run) };
  const { scenario, called, uncalled, admit } = listCalledMoves(searcher, trial, problem.kind);
  const changes = called.filter((move) => findIntent(move) === undefined);
  const own = sortOwn(
    limitAlternatives(admit(changes.filter((move) => !isStandard(searcher, move)))),
    scenario,
  );
  // Practices that can repeat messages are not offered against duplicates, even if one run would have fewer.
  const standard = listStandardMoves(
    searcher,
    trial,
    readSigns(focusOnLimit(trial, limit), problem),
    changes,
  ).filter((move) => problem.kind !== 'duplicates' || !mayRepeat(move));
  // Later releases free disk space sooner, while a larger disk may only fill later.
  const fillsDisk = listShortages(trial.run.result).includes('disk');
  const isRedesign = (move: Edits): boolean =>
    move.some(
      (edit) =>
        (edit.target === 'rabbitmq' && !fillsDisk) || (scenario.nodes.length === 1 && needsCluster(edit)),
    );
  const missing = standard.flat().map(getPractice);
  const postponed = missing.flatMap(({ precedes = [] }) => precedes);
  // Faster consumers or links do not shorten a wait for a queue that is down. Against failed messages, they may be the
  // smaller fix.
  const waitsForQueue =
    !failureKinds.includes(problem.kind) && missing.some((each) => each.keepsQueueAvailable);
  const isFallback = (edit: Edit): boolean =>
    edit.isStopgap === true ||
    getPractice(edit).isFallback === true ||
    (waitsForQueue && getPractice(edit).speedsUpConsumers === true) ||
    postponed.some((name) => name === edit.practice);
  const comesLast = (move: Edits): boolean =>
    isRedesign(move) || move.some((edit) => onlyContains(edit) || isFallback(edit));
  // An upgrade or a new cluster is only advised against loss or a broken cluster. A wait does not justify that work.
  const allowsRedesign = failureKinds.includes(problem.kind) && problem.kind !== 'partitioned';
  // A second instance is only advised against a wait in the user's run. Some fault elsewhere hits every consumer.
  const isCalledFor = ([edit]: Edits): boolean =>
    !getPractice(edit!).addsStandby || (problem.kind === 'wait' && trial.variation.length === 0);
  const fallbacks = [
    ...own.filter((move) => !isRedesign(move) && !move[0]!.isStopgap && isCalledFor(move)),
    ...(problem.kind === 'lost'
      ? admit(changes.filter(([edit]) => getPractice(edit!).isFallbackAgainstLoss))
      : []),
    ...limitAlternatives(uncalled).filter(
      ([edit]) => !standard.flat().some(({ target }) => target === edit!.target),
    ),
    ...(allowsRedesign
      ? [...standard, ...own, ...listLaterFeatures(searcher.trials)].filter(isRedesign)
      : []),
    ...(trial.edits.length === 0 ? own.filter(([edit]) => edit!.isStopgap) : []),
    ...(limit.isExpected && IDLE_CONSUMER.includes(problem.kind)
      ? [listConsumerWatchdogs(scenario, trial, problem)]
      : []),
  ];
  const offer = (kind: FixOffer['kind'], moves: Plan): readonly FixOffer[] =>
    moves.filter(({ length }) => length > 0).map((move) => ({ kind, move }));
  // If clients only wait for planned downtime, nothing but a rolling deployment is offered.
  if (problem.kind === 'wait' && !limit.isExpected && hasOnlyPlannedWaits(trial.run.result))
    return offer(
      'own',
      own.filter(([edit]) => getPractice(edit!).shortensPlannedWaits),
    );
  return [
    ...offer('own', [...searcher.proposed, ...own.filter((move) => !comesLast(move))]),
    ...offer(
      'standard',
      admit(standard).filter((move) => !isRedesign(move)),
    ),
    ...offer('fallback', [...searcher.proposed, ...admit(fallbacks)]),
  ];
}

function needsCluster(edit: Edit): boolean {
  const { signs = [] } = getPractice(edit);
  return /^nodes\b(?:$|\.replicas)/.test(edit.target) || signs.includes('queue_failed');
}

/** Other values of a delay, a TTL, routing or a limit. They are the user's to choose, so no patch has them. */
export function listChoices(searcher: FixSearcher, trial: Trial, limit: ProblemLimit): readonly FixOffer[] {
  const { called, admit } = listCalledMoves(searcher, trial, findBrokenKind(limit.kind, trial.run));
  const choices = admit(called.filter((move) => findIntent(move) !== undefined));
  const moves = [...groupBy(choices, ([edit]) => edit!.key || edit).values()].flatMap((alike) =>
    alike.slice(0, CHOICES_MAX),
  );
  return (['own', 'fallback'] as const).flatMap((kind) => moves.map((move) => ({ kind, move })));
}

/** For a failed expectation of a workload, returns the problem that made it fail, so that offers address that. */
function findBrokenKind(kind: SummedKind, { problems }: TriedRun): SummedKind {
  if (kind !== 'expectations') return kind;
  const broken = problems.find(({ evidence }) => evidence.failsWorkload);
  const column = broken && findProblemColumn(broken.kind);
  return broken === undefined || column === undefined || column === 'ends'
    ? kind
    : findSummedKind(broken.kind)!;
}

/** The practices that the recorded causes call for, and the corrections of the settings that they cite. */
function listCalledMoves({ trials }: FixSearcher, { edits: taken, run }: Trial, kind: SummedKind) {
  const scenario = trials.apply(listChanges(taken)) ?? trials.scenario;
  const own = listCandidates(scenario, focusOnProblem(run, kind));
  // Failed messages also get the candidates of all other damages, such as the outage that let them expire.
  const others =
    failureKinds.includes(kind) && kind !== 'partitioned'
      ? Object.values({ ...listCandidates(scenario, omitDuplicates(run)) }).flat()
      : [];
  // Lateness gets its steps last, but a mistake that its chain cites may have caused this problem too.
  const ofLateness =
    kind !== 'late' && run.result.diagnosis.problems.some((each) => each.kind === 'late' && each.in_chain)
      ? listCandidates(scenario, run).cited.filter(([edit]) => isCorrection(edit!) && !edit!.isScaled)
      : [];
  const all = [
    [staggerMaintenance(scenario) ?? []].flat(),
    ...own.preventions.filter(([edit]) => edit!.isCited === true || isCorrection(edit!)),
    ...own.cited.filter(([edit]) => edit!.isWritten),
    ...own.preventions,
    ...own.cited,
    ...ofLateness,
    ...others.filter(([edit]) => edit!.key !== STRATEGY_KEY),
  ].filter((move) => move.length > 0 && isAdvisable(move[0]!));
  const called = [...groupBy(all, identifyEdits).values()].map(([first]) => first!);
  // A cited timer with a sound value is no mistake, but its recommended value may still shorten a wait.
  const uncalled = ['wait', 'late', 'expectations'].includes(kind)
    ? listRepairs(
        own.cited.filter(([edit]) => !isAdvisable(edit!) && !edit!.isScaled && edit!.direction === 'lower'),
      ).filter(([edit]) => !called.some(([other]) => other!.target === edit!.target))
    : [];
  const hasChoice = called.some((move) => findIntent(move) !== undefined && !onlyEndsAttempts(move[0]!));
  const context = { scenario, asWritten: trials.scenario, taken, run, kind, hasChoice };
  const admit = (moves: Plan): Plan =>
    moves.map((move) => admitMove(move, context)).filter(({ length }) => length > 0);
  return { scenario, called, uncalled, admit };
}

/**
 * True for a delivery limit, and for the defaults of retries. They only end the attempts of a failing handler, so they
 * do not keep a dead-letter queue out of the patch.
 */
function onlyEndsAttempts({ target, standsFor = [target], isWritten }: Edit): boolean {
  return standsFor.some(
    (key) => endsInSetting(key, 'delivery-limit') || (!isWritten && /\bretry\./.test(key)),
  );
}

/** True for a practice, for the usual value of a written mistake, and for a size that a run can measure. */
export function isAdvisable(edit: Edit): boolean {
  if (sets(edit, 'watchdog') && !isOfPublisher(edit)) return false;
  if (sets(edit, DECLARED_TYPE)) return edit.practice !== undefined;
  const isSize =
    edit.purpose !== undefined || isDeadline([edit.target, ...(edit.standsFor ?? [])]) || edit.isStopgap;
  if (edit.isScaled && !edit.entersRange) return isSize === true || edit.practice !== undefined;
  return (
    edit.practice !== undefined || isCorrection(edit) || isSize === true || edit.frameworkKey !== undefined
  );
}

/** For failed expectations, keeps only the problems that broke a workload's limit, if there are any. */
function focusOnLimit(trial: Trial, { kind }: ProblemLimit): Trial {
  const problems = trial.run.problems.filter(({ evidence }) => evidence.failsWorkload);
  return kind === 'expectations' && problems.length > 0
    ? { ...trial, run: { ...trial.run, problems } }
    : trial;
}

/** The run without its duplicates. A setting that decides their number, such as a prefetch, saves no message. */
function omitDuplicates(run: TriedRun): TriedRun {
  const { diagnosis } = run.result;
  const problems = diagnosis.problems.filter(({ kind }) => kind !== 'duplicates');
  return { ...run, result: { ...run.result, diagnosis: { ...diagnosis, problems } } };
}

/** The run with only the causes of this problem. */
function focusOnProblem(run: TriedRun, kind: SummedKind): TriedRun {
  const column = findProblemColumn(kind);
  if (column === undefined) return run;
  const { result } = run;
  const { chain: _chain, lead: _lead, ...unexplained } = result.diagnosis;
  const problems = selectColumn(run.problems, column);
  const main = findMainCause(result.diagnosis, column);
  const own = result.diagnosis.problems.filter((each) => findProblemColumn(each.kind) === column);
  const diagnosis = {
    ...(result.diagnosis.lead?.column === column ? result.diagnosis : { ...unexplained, hazard: '' }),
    // A wait that the chain explains has no cause of its own.
    problems: own.map((problem) =>
      main && problem.causes.length === 0 ? { ...problem, causes: [main] } : problem,
    ),
  };
  return {
    ...run,
    problems,
    causes: [...listCauses(problems), ...run.causes.filter(({ outcome }) => outcome === column)],
    result: {
      ...result,
      diagnosis,
      ...divideWaitCauses(problems.flatMap(({ evidence }) => evidence.waitCauses)),
    },
  };
}

/** Finds the practice of the standard setup that changes the same setting as this edit. */
function findStandard({ parts }: FixSearcher, { target, practice }: Edit): StandardPractice | undefined {
  const makes = (matches: (edit: Edit) => boolean) => {
    const names = standardPractices.filter((name) => parts[name].some(matches));
    // The edit's own practice is preferred. Mirroring also sets a partition strategy, which alone would gain nothing.
    return names.find((name) => name === practice) ?? names[0];
  };
  return (
    makes((edit) => edit.target === target) ??
    (target.endsWith('.confirms')
      ? makes(({ changes }) => changes.some(({ path }) => path === target))
      : undefined)
  );
}

/** True if the standard setup covers all edits of the move. A recipe that needs only some stays a separate offer. */
function isStandard(searcher: FixSearcher, move: Edits): boolean {
  return move.every((edit) => edit.key === STRATEGY_KEY || findStandard(searcher, edit) !== undefined);
}

/** Lists the practices that the problem calls for. Settings go to every client, code only to the affected ones. */
function listStandardMoves(
  searcher: FixSearcher,
  { edits: taken }: Trial,
  signs: ProblemSigns,
  called: Plan,
): Plan {
  const named = groupBy(called.filter((move) => isStandard(searcher, move)).flat(), (edit) =>
    findStandard(searcher, edit),
  );
  return standardPractices.map((name) => {
    const shown = (practices[name].signs ?? []).map((sign) => signs[sign]);
    const missing = searcher.parts[name].filter(
      ({ target }) => !taken.some((edit) => edit.target === target),
    );
    const select = (entries: readonly string[]): Edits =>
      missing.filter(({ entryName }) => entries.includes(entryName));
    const showing = shown.flatMap((sign) => (typeof sign === 'boolean' ? [] : sign));
    const needy = select(
      showing.length > 0 ? showing : (named.get(name) ?? []).map(({ entryName }) => entryName),
    );
    if (shown.includes(true)) return missing;
    return needy.length === 0 ? [] : missing.filter((edit) => !edit.isCode || needy.includes(edit));
  });
}

/** Keeps one value for each setting, all corrections and sizes, and at most `PRACTICES_MAX` other practices. */
function limitAlternatives(moves: Plan): Plan {
  const isSized = ([edit]: Edits): boolean => edit!.isScaled === true && edit!.direction === 'higher';
  const single = [
    ...groupBy(moves, (move) =>
      move[0]!.key
        ? `${move.map(({ target }) => target).join()} ${isSized(move)} ${move[0]!.direction}`
        : move,
    ).values(),
  ].map(([first]) => first!);
  const isFree = ([edit]: Edits): boolean =>
    isCorrection(edit!) ||
    edit!.isCited === true ||
    !edit!.practice ||
    getPractice(edit!).addsStandby === true;
  const names = [...new Set(single.flatMap((move) => (isFree(move) ? [] : move[0]!.practice)))];
  return single.filter((move) => isFree(move) || names.indexOf(move[0]!.practice) < PRACTICES_MAX);
}

/** Sorts corrections first, then cheap changes. More capacity is last, because it would hide any backlog. */
function sortOwn(moves: Plan, { chaos }: Scenario): Plan {
  const rank = (move: Edits): number => {
    const first = move[0]!;
    if (getPractice(first).comesFirst) return -2;
    return [
      !isCorrection(first) && !first.isCited,
      move.some(({ isCode }) => isCode) && !isCorrection(first),
      move.some(({ drawback }) => drawback !== undefined) && !isCorrection(first),
      isDeadline([first.target]),
      // Without a fault, restarting a client ranks low, because whatever stopped it will do so again.
      chaos.length === 0 && move.every(onlyRecovers),
      move.some((edit) => edit.cost === 'high' || addsCapacity(edit)),
      move.some((edit) => (edit.purpose === 'room' && edit.cost === 'high') || isNewLimit(edit)),
    ].lastIndexOf(true);
  };
  // Among equal ranks, a move with a drawback comes last, unless it is a practice, which the catalog recommends despite
  // its drawback.
  const hasDrawback = (move: Edits): number =>
    Number(move.some(({ drawback, practice }) => drawback !== undefined && practice === undefined));
  return moves.toSorted((a, b) => rank(a) - rank(b) || hasDrawback(a) - hasDrawback(b));
}

function addsCapacity(edit: Edit): boolean {
  return getPractice(edit).addsCapacity === true && !edit.isWritten && !sets(edit, 'prefetch');
}

function onlyRecovers(edit: Edit): boolean {
  return (
    sets(edit, 'reconnect', 'reopen_channels', 'supervisor', 'exit_on_channel_error') ||
    edit.target.includes('.supervisor.')
  );
}

/** Offers watchdogs for the hit consumers. Only `expect` justifies them, since they also reconnect when idle. */
function listConsumerWatchdogs(scenario: Scenario, { run }: Trial, problem: ProblemLimit): Edits {
  const goal =
    problem.kind === 'expectations' ? ({ kind: 'wait', isTolerated: () => false } as const) : problem;
  const hit = listHitServices(run.result, goal).flatMap(({ workloads }) => workloads);
  return listSites(scenario, [])
    .filter(({ context, entryName }) => context.key === 'watchdog' && hit.includes(entryName))
    .flatMap((site) => listEdits(site).edits.slice(0, 1))
    .filter((edit) => isOfClients(edit) && !isOfPublisher(edit) && !edit.isWritten);
}
