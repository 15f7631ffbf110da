// The advice names the default client's connection timeout where its figures depend on it, and nowhere else.
import { expect, test } from 'vitest';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { listAssumedLines } from '../../../sim/output/advice/assumed-settings.ts';
import { simulate } from '../../simulation.ts';

function load(fault: string, keys: string) {
  return parse(`name: timeouts
nodes: [a, b, c]
queues: [{ name: jobs, type: quorum, declare_on: c }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 1/s, stop: 30s, confirms: true, ${keys} } }
  - { name: worker, consume: { queue: jobs, via: c } }
chaos: [{ at: 1s, ${fault}: a }]
`)[0]!;
}

test.each([
  ['freeze', '', ['shop']],
  ['power_off', '', ['shop']],
  ['kill', '', undefined],
  ['freeze', 'connection_timeout: 4s', undefined],
  ['freeze', 'client: pika', undefined],
])('after a %s, a client with "%s" leaves these assumed timeouts: %j', (fault, keys, workloads) => {
  const { result } = simulate(load(fault, `via: [a, b], start: 3s, ${keys}`));
  expect(result.assumed_timeouts).toEqual(workloads);
});

test.each([
  ['freeze', 1],
  ['kill', 0],
])('the advice to use every address after a %s has %i lines for the timeout', (fault, count) => {
  const scenario = load(fault, 'via: a, start: 3s');
  const { set, lines } = findFix(scenario, simulate(scenario)).result.answer.do_this!;
  const { result } = simulate(load('freeze', 'via: [a, b], start: 3s'));
  const [timeout] = listAssumedLines([result]);
  expect(set).toContainEqual(expect.stringContaining('publish.via='));
  expect(lines.filter(({ text }) => text === timeout!.text)).toHaveLength(count);
});
