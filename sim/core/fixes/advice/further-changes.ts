/** Changes beyond the advice that would end what is left: a stopgap, more nodes or an upgrade. */
import { measureScorecard, summariseWorst } from '../../analysis/verdict/index.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listCandidates } from '../candidates/candidates.ts';
import { listCitedPaths } from '../candidates/causes.ts';
import { createEditBelowRange } from '../candidates/setting-edits.ts';
import { listSites } from '../edits/sites.ts';
import { type Edits, formatInstruction, listChanges, mergeEdits } from '../edits/edit.ts';
import type { Judge, JudgedRun } from '../acceptance/judge.ts';
import { measureGain } from '../acceptance/penalty.ts';
import { growCluster } from '../candidates/cluster-size.ts';
import type { FoundFix } from '../search/search.ts';
import { listHazards, listPreventions } from '../candidates/preventions.ts';
import { endsBadly } from '../trials/races.ts';
import { failsOnlyUnconvertible } from '../candidates/to-quorum.ts';
import type { Steps, TrialCase } from '../trials/trials.ts';
import { listUpgrades } from '../candidates/upgrade-edits.ts';
import { LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import { toClause } from './step-reasons.ts';

export interface SecondChoice {
  /** With those of the advice. */
  readonly edits: Edits;
  readonly instruction: string;
  /** The instruction with what came of it, if that is one of the options. */
  readonly sentence?: string;
  /** A stopgap only outlasts this fault. */
  readonly kind: 'stopgap' | 'rebuild';
}

export interface FurtherChanges {
  readonly sentences: readonly string[];
  readonly secondChoice: SecondChoice | null;
}

export function* findFurtherChanges(
  judge: Judge,
  found: FoundFix,
  edits: Edits,
  lostRace: TrialCase | null,
): Steps<FurtherChanges> {
  const runs = yield* judge.rank(edits, judge.variations.keys());
  const own = runs.find(({ each }) => each === judge.trials.own)!;
  // Another version may happen to fail over sooner, or to miss a rare race. Neither is a reason to upgrade.
  const mayUpgrade = listHazards(own.trial.scenario, own.trial.run).some((hazard) =>
    listPreventions(own.trial.scenario, hazard).some(({ kind }) => kind === 'upgrade'),
  );
  const isCurable =
    runs.some(isWorthCuring) &&
    !(edits.length > 0 && failsOnlyUnconvertible(own.trial.scenario, own.trial.run.result));
  const cure = isCurable ? yield* findCure(judge, found, own, mayUpgrade) : null;
  const stopgap = own.penalty.failed > 0 || lostRace === own.each ? yield* findStopgap(judge, own) : null;
  const khepri = lostRace && (yield* findKhepriUpgrade(judge, edits, lostRace));
  const upgrade = khepri && {
    ...khepri,
    sentence: `${khepri.instruction}: with Khepri, a cluster does not stay partitioned.`,
  };
  return {
    sentences: [
      cure?.sentence ?? '',
      upgrade?.sentence ?? '',
      stopgap === null ? '' : `To tolerate such short faults, ${toClause(stopgap.instruction)}.`,
      edits.length === 0 ? '' : yield* describeBelowRange(judge, own),
    ].filter((sentence) => sentence !== ''),
    secondChoice: (own.penalty.failed > 0 ? stopgap : null) ?? cure ?? upgrade,
  };
}

/** False for a quick failover. */
function isWorthCuring({ penalty }: JudgedRun): boolean {
  const { failed, atStake, down, split, abandoned, scorecard } = penalty;
  return failed + atStake + down + split + abandoned > 0 || scorecard.outage.seconds >= LONG_OUTAGE_S;
}

/** Khepri has no partitioned state to be left in, so one run confirms it. */
function* findKhepriUpgrade(judge: Judge, edits: Edits, lostRace: TrialCase): Steps<SecondChoice | null> {
  const { trials } = judge;
  const upgrade = listUpgrades(trials.apply(listChanges(edits))!).find((edit) => {
    const upgraded = trials.apply(listChanges([...edits, edit]));
    return upgraded !== null && chooseMetadataStore(upgraded) === 'khepri';
  });
  if (upgrade === undefined) return null;
  const offer = { base: edits, cases: [lostRace], impact: 'ends' } as const;
  if ((yield* judge.findObjection([...edits, upgrade], offer)) !== null) return null;
  return { kind: 'rebuild', edits: [...edits, upgrade], instruction: formatInstruction([upgrade]) };
}

/** The first choice beyond configuration that ends the outage of a run, or halves what is left of it. */
function* findCure(
  judge: Judge,
  { plan, completer }: FoundFix,
  { each, trial, penalty, points }: JudgedRun,
  mayUpgrade: boolean,
): Steps<SecondChoice | null> {
  const fixed = judge.trials.apply(listChanges(trial.edits));
  if (fixed === null || judge.trials.countRunsLeft() < 2) return null;
  const offers = [
    // More nodes do not help against a partition: one side still has no majority.
    completer.threat === 'node_failure' ? addNodes(fixed) : [],
    mayUpgrade && completer.threat !== 'any' ? listUpgrades(fixed).slice(-1) : [],
  ];
  const taken = new Set(trial.edits.map(({ target }) => target));
  for (const move of offers.filter(({ length }) => length > 0)) {
    const edits = completer.complete([...plan, move]);
    const after = yield* judge.measure(edits, each);
    if (after === null) continue;
    const gain = measureGain(penalty, after.penalty);
    const recovers = gain > 0 && after.penalty.down + after.penalty.split < penalty.down + penalty.split;
    if (2 * gain <= points && !recovers) continue;
    const impact = yield* judge.findImpact(trial.edits, each);
    if ((yield* judge.findObjection(edits, { base: trial.edits, cases: [each], impact })) !== null) continue;
    const instruction = formatInstruction(
      mergeEdits(
        move,
        edits.filter(({ target }) => !taken.has(target)),
      ),
    );
    const outcome = summariseWorst(measureScorecard(after.trial.run.result), 2) || 'no impact';
    return {
      kind: 'rebuild',
      edits,
      instruction,
      sentence: `${instruction} (in one run: ${outcome}).`,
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
    if (after === null || after.penalty.failed > 0 || endsBadly(after.trial)) continue;
    const offer = { base: trial.edits, cases: [each], impact: yield* judge.findImpact(trial.edits, each) };
    if ((yield* judge.findObjection(edits, offer)) === null)
      return { kind: 'stopgap', edits, instruction: formatInstruction(move) };
  }
  return null;
}

/** A cited timeout that keeps the outage long, although it is as short as the guides advise. Empty if none does. */
function* describeBelowRange(judge: Judge, { trial, penalty, each }: JudgedRun): Steps<string> {
  const { outage } = penalty.scorecard;
  if (outage.end !== 'recovered' || outage.seconds < LONG_OUTAGE_S) return '';
  const cited = listCitedPaths(trial.run.result);
  for (const site of listSites(trial.scenario, [])) {
    const isOpen = cited.includes(site.path) && !trial.edits.some(({ target }) => target === site.path);
    const edit = isOpen ? createEditBelowRange(site) : null;
    if (edit === null || judge.trials.countRunsLeft() < 2) continue;
    const edits = [...trial.edits, edit];
    const after = (yield* judge.measure(edits, each))?.penalty.scorecard;
    if (after === undefined || 2 * after.outage.seconds > outage.seconds) continue;
    if ((yield* judge.findObjection(edits, { base: trial.edits, cases: [each] })) === null)
      return `${formatInstruction([edit])} (in one run: ${summariseWorst(after, 2) || 'no impact'}). Trade-off: ${edit.drawback}.`;
  }
  return '';
}

/** The next odd number of nodes, up to five. */
function addNodes(scenario: Scenario): Edits {
  const { length } = scenario.nodes;
  const nodes = length < 5 ? growCluster(scenario, length < 3 ? 3 : 5) : null;
  return nodes === null ? [] : [{ ...nodes, target: length < 3 ? nodes.target : 'five nodes' }];
}
