/** What the advised setup still suffers from, and the second choice that would end it. */
import { formatColumn, describeFaultLengths, summariseWorst } from '../analysis/scorecard/scorecard-words.ts';
import { mergeScorecards } from '../analysis/scorecard/scorecard-table.ts';
import { measureScorecard } from '../analysis/scorecard/scorecard.ts';
import {
  capitalise,
  formatCounted,
  formatSeconds,
  formatShortList,
  list,
  quote,
} from '../analysis/words/phrases.ts';
import { chooseMetadataStore } from '../scenario/predictions/metadata-store.ts';
import type { Scenario } from '../scenario/model.ts';
import { listCandidates } from './candidates.ts';
import type { FixCheck } from './checks.ts';
import { changeArguments, listNamedQueues } from './declarations.ts';
import {
  type Edits,
  formatInstruction,
  identifyEdits,
  isOfClients,
  listChanges,
  mergeEdits,
} from './edit.ts';
import type { Judge, JudgedRun } from './judge.ts';
import { measureGain } from './penalty.ts';
import { growCluster } from './recipes.ts';
import { listRepairs } from './repairs.ts';
import type { FoundFix } from './search.ts';
import { listHazards, listPreventions } from './preventions.ts';
import { endsBadly, openEnd, runRaces, stageRace } from './races.ts';
import { failsOnlyUnconvertible } from './to-quorum.ts';
import { listFailingQueues } from './affected.ts';
import type { Steps, Trial } from './trials.ts';
import { listUpgrades } from './upgrade-edits.ts';

export interface SecondChoice {
  /** With those of the advice. */
  readonly edits: Edits;
  readonly instruction: string;
  /** A repair ends this outage but prevents no other, and a stopgap only outlasts this fault. */
  readonly kind: 'repair' | 'stopgap' | 'rebuild';
}

export interface Remains {
  readonly sentences: readonly string[];
  readonly secondChoice: SecondChoice | null;
}

/** A shorter outage is a quick failover, which the table shows. */
export const LONG_OUTAGE_S = 20;
/** Any reconnect refuses a few messages. */
const UNSENT_SHARE = 0.1;

export function* findRemains(
  judge: Judge,
  found: FoundFix,
  edits: Edits,
  mayRepair: boolean,
): Steps<Remains> {
  const runs = yield* judge.rank(edits, judge.variations.keys());
  const cutOff = found.races === null ? [] : yield* listCutOff(judge, runs);
  const ofRaces = yield* describeRaces(judge, found, edits, runs, cutOff);
  const rest = describeRest(runs, cutOff);
  const own = runs.find(({ each }) => each === judge.trials.own)!;
  // Another version may happen to fail over sooner, or to miss a rare race. Neither is a reason to upgrade.
  const mayUpgrade = listHazards(own.trial.scenario, own.trial.run).some((hazard) =>
    listPreventions(own.trial.scenario, hazard).some(({ kind }) => kind === 'upgrade'),
  );
  const isCurable =
    rest !== '' && !(edits.length > 0 && failsOnlyUnconvertible(own.trial.scenario, own.trial.run.result));
  const cure = isCurable
    ? yield* findCure(judge, found, own, { mayRepair, mayGrow: true, mayUpgrade })
    : null;
  const isSplit = (run: JudgedRun): boolean => endsBadly(run.trial) && !cutOff.includes(run);
  const victim = own.penalty.failed > 0 || isSplit(own) ? own : runs.find(isSplit);
  const stopgap = victim === undefined ? null : yield* findStopgap(judge, victim);
  const untested = judge.variations.size + judge.undecided - runs.length;
  return {
    sentences: [
      // Otherwise it would repeat the headline.
      edits.length > 0 || (runs.length > 1 && own.penalty.failed + own.penalty.down + own.penalty.split === 0)
        ? rest
        : '',
      cutOff.length === 0
        ? ''
        : `In ${formatCounted(cutOff.length, 'run')}, the cluster would have recovered, but "${judge.trials.scenario.settlesUntilQuiet ? 'limits' : 'settle'}" ended the run first.`,
      cure?.sentence ?? '',
      ...ofRaces.sentences,
      stopgap === null ? '' : `To tolerate such short faults, ${toClause(stopgap.instruction)}.`,
      untested === 0 ? '' : `${formatCounted(untested, 'variation')} could not be run to the end.`,
    ].filter((sentence) => sentence !== ''),
    secondChoice: (own.penalty.failed > 0 ? stopgap : null) ?? cure ?? ofRaces.secondChoice,
  };
}

/** The runs that only end badly because the scenario ends them early. */
function* listCutOff({ trials }: Judge, runs: readonly JudgedRun[]): Steps<readonly JudgedRun[]> {
  const cutOff: JudgedRun[] = [];
  for (const run of runs.filter(({ trial }) => endsBadly(trial))) {
    if (trials.shortcut !== null || trials.isExhausted) break;
    const longer = yield* trials.test(run.trial.edits, { ...run.each, stage: openEnd });
    if (longer !== null && !endsBadly(longer)) cutOff.push(run);
  }
  return cutOff;
}

/** The worst that is left beside lost races; empty if that is a quick failover. */
export function describeRest(runs: readonly JudgedRun[], cutOff: readonly JudgedRun[] = []): string {
  const merge = (some: readonly JudgedRun[]) =>
    mergeScorecards(some.map(({ trial }) => measureScorecard(trial.run.result)));
  const count = ({ length }: readonly JudgedRun[]): string =>
    runs.length > 1 ? ` (${length} of ${runs.length} runs)` : '';
  const failing = runs.filter(({ penalty }) => penalty.failed > 0);
  if (failing.length > 0) {
    const worst = merge(failing);
    const columns = (['lost', 'dropped', 'stuck', 'unconfirmed', 'parked'] as const).filter(
      (key) => worst[key] > 0,
    );
    const { result } = failing[0]!.trial.run;
    const queues = Object.keys(result.queues).length > 1 ? listFailingQueues(result) : [];
    const place = queues.length === 0 ? '' : `, in ${formatShortList(queues.map(quote), 2)}`;
    return `Not every message gets through: up to ${list((columns.length > 0 ? columns : ['refused' as const]).map((key) => formatColumn([worst], key)))}${place}${count(failing)}.`;
  }
  const lucky = runs.filter(({ penalty }) => penalty.atStake > 0);
  if (lucky.length > 0)
    return `A queue has two leaders${count(lucky)}, and loses up to ${formatCounted(merge(lucky).atStake!, 'message')} if the other side wins.`;
  const broken = runs.filter((run) => run.penalty.down + run.penalty.split > 0 && !cutOff.includes(run));
  if (broken.length > 0)
    return `The cluster does not recover by itself: ${merge(broken).ends[0]!.replace('_', ' ')}${count(broken)}.`;
  const { outage, refused, not_recovered: unrecovered } = merge(runs);
  const abandoning = runs.filter((run) => run.penalty.scorecard.not_recovered > 0 && !cutOff.includes(run));
  // A lost race has its own sentence.
  if (abandoning.some(({ trial }) => !endsBadly(trial)))
    return `${formatCounted(unrecovered, 'client does', 'clients do')} not recover${count(abandoning)}.`;
  if (outage.end !== 'never' && outage.seconds < LONG_OUTAGE_S) return '';
  const wait =
    outage.end === 'never'
      ? 'Not every client recovers'
      : `Clients waited up to ${formatSeconds(outage.seconds)}`;
  const unsent = `, and publishers need an outbox for up to ${formatCounted(refused, 'refused message')}`;
  return `${wait}${refused > UNSENT_SHARE * runs[0]!.trial.run.result.work.total ? unsent : ''}.`;
}

function* describeRaces(
  judge: Judge,
  { races, raced }: FoundFix,
  edits: Edits,
  runs: readonly JudgedRun[],
  cutOff: readonly JudgedRun[],
): Steps<Remains> {
  const { trials, variations } = judge;
  const fixed = trials.apply(listChanges(edits));
  const none = { sentences: [], secondChoice: null };
  if (races === null || fixed?.partitionHandling.kind !== judge.bestStrategy) return none;
  const serving = runs.filter((run) => run.penalty.down === 0 && !cutOff.includes(run));
  const splitting = serving.filter(({ trial }) => endsBadly(trial));
  const { fault } = variations.get(trials.own)!.variation;
  const lengths = splitting.flatMap(({ each }) => variations.get(each)!.variation.faultSeconds ?? []);
  let lost: readonly Trial[] = splitting.map(({ trial }) => trial);
  let subject = lengths.length === 0 ? 'this fault' : describeFaultLengths(fault, lengths);
  let evidence = `${lost.length} of ${formatCounted(runs.length, 'run')}`;
  // Runs that only differ in their clients are not made again, except under autoheal, which counts connections.
  const identifyCluster = (some: Edits): string => identifyEdits(some.filter((edit) => !isOfClients(edit)));
  const isSameRace = judge.bestStrategy !== 'autoheal' && identifyCluster(edits) === identifyCluster(raced);
  // The variations were aimed at the setup as written, and can miss the races of this one.
  for (const cases of [races.written, races.reacting]) {
    if (lost.length > 0 || cases.length === 0) continue;
    const made = yield* runRaces(trials, isSameRace ? raced : edits, cases);
    lost = made.filter(endsBadly);
    [subject, evidence] = [
      cases[0]!.fault,
      `${lost.length} of ${formatCounted(made.length, 'run')} with light traffic`,
    ];
  }
  if (lost.length === 0 && edits.length === 0) return none;
  const endings = new Set(lost.map(({ run }) => measureScorecard(run.result).ends[0]));
  const state = endings.has('partitioned') ? 'the cluster split' : 'part of the cluster down';
  // Real clusters lose such races too, and a few runs can miss them.
  const sentence =
    lost.length === 0
      ? 'No variation left the cluster split, but a freeze or an ill-timed partition can.'
      : `${capitalise(subject)} can leave ${state} until a restart (${evidence}).`;
  const upgrade = listUpgrades(fixed).find((edit) => {
    const upgraded = trials.apply(listChanges([...edits, edit]));
    return upgraded !== null && chooseMetadataStore(upgraded) === 'khepri';
  });
  // Khepri has no partitioned state to be left in, so one light run confirms it.
  const { variation: changes, scenario } = lost[0] ?? runs[0]!.trial;
  const trial =
    upgrade && (yield* trials.test([...edits, upgrade], { seed: scenario.seed, changes, stage: stageRace }));
  if (!trial || endsBadly(trial)) return { ...none, sentences: [sentence] };
  return {
    sentences: [sentence, `Upgrading to ${upgrade.label} (Khepri) ends that.`],
    secondChoice: {
      kind: 'rebuild',
      edits: [...edits, upgrade],
      instruction: formatInstruction([upgrade]),
    },
  };
}

/** The check with the longest outage, if no variation comes close to it. Graver results have rows of their own. */
export function describeLongerWait(
  checks: readonly FixCheck[],
  runs: readonly JudgedRun[],
): readonly string[] {
  const measure = ({ run }: Trial): number => measureScorecard(run.result).outage.seconds;
  const knownS = Math.max(...runs.map(({ trial }) => measure(trial)));
  return checks
    .filter(({ variation }) => variation.factor === 1 || knownS < LONG_OUTAGE_S)
    .flatMap(({ variation, trial }) =>
      trial === null ? [] : { fault: variation.fault, seconds: measure(trial) },
    )
    .filter(({ seconds }) => seconds >= Math.max(LONG_OUTAGE_S, 1.5 * knownS))
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, 1)
    .map(({ fault, seconds }) => `With ${fault}, clients wait ${formatSeconds(seconds)}.`);
}

/** The operator's step that brings back what is down at the end of the run as written; null if none does. */
export function* findRepair(judge: Judge, found: FoundFix): Steps<SecondChoice | null> {
  const own = yield* judge.measure([], judge.trials.own);
  return yield* findCure(judge, { ...found, plan: [] }, own!, { mayRepair: true });
}

/** The first choice beyond configuration that halves what is left of a run. */
function* findCure(
  judge: Judge,
  { plan, completer }: FoundFix,
  { each, trial, penalty, points }: JudgedRun,
  {
    mayRepair,
    mayGrow,
    mayUpgrade,
  }: Readonly<Partial<Record<'mayRepair' | 'mayGrow' | 'mayUpgrade', boolean>>>,
): Steps<(SecondChoice & { readonly sentence: string }) | null> {
  const fixed = judge.trials.apply(listChanges(trial.edits));
  if (fixed === null || judge.trials.countRunsLeft() < 2) return null;
  const offers = {
    repair: mayRepair ? listRepairs(fixed, trial.run.result).map((edit) => [edit]) : [],
    // More nodes do not help against a partition: one side still has no majority.
    rebuild: [
      mayGrow && completer.threat === 'node_failure' ? addNodes(fixed) : [],
      mayUpgrade && completer.threat !== 'any' ? listUpgrades(fixed).slice(-1) : [],
    ],
  };
  const taken = new Set(trial.edits.map(({ target }) => target));
  for (const kind of ['repair', 'rebuild'] as const)
    for (const move of offers[kind].filter(({ length }) => length > 0)) {
      const edits = completer.complete([...plan, move]);
      const after = yield* judge.measure(edits, each);
      if (after === null) continue;
      const gain = measureGain(penalty, after.penalty);
      // A repair may come too late to save any message, and still end an outage.
      const recovers = gain > 0 && after.penalty.down + after.penalty.split < penalty.down + penalty.split;
      if (2 * gain <= points && !recovers) continue;
      const instruction = formatInstruction(
        mergeEdits(
          move,
          edits.filter(({ target }) => !taken.has(target)),
        ),
      );
      const outcome = summariseWorst(measureScorecard(after.trial.run.result), 2) || 'no impact';
      const clause = toClause(instruction);
      return {
        kind,
        edits,
        instruction,
        sentence: `${kind === 'repair' ? 'To recover' : 'Beyond that'}, ${clause} (in one run: ${outcome}).`,
      };
    }
  return null;
}

/** A longer timeout under which the fault of this run passes unnoticed. A sound one is only raised to save messages. */
function* findStopgap(judge: Judge, { trial, penalty, each }: JudgedRun): Steps<SecondChoice | null> {
  const { cited, preventions } = listCandidates(trial.scenario, trial.run);
  for (const move of [...cited, ...preventions].filter(
    ([edit]) => edit!.isStopgap && (edit!.entersRange || penalty.failed > 0),
  )) {
    const edits = [...trial.edits, ...move];
    const after = yield* judge.measure(edits, each);
    if (after?.penalty.failed === 0 && !endsBadly(after.trial))
      return { kind: 'stopgap', edits, instruction: formatInstruction(move) };
  }
  return null;
}

export function toClause(instruction: string): string {
  return instruction[0]!.toLowerCase() + instruction.slice(1);
}

/** Two more nodes, and as many replicas. */
function addNodes(scenario: Scenario): Edits {
  const size = scenario.nodes.length + 2;
  const nodes = size === 3 || size === 5 ? growCluster(scenario, size) : null;
  if (nodes === null || size === 3) return nodes === null ? [] : [nodes];
  const replicas = listNamedQueues(scenario)
    .filter((queue) => queue.arguments['x-queue-type'] === 'quorum')
    .flatMap((queue) => changeArguments(scenario, queue, { 'x-quorum-initial-group-size': size }));
  return [
    {
      ...nodes,
      target: `nodes ${size}`,
      instruction: 'run five nodes with five replicas',
      changes: [...nodes.changes, ...replicas],
    },
  ];
}
