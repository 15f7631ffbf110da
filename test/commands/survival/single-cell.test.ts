/** Promise: the run of one cell cites the line of `survives`, from which its expectations come. */
import { expect, test } from 'vitest';
import { planCell } from '../../../sim/commands/survival/single-cell.ts';
import { loadText, simulate } from '../../simulation.ts';

test('a failed cell cites the line of survives', () => {
  const [written] = loadText(
    'cell.yaml',
    `name: cell
nodes: [a]
queues: [{ name: mails, durable: false }]
workloads: [{ name: signup, publish: { routing_key: mails, rate: 1/s, stop: 5s, confirms: true } }]
expect:
  survives: any_node
`,
  );
  const { scenario, rejudge } = planCell(written!, 'kill:a');
  const { result, judgement } = rejudge!(simulate(scenario));
  expect(result.failures).not.toEqual([]);
  expect(new Set([...result.failures, ...judgement.checked].map(({ line }) => line))).toEqual(new Set([6]));
});
