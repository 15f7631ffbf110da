// What a quorum queue would be on this cluster: its size, and the arguments that it refuses.
import { expect, test } from 'vitest';
import { init } from '../../../sim/tools/init/init.ts';
import { loadText, simulate } from '../../simulation.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { repository } from '../readers/project/repository.ts';

const NODES = [1, 2, 3]
  .map((nth) => `cluster_formation.classic_config.nodes.${nth} = rabbit@mq${nth}\n`)
  .join('');

function writeCluster(release: string, table: object, files: object = {}): string {
  const queues = [{ name: 'sacks', vhost: '/', durable: true, arguments: table }];
  return repository({
    'definitions.json': JSON.stringify({ rabbit_version: release, queues }),
    'rabbitmq.conf': NODES,
    ...files,
  });
}

test.each([
  ['4.1.3', { 'rabbitmq.conf': `${NODES}quorum_queue.initial_cluster_size = 1` }],
  ['3.13.7', { 'advanced.config': '[{rabbit, [{quorum_cluster_size, 1}]}].' }],
])(
  'on %s, an initial size of one is a risk in the audit and in the first scenario',
  async (release, files) => {
    const root = writeCluster(release, { 'x-queue-type': 'quorum' }, files);
    const { findings } = await auditStatically(root);
    expect(findings.map(({ kind }) => kind)).toContain('single_replica');
    const overrides = [
      ['workloads', '[]'],
      ['queues.0.backlog', '7'],
      ['chaos', '[{ at: 1s, wipe_disk: mq1 }]'],
    ] as const;
    const [scenario] = loadText('a.yaml', (await init(root)).scenario, { overrides });
    expect(simulate(scenario!).result.scorecard.lost).toBe(7);
  },
);

test('the fix of a priority queue names what a quorum queue refuses', async () => {
  const { findings } = await auditStatically(
    writeCluster('3.13.7', { 'x-max-priority': 5, 'x-max-length': 9 }),
  );
  const { fix } = findings.find(({ kind }) => kind === 'unreplicated_queue')!;
  expect(fix!.summary).toMatch(/x-max-priority.*"sacks"/);
  expect(fix!.lines.map(({ text }) => text)).toEqual(['x-queue-type: quorum', '# remove x-max-priority']);
});
