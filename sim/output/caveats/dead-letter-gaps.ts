/** The conditions and notes of the known gaps in dead-lettering. */
import { findFix } from '../../catalog/versions/find-known-bugs.ts';
import { FALSE_CYCLE_BUG } from '../../catalog/versions/known-bugs.ts';
import { formatNounWithNames } from '../words/phrases.ts';
import type { GapFacts } from './known-gaps.ts';

/**
 * The bug needs a rejection, and other deaths both in the queue that a message leaves and in the one that it enters.
 */
export function describeFalseCycles({
  scenario: { statedRelease },
  explainer: { history },
}: GapFacts): readonly string[] {
  const fix = statedRelease && findFix(FALSE_CYCLE_BUG, statedRelease);
  if (!fix) return [];
  const routes = history.deadLetterRoutes.all;
  const automatic = routes.filter(({ isRejection }) => !isRejection);
  const route = automatic.find(({ to }) => automatic.some(({ from }) => from === to));
  if (route === undefined || automatic.length === routes.length) return [];
  return [
    `Not modelled: RabbitMQ ${statedRelease} can take a retry loop for a cycle, and drop dead letters on their way to queue "${route.to}". That is fixed in ${fix}.`,
  ];
}

export function describeAutohealDeadLetters({ explainer: { history } }: GapFacts): readonly string[] {
  if (history.partitions.rounds.length === 0) return [];
  const sources = new Set(history.deadLetterRoutes.all.map(({ from }) => from));
  const names = [...sources].filter((name) => history.queues.find(name)?.type === 'quorum');
  if (names.length === 0) return [];
  return [
    `While real autoheal restarts nodes, at-most-once dead-lettering can lose messages of ${formatNounWithNames('queue', names)}.`,
  ];
}
