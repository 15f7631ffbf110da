// The played page shows the versions of nodes, and an upgrade is a step like others.
import { expect, test } from 'vitest';
import { PlayEngine, type DetailsAnswer, type RunReply } from '../../../sim/tools/play/engine/engine.ts';
import { StepEditor } from '../../../sim/tools/play/text/step-edits.ts';
import { addFault, listNodeFaults } from '../../../sim/tools/play/text/steps.ts';
import { buildControls, type Control } from '../../../sim/tools/play/state/controls.ts';
import { loadChosenCell } from '../../../sim/tools/adapters/playground/experiment.ts';
import { setValues } from '../../../sim/tools/adapters/playground/rewrite.ts';

const SHOP = `name: shop
rabbitmq: "4.1"
nodes:
  - rabbit1
  - rabbit2
  - { name: rabbit3, rabbitmq: "4.2" }
chaos:
  - { at: 5s, upgrade: rabbit1, to: "4.2" }
`;

const engine = new PlayEngine('0');
let runs = 0;

function played(text: string): {
  readonly ran: RunReply;
  readonly details: DetailsAnswer;
  readonly controls: readonly Control[];
} {
  const numbered = {
    number: (runs += 1),
    experiment: { file: 'shop.yaml', text, written: text, seed: 1 },
  };
  const ran = engine.answer({ ask: 'run', before: null, ...numbered });
  const details = engine.answer({ ask: 'details', ...numbered });
  if (ran.kind !== 'ran' || details.kind !== 'details') throw new Error(JSON.stringify([ran, details]));
  return { ran, details, controls: buildControls(loadChosenCell(numbered.experiment)) };
}

test('the play page shows the versions of each node, and which nodes its version menu changes', () => {
  const { ran, details, controls } = played(SHOP);
  expect(details.rabbitmq).toBe('4.1 and 4.2');
  expect(details.nodes.map(({ versions, next }) => [versions, next])).toEqual([
    [['4.1', '4.2'], '4.3'],
    [['4.1'], '4.2'],
    [['4.2'], '4.3'],
  ]);
  const [control] = controls;
  expect(control).toMatchObject({
    name: 'RabbitMQ',
    words: 'the version of rabbit1, rabbit2 before the upgrade; rabbit3 runs 4.2',
  });
  expect(control!.choices.map(({ label }) => label)).toEqual([
    '3.10',
    '3.11',
    '3.12',
    '3.13',
    '4.0',
    '4.1',
    '4.2',
    '4.3',
    '4.4',
  ]);
  expect(ran.charts).toMatch(/rabbit1 running 4\.1 from [^;]* running 4\.2 from/);
});

test('the version menu of the play page changes all nodes if each has its own version', () => {
  const text = 'name: shop\nnodes:\n  - { name: a, rabbitmq: "4.1" }\n  - { name: b, rabbitmq: "4.2" }\n';
  const [control] = played(text).controls;
  expect([control!.words, control!.choices.some(({ isPresent }) => isPresent)]).toEqual([
    'the version of all nodes',
    false,
  ]);
  const { details, controls } = played(setValues(text, control!.choices.at(-1)!.set)!);
  expect(details.nodes.map(({ versions }) => versions)).toEqual([['4.4'], ['4.4']]);
  expect(controls[0]!.choices.at(-1)!.isPresent).toBe(true);
});

test('an upgrade on the play page can be moved and added, but has no end to drag', () => {
  const editor = new StepEditor(SHOP, loadChosenCell({ file: 'shop.yaml', text: SHOP, seed: 1 }));
  const outage = editor.findOutage(0)!;
  expect(editor.move(outage, 7_000_000)).toBe(SHOP.replace('at: 5s', 'at: 7s'));
  expect(editor.stretch(outage, 30_000_000)).toBeNull();
  const upgrade = listNodeFaults('rabbit2', [], '4.2').find(({ label }) => label === 'Upgrade')!;
  const text = addFault(SHOP, upgrade, 20_000_000, 10_000_000)!;
  expect(text).toBe(`${SHOP}  - { at: 20s, upgrade: rabbit2, to: "4.2" }\n`);
  expect(played(text).details.nodes[1]!.versions).toEqual(['4.1', '4.2']);
});
