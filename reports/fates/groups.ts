/**
 * Groups the traced examples by outcome and cause, for one queue or many similar ones, and within a group by their
 * steps.
 */
import { deliveryOutcomes } from '../../sim/analysis/result/delivery-outcomes.ts';
import type { MessageOutcome } from '../../sim/analysis/result/result.ts';
import type {
  LifeCause,
  LifeStep,
  MessageLife,
  RunReport,
} from '../../sim/output/report-data/format/run-report.ts';
import { QUEUES_NAMED_MAX } from '../../sim/analysis/result/substantial.ts';

export interface Course {
  readonly steps: readonly LifeStep[];
  readonly lives: readonly MessageLife[];
}

export interface FateGroup {
  readonly outcome: MessageOutcome;
  readonly confirmed: boolean;
  /** True if the headline counts the messages as lost. */
  readonly isLost: boolean;
  /** True if the broker nacked all messages with this cause. */
  readonly isNacked: boolean;
  /** The queue of the first message; empty if the message reached no queue. */
  readonly queue: string;
  /** True if the group stands for more queues than are listed one by one. */
  readonly isOfMany: boolean;
  /** The cause of the first message; the causes of the others differ at most in their time. */
  readonly cause: LifeCause;
  readonly lives: readonly MessageLife[];
}

/**
 * The groups of a report, the worst first: confirmed messages before unconfirmed ones, then large groups before
 * small ones.
 */
export function groupFates(report: RunReport): readonly FateGroup[] {
  const groups = groupLives(report.messageLives).flatMap((lives): readonly FateGroup[] => {
    const first = lives[0];
    if (first === undefined) return [];
    const fates = report.flow.fates.filter(
      ({ outcome, ofAnyQueue }) => outcome === first.outcome && ofAnyQueue === first.cause.ofAnyQueue,
    );
    return [
      {
        isNacked: fates.length > 0 && fates.every(({ nacked, messages }) => nacked === messages),
        isLost: fates.some(({ lost = 0, confirmed }) => lost > (first.confirmed ? 0 : confirmed)),
        outcome: first.outcome,
        confirmed: first.confirmed,
        queue: first.queue,
        isOfMany: lives.some(({ queue }) => queue !== first.queue),
        cause: first.cause,
        lives,
      },
    ];
  });
  return groups.toSorted(
    (a, b) =>
      deliveryOutcomes.indexOf(a.outcome) - deliveryOutcomes.indexOf(b.outcome) ||
      Number(b.confirmed) - Number(a.confirmed) ||
      b.lives.length - a.lives.length,
  );
}

/** Messages with the same fate and the same cause. If this happened to many queues, their messages form one list. */
function groupLives(lives: readonly MessageLife[]): readonly (readonly MessageLife[])[] {
  const alike = new Map<string, Map<string, MessageLife[]>>();
  for (const life of lives) {
    const { hazard, rule, ofAnyQueue } = life.cause;
    const key = JSON.stringify([life.outcome, life.confirmed, hazard, rule, ofAnyQueue]);
    const queues = alike.get(key) ?? new Map<string, MessageLife[]>();
    alike.set(key, queues);
    const siblings = queues.get(life.queue);
    if (siblings === undefined) queues.set(life.queue, [life]);
    else siblings.push(life);
  }
  return [...alike.values()].flatMap((queues) =>
    queues.size > QUEUES_NAMED_MAX ? [[...queues.values()].flat()] : [...queues.values()],
  );
}

/** The courses of a group's messages, the commonest first. */
export function rankCourses(lives: readonly MessageLife[]): readonly Course[] {
  const gathered = new Map<string, { readonly steps: readonly LifeStep[]; readonly lives: MessageLife[] }>();
  for (const life of lives) {
    // The same way through another queue is the same course.
    const key = JSON.stringify([life.stepsLeftOut ?? 0, life.steps.map(({ kind }) => kind)]);
    const course = gathered.get(key);
    if (course === undefined) gathered.set(key, { steps: life.steps, lives: [life] });
    else course.lives.push(life);
  }
  return [...gathered.values()].toSorted((a, b) => b.lives.length - a.lives.length);
}
