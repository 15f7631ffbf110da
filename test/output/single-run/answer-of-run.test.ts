// Promise: the answer of a run says what happened and why, in sentences that are true in this run.
import { expect, test } from 'vitest';
import type { RunAnswer } from '../../../sim/analysis/result/answer.ts';
import { parseOverride } from '../../../sim/scenario/settings/overrides.ts';
import { loadFile, simulate } from '../../simulation.ts';
import { simulateResult } from '../../language/one-run.ts';

function simulateAnswer(file: string, cell = 0, set: readonly string[] = []): RunAnswer {
  const scenario = loadFile(`scenarios/${file}.yaml`, { overrides: set.map(parseOverride) })[cell]!;
  return simulate(scenario, { seed: scenario.seed }).result.answer;
}

const hazard = 'hazards/HAZ-';

test('rejected messages are reported as discarded, unless a dead-letter exchange takes them', () => {
  const file = `${hazard}68-refused-without-a-dead-letter-exchange`;
  expect(simulateAnswer(file)).toMatchObject({
    label: 'Dropped',
    lead: { groups: [{ state: 'gone', reason: 'rejected' }], count: 50, of: 50 },
  });
  expect(simulateAnswer(file, 1)).toMatchObject({
    label: 'Parked',
    lead: { groups: [{ state: 'parked', reason: 'set_aside' }], count: 50 },
  });
});

test.each([
  {
    what: 'the answer names the fault behind a loss, and the reaction of the broker',
    answer: simulateAnswer('partitions/autoheal-staggered-heal'),
  },
  {
    what: 'messages that return to their publisher do not count as arrived',
    answer: simulateAnswer(`${hazard}01-acked-but-routed-nowhere`, 1),
  },
  {
    what: 'messages without a consumer count as waiting',
    answer: simulateAnswer(`${hazard}02-transient-content-ends-with-its-node`, 1),
  },
  {
    what: 'a consumer does not count as waiting if other consumers take all messages',
    answer: simulateAnswer(`${hazard}56-vanished-client-keeps-its-locks`, 1),
  },
  {
    what: 'the answer does not repeat a cause that already names its fault',
    // The last consumer keeps running. If it stopped, the answer would be about the messages that it leaves.
    answer: simulateAnswer('partitions/pause-minority-leader-in-majority', 0, [
      'workloads.reader-right.consume.stop=!unset',
      'expect=!unset',
    ]),
  },
  {
    what: 'a loss in one queue has its own cause, even if another queue had the messages',
    answer: simulateAnswer(`${hazard}69-one-of-several-queues-refuses`, 1),
  },
  {
    what: 'the answer names the operator policy that overrules the limit of a policy',
    answer: simulateAnswer('broker/operator-policy'),
  },
])('$what', ({ answer }) => {
  expect(`${answer.sentence}\n${answer.why}`).toMatchSnapshot();
});

test('messages that expire in one of two queues are dropped, unless they are dead-lettered', () => {
  const findLead = (archive: string): RunAnswer['lead'] =>
    simulateResult(`nodes: [rabbit1]
exchanges: [{ name: all, type: fanout }]
queues: [{ name: orders }, { name: audit, arguments: { x-message-ttl: 100${archive} } }, { name: old }]
bindings: [{ source: all, destination: orders }, { source: all, destination: audit }]
workloads:
  - { name: shop, publish: { exchange: all, routing_key: k, messages: 20, rate: 10/s, confirms: true } }
  - { name: worker, consume: { queue: orders } }
settle: 5s
`).answer.lead;
  expect(findLead('')).toMatchObject({ column: 'dropped', groups: [{ reason: 'expired' }], count: 20 });
  expect(findLead(', x-dead-letter-exchange: "", x-dead-letter-routing-key: old')).toMatchObject({
    column: 'parked',
    count: 20,
  });
});

test.each([
  {
    what: 'the answer mentions the death of the only node once',
    nodes: '[rabbit1]',
    step: 'kill: rabbit1',
    why: 'rabbit1 was killed. rabbit1 was never restarted.',
  },
  {
    what: 'the answer mentions the death of all nodes once',
    nodes: '[rabbit1, rabbit2]',
    step: 'kill: [rabbit1, rabbit2]',
    why: 'rabbit1 and rabbit2 were killed. rabbit1 and rabbit2 were never restarted.',
  },
  {
    what: 'the answer mentions a shutdown by an operator once',
    nodes: '[rabbit1]',
    step: 'rabbitmqctl: stop_app',
    why: 'rabbit1 was stopped with stop_app. rabbit1 was never restarted.',
  },
])('$what', ({ nodes, step, why }) => {
  expect(simulateResult(`nodes: ${nodes}\nchaos: [{ at: 1s, ${step} }]\nsettle: 20s`).answer.why).toBe(why);
});
