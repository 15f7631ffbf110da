// Each command names the usual faults that it leaves out.
import { expect, test } from 'vitest';
import { describeOmittedFaults } from '../../sim/output/caveats/omitted-faults.ts';
import { selectSearchFaults } from '../../sim/faults/selections/search.ts';
import { selectSurvivalFaults } from '../../sim/faults/selections/survives.ts';
import { loadText } from '../simulation.ts';
import { examined, scenarioSource } from '../tools/audit/examined.ts';

const writeCluster = (nodes: string): string => `
rabbitmq: "3.13"
cluster_partition_handling: pause_minority
nodes: ${nodes}
queues: [{ name: mail, type: quorum }]
workloads:
  - { name: site, publish: { routing_key: mail, via: ${nodes}, rate: 1/s, stop: 9s, confirms: true, republish_unconfirmed: true } }
  - { name: mailer, consume: { queue: mail, via: ${nodes}, prefetch: 5 } }
`;
const load = (nodes: string) => loadText('mail.yaml', `name: mail${writeCluster(nodes)}`)[0]!;

test('a selection omits only what the setup can meet', () => {
  const [three, one] = [load('[a, b, c]'), load('[a]')];
  const ofSurvives = [three, one].flatMap((each) =>
    describeOmittedFaults(
      each,
      selectSurvivalFaults(each, ['any_node']).map(({ fault }) => fault),
    ),
  );
  expect(ofSurvives).toEqual([
    'Not checked: a lost disk, a partial partition and a restart of the whole cluster.',
    'Not checked: a lost disk.',
  ]);
  expect(describeOmittedFaults(three, selectSearchFaults(three))).toEqual(['Not checked: a consumer crash.']);
});

test('audit freezes nodes, and notes the split-brain that Mnesia cannot avoid', async () => {
  const { clusters, findings, skipped } = await examined(scenarioSource(writeCluster('[a, b, c]')));
  expect(clusters[0]!.tried).toContainEqual(
    expect.objectContaining({ failure: 'a node freezes', harmful: true }),
  );
  expect(findings.filter(({ kind }) => kind === 'cluster_split')).toMatchObject([{ severity: 'info' }]);
  expect(skipped.find(({ kind }) => kind === 'omitted_faults')!.message).toContain('a partial partition');
});
