// Each action of "Do this" states one change once, for all the clients or queues that need it.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { describeChange } from '../../../sim/output/document/advice.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { divideStep, instructPart, omitFrameworkKeys } from '../../../sim/output/fix-text/step-parts.ts';
import type { Edits } from '../../../sim/fixes/edits/edit.ts';
import { frameworkNames } from '../../../sim/scenario/frameworks/frameworks.ts';
import type { StepTable } from '../../../sim/analysis/result/advice-steps.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';
import { createChange, createEffect, createSteps } from '../../output/document/create-steps.ts';
import { offerSettings } from '../offered-edits.ts';
import { listLines } from '../../../sim/output/fix-text/edit-lines.ts';

const load = (workloads: readonly string[]) =>
  parse(
    `name: parts\nrabbitmq: "4.1"\nnodes: 3\nqueues: [{ name: q }]\nworkloads: [${workloads.join()}]`,
  )[0]!;
const listPublishers = (count: number): readonly string[] =>
  Array.from(
    { length: count },
    (_, nth) => `{ name: shop-${nth}, publish: { routing_key: q, rate: 1/s, confirms: true } }`,
  );
const instruct = (edits: Edits) => divideStep(edits).map((part) => instructPart(part.map(omitFrameworkKeys)));
const show = (steps: StepTable): string =>
  renderTerminal(
    describeChange({
      do_this: { sentence: '', gain: '', price: '', lines: [], command: '', step_table: steps },
    }),
  );

test('each change names all its clients, and an outbox includes republishing', () => {
  const edits = offerSettings(load(listPublishers(4)), /\.(?:republish_unconfirmed|buffer|watchdog)$/);
  const parts = instruct(edits.filter((edit) => edit === edits.find(({ target }) => target === edit.target)));
  expect(parts.map(({ instruction }) => instruction).toSorted()).toEqual([
    expect.stringMatching(/^Let "shop-0", "shop-1", "shop-2" and "shop-3" keep each message in an outbox/),
    expect.stringMatching(/^Let "shop-0", "shop-1", "shop-2" and "shop-3" reconnect/),
  ]);
});

test('many clients are counted in the action, and named after it', () => {
  const [part] = instruct(offerSettings(load(listPublishers(12)), /\.republish_unconfirmed$/));
  const steps = createSteps(['Republish.'], createRuns({ lost: 5 }, {}));
  const rows = [{ ...steps.rows[0]!, parts: [{ label: '1', changes: [], ...part! }] }];
  expect(part!.instruction).toContain('12 publishers');
  expect(show({ ...steps, rows }).match(/"shop-\d+"/g)).toHaveLength(12);
});

test.each(frameworkNames)('the keys of %s are in its lines, and in no row', (client) => {
  const scenario = load([
    `{ name: desk, publish: { client: ${client}, routing_key: q, rate: 1/s } }`,
    `{ name: depot, consume: { client: ${client}, queue: q } }`,
  ]);
  const edits = offerSettings(scenario, /\.settings\./);
  expect(edits).not.toEqual([]);
  for (const edit of edits) {
    expect(instruct([edit])[0]!.instruction).not.toMatch(/[a-z][._A-Z][a-z]\w+ of "|\(with /);
    expect(listLines([edit])[0]).toMatchObject({ place: 'clients', file: expect.any(String) });
  }
});

test('actions that only work together share a number and one result', () => {
  const steps = createSteps(['Both.', 'Third.'], createRuns({ lost: 50 }, { lost: 7 }, {}));
  const parts = [
    { label: '1a', instruction: 'First.', changes: [] },
    { label: '1b', instruction: 'Second.', changes: [], needs_code: true as const },
  ];
  const effects = [createEffect([createChange('lost', 'depot', 50, 7)])];
  const table = { ...steps, rows: steps.rows.with(0, { ...steps.rows[0]!, parts, effects }) };
  expect(show(table)).toMatch(
    /1\. First\.\n +Second \(code\)\.\n +\+ "depot" loses 50 → 7 messages\n +2\. Third/,
  );
});
