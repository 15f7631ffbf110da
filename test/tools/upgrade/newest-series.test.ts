// What an upgrade to 4.4 warns of depends on the patch release that the cluster runs, and on its settings.
import { expect, test } from 'vitest';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import { planUpgrade } from '../../../sim/tools/upgrade/plan.ts';
import { loadText } from '../../simulation.ts';

function listKinds(release: string, lines: string): readonly string[] {
  const [scenario] = loadText('t.yaml', `name: t\nrabbitmq: "${release}"\nnodes: [mq]\n${lines}\n`);
  return planUpgrade(describeScenario('t', scenario!), '4.3', '4.4')!.obstacles.map(({ kind }) => kind);
}

test.each([
  [257, '', true],
  [256, '', false],
  [257, 'channel_max: 300', false],
])('a consumer with %i channels and the config { %s } is an obstacle: %s', (channels, config, isObstacle) => {
  const kinds = listKinds(
    '4.3',
    `config: { ${config} }
queues: [{ name: jobs }]
workloads: [{ name: worker, consume: { queue: jobs, channels: ${channels} } }]`,
  );
  expect(kinds.includes('many_channels')).toBe(isObstacle);
});

test.each([
  ['4.3.6', true],
  ['4.3.7', false],
])('from %s, the delivery limit of a shovelled queue is new: %s', (release, isNew) => {
  const kinds = listKinds(
    release,
    `queues: [{ name: out, type: quorum }, { name: in }]
parameters:
  - { component: shovel, name: move, value: { src-uri: "amqp://", src-queue: out, dest-uri: "amqp://", dest-queue: in } }`,
  );
  expect(kinds.includes('shovel_refusals')).toBe(isNew);
});
