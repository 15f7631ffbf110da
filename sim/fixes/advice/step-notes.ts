/**
 * Writes the note beside each step of a fix: any cost that the runs do not show, and which run needs the step if its
 * gains do not say.
 */
import type { StepEffect } from '../../analysis/result/advice-steps.ts';
import { capitalise, quoteFew } from '../../text/phrases.ts';
import { isIdempotent, isSubscriber } from '../../scenario/workload-roles.ts';
import { type Edits, listChanges, mayRepeat } from '../edits/edit.ts';
import { type CureContext, joinSentences } from './context.ts';
import { listMigrations } from './migrations.ts';
import type { CureRow } from './rows.ts';
import { listCosts } from './step-reasons.ts';

const REPEATS = 'Consumers must tolerate repeats.';

/** A note for each row, which may be empty. A price that several steps have is stated with the first. */
export function listStepNotes(
  context: CureContext,
  rows: readonly CureRow[],
  effects: readonly (readonly StepEffect[])[],
): readonly string[] {
  const { trials, own } = context.cure.searcher;
  const apply = (edits: Edits = []) => trials.apply(listChanges(edits)) ?? trials.scenario;
  const toleratesRepeats = apply(rows.at(-1)!.applied).workloads.filter(isSubscriber).every(isIdempotent);
  const stated = new Set<string>();
  return rows.map(({ steps: [{ need } = {}], edits, applied }, nth) => {
    const migrated = listMigrations(apply(rows[nth - 1]?.applied), apply(applied));
    const migration =
      migrated.length > 0 && describeMigration(migrated, edits, context.reduced?.changes === null);
    const prices = [
      ...(mayRepeat(edits) && !toleratesRepeats ? [REPEATS] : []),
      ...(migration ? [] : listCosts(edits).map((clause) => `${capitalise(clause)}.`)),
    ];
    const price = prices.find((text) => !stated.has(text));
    if (price !== undefined) stated.add(price);
    const hasGain = effects[nth]!.some(({ gains }) => gains.length > 0);
    return joinSentences(
      need && need.each !== own && !hasGain && `For ${need.each.subject}.`,
      migration,
      price,
    );
  });
}

/** Tells the user to recreate the queues, because a real broker refuses a changed declaration. */
function describeMigration(queues: readonly string[], edits: Edits, standForMany: boolean): string {
  const isNamed = queues.every((queue) => edits.some(({ entryName }) => entryName === queue));
  const pronoun = queues.length > 1 || standForMany ? 'the queues' : 'the queue';
  return `Drain, delete and redeclare ${isNamed || standForMany ? pronoun : quoteFew(queues, 'queues')}.`;
}
