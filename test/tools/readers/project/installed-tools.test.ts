// Promise: with `render`, the real tools decide what is deployed, and findings still point into the team's files.
import path from 'node:path';
import { expect, test } from 'vitest';
import { auditStatically } from '../application/audited.ts';
import { type Files, repository } from './repository.ts';
import { spawnSync } from '../../../../bench/shared/processes.ts';

const lacks = (tool: string): boolean => spawnSync(tool, ['version']).status !== 0;

async function locateTwoNodes(files: Files, render: boolean): Promise<readonly string[]> {
  const root = repository(files);
  const { findings } = await auditStatically(root, { render });
  return findings
    .filter(({ kind }) => kind === 'two_nodes')
    .map(({ location }) => `${path.relative(root, location!.file)}:${location!.line}`);
}

const cluster = (replicas: string): string =>
  `apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata:\n  name: mill\nspec:\n  image: rabbitmq:4.2\n  replicas: ${replicas}\n`;

test.skipIf(lacks('helm'))('Helm renders a function that Watership does not know (needs helm)', async () => {
  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: mill\nversion: 1.0.0\n',
    'values.yaml': 'stones: 4\n',
    'templates/mq.yaml': cluster('{{ div .Values.stones 2 }}'),
  };
  expect(await locateTwoNodes(files, false)).toEqual([]);
  expect(await locateTwoNodes(files, true)).toEqual(['templates/mq.yaml:7']);
  expect(await locateTwoNodes({ ...files, 'values.yaml': 'stones: 6\n' }, true)).toEqual([]);
});

test.for([false, true])(
  'values are YAML 1.1, and may have new keys (render: %s)',
  async (render, { skip }) => {
    skip(render && lacks('helm'), 'needs helm');
    const files = {
      'Chart.yaml': 'apiVersion: v2\nname: old_mill\nversion: 1.0.0\n',
      'values.yaml': 'large: no\n',
      'templates/mq.yaml': cluster('{{ if and .Values.large (not .Values.drought) }}3{{ else }}2{{ end }}'),
    };
    const large = { ...files, 'values.yaml': 'large: yes\n' };
    expect(await locateTwoNodes(files, render)).toEqual(['templates/mq.yaml:7']);
    expect(await locateTwoNodes(large, render)).toEqual([]);
    expect(await locateTwoNodes({ ...large, 'values-dry,hot.yaml': 'drought: on\n' }, render)).toHaveLength(
      1,
    );
  },
);

test('a chart whose dependency is missing is read as without --render, which is said', async () => {
  const root = repository({
    'Chart.yaml':
      'apiVersion: v2\nname: mill\nversion: 1.0.0\ndependencies: [{ name: sieve, version: 1.0.0 }]\n',
    'templates/mq.yaml': cluster('2'),
  });
  const { findings, skipped } = await auditStatically(root, { render: true });
  expect(findings.map(({ kind }) => kind)).toContain('two_nodes');
  expect(skipped.map(({ kind }) => kind)).toContain('template_file');
});

test.skipIf(lacks('kustomize'))('Kustomize applies replacements (needs kustomize)', async () => {
  const replacement = {
    source: { kind: 'ConfigMap', fieldPath: 'data.stones' },
    targets: [{ select: { kind: 'RabbitmqCluster' }, fieldPaths: ['spec.replicas'] }],
  };
  const files = {
    'kustomization.yaml': { resources: ['mq.yaml', 'sizes.yaml'], replacements: [replacement] },
    'sizes.yaml': { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'sizes' }, data: { stones: '2' } },
    'mq.yaml': cluster('3'),
  };
  expect(await locateTwoNodes(files, false)).toEqual([]);
  expect(await locateTwoNodes(files, true)).toEqual(['kustomization.yaml:1']);
});

test('an overlay with a resource that is not a local file is never handed to Kustomize', async () => {
  const files = {
    'kustomization.yaml': { resources: ['mq.yaml', 'absent/cluster-operator'] },
    'mq.yaml': cluster('2'),
  };
  const { skipped, findings } = await auditStatically(repository(files), { render: true });
  expect(findings.map(({ kind }) => kind)).toContain('two_nodes');
  expect(skipped.map(({ kind }) => kind)).not.toContain('invalid_file');
});
