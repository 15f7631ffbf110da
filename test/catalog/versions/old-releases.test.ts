// Each row of the table of old releases takes effect at its release.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { OLD_SERIES } from '../../../sim/catalog/versions/names.ts';
import { ADDITIONS, lacks } from '../../../sim/catalog/versions/old-releases/additions.ts';
import { chooseTerm, noteLacking } from '../../../sim/catalog/versions/old-releases/needs.ts';
import { isOldRelease } from '../../../sim/catalog/versions/old-releases/releases.ts';
import { listNeeds, translateLines } from '../../../sim/catalog/versions/old-releases/translate-lines.ts';
import { settingRows } from '../../../sim/catalog/versions/settings/rows.ts';
import { compareVersions } from '../../../sim/catalog/versions/versions.ts';
import { fileWith } from '../../app/cli/captured.ts';
import { simulateResult } from '../../language/one-run.ts';
import { print, write } from './old-scenario.ts';

/** The last old release before `first`. */
function findPrevious(first: string): string {
  if (first.endsWith('.0'))
    return [...OLD_SERIES.values()].findLast((last) => compareVersions(last, first) < 0)!;
  return first.replace(/\d+$/, (patch) => String(Number(patch) - 1));
}

const VALUES: Readonly<Record<string, unknown>> = {
  'queue-mode': 'lazy',
  'queue-type': 'quorum',
  'queue-version': 2,
  'ha-promote-on-failure': 'always',
  overflow: 'reject-publish',
  'single-active-consumer': true,
  'dead-letter-strategy': 'at-most-once',
};
const OPERANDS: Readonly<Record<string, string>> = {
  'rabbitmq-diagnostics': 'status',
  'rabbitmq-queues': 'quorum_status q',
  'rabbitmq-streams': 'stream_status q',
};
const FIXED_PARTS: Readonly<Record<string, object>> = {
  operator_policies: { operator_policies: [{ name: 'p', pattern: '.', definition: { 'max-length': 5 } }] },
  topic_permissions: {
    topic_permissions: [{ user: 'guest', vhost: '/', exchange: 'amq.topic', write: '.', read: '.' }],
  },
  'limits of vhosts': { vhosts: [{ name: 'v', limits: { 'max-queues': 5 } }] },
  'limits of users': { users: [{ name: 'u', limits: { 'max-channels': 5 } }] },
  default_queue_type: { vhosts: [{ name: 'v', default_queue_type: 'quorum' }] },
  'chaos upgrade': { chaos: [{ at: '1s', upgrade: ['a'], to: '3.8' }] },
};

/** The keys of a scenario that uses this part. */
function writePart(part: string): object {
  const [kind = '', ...rest] = part.split(' ');
  const key = rest.at(-1) ?? '';
  const value = key.endsWith('locator') ? 'client-local' : (VALUES[key.replace(/^x-/, '')] ?? 5_000);
  if (part in FIXED_PARTS) return FIXED_PARTS[part]!;
  if (kind.startsWith('rabbitmq')) return { chaos: [{ at: '1s', [kind]: OPERANDS[part] ?? key }] };
  if (kind.endsWith('config')) return { [kind]: { [key]: value } };
  if (kind === 'policy')
    return { policies: [{ name: 'p', pattern: '.', definition: { 'ha-mode': 'all', [key]: value } }] };
  if (kind === 'quorum')
    return { queues: [{ name: 'q', type: 'quorum', arguments: { [`x-${key}`]: value } }] };
  if (kind === 'overflow') return { queues: [{ name: 'q', arguments: { 'x-overflow': key } }] };
  if (kind === 'x-match')
    return { bindings: [{ source: 'amq.headers', destination: 'q', arguments: { [kind]: key } }] };
  if (rest[0] === 'type') return { queues: [{ name: 'q', type: key }] };
  const table = { ...(/limit|strategy|group/.test(key) && { 'x-queue-type': 'quorum' }), [key]: value };
  return { queues: [{ name: 'q', arguments: table }] };
}

/** The errors of a scenario, or else what its first screen says that the release lacks. */
function load(release: string, part: string): string {
  try {
    return (parse(write(release, writePart(part)))[0]!.lacking ?? []).join(' ');
  } catch (error) {
    return String(error);
  }
}

test.each(ADDITIONS.flatMap((row) => row.since.split(' ').map((first) => ({ ...row, first }))))(
  '$name arrives with $first',
  async ({ name, first, parts = [] }) => {
    const escaped = name.replaceAll(/[.*]/g, String.raw`\$&`);
    const listed = new RegExp(`(?:added|,|and) ${escaped}(?:,| and | \\d| Source)`);
    expect(await print('explain', findPrevious(first))).toMatch(listed);
    expect(await print('explain', first)).not.toMatch(listed);
    // No scenario can have a command without a model.
    for (const part of parts.filter((each) => !load('3.10', each).includes('valid RabbitMQ command'))) {
      expect(load(findPrevious(first), part)).toMatch(new RegExp(`(?:lacks|added) ${escaped}`));
      expect(load(first, part)).not.toMatch(/lacks|added/);
    }
  },
);

test.each(
  settingRows.flatMap(([key, { field, formerDefaults = [] }]) =>
    formerDefaults.flatMap(({ before, value }) =>
      before.split(' ').map((first) => ({ key, field, first, value })),
    ),
  ),
)('the default of $key changes with $first', ({ field, first, value }) => {
  const read = (release: string): unknown => parse(write(release))[0]!.nodes[0]!.config[field!];
  expect(read(findPrevious(first))).toBe(value);
  expect(read(first)).not.toBe(value);
});

test.each(ADDITIONS)(
  'advice that needs $name has a note only before it arrives',
  ({ name, since, extends: base }) => {
    for (const first of since.split(' ')) {
      const previous = findPrevious(first);
      expect(noteLacking(previous, name) !== '').toBe(
        isOldRelease(previous) && !(base && lacks(previous, base)),
      );
      expect(noteLacking(first, name)).toBe('');
    }
  },
);

test('a command has its equivalent only in releases that lack it', () => {
  expect(
    ['3.8', '3.8.1', '3.8.2', '4.1'].map((release) => chooseTerm(release, 'rabbitmqctl export_definitions')),
  ).toEqual([
    'rabbitmqadmin export',
    'rabbitmqadmin export',
    'rabbitmqctl export_definitions',
    'rabbitmqctl export_definitions',
  ]);
});

test("users' names are not taken for features", () => {
  const lines = [{ text: 'rabbitmqctl clear_policy -p streams lazy' }];
  expect(translateLines('3.5.3', lines)).toEqual(lines);
  expect(listNeeds('3.5.3', [...lines, { text: 'queue-mode: lazy' }])).toEqual(['queue-mode']);
});

test('the known bugs are named by test and compare', async () => {
  const keys = { nodes: ['a', 'b'], chaos: [{ at: '1s', kill: 'b' }], expect: { lost: 0 } };
  const file = fileWith('old.json', write('3.6.6', keys));
  expect(await print('test', file)).toContain('3.6.6 may have');
  expect(await print('compare', file, file)).toContain('3.6.6 may have');
});

test.each([
  ['3.8.9', 'overflow: drop-head', 3],
  ['3.8.10', 'overflow: drop-head', 1],
  ['3.9', 'message-ttl: 60000', 3],
  ['3.10', 'message-ttl: 60000', 1],
])(
  'QQ-62: on %s, a quorum queue whose policy has %s and a limit of 1 keeps %i of 3',
  (release, key, kept) => {
    const { messages } = simulateResult(`rabbitmq: "${release}"
nodes: [a]
queues: [{ name: q, type: quorum }]
policies: [{ name: cap, pattern: ^q$, definition: { max-length: 1, ${key} } }]
workloads: [{ name: shop, publish: { routing_key: q, messages: 3, confirms: true } }]
settle: 1s`);
    expect(messages.drained).toBe(kept);
  },
);

test('QQ-62: 3.9 refuses a quorum queue with a TTL, and drops an argument that it does not know', () => {
  const declare = (release: string, table: object) =>
    parse(write(release, { queues: [{ name: 'q', type: 'quorum', arguments: table }] }))[0]!.topology
      .queues[0]!;
  expect(() => declare('3.9', { 'x-message-ttl': 1_000 })).toThrow('lacks message-ttl on quorum queues');
  const strategy = { 'x-dead-letter-strategy': 'at-most-once' };
  expect(declare('3.9', strategy).arguments).toEqual({ 'x-queue-type': 'quorum' });
  expect(declare('3.10', strategy).arguments).toMatchObject(strategy);
});
