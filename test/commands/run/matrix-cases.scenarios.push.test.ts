// Promise: a matrix that varies the fault too answers for all its cases, and names each in words.
import { expect, test } from 'vitest';
import { fileWith, perform } from '../../app/cli/captured.ts';

const DEPOT = `name: depot
rabbitmq: "3.13"
nodes: [ash, elm, oak]
net_ticktime: 8s
queues: [{ name: crates, declare_on: ash }]
policies: [{ name: ha, pattern: crates, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: packer, publish: { routing_key: crates, via: [ash, elm], rate: 2/s, stop: 40s, confirms: true } }
  - { name: driver, consume: { queue: crates, via: [elm, oak], prefetch: 4 } }
chaos: [{ at: 5s, partition: [ash], for: 25s }]
`;
const BRIEF = '{ at: 5s, partition: [ash], for: 1s }';
const LONG = '{ at: 5s, partition: [ash], for: 25s }';

async function print(matrix: string): Promise<string> {
  const file = fileWith('depot.yaml', `${DEPOT}matrix: { ${matrix} }\n`);
  return (await perform(['run', file, '--no-remedies', '--seeds', '1'])).out;
}

test('the first case with a winner is drawn, and a table has a row for each case', async () => {
  const out = await print(
    `chaos.0: [${BRIEF}, ${LONG}], cluster_partition_handling: [ignore, pause_minority, autoheal]`,
  );
  expect(out).not.toMatch(/[{}]|as written/);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /^LEAST BAD Use pause_minority, which is beaten in no case. pause_minority wins 1 of 2 cases; 1 has no winner. With partition ash for 25s: pause_minority \(/,
  );
  expect(out.match(/^\w+(?=:.*\(seed 1\))|^\w+(?=:$)/gm)).toEqual(['ignore', 'pause_minority', 'autoheal']);
  expect(out).toMatch(/^ +partition ash for 1s [^✓\n]+$/m);
  expect(out).toMatch(/^ +partition ash for 25s +partitioned +✓ \d+ unconfirmed +\d+ (lost|at risk)$/m);
});

test('cases with different winners recommend nothing', async () => {
  // The last node pauses needlessly if its peers are dead.
  const out = await print(
    `chaos.0: [${LONG}, { at: 5s, kill: [elm, oak], for: 30s }], cluster_partition_handling: [ignore, pause_minority]`,
  );
  expect(out).toMatch(/^NO CLEAR WINNER +No configuration is the best in every case/m);
  expect(out).not.toMatch(/\bUse /);
});
