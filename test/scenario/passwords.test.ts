import { expect, test, vi } from 'vitest';
import { printScenarioError, ScenarioError } from '../../sim/scenario/problem.ts';
import { maskExcerpt, maskPasswords } from '../../sim/scenario/redaction/passwords.ts';
import { redactScenarioText, redactSetOptions } from '../../sim/scenario/redaction/scenario-text.ts';
import { readYaml } from '../../sim/scenario/text/document.ts';
import { formatCell } from '../../sim/runner/plan.ts';
import { loadChosenCell } from '../../sim/tools/adapters/playground/experiment.ts';
import { migrateExperiment } from '../../sim/tools/adapters/playground/migrate-experiment.ts';
import { formatReplayCommand } from '../../sim/engine/replay.ts';
import { loadText } from '../simulation.ts';

test.each([
  ['add_user ops ops', 'add_user ops ***'],
  ['add_user \\\n  ops \\\n  ops', 'add_user \\\n  ops \\\n  ***'],
  ['rabbitmqctl \\\n  add_user ops ops', 'rabbitmqctl \\\n  add_user ops ***'],
  ['-n rabbit@mq1 change_password -q "o p" \'a b\'', '-n rabbit@mq1 change_password -q "o p" ***'],
  ['rabbitmqctl add_user -- ops -x on mq1', 'rabbitmqctl add_user -- ops *** on mq1'],
  ['add_user --pre-hashed-password ops x', 'add_user --pre-hashed-password ops ***'],
  ['status --erlang-cookie x', 'status --erlang-cookie ***'],
  [
    'amqp://a:x@mq1,amqps://b:y/@z@mq2?password=z&depth=1',
    'amqp://a:***@mq1,amqps://b:***@mq2?password=***&depth=1',
  ],
  ['{"uri":"amqp://app:cut-o…', '{"uri":"amqp://app:***…'],
  ['curl -fsu app:x localhost', 'curl -fsu app:*** localhost'],
])('masks %s', (text, masked) => {
  expect(maskPasswords(text)).toBe(masked);
});

test.each([
  'rabbitmqctl add_user ops on mq1',
  'add_user <username> <password>',
  'Shows that add_user fails without a majority',
  'amqp://mq1:5672/shop',
])('leaves %s alone', (text) => {
  expect(maskPasswords(text)).toBe(text);
});

test('an excerpt keeps its columns', () => {
  expect(maskExcerpt('- { password: a b, nme: x }')).toBe('- { password: ***, nme: x }');
});

test('a scenario keeps its lines, its names, and which passwords are equal', () => {
  const text = `users:
  - { name: &user app, password: *user }
  - { password: &word ops, name: *word }
  - password: >-
      hush
      hush
  # - { name: old, password: hush }
uri: ["amqp://app:app@mq1", 'amqp://app:it''s@mq1', amqp://app:a/b@mq1]
step: { rabbitmqctl: add_user app
    app, headers: { token: blue } }
`;
  const redacted = redactScenarioText(text);
  expect(readYaml('', redacted)).toEqual({
    users: [
      { name: 'app', password: 'REDACTED-1' },
      { name: 'ops', password: 'REDACTED-2' },
      { password: 'REDACTED-3' },
    ],
    uri: ['amqp://app:REDACTED-1@mq1', 'amqp://app:REDACTED-4@mq1', 'amqp://app:REDACTED-5@@mq1'],
    step: { rabbitmqctl: 'add_user app REDACTED-1', headers: { token: 'blue' } },
  });
  expect(redacted).not.toContain('hush');
  expect(redacted.split('\n')).toHaveLength(text.split('\n').length);
  expect(redactScenarioText(redacted)).toBe(redacted);
});

test.each([
  ['nodes.a.cookie=x', 'nodes.a.cookie=REDACTED-1'],
  ['intended_loss.reset-password=expired', 'intended_loss.reset-password=expired'],
  ['intended_loss={ token: [expired] }', 'intended_loss={ token: [expired] }'],
  ['workloads.w.publish.headers.cookie=x', 'workloads.w.publish.headers.cookie=REDACTED-1'],
  ['workloads.w.publish.headers.region=eu', 'workloads.w.publish.headers.region=eu'],
  ['proxies.0.options=[stats auth admin:x]', 'proxies.0.options=[stats auth admin:REDACTED-1]'],
  ['users.app.password=x', 'users.app.password=REDACTED-1'],
  ['users=[{name: x, password: x}]', 'users=[{name: x, password: REDACTED-1}]'],
  ['users.app.password=!unset', 'users.app.password=!unset'],
])('--set %s', (given, shown) => {
  expect(redactSetOptions(['--set', given])).toEqual(['--set', shown]);
});

test('nodes that share an Erlang cookie still do, also with the default and in a matrix', () => {
  const text = `nodes: { a: { cookie: hush }, b: { cookie: hush }, c: { cookie: watership }, d: { cookie: one } }
matrix: { nodes.c.cookie: [one, two] }`;
  expect(redactScenarioText(text)).toBe(
    text.replaceAll('hush', 'REDACTED-1').replaceAll('one', 'REDACTED-2').replace('two', 'REDACTED-3'),
  );
});

const COOKIES = `name: t
nodes: { a: { cookie: hush }, b: { clustered: false } }
matrix: { nodes.b.cookie: [other, hush] }`;

test('the name of a cell does not depend on the value of its cookie', () => {
  for (const text of [COOKIES, COOKIES.replaceAll('hush', 'quiet'), redactScenarioText(COOKIES)])
    expect(loadText('t.yaml', text).map(({ matrix }) => formatCell(matrix))).toEqual([
      'nodes.b.cookie=REDACTED-COOKIE-2',
      'nodes.b.cookie=REDACTED-COOKIE-1',
    ]);
});

test('the rerun command of a cell gets its cookie from the file', () => {
  for (const { matrix, nodes } of loadText('t.yaml', COOKIES)) {
    const rerun = formatReplayCommand({
      file: 't.yaml',
      seed: 1,
      matrix,
      overrides: [],
      allowUnmodelled: false,
    });
    const overrides = [['nodes.b.cookie', /REDACTED[\w-]+/.exec(rerun)![0]] as const];
    expect(loadText('t.yaml', COOKIES, { overrides })).toMatchObject([{ matrix, nodes }]);
  }
});

test('a link that names its cell by a cookie still opens that cell', () => {
  const link = { file: 't.yaml', text: COOKIES, seed: 1, matrix: { 'nodes.b.cookie': 'hush' } };
  expect(loadChosenCell(migrateExperiment(link)).nodes[1]!.cookie).toBe('hush');
});

test('a redacted cookie beside a real one gets a warning', () => {
  const [scenario] = loadText('t.yaml', COOKIES, { overrides: [['nodes.b.cookie', 'REDACTED-1']] });
  expect(scenario!.warnings).toMatchObject([{ message: expect.stringContaining('redacted') }]);
});

test('a header keeps its text only if the run reads it, and its name does not call it a secret', () => {
  const text = `bindings: [{ arguments: { region: eu, token: 7 } }]
workloads:
  - publish: { headers: { region: eu, token: "7", ref: abc, n: 1, CC: [a], Authorization: abc } }`;
  expect(readYaml('', redactScenarioText(text))).toEqual({
    bindings: [{ arguments: { region: 'eu', token: 'REDACTED-1' } }],
    workloads: [
      {
        publish: {
          headers: {
            region: 'eu',
            token: 'REDACTED-2',
            ref: 'REDACTED-3',
            n: 1,
            CC: ['a'],
            Authorization: 'REDACTED-3',
          },
        },
      },
    ],
  });
});

test.each(['definitions: broker.json', 'workloads: [{ consume: { handler: ./own.ts } }]'])(
  'any header may be read in a scenario with %s',
  (line) => {
    const text = `${line}\nchaos: [{ amqp: { basic.publish: { headers: { region: eu, token: hush } } } }]`;
    expect(redactScenarioText(text)).toBe(text.replace('hush', 'REDACTED-1'));
  },
);

test('a new secret does not get a placeholder that the text has already', () => {
  const text = 'workloads: [{ publish: { headers: [{ token: hush }, { token: REDACTED-1 }] } }]';
  expect(redactScenarioText(text)).toContain('[{ token: REDACTED-1 }, { token: REDACTED-2 }]');
});

test('a command that repeats a step of the file keeps only the headers that the run reads', () => {
  const source = { text: 'bindings: [{ arguments: { region: eu, token: REDACTED-4 } }]' };
  const step =
    'chaos=[{ amqp: { basic.publish: { headers: { region: eu, token: REDACTED-4, ref: hush } } } }]';
  expect(redactSetOptions(['--set', step], source)[1]).toBe(step.replace('hush', 'REDACTED-1'));
});

test('an excerpt hides the values of headers, and nothing after them', () => {
  expect(maskExcerpt('publish: { headers: [{ ref: "a}b" }, { n: x }], rat: 1/s }')).toBe(
    'publish: { headers: [{ ref: "*}*" }, { n: * }], rat: 1/s }',
  );
});

const HEADER_BLOCK = `name: t
nodes: [mq1]
workloads:
  - name: shop
    publish:
      headers:
      - x-ref: hush
        # x-old: hush
#         x-older: hush
        # Rotated monthly.
        LAST
      # rate: 5/s
      routing_key: orders
`;

test.each(['x-ref: hush', 'x-sig: hush: hush', 'x-sig: [hush, .inf]'])(
  'neither the error for the header line %s nor the redacted text shows a header',
  (last) => {
    const text = HEADER_BLOCK.replace('LAST', last);
    const load = vi.fn<() => unknown>(() => loadText('t.yaml', text));
    expect(load).toThrow(ScenarioError);
    const printed = printScenarioError(load.mock.results[0]!.value as ScenarioError, { colour: false });
    expect(printed).toContain(`11 |         ${last.split(' ')[0]}`);
    expect(printed + redactScenarioText(text)).not.toContain('hush');
  },
);

test.each([
  ['a comment', 'name: t\n# password: |\n#   hush\nnodes: [a]\n'],
  ['a text that is not valid', 'users:\n  - password: |\n      hush\n    name: [a\nnodes: [a]\n'],
  ['a number with a tag', 'users: [{ password: !!int 4711 }]\nnodes: [a]\n'],
  ['JSON with escaped slashes', '{ "uri": "amqp:\\/\\/app:hush@mq1",\nnodes: [a]\n}'],
])('a password is removed from %s', (_, text) => {
  expect(redactScenarioText(text)).not.toMatch(/hush|4711|!!int/);
  expect(redactScenarioText(text)).toContain('\nnodes: [a]\n');
});

test('headers that are commented out lose their values, and other comments stay', () => {
  const text = HEADER_BLOCK.replace('LAST', 'n: 1');
  expect(redactScenarioText(text)).toBe(text.replace('hush', 'REDACTED-1').replaceAll('hush', '****'));
});
