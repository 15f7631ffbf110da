/**
 * The values of settings such as `max-length` and `message-ttl` for queues, as far as the scenario file shows them:
 * from arguments of declarations, from policies, and from policies that a step sets.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { compilePattern } from '../../rabbitmq/broker/amqp/pattern.ts';
import type { QueueTypeName } from '../../world/records/queue-types.ts';
import { DEFAULT_VHOST, toPlainName, formatDisplayName } from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../declared.ts';
import type { ChaosRow, FieldTable, FieldValue, Policy, Scenario } from '../model.ts';
import { createPolicyMatcher } from './policies-in-force.ts';
import { listClientSpecs } from '../workload-clients.ts';
import { listOwnObjects } from '../workload-roles.ts';

export interface QueueSetting {
  readonly value: FieldValue;
  /** The time from which the setting holds; 0 if it holds from the beginning. */
  readonly sinceUs: number;
  /** The line of the scenario that has the setting. */
  readonly line: number;
}

/** The settings of the queues of one scenario, by the names that results use. */
export class ScenarioQueueSettings {
  private readonly tables = new Map<string, { readonly table: FieldTable; readonly line: number }[]>();
  private readonly policies = new Map<string, Policy[]>();

  constructor(private readonly scenario: Scenario) {
    const { topology, workloads, chaos } = scenario;
    for (const { vhost, name, arguments: table, line } of topology.queues)
      this.add(formatDisplayName(vhost, name), table, line);
    for (const workload of workloads.flatMap(listClientSpecs)) {
      const { vhost = DEFAULT_VHOST, line } = workload;
      for (const { queue, arguments: table } of listOwnObjects(workload).queues)
        this.add(formatDisplayName(vhost, queue), table, line);
    }
    for (const { action, line } of chaos)
      if (action.verb === 'amqp' && action.call.method === 'queue.declare')
        this.add(
          formatDisplayName(action.vhost ?? DEFAULT_VHOST, action.call.queue),
          action.call.arguments,
          line,
        );
    const matchesOf = createPolicyMatcher(
      topology.policies,
      collectDeclarations(scenario).queues,
      scenario.rabbitmq,
    );
    for (const policy of topology.policies)
      for (const { queue, inForce } of matchesOf(policy))
        if (inForce === policy)
          getOrInsert(this.policies, formatDisplayName(policy.vhost, toPlainName(queue.name)), () => []).push(
            policy,
          );
  }

  /** The values of a setting for a queue. `key` is the key in policies, such as `max-length`. */
  of(queue: string, key: string): readonly QueueSetting[] {
    const values: QueueSetting[] = [];
    for (const { table, line } of this.tables.get(queue) ?? []) {
      const value = table[`x-${key}`];
      if (value !== undefined) values.push({ value, sinceUs: 0, line });
    }
    for (const { definition, line } of this.policies.get(queue) ?? []) {
      const value = definition[key];
      if (value !== undefined) values.push({ value, sinceUs: 0, line });
    }
    for (const row of this.scenario.chaos) {
      const value = findStepDefinition(row, queue)?.[key];
      const sinceUs = row.when.kind === 'at' ? row.when.atUs : 0;
      if (value !== undefined) values.push({ value, sinceUs, line: row.line });
    }
    return values;
  }

  getType(queue: string): QueueTypeName {
    const type = this.of(queue, 'queue-type').at(-1)?.value;
    return type === 'quorum' || type === 'stream' ? type : 'classic';
  }

  /** The smallest of the numbers that a setting has, with its place; null if it has none. */
  smallest(queue: string, key: string): (QueueSetting & { readonly value: number }) | null {
    const numbers = this.of(queue, key).flatMap((setting) => {
      const value = Number(setting.value);
      return Number.isFinite(value) ? [{ ...setting, value }] : [];
    });
    return numbers.toSorted((a, b) => a.value - b.value)[0] ?? null;
  }

  private add(queue: string, table: FieldTable, line: number): void {
    const known = this.tables.get(queue);
    if (known === undefined) this.tables.set(queue, [{ table, line }]);
    else known.push({ table, line });
  }
}

/** The definition of the policy that a step sets for this queue; undefined if the step sets none. */
function findStepDefinition({ action }: ChaosRow, queue: string): FieldTable | undefined {
  if (action.verb !== 'rabbitmqctl' || action.words[0] !== 'set_policy') return undefined;
  const at = action.words.findIndex((word) => word.startsWith('{'));
  const pattern = action.words[at - 1];
  if (pattern === undefined) return undefined;
  try {
    const isMeant = compilePattern(pattern).matches(queue.slice(queue.lastIndexOf('/') + 1));
    return isMeant ? (JSON.parse(action.words[at]!) as FieldTable) : undefined;
  } catch {
    // `rabbitmqctl` refuses such a command, too.
    return undefined;
  }
}
