/** Describes trials as the user has to repeat them: as rows of the table, remedies of causes, and a diff. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import {
  checkMetrics,
  formatCoverage,
  formatSafety,
  NOT_TESTED,
  type TriedCheck,
} from '../analysis/answer/coverage.ts';
import { tabulateTried, type TriedChange } from '../analysis/answer/tried.ts';
import { compareScorecards } from '../analysis/scorecard/compare-scorecards.ts';
import { compareRunsByImpact, isSerious, seriousColumns } from '../analysis/scorecard/impact-order.ts';
import {
  buildScorecardTable,
  mergeScorecards,
  type ScorecardRow,
} from '../analysis/scorecard/scorecard-table.ts';
import { contrastScorecards, summariseScorecards } from '../analysis/scorecard/scorecard-words.ts';
import { measureScorecard, type Scorecard } from '../analysis/scorecard/scorecard.ts';
import type { CauseRemedies, Remedy, RunResult } from '../analysis/result/result.ts';
import {
  LONG_DELAY_US,
  measureDamage,
  measureLongestWait,
  sortByDamage,
} from '../analysis/result/ordering.ts';
import { splitFirstSentence } from '../analysis/words/headline.ts';
import { formatCounted, formatSeconds, list } from '../analysis/words/phrases.ts';
import { listCandidates } from './candidates.ts';
import { type Change, formatChange, toRereadOptions } from './change.ts';
import type { SteppedFix } from './choose-fix.ts';
import { formatInstruction, formatName, groupAlike, isCorrection, listChanges, listLines } from './edit.ts';
import { expandChanges, expandInstruction, expandLines, expandQueues } from './groups/representatives.ts';
import { describeUnconvertible } from './to-quorum.ts';
import { listMigrations } from './migrations.ts';
import { listImpactsToRemedy } from './impacts-to-remedy.ts';
import type { FixPartOrder, SafetyGate, Safety } from './safety-gate.ts';
import { createPatch } from './patch.ts';
import { findMainHazard } from './preventions.ts';
import { GAIN_MIN, measureGain } from './progress.ts';
import { findConfirmWait, type SampledRun } from './samples.ts';
import type { CheckedFix } from './search.ts';
import { showPatch } from './show-patch.ts';
import { formatProcedures, prefersProcedure, listRealised } from './standard-remedies.ts';
import type { MeasuredStep } from './step-table.ts';
import type { ScenarioRunner, Trial, Trials, TriedRun } from './trials.ts';
import { isHalved } from './worthwhile.ts';

const ALTERNATIVES_MAX = 3;
const FAILURES_MAX = 5;
/** A trial with more kinds of edits was a step of the search, and is no alternative. */
const KINDS_MAX = 3;
const CAUSES_MAX = 3;
const REMEDIES_MAX = 2;

const CUT_SHORT = 'Not every setting was tried.';
const NOT_AUDITED = 'Not checked for new audit findings.';

/** Only the recommended fix has the optional fields. */
export interface AdvisedFix extends SteppedFix {
  readonly order?: FixPartOrder;
  readonly safety?: Safety;
  readonly isMitigation?: boolean;
}

const ORDER_WORDS: Readonly<Record<FixPartOrder, string>> = {
  any: '',
  given: ', in this order',
  together: ', all at once',
};

export class Advisor {
  constructor(
    private readonly trials: Trials,
    private readonly gate: SafetyGate,
    private readonly run: TriedRun,
    private readonly runner: ScenarioRunner,
  ) {}

  /** The advised fix, its alternatives, and some of the changes that did not help. */
  tabulateTrials(fixes: readonly AdvisedFix[]): Pick<Answer, 'table' | 'trials'> {
    const failures = [
      ...this.gate.refused.keys(),
      ...this.listSimpleTrials().filter((trial) => !this.helps(trial) && !this.isRefused(trial)),
    ].filter((trial) => trial.run !== fixes[0]?.trial.run);
    const describe = (trial: Trial, role: TriedChange['role']): TriedChange => ({
      name: formatName(trial.edits),
      set: this.formatChanges(listChanges(trial.edits)).set,
      role,
      remark: this.gate.refused.get(trial) ?? '',
      result: trial.run.result,
    });
    return tabulateTried(this.trials.baseline.run.result, [
      ...this.listHelpful(fixes)
        .slice(0, 1 + ALTERNATIVES_MAX)
        .map(({ trial }, nth) => describe(trial, nth === 0 ? 'advice' : 'other')),
      ...failures.slice(0, FAILURES_MAX).map((trial) => describe(trial, 'in_vain')),
    ]);
  }

  /** The first of `fixes` in one sentence, with its figures and its diff. */
  advise([best, next]: readonly AdvisedFix[], repair: Trial | null, steps: readonly MeasuredStep[]): Advice {
    const { made, shortcut, scenario, baseline, isCutShort } = this.trials;
    const { trial, safety, order = 'any', isMitigation = false } = best!;
    const { edits } = trial;
    const changes = listChanges(edits);
    const { set, command } = this.formatChanges(changes);
    const instruction = formatInstruction(edits) + ORDER_WORDS[order];
    const isRepair = trial === repair;
    const { representatives } = this.runner;
    const expand = (names: readonly string[]) =>
      representatives ? expandQueues(representatives, names) : names;
    const migrations = expand(listMigrations(scenario, trial.fixed));
    const patch = isRepair || representatives ? null : createPatch(scenario, set);
    const preventions = isRepair ? [] : listRealised(this.trials, trial);
    const isSound =
      !isMitigation && (preventions.length > 0 || edits.some(isCorrection) || best!.steps !== undefined);
    // A change of the setup does not excuse the operator's mistake that the catalog names first.
    const needsProcedure = prefersProcedure(scenario, this.findHazard());
    const checks = this.listChecks(best!);
    const drawbacks = [...new Set(edits.flatMap(({ drawback }) => drawback ?? []))];
    const kind = isMitigation ? 'mitigation' : 'fix';
    return {
      sentence: `${set.length > changes.length ? expandInstruction(instruction) : instruction}.`,
      ...this.tabulateSteps(best!, steps),
      price: join(
        drawbacks.length === 0 ? '' : `Trade-off: ${drawbacks.join('; ')}.`,
        describeUnconvertible(trial.fixed, edits, expand),
        isRepair && next ? `To prevent a recurrence: ${formatInstruction(next.trial.edits)}.` : '',
        needsProcedure ? this.formatProcedures() : '',
      ),
      coverage: join(
        formatCoverage(checks),
        formatSafety(safety?.checks ?? []),
        safety?.isAudited === false ? NOT_AUDITED : '',
        isSound || needsProcedure ? '' : this.formatProcedures(),
        !isRepair && repair ? `To end this outage: ${formatInstruction(repair.edits)}.` : '',
        `${formatCounted(made.length, 'change was', 'changes were')} tested${shortcut === null ? '' : ` ${shortcut.words}`}.`,
        isCutShort ? CUT_SHORT : '',
      ),
      lines: representatives ? expandLines(representatives, changes, listLines(edits)) : listLines(edits),
      command,
      checks: checkMetrics(checks),
      set,
      damage: { before: measureDamage(baseline.run.result), after: measureDamage(trial.run.result) },
      tried: made.length,
      kind: isRepair ? 'repair' : kind,
      preventions,
      ...(safety && { safety: safety.checks }),
      ...(migrations.length > 0 && { migrations }),
      ...(patch !== null && { diff: showPatch(patch) }),
    };
  }

  private tabulateSteps(
    { safety, checks, trial: fix }: AdvisedFix,
    measured: readonly MeasuredStep[],
  ): Pick<Advice, 'steps' | 'worse_in' | 'gain'> {
    const { shortcut, baseline } = this.trials;
    const [before, after] = [measured[0]!.runs, measured.at(-1)!.runs];
    const [ofBefore, ofAfter] = describeBeyondScorecard(baseline.run.result, fix.run.result);
    const rows = measured.map(({ label, edits, runs }, nth): ScorecardRow => {
      if (nth === 0) return { name: 'as written', role: 'as_it_is', runs, remark: ofBefore };
      const remark = describeConfirmWaits(measured[nth - 1]!.runs, runs);
      const row = { name: `+ ${label}`, runs, remark, set: this.formatChanges(listChanges(edits)).set };
      return nth === measured.length - 1
        ? { ...row, role: 'advice', remark: ofAfter || remark || explainEnding(runs) }
        : row;
    });
    const table = buildScorecardTable(rows);
    const title = shortcut === null ? table.title : `${table.title}, ${shortcut.words}`;
    const tradeOffs = safety?.tradeOffs ?? [];
    const uncovered = checks.flatMap(({ variation: { fault }, trial, holds }) => {
      if (holds || trial === null) return [];
      const run = measureScorecard(trial.run.result);
      const isNews = isSerious(run) && before.some(isSerious) && !after.some(isSerious);
      return isNews ? { fault, run } : [];
    });
    const others = [
      ...tradeOffs.flatMap(({ failure, ...runs }): ScorecardRow[] => [
        { name: `${failure}, as written`, role: 'as_it_is', runs: [runs.before] },
        { name: `${failure}, changed`, runs: [runs.after] },
      ]),
      ...uncovered.map(({ fault, run }) => ({ name: `${fault}, changed`, runs: [run] })),
    ];
    return {
      gain: join(
        `${title}: ${contrastScorecards(before, after)}${ofBefore === '' ? '' : `; ${ofBefore} → ${ofAfter}`}.`,
        ...tradeOffs.map(
          (each) => `With ${each.failure}: ${contrastScorecards([each.before], [each.after])}.`,
        ),
      ),
      steps: { ...table, title },
      ...(others.length > 0 && { worse_in: buildScorecardTable(others, 'Other failures') }),
    };
  }

  /** `runs` has the scorecards of all variations. */
  adviseNoChange(runs: readonly Scorecard[]): Advice {
    const steps = buildScorecardTable([{ name: 'as written', role: 'as_it_is', runs }]);
    const awaited = this.trials.scenario.nodes.length > 1 ? 'the failover' : 'the node to return';
    return {
      ...this.adviseWithoutFix(`No change is needed: clients only wait for ${awaited}.`, ''),
      gain: `${steps.title}: ${summariseScorecards(runs)}.`,
      steps,
      kind: 'no_change',
    };
  }

  /** For a run that no tested change helps. A note of the run knows its case better than the catalog does. */
  admitFailure(): Advice {
    const { made, isCutShort, scenario } = this.trials;
    const { do_this: ofNote } = this.run.result.answer;
    const [refusal] = this.gate.refused;
    const changes = formatCounted(made.length, 'tested change');
    const outcomes = ['No change could be tested.', 'The only tested change did not help.'];
    const unhelpful = made.some((trial) => this.helps(trial))
      ? `None of ${changes} removes the cause.`
      : (outcomes[made.length] ?? `None of ${changes} helped.`);
    const outcome = refusal === undefined ? unhelpful : `None of ${changes} is a safe fix.`;
    const cutShort = isCutShort ? CUT_SHORT : '';
    if (ofNote !== null)
      return {
        ...ofNote,
        price: NOT_TESTED,
        coverage: join(outcome, cutShort),
        checks: [],
        tried: made.length,
      };
    const reasons = join(
      cutShort,
      refusal === undefined ? '' : `One that helps (${formatName(refusal[0].edits)}) ${refusal[1]}.`,
    );
    const untried = isCutShort && made.length === 0 ? listCandidates(scenario, this.run).preventions : [];
    const procedures = formatProcedures(scenario, this.findHazard(), untried);
    return procedures === ''
      ? this.adviseWithoutFix(outcome, reasons)
      : this.adviseWithoutFix(procedures, join(outcome, reasons));
  }

  knowsProcedure(): boolean {
    return this.formatProcedures() !== '';
  }

  private adviseWithoutFix(sentence: string, coverage: string): Advice {
    const tried = this.trials.made.length;
    return { sentence, gain: '', price: '', coverage, lines: [], command: '', checks: [], tried };
  }

  private findHazard(): string {
    return findMainHazard(this.trials.scenario, this.run);
  }

  private formatProcedures(): string {
    return formatProcedures(this.trials.scenario, this.findHazard());
  }

  listByCause(fixes: readonly CheckedFix[]): readonly CauseRemedies[] {
    const { run, trials } = this;
    const helpful = this.listHelpful(fixes);
    return listImpactsToRemedy(run, trials.scenario)
      .slice(0, CAUSES_MAX)
      .map((impact) => {
        const removes = ({ trial }: CheckedFix): boolean =>
          !listImpactsToRemedy(trial.run, trial.scenario).some(
            ({ kind, hazard, drop, messages }) =>
              kind === impact.kind &&
              hazard === impact.hazard &&
              drop === impact.drop &&
              2 * messages >= impact.messages,
          );
        const remedies = helpful.filter(removes).slice(0, REMEDIES_MAX);
        const place = run.causes.findIndex((cause) => cause === impact.cause);
        return {
          cause: impact.cause?.sentence ?? impact.sentence,
          place: place === -1 ? null : place,
          hazard: impact.hazard,
          tried: trials.made.length,
          remedies: remedies.map((fix) => this.describeRemedy(fix)),
          advice: remedies.length > 0 ? '' : formatProcedures(trials.scenario, impact.hazard),
        };
      });
  }

  private helps(trial: Trial): boolean {
    return measureGain(this.trials.baseline, trial) >= GAIN_MIN;
  }

  /** True for a refused fix, and for the trials that contain it. */
  private isRefused({ edits }: Trial): boolean {
    const changes = new Set(listChanges(edits).map(formatChange));
    return [...this.gate.refused.keys()].some((refused) =>
      listChanges(refused.edits).every((change) => changes.has(formatChange(change))),
    );
  }

  private listSimpleTrials(): readonly Trial[] {
    return this.trials.made.filter(({ edits }) => groupAlike(edits).length <= KINDS_MAX);
  }

  /** Without the trials that merely add to an earlier row, or vary its values. */
  private listHelpful(fixes: readonly AdvisedFix[]): readonly AdvisedFix[] {
    // Without a fix that passed the gate, an unchecked trial would become the advice.
    if (fixes.length === 0) return [];
    const unchecked = this.listSimpleTrials()
      .filter((trial) => this.helps(trial) && !this.isRefused(trial))
      .toSorted((a, b) => sortByDamage(a.damage, b.damage) || a.edits.length - b.edits.length)
      .map((trial) => ({ trial, checks: [] }));
    const rows: AdvisedFix[] = [];
    for (const fix of [...fixes, ...unchecked]) {
      const targets = new Set(fix.trial.edits.map(({ target }) => target));
      if (!rows.some(({ trial }) => trial.edits.every(({ target }) => targets.has(target)))) rows.push(fix);
    }
    return rows;
  }

  private listChecks({ trial, checks }: CheckedFix): readonly TriedCheck[] {
    const describeRun = (varied: Trial | null, more: readonly Change[]) => ({
      ...this.formatChanges([...listChanges(trial.edits), ...trial.variation, ...more]),
      result: varied?.run.result ?? null,
    });
    return [
      { kind: 'same_fault', fault: 'the same fault', holds: true, ...describeRun(trial, []) },
      ...checks.map(({ variation: { kind, fault, changes }, trial: varied, holds }) => ({
        kind,
        fault,
        holds,
        ...describeRun(varied, changes),
      })),
    ];
  }

  private describeRemedy({ trial: { edits, run } }: CheckedFix): Remedy {
    const { messages, availability, worst_clients } = run.result;
    return {
      change: formatName(edits),
      ...this.formatChanges(listChanges(edits)),
      answer: summariseScorecards([measureScorecard(run.result)]),
      messages,
      availability,
      worst_clients,
    };
  }

  private formatChanges(tested: readonly Change[]): Pick<Remedy, 'set' | 'command'> {
    const { representatives, command } = this.runner;
    const changes = representatives === undefined ? tested : expandChanges(representatives, tested);
    return {
      set: changes.map(formatChange),
      command: command(toRereadOptions(this.trials.scenario, changes)),
    };
  }
}

/** What a change can be about that has no column: memory, disk space and latency. Empty if it is about none of them. */
function describeBeyondScorecard(before: RunResult, after: RunResult): readonly [string, string] {
  const describeNodes = ({ resources = {} }: RunResult): string => {
    const nodes = Object.values(resources);
    const count = (read: (node: (typeof nodes)[number]) => number, noun: string): string => {
      const sum = nodes.reduce((total, node) => total + read(node), 0);
      return sum === 0 ? '' : formatCounted(sum, noun);
    };
    return list([
      count((node) => node.oom_kills, 'OOM kill'),
      count((node) => Number(node.disk_full === 'reached'), 'full disk'),
      count((node) => node.alarm_count, 'alarm'),
    ]);
  };
  if (describeNodes(before) !== describeNodes(after))
    return [describeNodes(before) || 'no alarm', describeNodes(after) || 'no alarm'];
  const [from = 0, to = 0] = [before, after].map(({ availability, work }) =>
    Math.max(availability.end_to_end_latency_max ?? 0, work.time_to_drain),
  );
  const isAboutLatency = from > 2 * to && from > 2 * measureLongestWait(before) + LONG_DELAY_US / 1_000_000;
  return isAboutLatency ? [`latency ${formatSeconds(from)}`, `latency ${formatSeconds(to)}`] : ['', ''];
}

/** For a step whose main gain is hidden behind the longer wait of a consumer; otherwise empty. */
function describeConfirmWaits(before: readonly SampledRun[], after: readonly SampledRun[]): string {
  const [from, to] = [findConfirmWait(before), findConfirmWait(after)];
  const { better } = compareScorecards([mergeScorecards(before)], [mergeScorecards(after)]);
  return isHalved(from, to) &&
    !better.some((column) => column === 'outage' || seriousColumns.includes(column))
    ? `wait for a confirm: ${formatSeconds(from)} → ${formatSeconds(to)}`
    : '';
}

/** What the advice does not cure needs its cause, since "Why" is about the run as written. */
function explainEnding(runs: readonly SampledRun[]): string {
  const [worst] = runs.filter(({ ends }) => ends.length > 0).toSorted((a, b) => compareRunsByImpact(b, a));
  return splitFirstSentence(worst?.endCause ?? '').first;
}

function join(...sentences: readonly string[]): string {
  return sentences.filter((text) => text !== '').join(' ');
}
