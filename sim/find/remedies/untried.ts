/** Advice that no trial supports: no trial helped, the run is too large, or real clients took part in the run. */
import { adviceLines } from '../../ledger/answer/advice-lines.ts';
import type { Advice } from '../../ledger/answer/answer.ts';
import type { Scenario } from '../../scenario/model.ts';
import { versionOf } from '../../versions/versions.ts';
import { instructionFor } from './advice.ts';
import { changeText, readingWith } from './change.ts';
import { clientsFailOver } from './clients-fail-over.ts';
import { harmsToRemedy } from './harms.ts';
import { proposalsFor } from './knobs.ts';
import { type Harm, type Proposal, Situation } from './situation.ts';
import type { TriedRun, Trials } from './trials.ts';

/** Longest command that an untried advice shows. With many clients or queues, a command fills the screen. */
const COMMAND_CHARACTERS_MAX = 500;
/** The advice about shovels and federation that had no connection for a while. */
const LINK_RETURNS = 'Nothing: the link connects again by itself. Until then, messages wait at its source.';

/**
 * The advice for a run with real clients: the change that most often prevents its worst harm. Null if there was no
 * harm, or if no change is known.
 */
export function untriedAdvice(scenario: Scenario, run: TriedRun): Advice | null {
  const [worst] = harmsToRemedy(run);
  if (run.result.headline.gravity === 'good' || worst === undefined) return null;
  const situation = new Situation(scenario, worst);
  const [proposal] = proposalsFor(situation);
  if (proposal === undefined)
    return plainAdvice(instructionFor(situation, [], versionOf(scenario.rabbitmq).name));
  return adviceToMake(
    proposal,
    'This was not tried: a run with your own clients cannot be repeated with another setting.',
  );
}

/** The advice if no trial helped: a change that the search had no time for, or else an instruction for the hazard. */
export function adviceAfter(trials: Trials, harm: Harm): Advice | null {
  const { scenario, run, runner } = trials;
  const situation = new Situation(scenario, harm);
  const next = trials.isRunTooLarge ? firstUntried(trials, situation) : null;
  if (next !== null) {
    const command = runner.command(readingWith(scenario, next.changes));
    const shown = command.length <= COMMAND_CHARACTERS_MAX ? command : '';
    return adviceToMake(next, 'This was not tried, because the run is large.', shown);
  }
  const tried = trials.all.map(({ proposal }) => proposal);
  const known = instructionFor(situation, tried, versionOf(scenario.rabbitmq).name);
  return plainAdvice(known === '' && run.result.answer.rule === 'BRK-53' ? LINK_RETURNS : known);
}

/** The first proposal without a trial, together with clients that fail over. A trial with such clients counts, too. */
function firstUntried(trials: Trials, situation: Situation): Proposal | null {
  for (const proposal of proposalsFor(situation)) {
    const whole = clientsFailOver(trials.scenario, proposal) ?? proposal;
    if (trials.of(proposal) === null && trials.of(whole) === null) return whole;
  }
  return null;
}

function adviceToMake({ todo, changes, lines = [] }: Proposal, gain: string, command = ''): Advice {
  return {
    sentence: `${todo}.`,
    gain,
    price: '',
    lines: [
      ...lines,
      ...adviceLines(changes.map(changeText)),
      ...(command === '' ? [] : [{ place: 'here', text: command } as const]),
    ],
    command,
  };
}

function plainAdvice(sentence: string): Advice | null {
  return sentence === '' ? null : { sentence, gain: '', price: '', lines: [], command: '' };
}
