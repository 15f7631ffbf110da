// No command and no library call begins a run that cannot fit the heap, because Node.js would abort without an answer.
import { syncBuiltinESMExports } from 'node:module';
import v8 from 'node:v8';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  commands as library,
  loadScenario,
  ScenarioError,
  simulate,
  verify,
} from '../../../sim/app/api/index.ts';
import { commands } from '../../../sim/app/cli/commands.ts';
import { fileWith, inFolder, perform, scenarioText } from './captured.ts';

const crowds = Array.from(
  { length: 20 },
  (_, nth) => `  - { name: c${nth}, count: 100k, consume: { queue: jobs } }`,
);
const text = `name: crowd
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 1/s, stop: 2s, confirms: true } }
${crowds.join('\n')}
`;
const crowd = fileWith('crowd.yaml', `${text}expect: { lost: 0 }\n`);
const matrix = fileWith('crowd-matrix.yaml', `${text}matrix: { net_ticktime: [8s, 60s] }\n`);
const pods = fileWith('pods.yaml', text.replace('[mq1, mq2, mq3]', '{ kind: StatefulSet, name: mq }'));
const runbook = fileWith('runbook.sh', 'kubectl delete pod mq-0\n');
const REFUSAL = /needs about .* of memory.*--max-old-space-size=/s;

const LINES = [
  ['run', crowd],
  ['run', crowd, '--fault', 'rolling_restart', '--set', 'expect.survives=any_node'],
  ['run', pods, '--runbook', runbook],
  ['matrix', matrix, '--report', 'none'],
  ['seeds', crowd],
  ['compare', crowd, crowd],
  ['test', crowd],
  ['test', crowd, '--survives', 'any_node', '--vary-faults'],
  ['find', crowd],
  ['upgrade', crowd, '--to', '4.3'],
  ['alerts', 'docs/alerts/silent-harms.yml', crowd],
  ['serve', crowd],
  ['play', crowd, '--out', inFolder('crowd.html')],
  ['conform', crowd, '--recording', fileWith('unread.json', '{}')],
  ...['ndjson', 'logs', 'openmetrics', 'messages'].map((format) => [
    'export',
    crowd,
    '--format',
    format,
    '--out',
    inFolder(format),
  ]),
];

/** The commands that simulate at most a few of the scenario's clients, and so always fit the heap. */
const REDUCING = ['audit', 'capacity'];
/** The commands that do not simulate the user's scenario. A drill takes only its queues. */
const OTHERS = [
  'drill',
  'init',
  'check',
  'incident',
  'explain',
  'list',
  'gallery',
  'break',
  'merge',
  'schema',
];

test('each command is in one of the lists', () => {
  expect(new Set([...LINES.map(([name]) => name), ...REDUCING, ...OTHERS])).toEqual(
    new Set(commands.map(({ name }) => name)),
  );
});

test.each(LINES.map((words) => [words.filter((word) => !/[\\/]/.test(word)).join(' '), words] as const))(
  '%s refuses the scenario',
  async (_, words) => {
    const { code, out, err } = await perform(words);
    expect(out + err).toMatch(REFUSAL);
    expect(code).toBe(2);
  },
);

test.each(REDUCING)('%s answers', async (name) => {
  expect((await perform([name, crowd, '--jobs', '1'])).code).toBeLessThan(2);
});

test('a drill refuses queues that cannot fit, before it starts the application', async () => {
  const spy = vi.spyOn(v8, 'getHeapStatistics');
  spy.mockReturnValue({ ...v8.getHeapStatistics(), heap_size_limit: 10_000 });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  const { code, out, err } = await perform(['drill', crowd, '--', 'no-such-application']);
  expect(out + err).toMatch(REFUSAL);
  expect(code).toBe(2);
});

test('a suite runs its other files', async () => {
  const small = fileWith('small.yaml', `${scenarioText}rabbitmq: "4.2"\nexpect: { ends: healthy }\n`);
  const { passed, files } = await library.test({ files: [crowd, small] }, { jobs: 1 });
  expect([passed, files]).toMatchObject([
    false,
    [{ problems: [{ line: 7 }], cases: [] }, { cases: [{ status: 'passed' }] }],
  ]);
});

test('the library throws ScenarioError', async () => {
  expect(() => simulate(loadScenario(crowd))).toThrow(ScenarioError);
  await expect(verify(crowd)).rejects.toThrow(REFUSAL);
});
