/** Turns the outcome of the search into the advice of an answer. */
import { getVersion } from '../../model/catalog/versions/versions.ts';
import {
  checkMetrics,
  formatCoverage,
  formatSafety,
  NOT_TESTED,
  type TriedCheck,
} from '../analysis/answer/coverage.ts';
import type { Advice } from '../analysis/result/answer.ts';
import { measureDamage } from '../analysis/result/ordering.ts';
import { isSerious } from '../analysis/scorecard/impact-order.ts';
import { measureScorecard } from '../analysis/scorecard/scorecard.ts';
import { formatCounted } from '../analysis/words/phrases.ts';
import { chooseMetadataStore } from '../scenario/predictions/metadata-store.ts';
import { getVerb } from '../scenario/chaos/verbs.ts';
import type { Scenario } from '../scenario/model.ts';
import { tabulateFix } from './advice-tables.ts';
import { formatChanges } from './alternatives.ts';
import { listAffectedCluster } from './affected.ts';
import { listCandidates } from './candidates.ts';
import { checkFix, type FixCheck, isMitigation } from './checks.ts';
import { type Edits, formatInstruction, formatName, isCorrection, listChanges, listLines } from './edit.ts';
import { expandInstruction, expandLines, expandQueues } from './groups/representatives.ts';
import type { Judge } from './judge.ts';
import { listMigrations } from './migrations.ts';
import { needsFix } from './needs-fix.ts';
import { createPatch } from './patch.ts';
import { findMainHazard } from './preventions.ts';
import {
  describeLongerWait,
  LONG_OUTAGE_S,
  describeRepair,
  findRemains,
  type Remains,
  type SecondChoice,
} from './remains.ts';
import type { SafetyGate } from './safety-gate.ts';
import type { FoundFix } from './search.ts';
import { showPatch } from './show-patch.ts';
import { formatProcedures, listRealised, prefersProcedure } from './standard-remedies.ts';
import { describeUnconvertible } from './to-quorum.ts';
import type { ScenarioRunner, Steps, Trial, TriedRun } from './trials.ts';

const CUT_SHORT = 'Not every setting was tried.';
const NOT_AUDITED = 'Not checked for new audit findings.';

export class Advisor {
  private readonly scenario: Scenario;
  private readonly hazard: string;

  constructor(
    private readonly judge: Judge,
    private readonly gate: SafetyGate,
    private readonly found: FoundFix,
    private readonly run: TriedRun,
    private readonly runner: ScenarioRunner,
  ) {
    this.scenario = judge.trials.scenario;
    this.hazard = findMainHazard(this.scenario, run);
  }

  /** The advice, with its trial if it is a change. Null if the run is green, and there is nothing to say. */
  *advise(onlyPrevention = false): Steps<{ readonly advice: Advice; readonly trial: Trial | null } | null> {
    const { judge, found } = this;
    const isGreen = !needsFix(this.run.result);
    const isSound = [...judge.variations.values()].every(
      ({ trial }) => !isSerious(measureScorecard(trial.run.result)),
    );
    if (found.plan.length === 0 && isGreen && isSound) return null;
    let edits = found.completer.complete(found.plan);
    let remains = yield* findRemains(judge, found, edits, !onlyPrevention);
    // Without a change of configuration, what an operator can do at once is the advice.
    const makeshift =
      edits.length === 0 && !isGreen && remains.secondChoice?.kind !== 'rebuild'
        ? remains.secondChoice
        : null;
    if (
      makeshift !== null &&
      (makeshift.kind === 'repair' || (yield* this.gate.examine(makeshift.edits)).objection === null)
    ) {
      ({ edits } = makeshift);
      remains = yield* findRemains(judge, { ...found, plan: [edits] }, edits, false);
    }
    const trial = edits.length === 0 ? null : yield* judge.trials.test(edits);
    const { sentences, secondChoice: second } = remains;
    const described =
      trial === null
        ? yield* this.describeNoFix(remains)
        : yield* this.describeFix(trial, !onlyPrevention && !isGreen, makeshift?.kind);
    const advice = {
      ...described,
      tried: judge.trials.countTried(),
      settled: found.isSettled,
      remains: [...sentences, ...(described.remains ?? [])],
      ...(second && {
        second_choice: { sentence: `${second.instruction}.`, set: this.formatSet(second.edits) },
      }),
    };
    return { advice, trial };
  }

  private *describeFix(trial: Trial, mayRepair: boolean, makeshift?: SecondChoice['kind']): Steps<Advice> {
    const { scenario, judge, hazard } = this;
    const { plan, earlier, completer, isSettled } = this.found;
    const { trials } = judge;
    const { shortcut, baseline } = trials;
    const { edits } = trial;
    const isRepair = makeshift === 'repair';
    const safety = isRepair ? null : yield* this.gate.examine(edits);
    const checks = isRepair || this.runner.whole ? [] : yield* checkFix(trials, trial);
    const between = earlier
      .filter((moves) => moves.length > 0 && moves.every((move) => plan.includes(move)))
      // A withdrawn move leads back to an earlier plan.
      .filter(({ length }, nth, all) =>
        [...all.slice(nth + 1), plan].every((later) => length < later.length),
      );
    const tables = yield* tabulateFix(judge, {
      steps: [[], ...between.map((moves) => completer.complete(moves)), edits],
      checks,
      tradeOffs: safety?.tradeOffs ?? [],
      formatSet: this.formatSet,
    });
    const isStandard = completer.threat !== 'any' && edits.some((edit) => completer.findPart(edit));
    const mitigates =
      makeshift === 'stopgap' || (!isStandard && isMitigation(baseline.run.result, trial, checks));
    const preventions = isRepair ? [] : listRealised(trials, edits);
    const isKnown = !mitigates && (isStandard || preventions.length > 0 || edits.some(isCorrection));
    // A change of the setup does not excuse the operator's mistake that the catalog names first.
    const needsProcedure = prefersProcedure(scenario, hazard);
    // For a race, what remains says more.
    const isUrgent = needsProcedure && this.found.races === null;
    const tried = this.listChecks(trial, checks);
    const change = describeChange(
      scenario,
      trials.apply(listChanges(edits))!,
      edits,
      this.runner,
      !isRepair && !this.runner.whole,
    );
    const kind = mitigates ? 'mitigation' : 'fix';
    return {
      ...change,
      ...tables,
      remains: describeLongerWait(checks, yield* judge.rank(edits, judge.variations.keys())),
      price: join(change.price, isUrgent ? formatProcedures(scenario, hazard) : ''),
      coverage: join(
        formatCoverage(tried),
        formatSafety(safety?.checks ?? []),
        safety?.isAudited === false ? NOT_AUDITED : '',
        mayRepair && !isRepair ? yield* describeRepair(judge, this.found) : '',
        isUrgent || (isKnown && !needsProcedure) ? '' : formatProcedures(scenario, hazard),
        `${formatCounted(trials.countTried(), 'change was', 'changes were')} tested${shortcut === null ? '' : ` ${shortcut.words}`}.`,
        isSettled ? '' : CUT_SHORT,
      ),
      checks: checkMetrics(tried),
      damage: { before: measureDamage(baseline.run.result), after: measureDamage(trial.run.result) },
      kind: isRepair ? 'repair' : kind,
      preventions,
      ...(safety && { safety: safety.checks }),
    };
  }

  private *describeNoFix(remains: Remains): Steps<Advice> {
    const { scenario, judge, run } = this;
    const {
      isSettled,
      refused: [refusal],
    } = this.found;
    const blank = { gain: '', price: '', lines: [], command: '', checks: [] };
    const approval =
      isSettled && refusal === undefined && judge.trials.apply([]) !== null
        ? yield* this.approve(remains)
        : null;
    if (approval !== null) {
      const tables = yield* tabulateFix(judge, {
        steps: [[]],
        checks: [],
        tradeOffs: [],
        formatSet: this.formatSet,
      });
      return { ...blank, coverage: '', ...approval, ...tables };
    }
    const count = judge.trials.countTried();
    const changes = formatCounted(count, 'tested change');
    const unhelpful = remains.secondChoice
      ? 'No tested setting helped.'
      : (['No change could be tested.', 'The only tested change did not help.'][count] ??
        `None of ${changes} helped.`);
    const outcome = refusal === undefined ? unhelpful : `None of ${changes} is a safe fix.`;
    const reasons = join(
      isSettled ? '' : CUT_SHORT,
      refusal === undefined ? '' : `One that helps (${formatName(refusal.edits)}) ${refusal.objection}.`,
    );
    // A note of the run knows its case better than the catalog does.
    const { do_this: ofNote } = run.result.answer;
    if (ofNote !== null)
      return { ...ofNote, price: NOT_TESTED, coverage: join(outcome, reasons), checks: [] };
    const untried = !isSettled && count === 0 ? listCandidates(scenario, run).preventions : [];
    const procedures = formatProcedures(scenario, this.hazard, untried);
    return { ...blank, sentence: procedures || outcome, coverage: join(procedures && outcome, reasons) };
  }

  /** For a setup that gets every message through; otherwise null. */
  private *approve({ secondChoice }: Remains): Steps<Pick<Advice, 'sentence' | 'kind'> | null> {
    const { scenario, judge, run } = this;
    const runs = yield* judge.rank([], judge.variations.keys());
    const cards = runs.map(({ trial }) => measureScorecard(trial.run.result));
    const fails = runs.some(
      ({ penalty: { failed, down, split, shortages } }) => failed + down + split + shortages > 0,
    );
    if (fails || run.result.answer.do_this !== null || cards.some(({ outage }) => outage.end === 'never'))
      return null;
    const kind = 'no_change';
    if (
      run.result.work.groups.some(({ poison, state }) => poison && state === 'parked') &&
      runs[0]!.points < 1
    )
      return { kind, sentence: 'No change is needed: only poison messages were set aside.' };
    if (this.found.completer.threat === 'any') return null;
    const { length } = listAffectedCluster(scenario, run);
    // A failover takes no longer than it takes to detect the fault.
    const isSilent = scenario.chaos.some(
      ({ action }) => getVerb(action).silencesNodes || action.verb === 'power_off',
    );
    const failoverS = LONG_OUTAGE_S / 2 + (isSilent ? (1.5 * scenario.netTicktimeUs) / 1_000_000 : 0);
    if (secondChoice === null && cards.some(({ outage }) => outage.seconds > failoverS))
      return {
        sentence: formatProcedures(scenario, this.hazard) || 'No tested setting shortens this outage.',
      };
    if (secondChoice === null && run.result.failures.length === 0 && !cards.some(isSerious))
      return {
        kind,
        sentence: `No change is needed for this fault: clients only wait for ${length > 1 ? 'the failover' : 'the node to return'}${cards.some(({ duplicates }) => duplicates > 0) ? '. Consumers have to tolerate duplicates' : ''}.`,
      };
    const { onChain, written } = listCandidates(scenario, run);
    const [unusual] = [...onChain, ...written].flat().filter(({ entersRange }) => entersRange);
    if (unusual !== undefined)
      return {
        sentence: `No tested setting removes the cause, but ${unusual.key} is outside its recommended range.`,
      };
    const { name, mirrorsQueues } = getVersion(scenario.rabbitmq);
    // From 4.0 on, a cluster can also have the other metadata store.
    const store = !mirrorsQueues && chooseMetadataStore(scenario) === 'mnesia' ? ' with Mnesia' : '';
    const limits = `RabbitMQ ${name}${store} allows on ${formatCounted(length, 'node')}`;
    return { sentence: `Keep these settings: against this fault, they are as good as ${limits}.` };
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

/** The edits in words, as overrides, as lines for the real world and as a diff. */
export function describeChange(
  scenario: Scenario,
  fixed: Scenario,
  edits: Edits,
  runner: ScenarioRunner,
  isPatchable: boolean,
): Pick<Advice, 'sentence' | 'price' | 'lines' | 'command' | 'set' | 'migrations' | 'diff'> {
  const { representatives } = runner;
  const changes = listChanges(edits);
  const { set, command } = formatChanges(scenario, runner, edits);
  const expand = (names: readonly string[]) =>
    representatives ? expandQueues(representatives, names) : names;
  const migrations = expand(listMigrations(scenario, fixed));
  const patch = isPatchable && !representatives ? createPatch(scenario, set) : null;
  const drawbacks = [...new Set(edits.flatMap(({ drawback }) => drawback ?? []))];
  // One sentence for operators, and one for developers.
  const instruction = [false, true]
    .map((isOfClients) => edits.filter(({ target }) => target.startsWith('workloads.') === isOfClients))
    .flatMap((own) => (own.length === 0 ? [] : formatInstruction(own)))
    .join('. ');
  return {
    sentence: `${set.length > changes.length ? expandInstruction(instruction) : instruction}.`,
    price: join(
      drawbacks.length === 0 ? '' : `Trade-off: ${drawbacks.join('; ')}.`,
      describeUnconvertible(fixed, edits, expand),
    ),
    lines: representatives ? expandLines(representatives, changes, listLines(edits)) : listLines(edits),
    command,
    set,
    ...(migrations.length > 0 && { migrations }),
    ...(patch !== null && { diff: showPatch(patch) }),
  };
}

function join(...sentences: readonly string[]): string {
  return sentences.filter((text) => text !== '').join(' ');
}
