/** How a repository is searched: ignored files, links, limits, templates and broken files. */
import path from 'node:path';
import { expect, test } from 'vitest';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { projectLimits } from '../../../../sim/tools/readers/project/walk.ts';
import { perform } from '../../../app/cli/captured.ts';
import { compose, repository } from './repository.ts';
import { createLink } from '../../../posix.ts';

const named = (name: string): string => compose({}, [name]);

test('nested .gitignore files decide, the innermost first', () => {
  const root = repository({
    '.gitignore': 'build/\n*.yml\n',
    'build/compose.yaml': named('built'),
    'a/compose.yml': named('ignored'),
    'b/.gitignore': '!compose.yml\n',
    'b/compose.yml': named('kept'),
    'node_modules/c/compose.yaml': named('dependency'),
  });
  expect(readProject([root]).clusters.map(({ name }) => name)).toEqual(['kept']);
});

test('neither links nor references lead out of the folder', () => {
  const outside = repository({ 'compose.yaml': named('outside'), 'rabbitmq.conf': 'heartbeat = 7\n' });
  const mounts = [`../${path.basename(outside)}`, './link', outside].map(
    (from, at) => `${from}/rabbitmq.conf:/etc/rabbitmq/conf.d/${at}.conf`,
  );
  const root = repository({ 'compose.yaml': compose({ volumes: mounts }) });
  createLink(outside, path.join(root, 'link'));
  const { clusters } = readProject([root]);
  expect(clusters.map(({ name, gaps }) => [name, gaps.length])).toEqual([['mq', 3]]);
  expect(clusters[0]!.scenario!.text).not.toContain('heartbeat');
});

test.each([
  [{ entries: 3 }, 'stopped at its limit of 3 entries'],
  [{ depth: 1 }, 'more than 1 level deep'],
  [{ fileBytes: 200 }, 'larger than 200 bytes'],
  [{ totalBytes: 200 }, 'left 1 file unread'],
  [{ clusters: 1 }, 'first 1 cluster of 2'],
])('the limit %j is reported', (limit, sentence) => {
  const root = repository({
    'compose.yaml': named('top'),
    'a/b/compose.yaml': `${named('deep')}#${'-'.repeat(200)}`,
  });
  const { clusters, limitsHit } = readProject([root], { ...projectLimits, ...limit });
  expect([clusters.map(({ name }) => name), limitsHit]).toEqual([
    ['top'],
    [expect.stringContaining(sentence)],
  ]);
});

test('templates and broken files are listed, and the rest is read', () => {
  const root = repository({
    'compose.yaml': compose(),
    'broken/compose.yaml': 'services:\n  rabbitmq: [\n',
    'infra/mq.tf': '\nresource "rabbitmq_queue" "q" {}\n',
    'infra/more.tf': 'resource "rabbitmq_vhost" "v" {}\n',
    'roles/rabbitmq.conf.j2': 'heartbeat = {{ seconds }}\n',
    'rules.yml': 'groups:\n- name: a\n  rules:\n  - alert: Down\n    expr: rabbitmq_build_info == 0\n',
    'crash.yaml': 'name: crash\nrabbitmq: "4.2"\nnodes: [a]\n',
  });
  const { clusters, unread, alertRules, scenarios } = readProject([root]);
  expect(
    unread.map(({ kind, location, command }) => [
      kind,
      path.relative(root, location.file),
      command?.split(' ')[0],
    ]),
  ).toEqual([
    ['template', 'infra/more.tf', undefined],
    ['template', 'roles/rabbitmq.conf.j2', 'ansible'],
    ['invalid', 'broken/compose.yaml', undefined],
  ]);
  expect([clusters.length, alertRules, scenarios]).toEqual([
    1,
    [path.join(root, 'rules.yml')],
    [path.join(root, 'crash.yaml')],
  ]);
});

test('`check` refuses a folder without RabbitMQ, and a broken file that is named', async () => {
  const root = repository({
    'compose.yaml': 'services:\n  db: { image: postgres }\n',
    'old/compose.yaml': 'services:\n  a: [\n',
  });
  expect(await perform(['check', root])).toMatchObject({
    code: 2,
    err: expect.stringContaining('no RabbitMQ configuration was found') as string,
  });
  expect(await perform(['check', path.join(root, 'old/compose.yaml')])).toMatchObject({
    code: 2,
    err: expect.stringMatching(/compose\.yaml:\d+:\d+: /) as string,
  });
});
