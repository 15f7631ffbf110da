// `watership audit` as a CI gate: its exit codes, its files, and the errors of its options.
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { audit } from '../../../../sim/tools/audit/audit.ts';
import type { AuditData } from '../../../../sim/tools/audit/audit-data.ts';
import { getDefaultHost } from '../../../../sim/runner/host.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const deploy = inFolder('deploy');
cpSync(path.resolve(import.meta.dirname, '../../../../docs/examples/deploy'), deploy, { recursive: true });

/** Two runs prove the example's one risk, and the general failure tests are left out. */
const quick = ['audit', deploy, '--budget', '2'];

const facts = fileWith('facts.yaml', 'addresses: all\nreconnect: true\n');

function folderWith(name: string, files: Readonly<Record<string, string>>): string {
  const folder = inFolder(name);
  mkdirSync(folder);
  for (const [file, text] of Object.entries(files)) writeFileSync(path.join(folder, file), text);
  return folder;
}

test('a proven risk exits with 1, is written in every format, and its scenario reproduces it', async () => {
  const [report, junit, sarif, out] = ['a.html', 'a.xml', 'a.sarif', 'proofs'].map(inFolder) as [
    string,
    string,
    string,
    string,
  ];
  const ended = await perform([
    ...quick,
    '--json',
    '--report',
    report,
    '--junit',
    junit,
    '--sarif',
    sarif,
    '--out',
    out,
  ]);
  expect(ended.code).toBe(1);
  const { findings, skipped, assumed, cut_short: cutShort } = JSON.parse(ended.out) as AuditData;
  const [first] = findings;
  expect(first).toMatchObject({
    severity: 'critical',
    proven: true,
    fails: true,
    queues: ['orders'],
    location: { file: path.join(deploy, 'definitions.json'), line: 4 },
  });
  expect(cutShort).toBe(true);
  expect(skipped.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['clients', 'failures']));
  expect(assumed.map(({ kind }) => kind)).toContain('proofs');
  for (const file of [report, junit, sarif])
    expect(readFileSync(file, 'utf8')).toContain('is not replicated');
  const rerun = await perform([
    'run',
    path.join(out, `1-${first!.kind.replaceAll('_', '-')}.yaml`),
    '--json',
    '--no-remedies',
  ]);
  expect(JSON.parse(rerun.out)).toMatchObject({ messages: { confirmed_lost: first!.proof!.cost.amount } });
});

test('a baseline lets known risks pass, and a new queue fails again', async () => {
  const changing = inFolder('changing');
  cpSync(deploy, changing, { recursive: true });
  const words = ['audit', changing, '--facts', facts, '--baseline', inFolder('baseline.json')];
  expect((await perform([...words, '--update'])).code).toBe(0);
  const known = await perform(words);
  expect(known.code).toBe(0);
  expect(known.out).toMatch(/in\s+the\s+baseline/);
  const definitions = path.join(changing, 'definitions.json');
  const added = '"queues": [{ "name": "refunds", "vhost": "/", "durable": true },';
  writeFileSync(definitions, readFileSync(definitions, 'utf8').replace('"queues": [', added));
  expect((await perform(words)).code).toBe(1);
});

test('an accepted risk passes, but not an audit that was cut short', async () => {
  const accept = fileWith(
    'accepted.yaml',
    'accepted: [{ kind: unreplicated_queue, queues: orders, reason: Staging. }]',
  );
  const request = { sources: deploy, accept, facts };
  const whole = await audit(request, { jobs: 1 });
  expect(whole.passed).toBe(true);
  expect(whole.findings.at(-1)).toMatchObject({ state: 'accepted', accepted_because: 'Staging.' });
  expect((await audit({ ...request, budget: { experiments: 2 } }, { jobs: 1 })).passed).toBe(false);
});

test('a budget that runs out while reading checks nothing, and says so', async () => {
  const readingsMs = [0, 0];
  const host = { ...getDefaultHost(), nowMs: () => readingsMs.shift() ?? 3_600_000 };
  const { data } = await audit({ sources: deploy, budget: { ms: 600_000 } }, { jobs: 1, host });
  expect(data).toMatchObject({
    clusters: [],
    cut_short: true,
    passed: false,
    answer: { kind: 'not_checked' },
    skipped: [{ kind: 'reading', essential: true }],
  });
});

test('a budget that is spent after the rules leaves the static findings, and names the rest', async () => {
  // Its findings need no simulation, so they are reported while the rules are applied.
  const outdated = folderWith('outdated', { 'compose.yaml': 'services: { mq: { image: "rabbitmq:3.12" } }' });
  let nowMs = 0;
  const { data } = await audit(
    { sources: [deploy, outdated], budget: { ms: 600_000 }, onFinding: () => (nowMs = 3_600_000) },
    { jobs: 1, host: { ...getDefaultHost(), nowMs: () => nowMs } },
  );
  expect(data).toMatchObject({ runs: 0, cut_short: true, passed: false });
  expect(data.findings).toContainEqual(
    expect.objectContaining({ kind: 'unreplicated_queue', proven: false }),
  );
  expect(data.skipped.map(({ kind }) => kind)).toContain('proofs');
});

test('an aborted audit hands over its findings so far', async () => {
  const controller = new AbortController();
  const partial: AuditData[] = [];
  const aborted = audit(
    {
      sources: deploy,
      onFinding: ({ proven }) => proven && controller.abort(new Error('enough')),
      onAborted: ({ data }) => partial.push(data),
    },
    { jobs: 1, signal: controller.signal },
  );
  await expect(aborted).rejects.toThrow('enough');
  expect(partial).toMatchObject([{ cut_short: true, answer: { kind: 'at_risk' } }]);
});

describe('exit code 2', () => {
  test('for a folder without RabbitMQ, with nothing written', async () => {
    const report = inFolder('none.html');
    const ended = await perform([
      'audit',
      folderWith('blog', { 'index.md': '# Blog\n' }),
      '--report',
      report,
    ]);
    expect(ended).toMatchObject({ code: 2, out: '' });
    expect(ended.err).toContain('no RabbitMQ cluster was found');
    expect(existsSync(report)).toBe(false);
  });

  test('for templates alone, which are named', async () => {
    const folder = folderWith('role', {
      'rabbitmq.conf.j2': 'cluster_partition_handling = {{ strategy }}\n',
    });
    const { code, out } = await perform(['audit', folder]);
    expect(code).toBe(2);
    expect(out).toMatch(/^NOT CHECKED[^]*rabbitmq\.conf\.j2/);
  });

  test.each([
    [['--fail-on', 'critcal'], 'did you mean "critical"?'],
    [['--update'], '--update needs --baseline FILE'],
    [['--baseline', inFolder('missing.json')], 'create it with --update'],
  ])('for %j', async (words, message) => {
    const { code, err } = await perform([...quick, ...words]);
    expect(code).toBe(2);
    expect(err).toContain(message);
  });

  test('instead of replacing a file that is no baseline, or one that was audited', async () => {
    const notes = fileWith('notes.json', '{"mine":true}');
    expect((await perform([...quick, '--baseline', notes, '--update'])).code).toBe(2);
    expect(readFileSync(notes, 'utf8')).toBe('{"mine":true}');
    const conf = path.join(deploy, 'rabbitmq.conf');
    expect((await perform([...quick, '--sarif', conf])).code).toBe(2);
    expect(readFileSync(conf, 'utf8')).toContain('peer_discovery_backend');
  });
});
