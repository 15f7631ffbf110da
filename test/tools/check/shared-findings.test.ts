// Promise: `check` on a folder shows each mistake once, in the order of `audit`.
import { expect, test } from 'vitest';
import { check } from '../../../sim/tools/check/check.ts';
import { perform } from '../../app/cli/captured.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { compose, repository } from '../readers/project/repository.ts';

const writeProject = (): string =>
  repository({
    'east/compose.yaml': compose({ image: 'rabbitmq:3.13' }),
    'west/compose.yaml': compose({ image: 'rabbitmq:3.13', volumes: [] }),
    'loom.py':
      "import pika\nchannel.queue_declare('wool', durable=True)\nchannel.basic_consume('wool', weave, auto_ack=True)",
  });

test('the deployments share the mistakes that audit merges, in its order', async () => {
  const root = writeProject();
  const { project } = await check({ files: [root] });
  const { findings } = await auditStatically(root);
  const summarise = (all: readonly { kind: string; clusters: readonly string[] }[]) =>
    all
      .filter(({ kind }) => !kind.startsWith('upgrade_'))
      .map(({ kind, clusters }) => `${kind} ${clusters.length}`);
  expect(summarise(project.mistakes)).toEqual(summarise(findings));
  expect(summarise(project.mistakes)).toEqual(
    expect.arrayContaining(['no_data_volume 1', 'auto_ack 2', 'end_of_life 2']),
  );
});

test('the text has a shared mistake once with all its lines, and the JSON has it for each line', async () => {
  const root = writeProject();
  const { out } = await perform(['check', root]);
  expect(out.match(/is out of community support/g)).toHaveLength(1);
  expect(out).toMatch(
    /community support\s+\S+east.compose\.yaml:\d+\s+\S+west.compose\.yaml:\d+\s+In deployments /,
  );
  const { findings } = await check({ files: [root] });
  expect(findings.filter(({ kind }) => kind === 'end_of_life')).toHaveLength(2);
});
