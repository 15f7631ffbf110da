/** Promise: every action of the playground applies to the latest state, and a link or a saved file has all of it. */
import { describe, expect, test } from 'vitest';
import type { PlayExperiment } from '../../../sim/tools/adapters/playground/experiment.ts';
import { PlayEngine } from '../../../sim/tools/play/engine/engine.ts';
import { applyAction, listConfigurations, type PlayAction } from '../../../sim/tools/play/state/actions.ts';
import {
  beginHistory,
  recordState,
  redoStep,
  UNDO_MAX,
  undoStep,
} from '../../../sim/tools/play/state/history.ts';
import { decodeLink, encodeLink } from '../../../sim/tools/play/state/link.ts';
import { formatCommand, type SavedFile } from '../../../sim/tools/play/state/saving.ts';
import {
  listStateSteps,
  loadState,
  openExperiment,
  type PlayState,
} from '../../../sim/tools/play/state/state.ts';
import { extractFirstSentence } from '../../../sim/output/words/prose.ts';
import { findPolicy } from '../../../sim/scenario/queries/queue-policy.ts';
import { describeCells } from '../../../sim/tools/play/text/descriptions.ts';
import { locateStep } from '../../../sim/tools/play/text/steps.ts';
import { LINK_OF_0_1, LINK_OF_2_9 } from './released-links.ts';

const SHOP = `name: shop
nodes: [a, b]
queues:
  - { name: q, declare_on: a }
workloads:
  - { name: p, publish: { routing_key: q, via: b, messages: 3, confirms: true, persistent: false } }
chaos:
  - { at: 4s, kill: a }
  - { at: 5s, start: a }
  - { at: 9s, freeze: b, for: 1s }
`;
const MATRIX = `${SHOP}matrix:
  rabbitmq: [3.10, "3.13"]
  chaos.2: [{ at: 9s, freeze: b, for: 1s }, { at: 9s, cut: [a, b], for: 2s }]
  cluster_partition_handling: [ignore, pause_minority]
`;

function open(text: string, more: Partial<PlayExperiment> = {}): PlayState {
  return openExperiment({ file: 'plans/shop.yaml', text, seed: null, ...more });
}

function act(state: PlayState, ...actions: readonly PlayAction[]): PlayState {
  return actions.reduce((last, action) => applyAction(last, action).state, state);
}

function choose(control: string, choice: string): PlayAction {
  return { kind: 'choose', control, choice };
}

function save(state: PlayState): readonly SavedFile[] {
  const answer = new PlayEngine('0').answer({ ask: 'save', state });
  return answer.kind === 'files' ? answer.files : [];
}

const AUTOHEAL = choose('cluster_partition_handling', 'autoheal');
const REMOVE_KILL: readonly PlayAction[] = [{ kind: 'select', step: 0 }, { kind: 'remove' }];

describe('a matrix', () => {
  test('a cell is a plain scenario, on which the controls work', () => {
    const state = act(open(MATRIX), { kind: 'configure', cell: 3 }, AUTOHEAL, {
      kind: 'stretch',
      step: 2,
      toUs: 20e6,
    });
    expect(state.text).toContain('rabbitmq: "3.10"');
    expect(loadState(state)).toMatchObject({
      partitionHandling: { kind: 'autoheal' },
      chaos: [{}, {}, { action: { verb: 'cut' }, forUs: 11e6 }],
    });
    expect(formatCommand(state)).toBe('npx watership run shop-changed.yaml --seed 1');
  });

  test('a matrix that is typed in gives way to a control', () => {
    const typed = act(open(SHOP), { kind: 'type', text: MATRIX });
    expect(listConfigurations(typed)).toHaveLength(8);
    expect(formatCommand(typed)).toContain('--set cluster_partition_handling=ignore');
    expect(loadState(act(typed, AUTOHEAL))?.partitionHandling.kind).toBe('autoheal');
  });

  test('a report opens its own cell, although it has the map of an axis as a text', () => {
    const step = JSON.stringify({ at: '9s', cut: ['a', 'b'], for: '2s' });
    const matrix = { rabbitmq: '3.13', 'chaos.2': step, cluster_partition_handling: 'ignore' };
    expect(open(MATRIX, { matrix }).cell).toBe(6);
  });

  test('`--set` on an axis selects its cells', () => {
    const experiment = { file: 'shop.yaml', text: MATRIX, seed: null };
    const state = openExperiment(experiment, [['cluster_partition_handling', 'autoheal']]);
    expect([listConfigurations(state).length, loadState(state)?.partitionHandling.kind]).toEqual([
      4,
      'autoheal',
    ]);
  });

  test('a cell is named by what it has', () => {
    expect(describeCells(listConfigurations(open(MATRIX))).slice(1, 3)).toEqual([
      'rabbitmq 3.10, freeze b, for 1s, pause_minority',
      'rabbitmq 3.10, cut a and b, for 2s, ignore',
    ]);
    expect(describeCells([{ arguments: {} }, { arguments: { 'x-max-length': 5 } }])).toEqual([
      'without x-max-length',
      'x-max-length 5',
    ]);
  });
});

test('a cell has the expectations that `when` gives it', () => {
  const text = `${SHOP}matrix: { net_ticktime: [5s, 8s] }\nexpect:\n  lost: 0\n  when:\n    8s: { lost: 3 }\n`;
  const cells = [0, 1].map((cell) => loadState(act(open(text), { kind: 'configure', cell })));
  expect(cells.map((each) => each?.expect?.written)).toEqual([{ lost: 0 }, { lost: 3 }]);
});

describe('an expectation that an edit has made invalid', () => {
  const LATE = '{ time: 29s, nodes: { a: running } }';
  const EARLY = '{ time: 1s, nodes: { a: running } }';
  const REMOVE_FREEZE: readonly PlayAction[] = [{ kind: 'select', step: 2 }, { kind: 'remove' }];

  test.each([
    `expect:\n  at:\n    - ${LATE}\n    - ${EARLY}\n`,
    `expect: { at: [${EARLY}, ${LATE}, ${LATE}] }\n`,
    `expect:\n  any_of: [{ at: [${LATE}] }, { lost: 0 }]\n  all_reached: true\n  at: [${EARLY}]\n`,
  ])('is left out, and the other lines keep their numbers: %s', (expectations) => {
    const opened = open(expectations + SHOP);
    const edited = act(opened, ...REMOVE_FREEZE);
    expect(listStateSteps(edited).map(({ line }) => line)).toEqual(
      listStateSteps(opened)
        .map(({ line }) => line)
        .slice(0, 2),
    );
    expect(loadState(edited)?.expect?.at.map(({ timeUs }) => timeUs)).toEqual([1e6]);
    expect(loadState(open(save(edited)[0]!.text))?.chaos).toHaveLength(2);
  });

  test('may have been typed in, but a mistake in the typing is still an error', () => {
    const type = (row: string) =>
      act(open(SHOP), { kind: 'type', text: `${SHOP}expect: { at: [${row}] }\n` });
    expect(listStateSteps(act(type(LATE), ...REMOVE_FREEZE))).toHaveLength(2);
    expect(loadState(type(LATE.replace('29s', '99s')))).toBeNull();
  });

  test('stays in the text when a control changes an imported queue', () => {
    const files = { 'x.json': JSON.stringify({ queues: [{ name: 'x', vhost: '/', durable: true }] }) };
    const opened = open(`expect:\n  at: [${LATE}]\n${SHOP}definitions: x.json\n`, { files });
    const state = act(opened, ...REMOVE_FREEZE, choose('queues', 'quorum'));
    expect(state.text).toContain(LATE);
    expect(loadState(state)?.topology.queues.map((queue) => queue.arguments['x-queue-type'])).toEqual([
      'quorum',
      'quorum',
    ]);
  });
});

describe('a control', () => {
  test('mirrors the queues of every virtual host, and those that have a policy', () => {
    const text = `name: x
nodes: [a, b]
vhosts: [{ name: shop }]
queues: [{ name: q }, { name: short }, { name: q, vhost: shop }]
policies: [{ name: limit, pattern: short, definition: { max-length: 5 } }]
`;
    const scenario = loadState(act(open(text), choose('mirrors', 'on all nodes')))!;
    expect(scenario.topology.queues.map((queue) => findPolicy(scenario, queue)?.definition)).toMatchObject([
      { 'ha-mode': 'all' },
      { 'ha-mode': 'all', 'max-length': 5 },
      { 'ha-mode': 'all' },
    ]);
  });

  test('leaves a quorum queue the policy that it shares with a mirrored queue', () => {
    const text = `name: x
nodes: [a, b]
queues: [{ name: plain }, { name: safe, type: quorum }]
policies: [{ name: limit, pattern: '.*', definition: { max-length: 5 } }]
`;
    const scenario = loadState(act(open(text), choose('mirrors', 'on all nodes')))!;
    expect(scenario.topology.queues.map((queue) => findPolicy(scenario, queue)?.definition)).toMatchObject([
      { 'ha-mode': 'all', 'max-length': 5 },
      { 'max-length': 5 },
    ]);
  });

  test.each(['type: quorum', 'arguments: { x-queue-type: quorum }'])('keeps the spelling %s', (spelling) => {
    const text = SHOP.replace('declare_on: a', spelling);
    expect(act(open(text), choose('queues', 'classic')).text).toBe(text.replace('quorum', 'classic'));
  });

  test('a fix keeps the spelling of the type, too', () => {
    const text = SHOP.replace('declare_on: a', 'arguments: { x-queue-type: classic }');
    const fixed = act(open(text), { kind: 'set', values: [['queues.q.type', 'quorum']] });
    expect(fixed.text).toBe(text.replace('classic', 'quorum'));
  });

  test('changes a queue that only an imported file has', () => {
    const files = { 'x.json': JSON.stringify({ queues: [{ name: 'q', vhost: '/', durable: true }] }) };
    const state = act(
      open('name: x\nnodes: [a]\ndefinitions: x.json\n', { files }),
      choose('queues', 'quorum'),
    );
    expect(loadState(state)?.topology.queues).toMatchObject([{ arguments: { 'x-queue-type': 'quorum' } }]);
  });
});

describe('a fault', () => {
  const openSteps = (...steps: readonly string[]) =>
    open(
      `name: x\nnodes: [a, b]\nqueues: [{ name: q }]\nchaos:\n${steps.map((step) => `  - { ${step} }\n`).join('')}`,
    );
  const SHARED = ['at: 1s, kill: a', 'at: 2s, kill: b', 'at: 5s, start: [a, b]'];

  test.each<[string, readonly string[], PlayAction, readonly string[]]>([
    [
      'leaves the other nodes of its start',
      SHARED,
      { kind: 'remove' },
      ['at: 2s, kill: b', 'at: 5s, start: b'],
    ],
    [
      'stops before a start that it shares',
      SHARED,
      { kind: 'move', step: 0, atUs: 9e6 },
      SHARED.with(0, 'at: 4.9s, kill: a'),
    ],
    [
      'takes along a start that waits for an event',
      ['at: 1s, kill: a', 'after: { event: node_killed }, start: a', 'at: 3s, freeze: b'],
      { kind: 'remove' },
      ['at: 3s, freeze: b'],
    ],
    [
      'ends before it is repeated',
      ['at: 1s, freeze: a, for: 1s, repeat: 2, every: 5s'],
      { kind: 'stretch', step: 0, toUs: 9e6 },
      ['at: 1s, freeze: a, for: 4.9s, repeat: 2, every: 5s'],
    ],
  ])('%s', (_, steps, action, expected) => {
    expect(act(openSteps(...steps), { kind: 'select', step: 0 }, action).text).toBe(
      openSteps(...expected).text,
    );
  });

  test('is removed with the step that ends it, and a second removal finds nothing selected', () => {
    const state = act(open(SHOP), ...REMOVE_KILL, { kind: 'remove' });
    expect(listStateSteps(state).map(({ verb }) => verb)).toEqual(['freeze']);
  });

  test('that was drawn before a change is found in the latest text', () => {
    const drawn = listStateSteps(open(SHOP));
    const locateAll = (...actions: readonly PlayAction[]) =>
      drawn.map(({ index }) => locateStep(drawn, index, listStateSteps(act(open(SHOP), ...actions))));
    expect(locateAll(...REMOVE_KILL)).toEqual([null, null, 0]);
    expect(locateAll({ kind: 'move', step: 0, atUs: 1e6 })).toEqual([0, 1, 2]);
  });
});

test('Undo takes back the last hundred changes, but no selection, and Start over all of them', () => {
  const first = open(SHOP, { seed: 5 });
  let history = beginHistory(first);
  for (let seed = 10; seed < 20 + UNDO_MAX; seed += 1)
    for (const action of [
      { kind: 'seed', seed },
      { kind: 'select', step: seed % 3 },
    ] as const)
      history = recordState(history, act(history.present, action));
  expect(history.past).toHaveLength(UNDO_MAX);
  expect(undoStep(history).present.seed).toBe(18 + UNDO_MAX);
  expect(redoStep(undoStep(history))).toEqual(history);
  expect(act(history.present, AUTOHEAL, { kind: 'restart' })).toEqual(first);
});

describe('the saved files', () => {
  test('lack the expectations that an edit broke, and keep those that hold or had failed before', () => {
    const text = `${SHOP}expect:\n  lost: { min: 1 }\n  messages: { confirmed: 3, published: 99 }\n`;
    const [{ name, text: saved }] = save(act(open(text), ...REMOVE_KILL)) as [SavedFile];
    expect(name).toBe('shop-changed.yaml');
    expect(saved.slice(saved.indexOf('expect:'))).toBe(
      'expect:\n  messages: { confirmed: 3, published: 99 }\n# No longer expected: lost >= 1\n',
    );
    expect(save(open(text))).toEqual([{ name: 'shop.yaml', text }]);
  });

  test('lack all expectations if an edit leaves a gap or damage that they do not name', () => {
    const lossy = `${SHOP}rabbitmq: "3.13"\nexpect:\n  messages: { confirmed: 3 }\n  accept: idle_fault\n`;
    const safe = open(lossy.replace('persistent: false', 'persistent: true'));
    const [{ text: saved }] = save(act(safe, { kind: 'type', text: lossy })) as [SavedFile];
    expect(saved).not.toContain('expect:');
    expect(saved).toMatch(/\n# The expectations were written for the scenario before its changes.\n$/);
  });

  test('have the imported files that the scenario names, all in one folder', () => {
    const files = { '../exports/x.json': '{}', 'unused.json': '{}' };
    expect(save(open('name: x\nnodes: [a]\ndefinitions: ../exports/x.json\n', { files }))).toEqual([
      { name: 'shop-redacted.yaml', text: 'name: x\nnodes: [a]\ndefinitions: exports-x-redacted.json\n' },
      { name: 'exports-x-redacted.json', text: '{}' },
    ]);
  });

  test('keep a text with errors', () => {
    expect(save(act(open(SHOP), { kind: 'type', text: 'nodes: [' }))[0]?.text).toBe('nodes: [');
  });
});

describe('a link', () => {
  test('is refused if its end is missing, or if any character is wrong', async () => {
    const link = await encodeLink(act(open(SHOP), { kind: 'zoom', zoom: 'from=1&to=2' }));
    const damaged = Array.from({ length: link.length - 12 }, (_, nth) => nth + 10)
      .filter((at) => at % 7 === 0)
      .flatMap((at) => [
        link.slice(0, at),
        link.slice(0, at) + (link[at] === 'A' ? 'B' : 'A') + link.slice(at + 1),
      ]);
    expect(new Set(await Promise.all(damaged.map(decodeLink)))).toEqual(new Set([null]));
    expect(await decodeLink(LINK_OF_0_1.slice(0, -40))).toBeNull();
  });

  test('has no password in any of its texts', async () => {
    const state = act(open(`${SHOP}users: [{ name: clerk, password: swordfish }]\n`), AUTOHEAL);
    const json = JSON.stringify(await decodeLink(await encodeLink(state)));
    expect(json).toContain('clerk');
    expect(json).not.toContain('swordfish');
  });

  test('of version 0.1.0 opens', async () => {
    const state = (await decodeLink(LINK_OF_0_1))!;
    expect([state.seed, state.cell]).toEqual([7, 1]);
    expect(loadState(state)).toMatchObject({
      netTicktimeUs: 15e6,
      topology: { queues: [{ durable: false }] },
    });
  });

  test('of version 2.9.0 opens', async () => {
    const state = (await decodeLink(LINK_OF_2_9))!;
    expect(state).toMatchObject({ seed: 4, cell: 1, zoom: 'from=1&to=6' });
    expect(loadState(state)).toMatchObject({ netTicktimeUs: 5e6, chaos: [{ action: { verb: 'freeze' } }] });
    expect(act(state, { kind: 'restart' }).text).not.toContain('net_ticktime');
  });
});

test('the first sentence of a description goes on after a colon', () => {
  expect(extractFirstSentence('Which one: a or b? Both.')).toBe('Which one: a or b?');
});
