/**
 * Searches for changes that would have prevented the harm of a run. For the worst causes, it turns the knobs that are
 * known to help, one after the other, and repeats the run with the same seed. Effort is counted in events of the
 * engine, never in time, so the answer is the same on every machine. The caller provides the functions that read and
 * run a scenario.
 */
import { adviceLines } from '../../ledger/answer/advice-lines.ts';
import type { Advice, Answer } from '../../ledger/answer/answer.ts';
import { type TriedChange, withTried } from '../../ledger/answer/tried.ts';
import { endsOf } from '../../ledger/outcome.ts';
import type { CauseRemedies, Remedy, RunResult } from '../../ledger/result.ts';
import type { ToldCause } from '../../ledger/words/cause-list.ts';
import { counted, few } from '../../ledger/words/phrases.ts';
import { versionOf } from '../../versions/versions.ts';
import type { Scenario } from '../../scenario/model.ts';
import { adviceFor, isByOperator, instructionFor } from './advice.ts';
import {
  answerText,
  compareFigures,
  droppedBy,
  droppedIn,
  helps,
  longestWaitOf,
  type HarmFigures,
  harmFiguresOf,
  WORTH_TELLING_SECONDS,
} from './compare-runs.ts';
import { changeText, ifValid, type Reading, readingWith } from './change.ts';
import { clientsFailOver } from './clients-fail-over.ts';
import { proposalsFor } from './knobs.ts';
import { windowOf, within } from './outage-alone.ts';
import { type Harm, nameOf, Setting, type Proposal } from './setting.ts';

/** The parts of a run that the search uses. */
export interface TriedRun {
  readonly result: RunResult;
  readonly causes: readonly ToldCause[];
  readonly events: number;
}

export interface ScenarioRunner {
  /** Reads the scenario again. Throws ScenarioError if it is not valid. */
  readonly read: (reading: Reading) => readonly Scenario[];
  /** Runs the scenario with the seed of the original run. Throws ScenarioError if its cluster cannot form. */
  readonly run: (scenario: Scenario) => TriedRun;
  /** The command line for such a run. */
  readonly command: (reading: Reading) => string;
}

/** Number of causes for which remedies are searched: as many as fit on a screen. */
const CAUSES_MAX = 3;
const REMEDIES_MAX = 2;
/** Number of events that may always be used, even after a short run: about a second of work. */
const EVENTS_LEAST = 500_000;
/**
 * Number of events from which on only the outage of a run is repeated. Whole runs are exact, and cheap enough below.
 */
const LONG_EVENTS = 1_000_000;
/**
 * Number of events that the first trial may always use. It is the likeliest to help, and a cluster that works has more
 * to do than one that is down.
 */
const FIRST_EVENTS = 2_000_000;
/** Longest command that an untried advice shows. With many clients or queues, a command fills the screen. */
const COMMAND_CHARACTERS_MAX = 500;
/** Largest number of trials. Reading a large scenario again is work too. */
const TRIALS_MAX = 10;
/** Share of the run's events that may be used after a long run. A run with a remedy often has more to do. */
const EVENTS_SHARE = 1.25;
/**
 * The same if only the outage is repeated. Each trial is short then, and a quorum queue may need five times the events.
 */
const OUTAGE_SHARE = 3;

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
  const { verdict, headline, duration } = run.result;
  if (verdict === 'unknown') return { remedies: [], answer: run.result.answer };
  const isLong = run.events > LONG_EVENTS && headline.gravity !== 'good';
  const window = isLong ? windowOf(scenario, duration * 1_000_000) : null;
  if (window === null) return yield* new Search(scenario, run, runner).find();
  const outage = runner.run(within(scenario, window));
  yield run.result.answer;
  const isAlike = outage.result.verdict !== 'unknown' && areAlike(run.result, outage.result);
  return yield* isAlike
    ? new Search(scenario, run, { ...runner, run: (each) => runner.run(within(each, window)) }, outage).find()
    : new Search(scenario, run, runner).find();
}

/** True if both runs came to the same harm. If messages came to harm, their number has to be about the same, too. */
function areAlike({ headline, outcome }: RunResult, other: RunResult): boolean {
  if (headline.kind !== other.headline.kind) return false;
  const share = other.outcome.messages / outcome.messages;
  return headline.kind !== outcome.kind || (share > 0.8 && share < 1.25);
}

/** The result of a proposal. */
export interface Trial {
  readonly proposal: Proposal;
  readonly reading: Reading;
  readonly run: TriedRun;
  readonly figures: HarmFigures;
}

class Search {
  private readonly harms: readonly Harm[];
  private readonly before: HarmFigures;
  /** Trials by their changes; null if a proposal could not be tried. */
  private readonly trials = new Map<string, Trial | null>();
  private eventsLeft: number;
  /** True if a trial was left out or broken off because the run is too large. */
  private isCutShort = false;

  /** `baseline` is the run with which trials are compared: the whole run, or its outage alone. */
  constructor(
    private readonly scenario: Scenario,
    private readonly run: TriedRun,
    private readonly runner: ScenarioRunner,
    private readonly baseline: TriedRun = run,
  ) {
    this.harms = harmsToRemedy(run).slice(0, CAUSES_MAX);
    this.before = harmFiguresOf(baseline.result);
    const share = baseline === run ? EVENTS_SHARE : OUTAGE_SHARE;
    this.eventsLeft = Math.max(Math.ceil(run.events * share), EVENTS_LEAST);
  }

  /** Tries changes against each of the worst causes. The answer tells those against the very worst. */
  *find(): RemedySearch {
    const remedies: CauseRemedies[] = [];
    for (const harm of this.harms) remedies.push(this.detailsOf(harm, yield* this.tryFor(harm)));
    const [worst] = this.harms;
    if (worst === undefined) return { remedies, answer: this.run.result.answer };
    yield* this.tryAlternatives(worst);
    return { remedies, answer: this.answerWith(this.untried(worst)) };
  }

  /** The answer with all changes that were tried so far against the worst harm. The best one becomes `do_this`. */
  private answerWith(untried: Advice | null): Answer {
    return withTried(this.run.result, this.triedAgainst(this.harms[0]!), untried);
  }

  /** The advice if no trial helped: a change that the search had no time for, or else what is known to help. */
  private untried(harm: Harm): Advice | null {
    const setting = new Setting(this.scenario, harm);
    const wasTried = (proposal: Proposal | null): boolean =>
      proposal !== null && (this.trials.get(keyOf(proposal.changes)) ?? null) !== null;
    const isLarge = this.run.events > EVENTS_LEAST;
    const next =
      isLarge && this.isCutShort
        ? proposalsFor(setting)
            .map((proposal) => ({ proposal, withClients: clientsFailOver(this.scenario, proposal) }))
            .find(({ proposal, withClients }) => !wasTried(proposal) && !wasTried(withClients))
        : undefined;
    if (next !== undefined) {
      const { todo, changes, lines = [] } = next.withClients ?? next.proposal;
      const command = this.runner.command(readingWith(this.scenario, changes));
      const isShort = command !== '' && command.length <= COMMAND_CHARACTERS_MAX;
      return {
        sentence: `${todo}.`,
        gain: 'This was not tried, because the run is large.',
        price: '',
        lines: [
          ...lines,
          ...adviceLines(changes.map(changeText)),
          ...(isShort ? [{ place: 'here', text: command } as const] : []),
        ],
        command: isShort ? command : '',
      };
    }
    const known = instructionFor(
      setting,
      [...this.trials.values()].flatMap((trial) => trial?.proposal ?? []),
      versionOf(this.scenario.rabbitmq).name,
    );
    const sentence = known === '' && this.run.result.answer.rule === 'BRK-53' ? LINK_RETURNS : known;
    return sentence === '' ? null : { sentence, gain: '', price: '', lines: [], command: '' };
  }

  /** Turns the knobs for this harm until one removes it completely, and returns the best trial of each knob. */
  private *tryFor(harm: Harm): Generator<Answer, readonly Trial[]> {
    const trials: Trial[] = [];
    for (const proposal of proposalsFor(new Setting(this.scenario, harm))) {
      const trial = yield* this.attempt(this.asOnlyTrial(proposal));
      if (trial === null) continue;
      const best = yield* this.withClients(harm, trial);
      trials.push(best);
      if (this.isClean(harm, best)) break;
    }
    return trials;
  }

  /** After a long run, there is only one trial. Clients then make up at once for what the change does to them. */
  private asOnlyTrial(proposal: Proposal): Proposal {
    const isOnly = this.eventsLeft < this.baseline.events * 1.5;
    return (
      (isOnly && proposal.closesConnections === true && clientsFailOver(this.scenario, proposal)) || proposal
    );
  }

  /** Lets the clients fail over, too, if the change helps but leaves harm to them. Returns the better trial. */
  private *withClients(harm: Harm, trial: Trial): Generator<Answer, Trial> {
    // An operator who starts a node cannot change the clients in that moment.
    if (trial.proposal.isPossibleNow === true) return trial;
    const { before } = this;
    const isHelpful =
      helps(harm, before, trial.figures) ||
      trial.figures.confirmedLost < before.confirmedLost ||
      // A queue that goes on elsewhere does not help clients that know only its old node.
      (harm.standstill === 'not_published' &&
        trial.proposal.changes.some(({ path }) => !path.startsWith('workloads.')));
    const waits = longestWaitOf(trial.figures) - longestWaitOf(before);
    if (!isHelpful || (this.isClean(harm, trial) && waits < WORTH_TELLING_SECONDS)) return trial;
    const more = clientsFailOver(this.scenario, trial.proposal);
    const second = more === null ? null : yield* this.attempt(more);
    return second === null || compareFigures(trial.figures, second.figures) <= 0 ? trial : second;
  }

  /** Tries what a reader asks next: the clients alone, and the next setting. The table of the answer shows both. */
  private *tryAlternatives(harm: Harm): Generator<Answer, void> {
    const isHelped = [...this.trials.values()].some(
      (trial) => trial !== null && helps(harm, this.before, trial.figures),
    );
    if (!isHelped) return;
    const alone = clientsFailOver(this.scenario, null);
    if (alone !== null) yield* this.attempt(alone);
    for (const proposal of proposalsFor(new Setting(this.scenario, harm))) {
      const trial = yield* this.attempt(proposal);
      if (trial !== null) yield* this.withClients(harm, trial);
    }
  }

  /**
   * All changes that were tried, judged by the worst harm. The best comes first: it helps, an operator can make it
   * at once, and its run has the least harm.
   */
  private triedAgainst(harm: Harm): readonly TriedChange[] {
    return [...this.trials.values()]
      .filter((trial) => trial !== null)
      .map((trial) => ({ ...trial, isHelpful: helps(harm, this.before, trial.figures) }))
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
        command: this.runner.command(reading),
        isPossibleNow: proposal.isPossibleNow === true,
        helps: isHelpful,
        result: run.result,
      }));
  }

  private isClean(harm: Harm, { figures }: Trial): boolean {
    return (
      helps(harm, this.before, figures) &&
      figures.lost + figures.dropped === 0 &&
      !standsStill(figures, harm.queues) &&
      !isDivided(figures) &&
      figures.published >= this.before.published
    );
  }

  private *attempt(proposal: Proposal): Generator<Answer, Trial | null> {
    const key = keyOf(proposal.changes);
    const known = this.trials.get(key);
    if (known !== undefined) return known;
    // A run with a change rarely needs fewer events than the run without it.
    const isTooLarge = this.eventsLeft < this.baseline.events;
    if (isTooLarge) this.isCutShort = true;
    if (isTooLarge || this.trials.size >= TRIALS_MAX) return null;
    const trial = this.perform(proposal);
    this.trials.set(key, trial);
    yield this.answerWith(null);
    return trial;
  }

  private perform(proposal: Proposal): Trial | null {
    const reading = readingWith(this.scenario, proposal.changes);
    return ifValid(() => {
      const [scenario, ...others] = this.runner.read(reading);
      if (scenario === undefined || others.length > 0) return null;
      const room = this.trials.size === 0 ? Math.max(this.eventsLeft, FIRST_EVENTS) : this.eventsLeft;
      const events = Math.min(scenario.limits.events, room);
      const run = this.runner.run({ ...scenario, limits: { ...scenario.limits, events } });
      this.eventsLeft -= run.events;
      if (run.result.verdict !== 'unknown')
        return { proposal, reading, run, figures: harmFiguresOf(run.result) };
      this.isCutShort = true;
      return null;
    });
  }

  /** The entry of one cause in `result.remedies`. */
  private detailsOf(harm: Harm, trials: readonly Trial[]): CauseRemedies {
    const good = trials
      .filter(({ figures }) => helps(harm, this.before, figures))
      .toSorted((a, b) => compareFigures(a.figures, b.figures))
      // Remedies that lose more confirmed messages than the best one are left out.
      .filter(({ figures }, _, [best]) => figures.confirmedLost <= best!.figures.confirmedLost)
      .slice(0, REMEDIES_MAX);
    const place = this.run.causes.findIndex((cause) => cause === harm);
    return {
      cause: harm.sentence,
      place: place === -1 ? null : place,
      hazard: harm.hazard,
      tried: trials.length,
      remedies: good.map((trial) => this.remedy(harm, trial)),
      // Starting a node again ends the harm, and does not prevent it.
      advice:
        good.some(({ proposal }) => proposal.isPossibleNow !== true) && !isByOperator(harm)
          ? ''
          : adviceFor(
              new Setting(this.scenario, harm),
              good.length > 0 ? [] : trials.map(({ proposal }) => proposal),
              versionOf(this.scenario.rabbitmq).name,
            ),
    };
  }

  private remedy(harm: Harm, { proposal, reading, run, figures }: Trial): Remedy {
    const { messages, availability, worst_clients } = run.result;
    return {
      change: nameOf(proposal),
      set: proposal.changes.map(changeText),
      command: this.runner.command(reading),
      answer: answerText(harm, this.before, figures),
      messages,
      availability,
      worst_clients,
    };
  }
}

/** The advice about shovels and federation that had no connection for a while. */
const LINK_RETURNS = 'Nothing: the link connects again by itself. Until then, messages wait at its source.';

function keyOf(changes: Proposal['changes']): string {
  return changes.map(changeText).join('\n');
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

/**
 * The harm of a run, the worst first. Messages that queues dropped come before repeated or late messages, if the
 * headline counts them.
 */
export function harmsToRemedy({ result, causes }: TriedRun): readonly Harm[] {
  const isLoss = ({ outcome, standstill }: Harm): boolean =>
    outcome === 'lost' || outcome === 'stuck' || (outcome === 'stood_still' && standstill !== 'long_wait');
  const dropped = droppedIn(result.messages) > 0 ? droppedOf(result) : [];
  const isTold = result.headline.kind === 'dropped';
  const unheard = result.headline.kind === 'unroutable' ? [unroutableOf(result)] : [];
  return [
    ...causes.filter(isLoss),
    ...(isTold ? dropped : []),
    ...unheard,
    ...causes.filter((cause) => !isLoss(cause)),
    ...(isTold ? [] : dropped),
  ];
}

/** Messages that no queue took. The publishers do not know, since the broker confirms such messages. */
function unroutableOf({ messages, unroutable }: RunResult): Harm {
  return {
    sentence: `${counted(messages.unroutable, 'message')} had no queue (HAZ-1).`,
    hazard: 'HAZ-1',
    outcome: 'unroutable',
    messages: messages.unroutable,
    queues: [],
    publishers: [...new Set(unroutable.map(({ workload }) => workload))],
  };
}

/**
 * Messages that queues dropped by their settings. Purged messages are no harm if all of them also arrived elsewhere,
 * for example if a client deletes its own queue.
 */
function droppedOf({ messages, by_queue: byQueue, causes }: RunResult): readonly Harm[] {
  const isMissed = endsOf(messages, causes).dropped > 0;
  return droppedBy
    .filter(([figure]) => messages[figure] > 0 && (figure !== 'purged' || isMissed))
    .map(([figure, hazard, what]) => {
      const queues = Object.keys(byQueue).filter((queue) => (byQueue[queue]?.[figure] ?? 0) > 0);
      return {
        sentence: `${counted(messages[figure], 'message')} of ${few(queues, 'queues')}: ${what} (${hazard}).`,
        hazard,
        outcome: 'dropped',
        messages: messages[figure],
        queues,
        publishers: [],
      };
    });
}
