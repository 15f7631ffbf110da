import { expect, test } from 'vitest';
import {
  collectSettings,
  listChangedSettings,
  listEarlierValues,
} from '../../../sim/commands/test/settings.ts';
import { listChanges } from '../../../sim/fixes/edits/edit.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { listUndoMoves } from '../../../sim/fixes/search/undo.ts';
import { loadText } from '../../simulation.ts';

const load = (text: string) =>
  loadText('undo.yaml', `name: undo\nrabbitmq: "3.13"\nnodes: [a, b]\n${text}`)[0]!;

test.each([
  'policies: [{ name: ha.all, pattern: ^q$, definition: { ha-mode: exactly, ha-params: 2 } }]',
  `queues: [{ name: q }]
exchanges: [{ name: sales, type: direct }]
bindings: [{ source: sales, destination: q, routing_key: k }]`,
])('removed entries are restored from a baseline: %s', (removed) => {
  const [baseline, edited] = [collectSettings(load(removed)), load('')];
  const undo = listEarlierValues(listChangedSettings(baseline, collectSettings(edited)));
  const whole = listUndoMoves(edited, undo).at(-1)!;
  expect(collectSettings(reread(edited, listChanges(whole)))).toEqual(baseline);
});
