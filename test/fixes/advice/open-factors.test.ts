// A deciding setting that no tested change removes gets the catalog's instruction.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { factorInstructions } from '../../../sim/catalog/rules/instructions.ts';
import { simulate } from '../../simulation.ts';
import { describeOpenFactor } from '../../../sim/output/advice/untested.ts';
import { findOpenFactor } from '../../../sim/fixes/advice/untested-advice.ts';

function run(queue: string, consumer: string, step: string) {
  const [scenario] = parse(`name: factors
nodes: [mq1]
queues: [{ name: jobs, ${queue} }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 2/s, stop: 10s, confirms: true } }
  - { name: worker, consume: { queue: jobs, prefetch: 10, ${consumer} } }
chaos: [${step}]`);
  return simulate(scenario!).result;
}

const CASES: Readonly<Record<string, Parameters<typeof run>>> = {
  no_backoff: ['', 'requeue: true, processing_time: 100ms', '{ at: 2s, dependency_down: worker, for: 4s }'],
  no_dead_letter_exchange: ['arguments: { x-max-length: 5 }', 'start: 12s', ''],
  shutdown: [
    '',
    'ack: early, concurrency: 10, processing_time: 3s',
    '{ at: 5s, restart_client: worker, grace: 1s }',
  ],
};

test.each(Object.entries(factorInstructions))('%s is named only while it does damage', (kind, text) => {
  const result = run(...CASES[kind]!);
  expect(describeOpenFactor(findOpenFactor(result))).toBe(`${text} (not tested).`);
  expect(findOpenFactor(result, run('', '', ''))).toBeNull();
});
