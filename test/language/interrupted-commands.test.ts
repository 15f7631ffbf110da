// A command line tool whose node goes away.
import { expect, test } from 'vitest';
import { selectEvents, simulateResult } from './one-run.ts';

function listEndings(step: string) {
  const result = simulateResult(`rabbitmq: "4.2"
nodes: [a, b]
chaos: [{ at: 1s, rabbitmqctl: await_online_nodes 3, on: b }, { at: 5s, ${step} }]
settle: 5s
`);
  return selectEvents(result, 'operator').map(({ exit }) => exit);
}

test.each(['kill: b', 'power_off: b'])('CLU-38: a command fails at the moment of "%s"', (step) => {
  // The listing waits for the queue on the frozen node.
  const result = simulateResult(`rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: q, declare_on: c }]
chaos: [{ at: 1s, freeze: c }, { at: 2s, rabbitmqctl: list_queues, on: b }, { at: 5s, ${step} }]
settle: 5s
`);
  expect(selectEvents(result, 'operator')).toMatchObject([{ exit: 69, time: 5 }]);
});

test('CLU-38: a command that stops its own node succeeds, and ends the others', () => {
  expect(listEndings('rabbitmqctl: stop, on: b')).toEqual([0, 69]);
});

test('the end of another node does not end a command', () => {
  expect(listEndings('kill: a')).toEqual([]);
});
