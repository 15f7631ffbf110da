// Promise: `check` warns about memory and disk sizes that cannot work, at the line to change, and about no others.
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { check } from '../../../sim/tools/check/check.ts';
import { fileWith, inFolder } from '../../app/cli/captured.ts';

async function warningsFor(text: string): Promise<readonly string[]> {
  const { findings } = await check({ files: [fileWith('sizes.yaml', text)] });
  return findings
    .filter(({ kind }) => kind === 'lint')
    .map(({ location, message }) => `${location?.line}: ${message}`);
}

const scenario = (sizes: string, type = 'quorum'): string =>
  `name: sizes\nrabbitmq: "4.2"\nnodes: [a, b, c]\nqueues: [{ name: orders, type: ${type} }]\n${sizes}\n`;

test.each([
  [
    'memory: 2GiB\nconfig: { vm_memory_high_watermark.absolute: 2GiB }',
    [/^6: the memory watermark \(2 GiB\) is not below/],
  ],
  ['memory: 1GiB', [/^5: the WAL .* does not fit between/, /^5: a restart needs twice the WAL/]],
  ['memory: 1150MB', [/^5: a restart needs twice the WAL/]],
  ['disk: 500MB', [/^5: the WAL .* does not fit on the disk/]],
  ['disk: 900MB', [/^5: the WAL .* twice its size/]],
  ['disk: 1GB\nconfig: { disk_free_limit.absolute: 2GB }', [/ a has a disk alarm/, / b has/, / c has/]],
  ['memory: 2GiB\ndisk: 5GB', []],
  ['memory: 1GiB\ndisk: 500MB\nconfig: { raft.wal_max_size_bytes: 67108864 }', []],
])('%s', async (sizes, patterns) => {
  expect(await warningsFor(scenario(sizes))).toEqual(
    patterns.map((pattern) => expect.stringMatching(pattern)),
  );
});

test('without quorum queues, the WAL stays empty', async () => {
  expect(await warningsFor(scenario('memory: 1GiB\ndisk: 500MB', 'classic'))).toEqual([]);
});

test.each([
  ['', [/^2: the node is unaware of its memory limit \(4 GiB\)/]],
  ['config: { total_memory_available_override_value: 3GiB }', []],
  ['memory: 64GiB', [/the memory watermark \(41 GB\) is not below/]],
])('a pod with a memory limit and "%s"', async (more, patterns) => {
  const nodes = '{ kind: StatefulSet, replicas: 1, resources: { limits: { memory: 4Gi } } }';
  expect(await warningsFor(`rabbitmq: "4.2"\nnodes: ${nodes}\nname: pod\n${more}\n`)).toEqual(
    patterns.map((pattern) => expect.stringMatching(pattern)),
  );
});

const manifest = (setting: string, storage: string): string => `apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: harbour }
spec:
  replicas: 3
  image: rabbitmq:4.2.1
  resources: { limits: { memory: 3Gi } }
  persistence: { storage: ${storage} }
  rabbitmq:
    additionalConfig: |
      ${setting}
`;

test.each([
  ['vm_memory_high_watermark.absolute = 3Gi', '10Gi', [/^11: the memory watermark \(3 GiB\)/]],
  ['vm_memory_high_watermark.absolute = 2Gi', '1Gi', [/^8: disk_free_limit \(2 GB\) is not below/]],
  ['vm_memory_high_watermark.absolute = 2Gi', '10Gi', []],
])('a manifest with %s and a volume of %s', async (setting, storage, patterns) => {
  expect(await warningsFor(manifest(setting, storage))).toEqual(
    patterns.map((pattern) => expect.stringMatching(pattern)),
  );
});

test('a folder has each problem once, with a kind of its own', async () => {
  const folder = inFolder('harbour');
  mkdirSync(folder);
  writeFileSync(`${folder}/cluster.yaml`, manifest('vm_memory_high_watermark.absolute = 3Gi', '10Gi'));
  const { findings } = await check({ files: [folder] });
  expect(findings.filter(({ message }) => message.includes('watermark'))).toMatchObject([
    { kind: 'watermark_above_limit', location: { line: 11 } },
  ]);
});
