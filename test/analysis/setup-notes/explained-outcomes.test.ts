// Promise: a note that says why messages are gone does not explain a loss from only one of several queues.
import { expect, test } from 'vitest';
import type { Note } from '../../../sim/analysis/notes/note.ts';
import type { ProblemSummary } from '../../../sim/analysis/result/problem-summary.ts';
import { isReason } from '../../../sim/analysis/setup-notes/explained-outcomes.ts';

test('an expired queue explains a loss, unless other queues kept the messages', () => {
  const note = { kind: 'declaration_is_no_use', queue: 'later' } as Note;
  const explains = (problem: ProblemSummary): boolean =>
    isReason(note, {
      problem,
      queues: ['later'],
      clients: [],
      publishers: [],
      reason: null,
      jobReason: 'lost',
    });
  expect(explains({ kind: 'lost', confirmed: true })).toBe(true);
  expect(explains({ kind: 'lost', confirmed: true, isInOneQueue: true })).toBe(false);
});
