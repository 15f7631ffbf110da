// A row of "Do this" is one change, for everyone who needs it, in at most three lines.
import { expect, test } from 'vitest';
import { parse } from '../../../../sim/app/api/index.ts';
import { describeSteps, remarkOnSteps } from '../../../../sim/core/document/step-table.ts';
import { field } from '../../../../sim/core/document/blocks.ts';
import { renderTerminal } from '../../../../sim/core/document/terminal/render-terminal.ts';
import { divideStep, instructPart, omitFrameworkKeys } from '../../../../sim/core/fixes/advice/step-parts.ts';
import { type Edits, listLines } from '../../../../sim/core/fixes/edits/edit.ts';
import { frameworkNames } from '../../../../sim/core/scenario/frameworks/frameworks.ts';
import type { StepTable } from '../../../../sim/core/analysis/result/advice-steps.ts';
import { createRuns } from '../../analysis/verdict/scorecard/create-runs.ts';
import { createSteps } from '../../document/create-steps.ts';
import { offerSettings } from '../offered-edits.ts';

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
const show = (steps: StepTable): string => renderTerminal(field('Do this', '', describeSteps(steps)));

test('each change names all its clients, and an outbox includes republishing', () => {
  const edits = offerSettings(load(listPublishers(4)), /\.(?:republish_unconfirmed|buffer|watchdog)$/);
  const parts = instruct(edits.filter((edit) => edit === edits.find(({ target }) => target === edit.target)));
  expect(parts.map(({ instruction }) => instruction).toSorted()).toEqual([
    expect.stringMatching(/^Let "shop-0", "shop-1", "shop-2" and "shop-3" keep each message in an outbox/),
    expect.stringMatching(/^Let "shop-0", "shop-1", "shop-2" and "shop-3" reconnect/),
  ]);
});

test('clients that do not fit into a row are counted there, and named below', () => {
  const [part] = instruct(offerSettings(load(listPublishers(12)), /\.republish_unconfirmed$/));
  const steps = createSteps(['Republish.'], createRuns({ lost: 5 }, {}));
  const rows = [{ ...steps.rows[0]!, parts: [{ label: '1', changes: [], ...part! }] }];
  expect(part!.instruction).toContain('12 publishers');
  expect(
    remarkOnSteps({ ...steps, rows })
      .join()
      .match(/"shop-\d+"/g),
  ).toHaveLength(12);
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

test('a step is a row with at most four figures, however long it is', () => {
  const metrics = [{ lost: 1_200 }, { unconfirmed: 300 }, { stuck: 40 }, { duplicates: 70 }, { parked: 9 }];
  for (let columns = 1; columns <= metrics.length; columns += 1)
    for (let words = 1; words <= 20; words += 1) {
      const runs = createRuns(Object.assign({}, ...metrics.slice(0, columns)), {});
      const lines = show(createSteps([`${'change '.repeat(words)}change.`], runs)).split('\n');
      const row = lines.find((line) => line.includes('1.  change'))!;
      expect(row.match(/ 0\b/g)).toHaveLength(columns > 4 ? 3 : columns);
      expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
    }
});

test('figures stand only where a run has measured them, and a remark says why others are missing', () => {
  const steps = createSteps(['Both.', 'Third.'], createRuns({ lost: 50 }, { lost: 7 }, {}), [
    {},
    {},
    { is_unsettled: true },
  ]);
  const parts = [
    { label: '1a', instruction: 'First.', changes: [] },
    { label: '1b', instruction: 'Second.', changes: [], needs_code: true as const },
  ];
  const table = { ...steps, rows: steps.rows.with(0, { ...steps.rows[0]!, parts }) };
  expect(show(table)).toMatch(/1a\. +First\n +1b\. +Second \(code\) +7\n +2\. +Third\n/);
  expect(remarkOnSteps(table)).toEqual([
    'Step 2 has no figures, because its run had not settled at the end.',
  ]);
});
