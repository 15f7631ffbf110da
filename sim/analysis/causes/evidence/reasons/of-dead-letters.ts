/**
 * Dead letters that stay in their queue. For example, a quorum queue dead-letters at least once to an exchange without
 * a binding. It retries those letters forever, and the ones behind them wait: `lettersUnwanted`.
 *
 * A `route` is null if the letters have a route, and its queue does not take them.
 */
import type { RouteFailure } from '../missing-route.ts';
import { defineReason } from './reason-row.ts';

export const reasonsOfDeadLetters = {
  lettersInCircle: defineReason<{ queue: string; before: string }>({
    cites: ['HAZ-74', 'BRK-40'],
    say: ({ queue, before }) =>
      `Queue "${queue}" cannot dead-letter these messages because that would form a cycle: they have already been in "${before}", and no consumer has rejected them since`,
  }),
  lettersUnwanted: defineReason<{ queue: string; route: RouteFailure | null }>({
    cites: ['HAZ-27', 'QQ-25'],
    covers: ({ route }) => (route === null ? undefined : { kind: 'deletion', queue: route.queue.name }),
    say: ({ queue, route }, { formatMissingRoute }) =>
      `${route === null ? 'No' : `${formatMissingRoute(route)}, so no`} queue accepts some of the messages dead-lettered from "${queue}". At-least-once dead-lettering retries them forever, which holds up the ones behind them`,
  }),
  lettersHeldUp: defineReason<{ queue: string; route: RouteFailure | null }>({
    cites: ['HAZ-27', 'QQ-25'],
    covers: ({ route }) => (route === null ? undefined : { kind: 'deletion', queue: route.queue.name }),
    say: ({ queue, route }, { formatMissingRoute }) =>
      `${route === null ? '' : `${formatMissingRoute(route)}. `}Queue "${queue}" uses at-least-once dead-lettering, so dead letters that no queue had accepted yet held up the ones behind them`,
  }),
};
