/** Waits and lateness by cause in words. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import type { DelayCause } from '../result/damage-cause.ts';
import { formatSeconds, formatSubject } from './phrases.ts';
import { joinSubjects, listSubjects, omitSubject, replaceSubject } from './subjects.ts';
import { formatCause } from './why-lines.ts';

/** For `--details`, which has no lanes beside it. */
export function describeDelay(delay: DelayCause): string {
  const { outcome, clients, seconds = 0 } = delay;
  const isBound = outcome === 'late' || clients.length > 1;
  const length = seconds > 0 ? ` ${isBound ? 'up to ' : ''}${formatSeconds(seconds)}` : '';
  const subject = {
    not_recovered: `${formatSubject('client', clients)} ${delay.reconnected ? 'reconnected, but ' : ''}did not recover`,
    waited: `${formatSubject('client', clients)} waited${length}`,
    late: `${formatSubject('consumer', clients)} ran${length} late`,
  }[outcome];
  return `${subject}: ${replaceSubject(formatCause(delay), clients)}`;
}

/**
 * For "Why". The lanes have the length of a wait, and those of a system also have its lateness. The cause of a wait
 * needs no other subject if it begins with its client.
 */
export function summariseDelay(delay: DelayCause, isSystem: boolean): string {
  const { seconds: _, ...withoutLength } = delay;
  if (delay.outcome !== 'waited') return describeDelay(isSystem ? withoutLength : delay);
  return findPredicate(delay) === null ? describeDelay(withoutLength) : formatCause(delay);
}

/** Waits whose causes differ only in their client become one. */
export function joinWaits(delays: readonly DelayCause[]): readonly DelayCause[] {
  const byCause = groupBy(
    delays,
    (delay) => (delay.outcome === 'waited' ? findPredicate(delay) : null) ?? delay,
  );
  return [...byCause].map(([predicate, alike]) => {
    if (typeof predicate !== 'string' || alike.length === 1) return alike[0]!;
    const clients = [...new Set(alike.flatMap(listSubjects))];
    return {
      ...alike[0]!,
      clients,
      text: joinSubjects(clients, predicate),
      settings: alike.flatMap(({ settings }) => settings),
      ...(alike.some(({ fails }) => fails) && { fails: true as const }),
    };
  });
}

function findPredicate(delay: DelayCause): string | null {
  return omitSubject(delay.text, listSubjects(delay));
}
