/**
 * Promise: after any actions in the playground, the saved files and the printed command give the page's run from an
 * empty folder, and the link gives the same state.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { listBundledScenarios } from '../../../../sim/app/cli/tools/live/play-scenario.ts';
import { isChanged } from '../../../../sim/core/adapters/playground/experiment.ts';
import { PlayRunner } from '../../../../sim/core/adapters/playground/runner.ts';
import { summariseResult } from '../../../../sim/core/adapters/playground/summary.ts';
import { readPackageVersion } from '../../../../sim/core/engine/package.ts';
import { simulate } from '../../../../sim/core/engine/simulate.ts';
import { loadFile } from '../../../../sim/core/scenario/load.ts';
import { PlayEngine } from '../../../../sim/tools/live/play/engine/engine.ts';
import {
  applyAction,
  listConfigurations,
  type PlayAction,
} from '../../../../sim/tools/live/play/state/actions.ts';
import { buildControls } from '../../../../sim/tools/live/play/state/controls.ts';
import {
  beginHistory,
  recordState,
  redoStep,
  undoStep,
} from '../../../../sim/tools/live/play/state/history.ts';
import { decodeLink, encodeLink } from '../../../../sim/tools/live/play/state/link.ts';
import { formatCommand } from '../../../../sim/tools/live/play/state/saving.ts';
import {
  listStateSteps,
  loadState,
  openExperiment,
  type PlayState,
  toExperiment,
} from '../../../../sim/tools/live/play/state/state.ts';
import { listLinkFaults, listNodeFaults } from '../../../../sim/tools/live/play/text/steps.ts';
import { inFolder, perform } from '../../../app/cli/captured.ts';
import { hashName, share } from '../../../share.ts';

const SEQUENCES_EACH = 10;
const ACTIONS_MAX = 8;
const COLUMNS = ['lost', 'dropped', 'stuck', 'refused', 'duplicates', 'outage'] as const;
/** These come first: the default, the largest matrix, and the two that import files. */
const NAMED = /tour\.yaml|strategies-mirrored|imported-definitions|HAZ4-20/;

/** Incidents and large scenarios take as long as all the others together. */
const candidates = listBundledScenarios()
  .filter(({ file, text }) => !/\/(?:incidents|systems)\//.test(file) && text.length < 4_000)
  .toSorted(
    (a, b) => Number(NAMED.test(b.file)) - Number(NAMED.test(a.file)) || hashName(a.file) - hashName(b.file),
  );
const [withMatrix = [], plain = []] = [true, false].map((wanted) =>
  candidates.filter(({ text }) => /^matrix:/m.test(text) === wanted).slice(0, 10),
);
const sequences = [...withMatrix, ...plain].flatMap(({ file }) =>
  Array.from({ length: SEQUENCES_EACH }, (_, nth) => [file, String(nth + 1)] as const),
);

const runner = new PlayRunner(readPackageVersion());
const engine = new PlayEngine(readPackageVersion());

function open(file: string): PlayState {
  return openExperiment({ ...candidates.find((each) => each.file === file)!, seed: null });
}

/** One action of each kind that the page offers in this state. */
function listActions(state: PlayState, random: () => number): readonly PlayAction[] {
  const below = (limit: number): number => Math.floor(random() * limit);
  const pick = <Item>(items: readonly Item[]): readonly Item[] =>
    items.slice(below(items.length)).slice(0, 1);
  const scenario = loadState(state)!;
  const nodes = scenario.nodes.map(({ name }) => name);
  const [node = ''] = pick(nodes);
  const others = nodes.filter((name) => name !== node);
  const faults = [
    ...listNodeFaults(node, others, null),
    ...pick(others).flatMap((peer) => listLinkFaults(node, peer)),
  ];
  const [atUs, forUs] = [below(40) * 500_000, (1 + below(40)) * 500_000];
  const chooseSetting = (): readonly PlayAction[] =>
    pick(buildControls(scenario)).flatMap(({ name, choices }) =>
      pick(choices).map(({ label }) => ({ kind: 'choose', control: name, choice: label })),
    );
  return [
    { kind: 'seed', seed: 1 + below(50) },
    { kind: 'zoom', zoom: `from=1&to=${2 + below(9)}` },
    { kind: 'type', text: `# Note ${below(9)}\n${state.text}` },
    ...(below(4) === 0 ? [{ kind: 'restart' } as const] : []),
    ...(state.selected === null ? [] : [{ kind: 'remove' } as const, { kind: 'remove' } as const]),
    ...pick([...listConfigurations(state).keys()]).map((cell) => ({ kind: 'configure', cell }) as const),
    ...chooseSetting(),
    ...chooseSetting(),
    ...pick(faults).map((fault) => ({ kind: 'add', fault, atUs, forUs }) as const),
    ...pick(listStateSteps(state)).flatMap(({ index: step, atUs: fromUs }): readonly PlayAction[] => [
      { kind: 'select', step },
      { kind: 'move', step, atUs },
      { kind: 'stretch', step, toUs: (fromUs ?? 0) + forUs },
      { kind: 'place', step, atUs, forUs },
    ]),
  ];
}

function playSequence(file: string, nth: string): PlayState {
  const random = seedrandom.alea(`${file} ${nth}`);
  let history = beginHistory(open(file));
  for (let left = 1 + Math.floor(random() * ACTIONS_MAX); left > 0; left -= 1) {
    const actions = listActions(history.present, random);
    const index = Math.floor(random() * (actions.length + 2));
    const action = actions[index];
    if (action === undefined) history = (index === actions.length ? undoStep : redoStep)(history);
    else {
      const state = applyAction(history.present, action);
      if (action.kind === 'choose') expectChosen(state!, action);
      history = recordState(history, state ?? history.present);
      // The page shows the error of a change that the scenario does not allow, and the reader takes it back.
      if (loadState(history.present) === null) history = { ...undoStep(history), future: [] };
    }
  }
  return history.present;
}

/** A control that is still offered must show the choice as the present one. */
function expectChosen(state: PlayState, { control, choice }: Extract<PlayAction, { kind: 'choose' }>): void {
  const scenario = loadState(state);
  const { choices = [] } = (scenario && buildControls(scenario).find(({ name }) => name === control)) ?? {};
  expect(choices.filter(({ label, isPresent }) => label === choice && !isPresent)).toEqual([]);
}

test('there are 200 sequences on 20 scenarios', () => {
  expect([withMatrix.length, plain.length, sequences.length]).toEqual([10, 10, 200]);
});

test.each(share(sequences, 20))('%s, sequence %s', async (file, nth) => {
  const state = playSequence(file, nth);
  const shown = runner.computeResult(toExperiment(state));

  const folder = inFolder(`${hashName(file)}-${nth}`);
  mkdirSync(folder);
  const saved = engine.answer({ ask: 'save', state });
  const files = saved.kind === 'files' ? saved.files : [];
  for (const { name, text } of files) writeFileSync(path.join(folder, name), text);
  const [command, name, ...options] = formatCommand(state)!.split(' ').slice(2);
  const words = [command!, path.join(folder, name!), ...options, '--json', '--no-remedies'];
  const { code, out, err } = await perform(words, { runner: simulate });
  expect(code < 2 ? '' : err || code).toBe('');
  const { scorecard, trace_hash: hash } = JSON.parse(out) as typeof shown;
  expect(COLUMNS.map((column) => scorecard[column])).toEqual(
    COLUMNS.map((column) => shown.scorecard[column]),
  );
  // The hash also covers the numbers of lines, the names of files and the moments that `expect` observes.
  if (files[0]!.text === state.text) expect(hash).toBe(shown.trace_hash);
  if (isChanged(toExperiment(state)) && summariseResult(shown).gravity === 'good') expect(code).toBe(0);

  expect(await decodeLink(await encodeLink(state))).toEqual(state);
});

test.each(
  share(
    withMatrix.map(({ file }) => file),
    3,
  ),
)('a cell of %s runs as on the command line', (file) => {
  const cells = loadFile(file);
  const cell = hashName(file) % cells.length;
  const state = applyAction(open(file), { kind: 'configure', cell })!;
  expect(loadState(state)?.matrix).toEqual({});
  const { scorecard, messages, duration } = simulate(cells[cell]!).result;
  expect(runner.computeResult(toExperiment(state))).toMatchObject({ scorecard, messages, duration });
});
