// Adds decoys to scenarios: steps without any effect, such as refused commands, cuts that no node notices, a queue
// without traffic, and an idle client. Decoys come before the load, so the scenario is delayed to make room for them.
import { fixEnd, Schedule } from '../../sim/engine/run/schedule.ts';
import type { ChaosRow, Scenario } from '../../sim/scenario/model.ts';
import { loadText } from '../simulation.ts';

const LEAD_US = 10_000_000;
/** The first line number of decoys, larger than the line numbers of any scenario. */
const FIRST_LINE = 10_000;

/** The same scenario, delayed by `LEAD_US`. */
export function putOff(scenario: Scenario): Scenario {
  const workloads = scenario.workloads.map((workload) => ({
    ...workload,
    startUs: workload.startUs + LEAD_US,
    stopUs: workload.stopUs === null ? null : workload.stopUs + LEAD_US,
  }));
  const late = { ...scenario, workloads, chaos: scenario.chaos.map(later) };
  return endingAt(late, new Schedule(scenario).endUs + LEAD_US);
}

/** The same scenario with other steps and the same length. */
export function replaceSteps(scenario: Scenario, chaos: readonly ChaosRow[]): Scenario {
  return endingAt({ ...scenario, chaos }, new Schedule(scenario).endUs);
}

function endingAt(scenario: Scenario, endUs: number): Scenario {
  return fixEnd(scenario, endUs);
}

function later(row: ChaosRow): ChaosRow {
  const { when, action } = row;
  if (when.kind !== 'at') return row;
  return {
    ...row,
    when: { kind: 'at', atUs: when.atUs + LEAD_US },
    action: action.verb === 'nemesis' ? { ...action, untilUs: action.untilUs + LEAD_US } : action,
  };
}

/** A delayed scenario with decoys. The idle client is killed a second before the first step. */
export function addDecoys(scenario: Scenario): Scenario {
  const nodes = scenario.nodes.map(({ name }) => name);
  const first = nodes[0]!;
  const times = scenario.chaos.flatMap(({ when }) => (when.kind === 'at' ? when.atUs : []));
  const killedMs = Math.floor((times.length === 0 ? LEAD_US : Math.min(...times)) / 1_000) - 1_000;
  const rows = [
    ...nodes.flatMap((node, at) => refusedOn(node, nodes[(at + 1) % nodes.length]!)),
    `{ at: 2s, amqp: { queue.declare: { queue: decoy.quiet } }, via: ${first} }`,
    ...nodes.slice(1).map((node) => `{ at: 3s, cut: [${first}, ${node}], for: 300ms }`),
    `{ at: 4s, cut_clients: [${nodes.join(', ')}], for: 300ms }`,
    `{ at: 5s, amqp: { queue.delete: { queue: decoy.quiet } }, via: ${first} }`,
    `{ at: ${killedMs}ms, kill_client: decoy }`,
  ];
  const [decoys] = loadText(
    'decoys.yaml',
    `
name: decoys
nodes: [${nodes.join(', ')}]
workloads:
  - { name: decoy, consume: { queue: decoy.idle, via: ${first}, declare: { auto_delete: true }, reconnect: never } }
chaos:
${rows.map((row) => `  - ${row}`).join('\n')}
`,
  );
  const { chaos, workloads } = scenario;
  const added = decoys!.chaos.map((row) => ({
    ...row,
    index: row.index + chaos.length,
    line: row.line + FIRST_LINE,
  }));
  return replaceSteps({ ...scenario, workloads: [...workloads, ...decoys!.workloads] }, [...chaos, ...added]);
}

/** Commands that the node refuses, because of their arguments or because of the node's state. */
function refusedOn(node: string, other: string): readonly string[] {
  const commands = [
    'reset now',
    'force_boot now',
    'reset',
    'force_boot',
    'forget_cluster_node rabbit@nobody',
    `forget_cluster_node rabbit@${other}`,
  ];
  return commands.map((command) => `{ at: 1ms, rabbitmqctl: ${command}, on: ${node} }`);
}
