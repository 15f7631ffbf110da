// Invented steps become rows, so that no change appears twice.
import { expect, test } from 'vitest';
import type { FixContext } from '../../../sim/fixes/advice/context.ts';
import { arrangeRows } from '../../../sim/fixes/advice/rows.ts';
import type { Plan } from '../../../sim/fixes/candidates/complete.ts';
import { createEdit, type Edits, mergeEdits } from '../../../sim/fixes/edits/edit.ts';
import { makeAction } from '../../../sim/fixes/edits/edit-kinds.ts';

/** An edit is written `key:entry`, and a step as its edits. Edits with one key are the same change. No run has a result. */
function arrange(steps: readonly string[], hardening: readonly string[] = []) {
  const runs: Edits[] = [];
  const own = {
    *run(edits: Edits) {
      runs.push(edits);
      yield* [];
      return null;
    },
  };
  const create = (step: string) => ({
    moves: step.split(' ').map((target) => {
      const [key, entryName] = target.split(':') as [string, string];
      const changes = [{ path: target, value: true }];
      return [createEdit({ target, key, entryName, action: makeAction('routingKey', key), changes })];
    }),
  });
  const searcher = { own, complete: (plan: Plan) => mergeEdits(...plan), trials: { baseline: { run: {} } } };
  const fix = { searcher, steps: steps.map(create), hardening: { steps: hardening.map(create) } };
  const { done, value } = arrangeRows({
    fix,
    options: {},
  } as unknown as FixContext).next();
  const rows = done === true ? value : [];
  expect(runs).toHaveLength(rows.length);
  return rows.map(({ role, edits }) => `${role} ${edits.map(({ target }) => target).join(' ')}`);
}

test.each([
  [
    ['buffer:a', 'type:q', 'buffer:b'],
    ['cure buffer:a buffer:b', 'cure type:q'],
  ],
  [
    ['via:a', 'via:b watchdog:b', 'watchdog:c'],
    ['cure via:a via:b', 'cure watchdog:b watchdog:c'],
  ],
  [['type:q republish_unconfirmed:a', 'buffer:a'], ['cure type:q republish_unconfirmed:a buffer:a']],
])('a change joins the first row that has it, with one run for each row: %j', (steps, rows) => {
  expect(arrange(steps)).toEqual(rows);
});

test('an optional change never joins the cure', () => {
  expect(arrange(['ack:a'], ['ack:b', 'via:b', 'ack:c'])).toEqual([
    'cure ack:a',
    'optional ack:b ack:c',
    'optional via:b',
  ]);
});
