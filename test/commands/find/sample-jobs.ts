/** What job-problems.test.ts shares with affected-jobs.test.ts. */
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

export function run(queueArguments: string, consumer: string, more = '') {
  const [scenario] = parse(`
name: shop
nodes: [rabbit1]
queues: [{ name: orders, arguments: { ${queueArguments} } }, { name: parked }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 20/s, stop: 3s, confirms: true } }
  - { name: packer, consume: { queue: orders, ${consumer} } }
${more}`);
  return { scenario: scenario!, ...simulate(scenario!) };
}
