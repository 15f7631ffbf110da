// The library (`import … from 'watership'`): it loads scenarios from files and texts, has the same runs as the
// command line, and its errors name their place.
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  commands,
  loadScenario,
  parseScenario,
  renderReport,
  type Scenario,
  ScenarioError,
  simulate,
} from '../../../sim/app/api/index.ts';
import { fileWith, perform } from '../cli/captured.ts';

const text = `name: small
nodes: [rabbit1, rabbit2]
seed: 4
queues: [{ name: q, durable: true }]
workloads: [{ name: shop, publish: { routing_key: q, via: rabbit1, rate: 20/s, stop: 5s, confirms: true } }]
chaos: [{ at: 2s, freeze: rabbit2, for: 1s }]
`;
const file = fileWith('small.yaml', text);

describe('a run', () => {
  test('the checks of its judgement have no internal key', () => {
    const { checked } = simulate(parseScenario(`${text}expect: { lost: 0 }`)).judgement;
    expect(checked.length).toBeGreaterThan(0);
    expect(checked.filter((check) => 'key' in check)).toEqual([]);
  });

  test('simulate gives the same result as the command line', async () => {
    const { out } = await perform([
      'run',
      file,
      '--seed',
      '9',
      '--set',
      'net_ticktime=8s',
      '--json',
      '--no-remedies',
    ]);
    const scenario = loadScenario(file, { set: { net_ticktime: '8s' } });
    expect(simulate(scenario, { seed: 9 }).result).toEqual(JSON.parse(out));
  });

  test('simulate uses the seed of the scenario by default, and refuses a fraction as a seed', () => {
    const scenario = parseScenario(text);
    expect(simulate(scenario).result.seed).toBe(4);
    expect(() => simulate(scenario, { seed: 1.5 })).toThrow(RangeError);
    expect(() => simulate(scenario, { seed: Number.NaN })).toThrow('a seed is a whole number, not NaN');
  });

  test('simulate refuses anything but one loaded scenario', () => {
    const list: unknown = [parseScenario(text)];
    expect(() => simulate(list as Scenario)).toThrow('loadScenario(FILE)');
    expect(() => simulate({ name: 'plain', nodes: ['a'] } as unknown as Scenario)).toThrow(TypeError);
    expect(() => simulate(undefined as unknown as Scenario)).toThrow(TypeError);
  });

  test('simulate passes on journal lines and progress', () => {
    const scenario = parseScenario(text);
    const lines: string[] = [];
    const times: number[] = [];
    simulate(scenario, {
      onTraceLine: (line) => lines.push(line),
      onProgress: (timeUs) => times.push(timeUs),
    });
    expect(lines.every((line) => line.endsWith('}\n'))).toBe(true);
    expect(lines.map((line) => (JSON.parse(line) as { record: string }).record)).toContain('published');
    expect(times.length).toBeGreaterThan(0);
  });

  test('renderReport needs a run with forReport', async () => {
    const scenario = parseScenario(text);
    const html = await renderReport(simulate(scenario, { forReport: true }), 'npx watership run <here>');
    expect(html).toContain('npx watership run &lt;here&gt;');
    await expect(renderReport(simulate(scenario), '')).rejects.toThrow(RangeError);
  });

  test('simulate keeps the journal and the history to itself', () => {
    const onJournal = vi.fn<() => void>();
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const run = simulate(parseScenario(text), { onJournal } as never);
    expect(onJournal).not.toHaveBeenCalled();
    expect(run).not.toHaveProperty('history');
  });
});

test('the library has its documented names', async () => {
  const names =
    'InvariantError ScenarioError UsageError commands defineScenario drill findFix loadScenario parseScenario ' +
    'rehearse renderReport simulate verify';
  const library = await import('../../../sim/app/api/index.ts');
  expect(Object.keys(library).toSorted()).toEqual(names.split(' '));
});

test('a command leaves out what only the command line needs', async () => {
  const result = await commands.run({ files: [file], remedies: false }, { jobs: 1 });
  expect(result.passed).toBe(true);
  expect(result).not.toHaveProperty('internal');
});

test.each([
  ['a file', 'a.yaml', 'run takes a request such as { files }, not a string'],
  ['a misspelt field', { file: ['a.yaml'] }, 'run needs "files", not "file"'],
  ['one file for a list', { files: 'a.yaml' }, '"files" must be a list, not a string'],
])('a command rejects %s as its request', async (_, request, message) => {
  await expect(commands.run(request as never)).rejects.toThrow(message);
});

describe('a scenario', () => {
  test('loadScenario takes one cell of a matrix', () => {
    const loadCells = (cells: readonly string[]) =>
      loadScenario(file, { set: { 'matrix.net_ticktime': cells } });
    expect(loadCells(['8s']).netTicktimeUs).toBe(8_000_000);
    expect(() => loadCells(['8s', '60s'])).toThrow('pick one');
  });

  test('`set` takes values, YAML texts, or a list of changes in their order', () => {
    expect(parseScenario(text, { set: { seed: 12 } }).seed).toBe(12);
    expect(parseScenario(text, { set: { nodes: '[rabbit1, rabbit2, c]' } }).nodes).toHaveLength(3);
    const twice = [
      ['seed', '1'],
      ['seed', '2'],
    ] as const;
    expect(parseScenario(text, { set: twice }).seed).toBe(2);
  });

  test('parseScenario reads a scenario in JSON', () => {
    expect(parseScenario(JSON.stringify({ name: 'json', nodes: ['a'] })).name).toBe('json');
  });

  test('parseScenario throws one error with the places of all mistakes', () => {
    const wrong = (): unknown =>
      parseScenario('name: x\nnodes: [a]\nchoas: []\nsettle: 8\n', { name: 'x.yaml' });
    expect(wrong).toThrow(ScenarioError);
    expect(wrong).toThrow('did you mean');
    try {
      wrong();
    } catch (error) {
      expect((error as ScenarioError).problems).toMatchObject([
        { file: 'x.yaml', line: 3, column: 1, hint: 'did you mean "chaos"?' },
        { file: 'x.yaml', line: 4 },
      ]);
    }
  });

  test('loadScenario throws a ScenarioError for a missing file', () => {
    expect(() => loadScenario('nowhere.yaml')).toThrow(ScenarioError);
  });

  test('parseScenario accepts unmodelled settings with allowUnmodelled', () => {
    const set = { config: { vm_memory_calculation_strategy: 'rss' } };
    expect(() => parseScenario(text, { set })).toThrow(ScenarioError);
    expect(parseScenario(text, { set, allowUnmodelled: true }).name).toBe('small');
  });
});
