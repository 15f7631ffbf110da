/** Turns the outcome of the search into the advice of an answer. */
import {
  formatCoverage,
  formatSafety,
  NOT_TESTED,
  recordChecks,
  type TriedCheck,
} from '../../analysis/answer/index.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import { isSerious, measureScorecard } from '../../analysis/verdict/index.ts';
import { formatCounted } from '../../analysis/words/phrases.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Scenario } from '../../scenario/model.ts';
import { tabulateFix } from './advice-tables.ts';
import { formatChanges } from './alternatives.ts';
import { listAffectedCluster } from '../trials/affected.ts';
import { STRATEGY_KEY } from '../candidates/recipes.ts';
import { hasLeak, listOutcomes } from '../candidates/causes.ts';
import { checkFix, completeChecks, type FixCheck, isMitigation, planChecks, sparesLeak } from './checks.ts';
import { describeChoices } from './choices.ts';
import { listCitedMoves, tryCitedSettings } from './cited-settings.ts';
import { describeChange } from './describe-change.ts';
import {
  type Edits,
  findIntent,
  formatInstruction,
  formatName,
  isCorrection,
  formatLabel,
} from '../edits/edit.ts';
import { EvidenceCollector, type FixEvidence } from './evidence.ts';
import { findFurtherChanges, type FurtherChanges, type SecondChoice } from './further-changes.ts';
import type { Judge, JudgedRun } from '../acceptance/judge.ts';
import { needsFix } from '../measures/needs-fix.ts';
import type { SafetyGate } from '../safety/safety-gate.ts';
import type { FoundFix } from '../search/search.ts';
import { listRealised } from './standard-remedies.ts';
import type { ScenarioRunner, Steps, Trial, TriedRun } from '../trials/trials.ts';
import {
  describeInstruction,
  findExplainedHazard,
  listExplainedOutcomes,
  prefersProcedure,
} from './untested-advice.ts';
import { isSilentFault } from '../../scenario/chaos/traits.ts';
import { type PlannedFix, StepPlanner } from '../steps/step-planner.ts';
import { movesMessages } from '../measures/moved-messages.ts';
import { omitIdleEdits } from '../candidates/idle-edits.ts';
import { LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import { listTradeOffs } from '../acceptance/trade-offs.ts';
import { toClause } from './step-reasons.ts';
import type { AdviceOptions } from './advice-options.ts';

const ONLY_MOVES = 'This is no cure: as many messages go unprocessed as before.';
const ONLY_MITIGATES = 'This lessens the damage, but leaves its cause.';
const NOT_AUDITED = 'Not checked for new audit findings.';

interface Advised {
  readonly advice: Advice;
  /** The user's own run with the change; null if the advice is none. */
  readonly trial: Trial | null;
  /** The same with the values that are left to the user; null if there are none. */
  readonly chosen: Trial | null;
  readonly fix: PlannedFix | undefined;
}

interface AdviceParts {
  readonly described: Advice;
  readonly evidence: FixEvidence;
  readonly further: FurtherChanges;
  readonly fix?: PlannedFix;
  readonly trial: Trial | null;
}

export class Advisor {
  private readonly scenario: Scenario;
  private readonly hazard: string;

  constructor(
    private readonly judge: Judge,
    private readonly gate: SafetyGate,
    private readonly found: FoundFix,
    private readonly run: TriedRun,
    private readonly runner: ScenarioRunner,
    private readonly options: AdviceOptions,
  ) {
    this.scenario = judge.trials.scenario;
    this.hazard = findExplainedHazard(run);
  }

  /** Null if the run is green, and there is nothing to say. */
  *advise(): Steps<Advised | null> {
    const { judge, found } = this;
    const isGreen = !needsFix(this.run.result);
    const isSound = [...judge.variations.values()].every(
      ({ trial }) => !isSerious(measureScorecard(trial.run.result)),
    );
    const edits = found.completer.complete(found.plan);
    const fix = edits.length === 0 ? null : yield* this.planSteps(edits);
    const tested = yield* describeChoices(judge, found, fix?.edits ?? [], this.runner);
    if (found.plan.length === 0 && tested === null && isGreen && isSound) return null;
    const {
      described,
      evidence,
      further,
      trial,
      fix: advised,
    } = fix === null ? yield* this.adviseWithoutFix(tested?.choice) : yield* this.describeFix(fix);
    const { claims } = evidence;
    const caveats = [
      ...evidence.caveats,
      trial === null ? this.describeRefusal() : this.describeUntested(),
    ].filter((sentence) => sentence !== '');
    const second = further.secondChoice ?? (yield* this.offerRefused());
    const remaining = claims.flatMap(({ kind, text }) => (kind === 'remains' ? text : []));
    // No command repeats a run of a reduced scenario, so what remains there is a caveat instead of a claim.
    const isReduced = (this.runner.whole ?? this.runner.representatives) !== undefined;
    const advice = {
      ...described,
      tried: judge.trials.countTried(),
      settled: found.isSettled,
      claims: isReduced ? [] : claims,
      options: further.sentences,
      caveats: isReduced ? [...remaining, ...caveats] : caveats,
      remains: [
        ...remaining,
        ...further.sentences,
        ...caveats,
        ...(tested === null || described.kind === 'choice' ? [] : [tested.choice.sentence]),
      ],
      ...(tested && { choice: tested.choice }),
      ...(second && {
        second_choice: {
          sentence: `${second.instruction}.`,
          set: this.formatSet(second.edits),
          ...(second.sentence !== undefined && { option_index: further.sentences.indexOf(second.sentence) }),
        },
      }),
    };
    return { advice, trial, fix: advised, chosen: tested?.trial ?? null };
  }

  /** Without a change of configuration, a stopgap may be the advice. */
  private *adviseWithoutFix(choice: Advice['choice']): Steps<AdviceParts> {
    const { judge, found } = this;
    const evidence = yield* new EvidenceCollector(judge, this.runner, found, []).collect([], []);
    const further = yield* findFurtherChanges(judge, found, [], evidence.lostRace);
    const { secondChoice: step } = further;
    const isAdvised =
      step !== null &&
      step.kind !== 'rebuild' &&
      needsFix(this.run.result) &&
      (yield* judge.findObjection(step.edits)) === null &&
      (yield* this.gate.examine(step.edits)).objection === null;
    if (isAdvised) return yield* this.describeFix(yield* this.planSteps(step.edits), step.kind);
    const described = yield* this.describeNoFix(further, choice);
    const relief = described.sentence === '' ? yield* this.findCitedRelief() : null;
    return relief
      ? yield* this.describeFix(yield* this.planSteps(relief), 'stopgap')
      : { described, evidence, further, trial: null };
  }

  /** A cited setting that shortens a long wait, if by too little to be a fix, is better advice than none. */
  private *findCitedRelief(): Steps<Edits | null> {
    const { judge, gate, scenario, run } = this;
    const { outage } = run.result.scorecard;
    const impact = yield* judge.findImpact([]);
    if (impact !== 'outage' || outage.end === 'never' || outage.seconds < LONG_OUTAGE_S) return null;
    for (const move of listCitedMoves(scenario, run)) {
      if (judge.trials.isExhausted) break;
      const { key, cost, direction } = move[0]!;
      // A higher limit only suits this run, races choose the strategy, and the user chooses a value of intent.
      if (direction === 'higher' || cost === 'high' || key === STRATEGY_KEY || findIntent(move)) continue;
      const edits = this.found.completer.complete([move]);
      if ((yield* judge.findObjection(edits, { impact })) !== null) continue;
      if ((yield* gate.examine(edits)).objection === null) return edits;
    }
    return null;
  }

  /** A change that helps the user's own run but loses over the variations is the user's decision. */
  private *offerRefused(): Steps<Omit<SecondChoice, 'kind'> | null> {
    const { judge, found } = this;
    const refusal = found.refused.find(({ isSafe }) => isSafe);
    if (refusal === undefined || (yield* judge.trials.test(refusal.edits)) === null) return null;
    const { edits, objection } = refusal;
    const instruction = `${formatInstruction(edits)}. That helps in this run, but ${objection}`;
    return (yield* judge.assess(edits)).helpsOwnRun ? { edits, instruction } : null;
  }

  /** Empty unless the search has refused a change. */
  private describeRefusal(): string {
    const [refusal] = this.found.refused;
    return refusal ? `A tested change (${formatLabel(refusal.edits)}) ${refusal.objection}.` : '';
  }

  /** Empty if the search tested all of its candidates. */
  private describeUntested(): string {
    const { untested, isSettled } = this.found;
    if (untested.length > 0)
      return `Not tested, because the search ran out of its budget: ${toClause(formatInstruction(untested))}.`;
    return isSettled ? '' : 'The search ran out of its budget, so further changes may help.';
  }

  private planSteps(edits: Edits): Steps<PlannedFix> {
    return new StepPlanner(this.judge, this.gate, this.found, omitIdleEdits(this.judge.trials, edits)).plan();
  }

  private *describeFix(fix: PlannedFix, makeshift?: SecondChoice['kind']): Steps<AdviceParts> {
    const { scenario, judge, hazard, runner } = this;
    const { hasRecovery = false, omitsDetails = false } = this.options;
    const { edits, steps } = fix;
    const { completer } = this.found;
    const { trials } = judge;
    const { shortcut, baseline } = trials;
    const trial = (yield* trials.test(edits))!;
    const safety = yield* this.gate.examine(edits);
    const isStandard = completer.threat !== 'any' && edits.some((edit) => completer.findPart(edit));
    const isStructural =
      isStandard && edits.every((edit) => edit.key === 'buffer' || completer.findPart(edit));
    const planned = runner.whole ? [] : planChecks(judge, trial, isStructural);
    // The search has met the other nodes with light traffic.
    const needed = yield* checkFix(
      judge,
      trial,
      planned.filter(({ kind }) => kind !== 'other_node'),
    );
    const tradeOffs = listTradeOffs(safety, scenario, trial.scenario);
    const evidence = yield* new EvidenceCollector(judge, runner, this.found, edits).collect(
      needed,
      tradeOffs,
      steps[0]!.need?.measure,
    );
    // The runs for details come last, so that their share of the budget cannot change the first screen.
    const checks = omitsDetails ? needed : yield* completeChecks(judge, trial, planned, needed);
    const further = omitsDetails
      ? { sentences: [], secondChoice: null }
      : yield* findFurtherChanges(judge, { ...this.found, plan: [edits] }, edits, evidence.lostRace);
    const between = (omitsDetails ? [] : steps.slice(0, -1)).flatMap((step) =>
      step.trial ? [step.trial.edits] : [],
    );
    const tables = yield* tabulateFix(judge, {
      steps: [[], ...between, edits],
      checks,
      tradeOffs,
      formatSet: this.formatSet,
    });
    const leaks = sparesLeak(baseline.run.result, edits);
    const procedures = describeInstruction(scenario, this.run, hasRecovery);
    const mitigates =
      makeshift === 'stopgap' || leaks || (!isStandard && isMitigation(baseline.run.result, trial, checks));
    const preventions = listRealised(trials, edits);
    const isKnown = !mitigates && (isStandard || preventions.length > 0 || edits.some(isCorrection));
    // A change of the setup does not excuse the operator's mistake that the catalog names first.
    const needsProcedure = prefersProcedure(scenario, hazard);
    // For a race, what remains says more.
    const isUrgent = leaks || (needsProcedure && this.found.races === null && !hasRecovery);
    const isDown = measureScorecard(baseline.run.result).ends.length > 0;
    const tried = this.listChecks(trial, checks);
    const change = yield* describeChange(judge, fix, runner);
    if (!omitsDetails) yield* tryCitedSettings(trials);
    const staysDown = measureScorecard(trial.run.result).outage.end === 'never';
    const onlyMoves = movesMessages(baseline.run.result, trial.run.result);
    const remarks = [
      onlyMoves ? ONLY_MOVES : '',
      mitigates && !onlyMoves ? ONLY_MITIGATES : '',
      ...change.step_table.remarks,
      isUrgent ? procedures : '',
    ].filter((text) => text !== '');
    const kind = mitigates || staysDown || onlyMoves ? 'mitigation' : 'fix';
    const described: Advice = {
      ...change,
      ...tables,
      step_table: { ...change.step_table, remarks },
      // What brings the cluster back comes before any change to it.
      ...(isUrgent &&
        isDown && {
          sentence: join(procedures, change.sentence),
          instructions: [procedures, ...change.instructions].filter((text) => text !== ''),
        }),
      price: join(change.price, isUrgent && !isDown ? procedures : ''),
      coverage: join(
        formatCoverage(tried),
        formatSafety(safety.checks),
        safety.omitted ?? '',
        safety.isAudited ? '' : NOT_AUDITED,
        isUrgent || (isKnown && !needsProcedure) ? '' : procedures,
        `${formatCounted(trials.countTried(), 'change was', 'changes were')} tested${shortcut === null ? '' : ` ${shortcut.words}`}.`,
      ),
      ...recordChecks(baseline.run.result, tried),
      kind,
      preventions,
      safety: safety.checks,
    };
    return { described, evidence, further, trial, fix };
  }

  private *describeNoFix(further: FurtherChanges, choice: Advice['choice']): Steps<Advice> {
    const { scenario, judge, run } = this;
    const [refusal] = this.found.refused;
    const count = judge.trials.countTried();
    const blank = { gain: '', price: '', lines: [], command: '', checks: [] };
    if (choice !== undefined) return { ...blank, sentence: choice.sentence, coverage: '', kind: 'choice' };
    const unhelpful =
      ['', 'The only tested change did not help.'][count] ??
      `None of ${formatCounted(count, 'tested change')} helped.`;
    const coverage =
      refusal === undefined
        ? unhelpful
        : `A change that helps (${formatName(refusal.edits)}) ${refusal.objection}.`;
    const untested = this.describeUntested();
    // A note of the run knows its case better than the catalog does.
    const { do_this: ofNote } = run.result.answer;
    if (ofNote !== null)
      return { ...ofNote, price: NOT_TESTED, coverage: join(coverage, untested), checks: [] };
    const procedures = describeInstruction(scenario, run, this.options.hasRecovery);
    const mayBeSound = untested === '' && refusal === undefined && judge.trials.apply([]) !== null;
    const runs = mayBeSound ? yield* judge.rank([], judge.variations.keys()) : [];
    // A search that was cut short has nothing better to show than the change that it has refused.
    const refused = untested === '' ? null : yield* this.offerRefused();
    const sentence = join(refused ? `${refused.instruction}.` : '', untested, procedures);
    if (!mayBeSound || !runs.every(getsEverythingThrough)) return { ...blank, sentence, coverage };
    const needsCodeChange =
      hasLeak(run.result) ||
      listOutcomes(run.result).includes('unsent') ||
      listExplainedOutcomes(run).includes('duplicates');
    const approval = further.secondChoice === null && !needsCodeChange ? this.approve(runs) : '';
    if (approval === '' && this.found.completer.threat === 'any') return { ...blank, sentence, coverage };
    const tables = yield* tabulateFix(judge, {
      steps: [[]],
      checks: [],
      tradeOffs: [],
      formatSet: this.formatSet,
    });
    return {
      ...blank,
      ...tables,
      coverage: '',
      sentence: approval || sentence,
      ...(approval !== '' && { kind: 'no_change' }),
    };
  }

  /** For a setup that gets every message through. Empty unless its runs show nothing but the fault itself. */
  private approve(runs: readonly JudgedRun[]): string {
    const { scenario, run } = this;
    const { work, failures } = run.result;
    if (work.groups.some(({ poison, state }) => poison && state === 'parked') && runs[0]!.points < 1)
      return 'No change is needed: only poison messages were set aside.';
    const cards = runs.map(({ trial }) => measureScorecard(trial.run.result));
    // A failover takes no longer than it takes to detect the fault.
    const isSilent = scenario.chaos.some(({ action }) => isSilentFault(getVerb(action)));
    const failoverS = LONG_OUTAGE_S / 2 + (isSilent ? (1.5 * scenario.netTicktimeUs) / 1_000_000 : 0);
    const isFailover =
      this.found.completer.threat !== 'any' &&
      failures.length === 0 &&
      cards.every((card) => card.outage.seconds <= failoverS && !isSerious(card));
    if (!isFailover) return '';
    const awaited = listAffectedCluster(scenario, run).length > 1 ? 'the failover' : 'the node to return';
    const duplicates = cards.some((card) => card.duplicates > 0)
      ? ' Consumers have to tolerate duplicates.'
      : '';
    return `No change is needed for this fault: clients only wait for ${awaited}.${duplicates}`;
  }

  private listChecks(fix: Trial, checks: readonly FixCheck[]): readonly TriedCheck[] {
    const own = {
      variation: { kind: 'same_fault', fault: 'the same fault', changes: [] },
      trial: fix,
      holds: true,
    } as const;
    return [own, ...checks].map(({ variation: { kind, fault, changes }, trial, holds }) => ({
      kind,
      fault,
      holds,
      ...formatChanges(this.scenario, this.runner, fix.edits, [...fix.variation, ...changes]),
      result: trial?.run.result ?? null,
    }));
  }

  private readonly formatSet = (edits: Edits): readonly string[] =>
    formatChanges(this.scenario, this.runner, edits).set;
}

function getsEverythingThrough({ penalty }: JudgedRun): boolean {
  const { failed, atStake, down, split, abandoned, shortages } = penalty;
  return failed + atStake + down + split + abandoned + shortages === 0;
}

function join(...sentences: readonly string[]): string {
  return sentences.filter((text) => text !== '').join(' ');
}
