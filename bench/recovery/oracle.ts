/**
 * Plants definitions and idle queues on each node of a broken cluster, and finds those that a plan loses without saying
 * so. It only reads what `rabbitmqctl` answers, and so shares nothing with the inventory that ranks plans.
 */
import type { RecoveryPlan } from '../../sim/analysis/result/recovery.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { applyAdvice } from '../../sim/commands/run/apply-advice.ts';
import type { Scenario } from '../../sim/scenario/model.ts';

/** By the kind of definition. */
const LISTINGS = {
  vhost: 'list_vhosts',
  user: 'list_users',
  permission: 'list_permissions',
  policy: 'list_policies',
  exchange: 'list_exchanges',
  queue: 'list_queues name messages',
  binding: 'list_bindings source_name',
};
const ROUND_SECONDS = 5;

const listRunning = ({ nodes }: RunResult) =>
  Object.keys(nodes).filter((node) => nodes[node]!.state === 'running');
const listEverything = (on: string) => Object.values(LISTINGS).map((rabbitmqctl) => ({ rabbitmqctl, on }));

/** The steps of each round run at once, after the end of the run. */
function append(
  scenario: Scenario,
  { duration }: RunResult,
  rounds: readonly (readonly object[])[],
): Scenario {
  const steps = rounds.flatMap((round, nth) =>
    round.map((step) => ({ at: `${Math.ceil(duration) + nth * ROUND_SECONDS}s`, ...step })),
  );
  return applyAdvice(
    scenario,
    steps.map((step) => `chaos.+=${JSON.stringify(step)}`),
  );
}

/** `killsNode`: one node is then killed, so that only its disk has what was planted there. */
export function plantDefinitions(scenario: Scenario, result: RunResult, killsNode: boolean): Scenario {
  const nodes = listRunning(result);
  const onEach = (toSteps: (name: string) => readonly (string | object)[]) =>
    nodes.flatMap((node) =>
      toSteps(`planted-${node}`).map((step) =>
        typeof step === 'string' ? { rabbitmqctl: step, on: node } : { amqp: step, via: node },
      ),
    );
  return append(scenario, result, [
    onEach((name) => [
      `add_vhost ${name}`,
      `add_user ${name} unused`,
      `set_policy ${name} ^none$ {"max-length":9}`,
      `set_parameter federation-upstream ${name} {"uri":"amqp://${nodes[0]}"}`,
      { 'exchange.declare': { exchange: name, type: 'fanout', durable: true } },
      { 'queue.declare': { queue: name, durable: true } },
    ]),
    onEach((name) => [
      `set_permissions ${name} .* .* .*`,
      { 'queue.bind': { queue: name, exchange: name } },
      { 'basic.publish': { routing_key: name } },
    ]),
    nodes.flatMap(listEverything),
    killsNode ? nodes.slice(0, 1).map((kill) => ({ kill })) : [],
  ]);
}

/** Entries such as `policy planted-mq1`, and `message planted-mq1` for a queue that is not empty. */
function readListings({ steps = [] }: RunResult, fromSeconds: number): ReadonlySet<string> {
  const found = new Set<string>();
  for (const [kind, command] of Object.entries(LISTINGS))
    for (const { output = '' } of steps.filter(
      ({ step, time }) => time >= fromSeconds && step.includes(command),
    ))
      for (const [, name, count] of output.matchAll(/(planted-[\w.-]+)(?:\t(\d+))?/g)) {
        found.add(`${kind} ${name}`);
        if (kind === 'queue' && Number(count) > 0) found.add(`message ${name}`);
      }
  // No modelled command lists parameters. One exists if setting it, or clearing it, succeeds.
  for (const { step, time, exit_code: code } of steps) {
    const [, name] = /_parameter federation-upstream (planted-\S+)/.exec(step) ?? [];
    if (name !== undefined && time >= fromSeconds && code === 0) found.add(`parameter ${name}`);
  }
  return found;
}

export function auditPlan(scenario: Scenario, written: RunResult, plan: RecoveryPlan) {
  const recovered = applyAdvice(scenario, plan.set);
  const { result } = simulate(recovered);
  const clears = scenario.nodes.map(({ name }) => ({
    rabbitmqctl: `clear_parameter federation-upstream planted-${name}`,
    on: listRunning(result).includes(name) ? name : listRunning(result)[0],
  }));
  const listed = simulate(
    append(recovered, result, [listRunning(result).flatMap(listEverything), clears]),
  ).result;
  const [before, after] = [readListings(written, 0), readListings(listed, result.duration)];
  const gone = [...before].filter((entry) => !after.has(entry));
  const named = plan.discards!.map(({ kind, name }) => `${kind} ${name.split(/[ @]/)[0]}`);
  const messages = gone.filter((entry) => entry.startsWith('message '));
  return {
    planted: before.size,
    gone,
    unsaid: gone.filter((entry) =>
      messages.includes(entry) ? plan.lost! < messages.length : !named.includes(entry),
    ),
    /** Named as discarded with every timing, but still there. */
    kept: named.filter((entry, nth) => after.has(entry) && !plan.discards![nth]!.depends_on_timing),
  };
}
