/** Part of Sound: a cause holds during the effect that it is given for. */
import { listWaitCauses, getPeriod, lastsToEnd } from '../../sim/analysis/result/wait-cause.ts';
import type { Violation } from '../checker/violation.ts';
import type { AnswerTrial } from './trial.ts';

/** A wait counts from the last success, which may precede its cause by a client's turn. */
const LEAD_SECONDS_MAX = 10;

/** A stall that has ended cannot be due only to steps that came when it was well under way. */
export function* checkStallBeginning({ result }: AnswerTrial): Generator<Violation> {
  const { answer } = result;
  const waitCauses = listWaitCauses(result);
  const waitCause = waitCauses[answer.lead?.waitCause ?? -1];
  const first = answer.chain?.links.find(({ key }) => key)?.fault;
  if (waitCause === undefined || lastsToEnd(waitCause) || first === undefined) return;
  const isRepeated = answer.chain!.links.some((link) => link.repeated_at !== undefined);
  if (!isRepeated && first.time > getPeriod(waitCause).from + LEAD_SECONDS_MAX)
    yield {
      kind: 'stall precedes its cause',
      claim: `due to the step at ${first.time} s`,
      problem: `it began at ${getPeriod(waitCause).from} s`,
    };
}

/** Messages that are put down to a deleted queue were routed before it was declared again. */
export function* checkDeletedQueue({ result, recording }: AnswerTrial): Generator<Violation> {
  const cause = result.answer.problems.find(({ kind }) => kind === 'lost')?.causes[0];
  if (cause?.kind !== 'found_queue_gone' || cause.count === undefined) return;
  const changes = recording.events('queue_declared', 'queue_deleted');
  const unrouted = recording.messages.flatMap(({ unroutable }) => unroutable ?? []);
  const late = unrouted.filter(({ queue, timeUs }) => {
    const own = changes.filter((each) => each.fields['queue'] === queue && each.timeUs < timeUs);
    return (
      own
        .slice(-2)
        .map(({ fields }) => fields['record'])
        .join() === 'queue_deleted,queue_declared'
    );
  });
  if (late.length > 0 && cause.count > unrouted.length - late.length)
    yield {
      kind: 'loss outlasts its cause',
      claim: `${cause.count} lost for want of their queue`,
      problem: `it was back for ${late.length} of ${unrouted.length}`,
    };
}
