// Promise: the journal of a run without faults shows which nodes and links a confirmed message depends on.
import { expect, test } from 'vitest';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { computeSettledUs, Stage } from '../../../sim/commands/find/stage.ts';
import { Supports } from '../../../sim/commands/find/supports.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { clusterWith } from './find-in.ts';

test('a message that rabbit1 takes in and rabbit2 keeps relies on both and on the link between them', () => {
  const [scenario] = parse(clusterWith({ queues: '{ name: orders, declare_on: rabbit2 }' }));
  const faults = selectSearchFaults(scenario!);
  let supports: Supports | undefined;
  simulate(new Stage(scenario!, faults).with([], computeSettledUs(scenario!)), {
    onJournal: (journal) => (supports = new Supports(journal)),
  });
  const fault = (words: string) => faults.find((each) => each.words.startsWith(words))!;
  const cutsMore = (before: readonly string[], words: string) =>
    supports?.cutsMore(before.map(fault), fault(words));
  expect(cutsMore([], 'rabbit1 is killed')).toBe(true);
  expect(cutsMore([], 'the link between rabbit1 and rabbit2')).toBe(true);
  expect(cutsMore([], 'rabbit3 is killed')).toBe(false);
  expect(cutsMore([], 'the link between rabbit2 and rabbit3')).toBe(false);
  expect(cutsMore(['rabbit2 is killed'], 'the link between rabbit1 and rabbit2')).toBe(false);
  expect(cutsMore(['the link between rabbit1 and rabbit2'], 'rabbit2 is killed')).toBe(true);
});
