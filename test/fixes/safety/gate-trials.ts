/** What safety-gate.test.ts shares with critical-findings.search.push.test.ts. */
import { parse } from '../../../sim/inputs/load.ts';
import type { Change } from '../../../sim/fixes/edits/change.ts';
import { createEdit } from '../../../sim/fixes/edits/edit.ts';
import { SafetyGate } from '../../../sim/fixes/safety/safety-gate.ts';
import { type Steps, Trials } from '../../../sim/fixes/trials/trials.ts';
import { loadText, simulate } from '../../simulation.ts';
import { describeObjection } from '../../../sim/output/advice/objections.ts';
import { makeAction } from '../../../sim/fixes/edits/edit-kinds.ts';

export const text = `name: mirrored
rabbitmq: "3.13"
nodes: [n1, n2, n3]
net_ticktime: 4s
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: "^q$", definition: { ha-mode: all, ha-sync-mode: automatic, max-length: 900 } }]
queues: [{ name: q, declare_on: n1 }]
workloads:
  - { name: desk, publish: { routing_key: q, via: [n2, n3], rate: 2/s, stop: 4s, confirms: true } }
  - { name: depot, consume: { queue: q, via: [n2, n3] } }
`;

export const [scenario] = parse(text);

const trials = new Trials(scenario!, simulate(scenario!), ({ overrides }) =>
  loadText('s.yaml', text, { overrides }),
);

function finish<Result>(steps: Steps<Result>): Result {
  let step = steps.next();
  while (step.done !== true) step = steps.next(step.value.scenarios.map((each) => simulate(each)));
  return step.value;
}

export function findObjection(
  changes: readonly Change[],
  listFindings?: ConstructorParameters<typeof SafetyGate>[1],
): string | null {
  const edits = [createEdit({ action: makeAction('given'), changes })];
  const objection = finish(new SafetyGate(trials, listFindings).findObjection(edits));
  return objection && describeObjection(objection);
}
