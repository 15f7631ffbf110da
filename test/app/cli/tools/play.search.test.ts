/** Promise: `watership play` writes one page with the requested scenario, or gives the reason why it cannot. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listBundledScenarios } from '../../../../sim/app/cli/tools/live/play-scenario.ts';
import { loadAllCells } from '../../../../sim/tools/adapters/playground/experiment.ts';
import { loadFile } from '../../../simulation.ts';
import { unpackFirstOutcome } from '../../../tools/play/first-outcome.ts';
import { fileWith, inFolder, perform, scenarioText } from '../captured.ts';

/** The experiment that the page begins with. */
function openedIn(page: string): { readonly experiment: Record<string, unknown>; readonly ran: unknown } {
  const [, json = ''] = /<script type="application\/json" id="experiment">(.*?)<\/script>/.exec(page) ?? [];
  return { ...JSON.parse(json), ...JSON.parse(unpackFirstOutcome(page)) } as ReturnType<typeof openedIn>;
}

test('`play` writes a page with the scenario, changed by --set', async () => {
  const file = fileWith('quiet.yaml', scenarioText);
  const out = inFolder('quiet.html');
  const { code, out: said } = await perform([
    'play',
    file,
    '--out',
    out,
    '--seed',
    '7',
    '--set',
    'net_ticktime=8s',
  ]);
  expect(code).toBe(0);
  expect(said).toBe(`Page    ${out}\n`);
  const page = readFileSync(out, 'utf8');
  expect(page.length).toBeLessThan(3_000_000);
  const { experiment, ran } = openedIn(page);
  expect(experiment).toEqual({
    file,
    seed: 7,
    stored: scenarioText,
    text: 'name: quiet-cluster\nnodes: [rabbit1, rabbit2, rabbit3]\nnet_ticktime: 8s\n',
  });
  expect(ran).toMatchObject({ kind: 'ran', seed: 7 });
});

test('`play` shows the progress of its run on a terminal', async () => {
  let nowMs = 0;
  const file = fileWith('waiting.yaml', scenarioText);
  const setting = { errIsTerminal: true, errColumns: 200, nowMs: () => (nowMs += 1_000) };
  const { err } = await perform(['play', file, '--out', inFolder('waiting.html')], setting);
  expect(err).toMatch(/waiting\.yaml, \d+ s simulated/);
});

test('`play` without a file writes the tour with a choice of scenarios', async () => {
  const out = inFolder('tour.html');
  expect((await perform(['play', '--out', out])).code).toBe(0);
  const page = readFileSync(out, 'utf8');
  expect(openedIn(page).experiment).toMatchObject({ file: 'scenarios/tour/tour.yaml' });
  expect(page).toContain('id="scenarios"');
  expect(page.length).toBeLessThan(3_000_000);
});

test('`play` refuses a wrong scenario like `check`, and writes no page', async () => {
  const file = fileWith('wrong.yaml', 'name: wrong\nnodse: [a]\n');
  const out = inFolder('wrong.html');
  const { code, err } = await perform(['play', file, '--out', out]);
  expect(code).toBe(2);
  expect(err).toContain('wrong.yaml:2:1');
  expect(existsSync(out)).toBe(false);
});

test('`play` adds the definitions file without its passwords', async () => {
  const out = inFolder('imported.html');
  expect((await perform(['play', 'scenarios/broker/imported-definitions.yaml', '--out', out])).code).toBe(0);
  const { files } = openedIn(readFileSync(out, 'utf8')).experiment as { files: Record<string, string> };
  const [text = ''] = Object.values(files);
  expect(text).toContain('"queues"');
  expect(text).not.toMatch(/"password_hash"\s*:\s*"[^*"]/);
});

test('bundledScenarios has every file that a scenario imports', () => {
  const importing = listBundledScenarios().filter(({ text }) => /definitions/.test(text));
  expect(importing.length).toBeGreaterThan(1);
  // Throws if a file is missing.
  expect(importing.map((each) => loadAllCells(each).length)).not.toContain(0);
});

test('each cell of a matrix has all imported files', () => {
  const cells = loadFile('scenarios/hazards/HAZ4-20-import-stops-half-way.yaml');
  expect(cells).toHaveLength(2);
  for (const { source } of cells) expect(Object.keys(source.files ?? {})).toHaveLength(2);
});

test.each([true, false])(
  '`play` shows the progress of its search for a fix (terminal: %s)',
  async (errIsTerminal) => {
    let nowMs = 0;
    const lossy = `name: lossy
nodes: [mq]
queues: [{ name: orders }]
workloads: [{ name: shop, publish: { routing_key: orders, messages: 3, confirms: true, persistent: false } }]
chaos: [{ at: 3s, kill: mq, for: 1s }]`;
    const words = ['play', fileWith('lossy.yaml', lossy), '--out', inFolder('lossy.html')];
    const { err } = await perform(words, { errIsTerminal, errColumns: 200, nowMs: () => (nowMs += 10_000) });
    expect(err).toMatch(/lossy\.yaml, [^]*Testing fixes, trial \d/);
  },
);
