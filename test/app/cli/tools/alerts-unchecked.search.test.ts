// Promise: `watership alerts` never reports what it could not check as passed or as silent, never replaces a user's
// file, and leaves no temporary files.
import { chmodSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { watership } from '../../../../sim/app/cli/watership.ts';
import { fileWith, inFolder, perform, terminalTo } from '../captured.ts';
import { spawnSync } from '../../../../bench/shared/processes.ts';

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;
const withoutPromtool = { environment: { PATH: '/nowhere' } };

/** The node of the only queue is down for four minutes. */
const outage = fileWith(
  'outage.yaml',
  `name: outage
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 0.2/s, confirms: true, stop: 26m } }
  - { name: desk, consume: { queue: orders, via: rabbit2 } }
chaos: [{ at: 310s, kill: rabbit1 }, { at: 550s, start: rabbit1 }]
`,
);
const NODE_DOWN = '{ alert: NodeDown, expr: up == 0, for: 1m }';
const alertOn = (expr: string, name = 'A'): string => `{ alert: ${name}, expr: '${expr}' }`;
const groupWith = (rules: readonly string[], settings = ''): string =>
  `groups: [{ name: g, ${settings} rules: [${rules.join(', ')}] }]`;
const plain = fileWith('plain.yml', groupWith([NODE_DOWN]));

interface Judged {
  readonly headline: { readonly kind: string };
  readonly answer: { readonly caveats: readonly string[] };
  readonly incidents: readonly {
    readonly status: string;
    readonly alerts: readonly { readonly name: string }[];
  }[];
  readonly always: readonly string[];
  readonly never: readonly unknown[];
  readonly findings: readonly { readonly status: string }[];
  readonly not_modelled: readonly { readonly name: string }[];
}

async function judged(
  text: string,
  ...options: readonly string[]
): Promise<Judged & { readonly code: number }> {
  const { code, out } = await perform(['alerts', fileWith('tried.yml', text), outage, '--json', ...options]);
  return { code, ...(JSON.parse(out) as Judged) };
}

afterEach(() => void vi.unstubAllEnvs());

describe.skipIf(!hasPromtool)('alerts that cannot be checked', () => {
  test("rules for kbudde's exporter cannot be judged, and neither can its `up`", async () => {
    const { headline, answer, never, findings, code } = await judged(
      groupWith([alertOn('rabbitmq_running == 0'), NODE_DOWN]),
    );
    expect([headline.kind, never, code]).toEqual(['inconclusive', [], 1]);
    expect(findings.map(({ status }) => status)).toEqual(['skipped', 'skipped', 'skipped']);
    expect(findings.at(-1)).toMatchObject({ kind: 'not_modelled', location: { line: 1 } });
    expect(answer.caveats[0]).toMatch(/^2 of 2 alerts could not be checked\..*kbudde's exporter/);
  });

  test('an alert on anything that is not simulated makes a failure unknown, not undetected', async () => {
    const unchecked = {
      Machine: 'node_load1 > 5',
      Memory: 'rabbitmq_process_resident_memory_bytes / rabbitmq_resident_memory_limit_bytes > 0.9',
      Files: 'rabbitmq_process_open_fds > 1000',
      Disk: 'rabbitmq_disk_space_available_bytes < 1e12',
      RecordedElsewhere: 'rabbitmq_backlog:sum > 5',
      Either: 'rabbitmq_connections > 99 or kube_pod_status_ready == 0',
      Instance: 'up{instance=~"prod-.*"} == 0',
      Yesterday: 'up < up offset 1d',
      Recorded: 'dns:up == 0',
    };
    const rules = Object.entries(unchecked).map(([name, expr]) => alertOn(expr, name));
    const result = await judged(
      groupWith([
        `{ record: 'dns:up', expr: 'up{job="dns"}' }`,
        alertOn('up{job="rabbitmq"} > 1', 'Checked'),
        alertOn('rabbitmq_detailed_channel_consumers > 9', 'CheckedInDetail'),
        ...rules,
      ]),
    );
    expect(result.not_modelled.map(({ name }) => name)).toEqual(Object.keys(unchecked));
    expect(result).toMatchObject({
      headline: { kind: 'inconclusive' },
      incidents: [{ status: 'unknown' }],
      always: [],
      never: [],
      code: 1,
    });
  });

  test('with the sizes of the nodes, rules about memory and disk are judged', async () => {
    const { incidents, not_modelled: unchecked } = await judged(
      groupWith([
        alertOn(
          'rabbitmq_process_resident_memory_bytes / rabbitmq_resident_memory_limit_bytes > 0.9',
          'Memory',
        ),
        alertOn('rabbitmq_disk_space_available_bytes < 1e9', 'Disk'),
      ]),
      ...['--set', 'memory=2GiB', '--set', 'disk=10GiB'],
      ...['--set', 'chaos=[{ at: 310s, fill_memory: rabbit1, for: 21m }]'],
    );
    expect([unchecked, incidents[0]!.alerts.map(({ name }) => name)]).toEqual([[], ['Memory']]);
  });

  test('an alert that is still pending when the run ends is not silent', async () => {
    const { headline, answer } = await judged(
      groupWith(['{ alert: Patient, expr: up == 0, for: 2h }']),
      '--set',
      'chaos=[{ at: 310s, kill: rabbit1 }]',
    );
    expect(headline.kind).toBe('inconclusive');
    expect(answer.caveats).toEqual([expect.stringContaining('"Patient" still pending')]);
  });

  test('a rule that fails does not take its namesake with it, but the alerts that read it', async () => {
    const failing = 'up * on (job) up';
    const { headline, answer, incidents, always, code } = await judged(
      groupWith([
        alertOn(`${failing} == 0`, 'NodeDown'),
        NODE_DOWN,
        `{ record: joined, expr: '${failing}' }`,
        alertOn('absent(joined)'),
      ]),
    );
    expect(incidents[0]!.alerts).toMatchObject([{ name: 'NodeDown' }]);
    expect(answer.caveats).toEqual([
      expect.stringMatching(/^promtool could not evaluate 2 rules\. "NodeDown"/),
    ]);
    expect([headline.kind, always, code]).toEqual(['detected', [], 0]);
  });
});

test.skipIf(!hasPromtool).each([
  ['interval: 5m,', NODE_DOWN, 'undetected'],
  ['limit: 1,', alertOn('up >= 0 and on () min(up) == 0'), 'undetected'],
  ['limit: 2,', alertOn('up >= 0 and on () min(up) == 0'), 'detected'],
])('the group setting `%s` applies', async (settings, rule, verdict) => {
  expect((await judged(groupWith([rule], settings))).headline.kind).toBe(verdict);
});

test.skipIf(process.platform === 'win32' || !hasPromtool).each(['check', 'test'])(
  'a promtool that crashes in `%s` is no silence',
  async (command) => {
    const script = `#!/bin/sh\n[ "$1" = ${command} ] || exec promtool "$@"\necho "promtool: out of memory"\nexit 2\n`;
    const crashing = fileWith(`promtool-${command}.sh`, script);
    chmodSync(crashing, 0o755);
    const { headline, answer, code } = await judged(groupWith([NODE_DOWN]), '--promtool', crashing);
    expect(headline).toMatchObject({ kind: 'not_checked' });
    expect(answer).toMatchObject({ caveats: [expect.stringContaining('out of memory')] });
    expect(code).toBe(2);
  },
);

test('without promtool and without --out, the first lines say so and the exit code is 2', async () => {
  const here = process.cwd();
  mkdirSync(inFolder('empty'));
  process.chdir(inFolder('empty'));
  try {
    const { code, out } = await perform(['alerts', plain, outage, '--quiet'], withoutPromtool);
    expect(out).toMatch(/^NOT CHECKED [^]*\nCaveats\n {2}No rule was checked: promtool is missing\./);
    expect(code).toBe(2);
  } finally {
    process.chdir(here);
  }
});

describe('--out', () => {
  const keepIn = (folder: string, ...files: readonly string[]) =>
    perform(['alerts', ...files, '--quiet', '--out', inFolder(folder)], withoutPromtool);

  test.each([
    ['input', 'rules.yml', 'is an input of this command'],
    ['rules', 'rules.yml', 'was not written by watership alerts'],
    ['test', 'outage.test.yml', 'was not written by watership alerts'],
  ])("refuses to replace the user's %s, and writes nothing", async (kind, name, message) => {
    mkdirSync(inFolder(kind));
    const text = groupWith([NODE_DOWN]);
    const own = fileWith(`${kind}/${name}`, text);
    const { code, err } = await keepIn(kind, kind === 'input' ? own : plain, outage);
    expect(err).toContain(message);
    expect([code, readdirSync(inFolder(kind)), readFileSync(own, 'utf8')]).toEqual([2, [name], text]);
  });

  test('replaces its own files, and gives runs of one name a file each', async () => {
    await keepIn('again', plain, outage);
    const namesake = fileWith('namesake.yaml', readFileSync(outage));
    expect((await keepIn('again', plain, outage, namesake)).code).toBe(0);
    expect(readdirSync(inFolder('again')).toSorted()).toEqual([
      'outage-2.test.yml',
      'outage.test.yml',
      'rules.yml',
    ]);
  });
});

test.skipIf(!hasPromtool)('an interrupt while promtool runs leaves no temporary files', async () => {
  const folder = inFolder('temporary');
  mkdirSync(folder);
  vi.stubEnv('TMPDIR', folder);
  const listeners: ((signal: 'SIGINT') => void)[] = [];
  const isEvaluating = (): boolean =>
    readdirSync(folder).some((each) => readdirSync(`${folder}/${each}`).length > 0);
  const second = fileWith('second.yaml', readFileSync(outage));
  const code = await watership(['alerts', plain, outage, second, '--quiet'], {
    ...terminalTo({ out: () => undefined, err: () => undefined }),
    onInterrupt: (listener) => {
      listeners.push(listener);
      return () => undefined;
    },
    breathe: () => {
      if (isEvaluating()) for (const listener of listeners) listener('SIGINT');
      return Promise.resolve();
    },
  });
  expect([code, readdirSync(folder)]).toEqual([130, []]);
});

test.skipIf(!hasPromtool)('an outage that is too short to test a rule is reported as that', async () => {
  const short = fileWith(
    'short.yaml',
    `${readFileSync(outage, 'utf8').replace('550s', '370s')}assumed: [the shop]\n`,
  );
  const { code, out } = await perform(['alerts', plain, short, '--json']);
  const { headline, answer } = JSON.parse(out);
  expect(code).toBe(1);
  expect([headline.kind, answer.caveats[0]]).toEqual(['not_tested', expect.stringContaining('The shop')]);
  expect(headline.sentence).toContain('too short to test a rule');
});
