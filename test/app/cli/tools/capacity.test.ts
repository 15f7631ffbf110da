// Promise: `watership capacity` answers in every output form, and refuses bad quantities before it runs anything.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, inFolder, perform } from '../captured.ts';

const definitions = fileWith(
  'definitions.json',
  JSON.stringify({ rabbit_version: '4.1.4', queues: [{ name: 'orders', vhost: '/', durable: true }] }),
);
const files = ['capacity', '--definitions', definitions, '--nodes', 'mq1'];
const loadFlags = ['--rate', '10/s', '--body', '20kB', '--memory', '2GiB', '--disk', '500MB'];

test("a cluster's files give only an estimate, which names the flags that it lacks", async () => {
  const { code, out } = await perform([...files, '--consumers-away', '10m']);
  expect(code).toBe(1);
  expect(out).toMatch(
    /^ESTIMATE +A downtime of 10 min .*^Why\n.*^Caveats\n +The publish rate, message size, /ms,
  );
  expect(out.replaceAll(/\s+/g, ' ')).toContain('--rate, --body, --memory and --disk');
});

test('a queue that the files do not define is called assumed', async () => {
  const manifest =
    'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: mq }\nspec: { replicas: 1 }\n';
  const { out } = await perform(['capacity', fileWith('mq.yaml', manifest), '--consumers-away', '1m']);
  expect(out).toContain('Queue "assumed-queue" grows');
});

test('with the figures, the exit code says whether the outage is survived', async () => {
  const short = await perform([...files, ...loadFlags, '--consumers-away', '10m', '--answer', 'json']);
  expect([short.code, JSON.parse(short.out)]).toMatchObject([
    0,
    { headline: { kind: 'survives' }, command: expect.stringContaining('--disk 500MB') },
  ]);
  const report = inFolder('capacity.html');
  const long = await perform([
    ...files,
    ...loadFlags,
    '--consumers-away',
    '1h',
    '--details',
    '--report',
    report,
  ]);
  expect(long.code).toBe(1);
  expect(long.out).toMatch(/^BLOCKED Publishers are blocked after about 37 min \(3\d min to 4\d min\)\./);
  expect(long.out).toContain('"overflow": "reject-publish"');
  expect(readFileSync(report, 'utf8')).toContain('Disk of mq1 over time');
});

test.each([
  ['--consumers-away', '6 hours', 'did you mean 6h?'],
  ['--consumers-away', '90d', 'between 1s and 30d'],
  ['--rate', '500', 'such as 100/s'],
  ['--disk', '0GB', 'between 1MiB'],
  ['--consumers', '0', 'from 1 to 1000'],
])('%s %s is refused', async (flag, value, message) => {
  expect(await perform([...files, flag, value])).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining(message),
  });
});
