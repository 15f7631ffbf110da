/** Compares the routes of dead letters and retries with a baseline. Renames and tuning change nothing here. */
import { formatCounted, formatNounWithNames, formatSeconds, quote } from '../../text/phrases.ts';
import type { Resilience } from './report.ts';

type FailureRoute = NonNullable<Resilience['routes']>['dead_letters'][string];

/** A delay that moves by an order of magnitude has another purpose, or the wrong unit. */
const DELAY_FACTOR = 10;
const ATTEMPTS_FACTOR = 2;

/** A sentence for each. `rename` gives today's name of a workload of the baseline. */
export function listRouteChanges(
  before: Resilience,
  after: Resilience,
  rename: (workload: string) => string,
): readonly string[] {
  const ofQueues = Object.entries(before.routes?.dead_letters ?? {}).flatMap(([queue, was]) => {
    const is = after.routes?.dead_letters[queue];
    if (is === undefined) return [];
    return toSentences(`Queue ${quote(queue)}`, [
      isRerouted(was, is, before, after) && `now dead-letters to ${formatTargets(was, is)}`,
      was.delay_seconds !== undefined && is.delay_seconds === undefined && 'no longer has a message TTL',
      describeDelay('message TTL', was, is),
      describeAttempts(was, is),
    ]);
  });
  const ofConsumers = Object.entries(before.routes?.retries ?? {}).flatMap(([old, was]) => {
    const is = after.routes?.retries[rename(old)];
    if (is === undefined) return [];
    return toSentences(`Consumer ${quote(rename(old))}`, [
      isRerouted(was, is, before, after) && `now sends failed messages to ${formatTargets(was, is)}`,
      describeDelay('retry delay', was, is),
      describeAttempts(was, is),
      (was.attempts ?? 1) > 1 && is.attempts === undefined && 'no longer limits its attempts',
      was.attempts === undefined && is.attempts === 1 && 'no longer retries a failed message',
      !was.unconfirmed_copies &&
        is.unconfirmed_copies &&
        'now publishes copies of failed messages without confirms',
    ]);
  });
  return [...ofQueues, ...ofConsumers];
}

function toSentences(subject: string, predicates: readonly (string | false)[]): readonly string[] {
  return predicates.flatMap((predicate) => (predicate === false ? [] : `${subject} ${predicate}`));
}

/** A target that is gone was renamed if a new queue takes its place. A further new queue takes nothing away. */
function isRerouted(was: FailureRoute, is: FailureRoute, before: Resilience, after: Resilience): boolean {
  const left = was.queues.filter((queue) => !is.queues.includes(queue));
  const joined = is.queues.filter((queue) => !was.queues.includes(queue));
  return (
    left.length > joined.length ||
    left.some((queue) => after.queues.includes(queue)) ||
    (was.queues.length > 0 && joined.some((queue) => before.queues.includes(queue)))
  );
}

function formatTargets(was: FailureRoute, is: FailureRoute): string {
  const format = ({ queues }: FailureRoute): string =>
    queues.length === 0 ? 'no queue' : formatNounWithNames('queue', queues);
  return `${format(is)} (was ${format(was)})`;
}

function describeDelay(
  noun: string,
  { delay_seconds: was }: FailureRoute,
  { delay_seconds: is }: FailureRoute,
): string | false {
  if (was === undefined || is === undefined || was === 0) return false;
  const hasMoved = Math.max(was, is) >= Math.min(was, is) * DELAY_FACTOR;
  return hasMoved && `now has a ${noun} of ${formatSeconds(is)} (was ${formatSeconds(was)})`;
}

function describeAttempts({ attempts: was }: FailureRoute, { attempts: is }: FailureRoute): string | false {
  if (was === undefined || is === undefined || is * ATTEMPTS_FACTOR > was) return false;
  return `now gives up after ${formatCounted(is, 'attempt')} (was ${was})`;
}
