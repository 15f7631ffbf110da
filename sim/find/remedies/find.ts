/**
 * Searches for changes that would have prevented the harm of a run. For each of the worst causes, the search tries the
 * changes that are known to help, one after the other. The best of all trials becomes the advice of the answer.
 */
import type { Advice, Answer } from '../../ledger/answer/answer.ts';
import { type TriedChange, withTried } from '../../ledger/answer/tried.ts';
import type { CauseRemedies, RunResult } from '../../ledger/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import { causeRemedies } from './cause-remedies.ts';
import { changeText } from './change.ts';
import { clientsFailOver } from './clients-fail-over.ts';
import {
  compareFigures,
  type HarmFigures,
  helps,
  longestWaitOf,
  WORTH_TELLING_SECONDS,
} from './compare-runs.ts';
import { harmsToRemedy } from './harms.ts';
import { proposalsFor } from './knobs.ts';
import { windowOf, within } from './outage-alone.ts';
import { type Harm, nameOf, type Proposal, Situation } from './situation.ts';
import { type ScenarioRunner, type Trial, Trials, type TriedRun } from './trials.ts';
import { adviceAfter } from './untried.ts';

/** Number of causes for which remedies are searched: as many as fit on a screen. */
const CAUSES_MAX = 3;
/**
 * Number of events from which on only the outage of a run is repeated. Whole runs are exact, and cheap enough below.
 */
const LONG_EVENTS = 1_000_000;

/** The two fields that replace those of the run's result, and so reach the terminal and the report. */
export interface Sought {
  /** The answer, now with `do_this` and the table of trials. The first screen shows it. */
  readonly answer: Answer;
  /** The remedies of each of the worst causes, for `--details` and the figures of a report. */
  readonly remedies: readonly CauseRemedies[];
}

/** A search that pauses after each run with the answer so far, so that the caller can show it or do other work. */
export type RemedySearch = Generator<Answer, Sought>;

/** Searches for remedies. Finds none if there was no harm, or if a limit ended the run. */
export function* searchRemedies(scenario: Scenario, run: TriedRun, runner: ScenarioRunner): RemedySearch {
  const harms = harmsToRemedy(run).slice(0, CAUSES_MAX);
  const [worst] = harms;
  if (run.result.verdict === 'unknown' || worst === undefined)
    return { remedies: [], answer: run.result.answer };
  const trials = yield* trialsFor(scenario, run, runner);
  const search = new Search(trials, worst);
  const remedies: CauseRemedies[] = [];
  for (const harm of harms) remedies.push(causeRemedies(harm, yield* search.tryKnobs(harm), trials));
  yield* search.tryAlternatives();
  return { remedies, answer: search.answer(adviceAfter(trials, worst)) };
}

/** Trials of the whole run. After a long run, trials of its outage alone, if the outage alone does the same harm. */
function* trialsFor(scenario: Scenario, run: TriedRun, runner: ScenarioRunner): Generator<Answer, Trials> {
  const { headline, duration, answer } = run.result;
  const isLong = run.events > LONG_EVENTS && headline.gravity !== 'good';
  const window = isLong ? windowOf(scenario, duration * 1_000_000) : null;
  if (window === null) return new Trials(scenario, run, runner);
  const outage = runner.run(within(scenario, window));
  yield answer;
  return outage.result.verdict !== 'unknown' && areAlike(run.result, outage.result)
    ? new Trials(scenario, run, { ...runner, run: (each) => runner.run(within(each, window)) }, outage)
    : new Trials(scenario, run, runner);
}

/** True if both runs came to the same harm. If messages came to harm, their number has to be about the same, too. */
function areAlike({ headline, outcome }: RunResult, other: RunResult): boolean {
  if (headline.kind !== other.headline.kind) return false;
  const share = other.outcome.messages / outcome.messages;
  return headline.kind !== outcome.kind || (share > 0.8 && share < 1.25);
}

/** Chooses the changes to try. Each trial is kept in `trials`, and the answer is made from all of them. */
class Search {
  constructor(
    private readonly trials: Trials,
    private readonly worst: Harm,
  ) {}

  /**
   * Turns the knobs for this harm until one removes it completely. Returns the best trial of each knob, for the details
   * of this harm. `do_this` does not come from this list: `answer` chooses among all trials.
   */
  *tryKnobs(harm: Harm): Generator<Answer, readonly Trial[]> {
    const tried: Trial[] = [];
    for (const proposal of proposalsFor(new Situation(this.trials.scenario, harm))) {
      const trial = yield* this.attempt(this.asOnlyTrial(proposal));
      if (trial === null) continue;
      const best = yield* this.withClients(harm, trial);
      tried.push(best);
      if (this.isClean(harm, best)) break;
    }
    return tried;
  }

  /** Tries what a reader asks next: the clients alone, and the next setting. The table of the answer shows both. */
  *tryAlternatives(): Generator<Answer, void> {
    const { trials, worst } = this;
    if (!trials.all.some(({ figures }) => helps(worst, trials.before, figures))) return;
    const alone = clientsFailOver(trials.scenario, null);
    if (alone !== null) yield* this.attempt(alone);
    for (const proposal of proposalsFor(new Situation(trials.scenario, worst))) {
      const trial = yield* this.attempt(proposal);
      if (trial !== null) yield* this.withClients(worst, trial);
    }
  }

  /** The answer with all trials so far. The best change becomes `do_this`, or `untried` if no change helps. */
  answer(untried: Advice | null): Answer {
    return withTried(this.trials.run.result, this.bestFirst(), untried);
  }

  /**
   * All changes that were tried, judged by the worst harm. The best comes first. It helps: most of that harm is gone,
   * and nothing is worse. An operator can make it at once. Its run has the least harm, confirmed losses first.
   */
  private bestFirst(): readonly TriedChange[] {
    const { all, before, runner } = this.trials;
    return all
      .map((trial) => ({ ...trial, isHelpful: helps(this.worst, before, trial.figures) }))
      .toSorted(
        (a, b) =>
          Number(b.isHelpful) - Number(a.isHelpful) ||
          Number(b.proposal.isPossibleNow === true) - Number(a.proposal.isPossibleNow === true) ||
          compareFigures(a.figures, b.figures),
      )
      .map(({ proposal, reading, run, isHelpful }) => ({
        name: nameOf(proposal),
        todo: proposal.todo,
        set: proposal.changes.map(changeText),
        lines: proposal.lines ?? [],
        command: runner.command(reading),
        isPossibleNow: proposal.isPossibleNow === true,
        helps: isHelpful,
        result: run.result,
      }));
  }

  /** The trial of a proposal, made now or earlier. The search pauses after each new trial. */
  private *attempt(proposal: Proposal): Generator<Answer, Trial | null> {
    if (this.trials.make(proposal)) yield this.answer(null);
    return this.trials.of(proposal);
  }

  /** After a long run, there is only one trial. Clients then make up at once for what the change does to them. */
  private asOnlyTrial(proposal: Proposal): Proposal {
    if (!this.trials.isNextTheLast || proposal.closesConnections !== true) return proposal;
    return clientsFailOver(this.trials.scenario, proposal) ?? proposal;
  }

  /** Lets the clients fail over, too, if the change helps but leaves harm to them. Returns the better trial. */
  private *withClients(harm: Harm, trial: Trial): Generator<Answer, Trial> {
    // An operator who starts a node cannot change the clients in that moment.
    if (trial.proposal.isPossibleNow === true) return trial;
    const { before, scenario } = this.trials;
    const isHelpful =
      helps(harm, before, trial.figures) ||
      trial.figures.confirmedLost < before.confirmedLost ||
      // A queue that goes on elsewhere does not help clients that know only its old node.
      (harm.standstill === 'not_published' &&
        trial.proposal.changes.some(({ path }) => !path.startsWith('workloads.')));
    const waits = longestWaitOf(trial.figures) - longestWaitOf(before);
    if (!isHelpful || (this.isClean(harm, trial) && waits < WORTH_TELLING_SECONDS)) return trial;
    const more = clientsFailOver(scenario, trial.proposal);
    const second = more === null ? null : yield* this.attempt(more);
    return second === null || compareFigures(trial.figures, second.figures) <= 0 ? trial : second;
  }

  /** True if the trial leaves no harm that another change could remove. */
  private isClean(harm: Harm, { figures }: Trial): boolean {
    return (
      helps(harm, this.trials.before, figures) &&
      figures.lost + figures.dropped === 0 &&
      !standsStill(figures, harm.queues) &&
      !isDivided(figures) &&
      figures.published >= this.trials.before.published
    );
  }
}

/** True if the cluster does not become whole again by itself. */
function isDivided({ standstills = [] }: HarmFigures): boolean {
  return standstills.some(({ kind }) => kind === 'cluster_split' || kind === 'partitioned');
}

/** True if consumers of these queues still get nothing that they can finish. */
function standsStill({ standstills = [] }: HarmFigures, queues: readonly string[]): boolean {
  return standstills.some(
    ({ kind, queues: own }) => kind === 'not_consumed' && own.some((queue) => queues.includes(queue)),
  );
}
