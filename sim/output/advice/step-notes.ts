/**
 * Writes the note beside each step of a fix: any cost that the runs do not show, and which run needs the step if its
 * gains do not say.
 */
import { capitalise, quoteFew } from '../../text/phrases.ts';
import type { Edits } from '../../fixes/edits/edit.ts';
import { listCosts } from '../fix-text/step-reasons.ts';
import type { TestedStep } from '../../fixes/found-fix.ts';
import { describeMigrationOrder } from '../words/migration-order.ts';
import { joinPresent } from '../words/prose.ts';
import { nameCase } from './case-names.ts';

const REPEATS = 'Consumers must tolerate repeats.';

/**
 * A note for each step, which may be empty. A price that several steps have is stated with the first. `standForMany` is
 * true if the search has run only some of the queues.
 */
export function listStepNotes(steps: readonly TestedStep[], standForMany: boolean): readonly string[] {
  const stated = new Set<string>();
  return steps.map(({ edits, effects, neededBy, migrations, needsIdempotence }) => {
    const migration = migrations.length > 0 && describeMigration(migrations, edits, standForMany);
    const prices = [
      ...(needsIdempotence ? [REPEATS] : []),
      ...(migration ? [] : listCosts(edits).map((clause) => `${capitalise(clause)}.`)),
    ];
    const price = prices.find((text) => !stated.has(text));
    if (price !== undefined) stated.add(price);
    const hasGain = effects.some(({ gains }) => gains.length > 0);
    return joinPresent(neededBy !== null && !hasGain && `For ${nameCase(neededBy)}.`, migration, price);
  });
}

/** Tells the user to recreate the queues, because a real broker refuses a changed declaration. */
function describeMigration(queues: readonly string[], edits: Edits, standForMany: boolean): string {
  const isNamed = queues.every((queue) => edits.some(({ entryName }) => entryName === queue));
  const pronoun = queues.length > 1 || standForMany ? 'the queues' : 'the queue';
  return `${capitalise(describeMigrationOrder(isNamed || standForMany ? pronoun : quoteFew(queues, 'queues')))}.`;
}
