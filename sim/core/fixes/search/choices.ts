/** A move that changes a value of intent is the user's choice, and no part of the fix. */
import type { Plan } from '../candidates/complete.ts';
import { findIntent } from '../edits/edit.ts';

export function dropChoices(plan: Plan): Plan {
  return plan.filter((move) => findIntent(move) === undefined);
}

export function listChoices(plan: Plan): Plan {
  return plan.filter((move) => findIntent(move) !== undefined);
}
