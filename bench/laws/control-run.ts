/** Observed: what the consumers miss against the same scenario without faults is in the counts and the waits. */
import { isFinalConsumer, isPublisher } from '../../sim/scenario/workload-roles.ts';
import { checkAgainstControl } from '../checker/control/check-against-control.ts';
import { recordControl } from '../checker/control/pair.ts';
import type { AnswerLaw } from './law.ts';
import type { AnswerTrial } from './trial.ts';

export const checkControlRun: AnswerLaw = (trial) => {
  if (!isComparable(trial) || !trial.includes('control run', 0.5)) return null;
  const pair = recordControl(trial.recording);
  const { work, messages } = pair.control.run.result;
  const isClean = messages.delivered > 0 && work.gone + work.waiting + work.refused === 0;
  return isClean ? checkAgainstControl(pair).violations : null;
};

/** The checks need one steady publisher, whose messages are all meant for each consumer as soon as they are due. */
function isComparable(trial: AnswerTrial): boolean {
  const { workloads } = trial.scenario;
  const [publisher, ...others] = workloads.filter(isPublisher);
  const isSteady = publisher?.messages === null && publisher.ratePerSecond !== null && others.length === 0;
  // A branch of a fan-out can have a backlog of its own.
  const hasBacklog = trial.readData().queues?.some((queue) => 'backlog' in queue) === true;
  const mayDiffer = workloads.filter(isFinalConsumer).length > 1 && hasBacklog;
  const isDeferred = publisher?.countdownUs !== undefined;
  return (
    isSteady &&
    !isDeferred &&
    !mayDiffer &&
    workloads.every((each) => each.count === 1 && !('pollUs' in each))
  );
}
