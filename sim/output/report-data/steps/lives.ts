/**
 * The lives of a few messages, step by step. They are made after the run from the steps in the `StepLog`. If there were
 * too many steps to keep, the run is repeated with a log of these messages alone. This works because runs are
 * deterministic.
 */
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { History } from '../../../analysis/facts/cluster/history.ts';
import type { InterestingId } from '../../../analysis/causes/ledger.ts';
import { LIFE_STEPS_MAX, type LifeStep, MESSAGE_LIVES_MAX, type MessageLife } from '../format/run-report.ts';
import { StepKinds } from './step-kinds.ts';
import type { MessageFilter } from './message-steps.ts';
import { StepLog } from './step-log.ts';
import { beginnings, getLifeStepKind, stepTypes, describeStepRecord } from './step-words.ts';
import { findMessageUs } from '../../../analysis/causes/messages/group-bursts.ts';
import { republished } from '../../../world/records/applications.ts';
import { describeReason } from '../../clauses/describe-reason.ts';

/** A log of all steps that lives are made from. Create the log before anything is written to the journal. */
export function logSteps(journal: Journal): StepLog {
  return new StepLog(journal, new StepKinds(stepTypes));
}

/**
 * A log of only the beginning of each message. It is much smaller, and enough for a report whose lives nobody reads.
 */
export function logBeginnings(journal: Journal): StepLog {
  return new StepLog(journal, new StepKinds(beginnings));
}

/** Selects the messages whose lives the report shows. */
export function haveLives(ids: readonly InterestingId[]): MessageFilter {
  const wanted = new Map<number, Set<number>>();
  for (const { publisher, sequence } of ids.slice(0, MESSAGE_LIVES_MAX))
    getOrInsert(wanted, publisher, () => new Set()).add(sequence);
  return (publisher, sequence) => wanted.get(publisher)?.has(sequence) === true;
}

/** The lives of these messages, in the order of the ids. `journal` is the journal from which the steps come. */
export function traceLives(
  ids: readonly InterestingId[],
  log: StepLog,
  journal: Journal,
  history?: History,
): MessageLife[] {
  const { steps, kinds } = log;
  // The words are cached by kind of step, unless they name a second message. That saves 3 % of the time of
  // the tour scenario with its report.
  const known = new Map<string, StepInWords>();
  return ids.slice(0, MESSAGE_LIVES_MAX).map(({ publisher, sequence, id, confirmed, group }) => {
    const { outcome, hazard, rule, ofAnyQueue } = group.cause;
    const sentence = describeReason(group.cause);
    const own = steps.of(publisher, sequence);
    const stepsLeftOut = Math.max(0, own.length - LIFE_STEPS_MAX);
    own.splice(LIFE_STEPS_MAX / 2, stepsLeftOut);
    const described = own.map((step): LifeStep => {
      const kind = steps.kinds[step]!;
      const wordsOfStep = (): StepInWords => {
        const slots = kinds.slots(kind, publisher, sequence, steps.others.get(step));
        return describeStep(kinds.type(kind), slots, journal, group.queue, history);
      };
      const words = kinds.refers(kind)
        ? wordsOfStep()
        : getOrInsert(known, `${kind} ${group.queue}`, wordsOfStep);
      return { timeUs: steps.timesUs[step]!, ...words };
    });
    const cause = { hazard, rule, timeUs: findMessageUs(group, publisher, sequence), sentence, ofAnyQueue };
    const isCopy = own.length > 0 && kinds.type(steps.kinds[own[0]!]!) === republished;
    return {
      id,
      ...(isCopy && { isCopy }),
      outcome,
      queue: group.queue,
      confirmed,
      cause,
      steps: described,
      stepsLeftOut,
    };
  });
}

type StepInWords = Omit<LifeStep, 'timeUs'>;

/** A step of a message in this queue. */
function describeStep(
  type: RecordType,
  slots: readonly number[],
  journal: Journal,
  queue: string,
  history: History | undefined,
): StepInWords {
  const { node, process, what, other, rule } = describeStepRecord(type, slots, journal, history);
  return {
    kind: getLifeStepKind(type, slots, journal, queue),
    node,
    process,
    what: other === '' ? what : `${what} ${other}`,
    ...(rule !== undefined && { rule }),
  };
}
