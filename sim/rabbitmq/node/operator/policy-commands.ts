/** The commands of `rabbitmqctl` that set, clear and list policies and operator policies. */
import { isTable, type FieldTable, type FieldValue } from '../../broker/amqp/basic-message.ts';
import type { AppliesTo, PolicyRecord } from '../../broker/policies/policies.ts';
import { type Version, compareVersions } from '../../../catalog/versions/versions.ts';
import { defineListing, type ToolCommand, type Call } from './command.ts';
import { tryParseJson } from './parameter-commands.ts';
import { validatePolicy } from './policy-validation.ts';
import { toShortName } from './results.ts';
import type { ToolArguments } from './command-line-words.ts';
import type { CommandRefusal } from './refusals.ts';
import { APPLY_TO_TYPES_SINCE } from '../../../catalog/versions/cli-commands.ts';

/** The accepted values of `--apply-to`, and the list of them in a version's error message. */
interface ApplyToValues {
  readonly known: readonly AppliesTo[];
  readonly oneOf: string;
}

const KINDS: ApplyToValues = { known: ['queues', 'exchanges', 'all'], oneOf: 'queues, exchanges, all' };

/** The values in versions with policies for a single queue type. */
const KINDS_OF_TYPES: ApplyToValues = {
  known: ['queues', 'classic_queues', 'quorum_queues', 'streams', 'exchanges', 'all'],
  oneOf: "'queues', 'classic_queues',  'quorum_queues', 'streams', 'exchanges', or 'all'",
};

function setPolicy(command: string, what: string, operator: boolean, version: Version): ToolCommand {
  return {
    usage: `${command} [--vhost <vhost>] [--priority <priority>] [--apply-to <apply-to>] <name> <pattern> <definition>`,
    banner: ({ arguments: [name, pattern, definition], values, vhost }) =>
      `Setting ${what} "${name}" for pattern "${pattern}" to "${definition}" ` +
      `with priority "${values.get('priority') ?? '0'}" for vhost "${vhost}" ...`,
    run: (call, finish) => {
      const policy = readPolicy(call, operator, version, call.control.config);
      if ('reason' in policy) finish(policy);
      else call.control.setPolicy(policy, finish);
    },
  };
}

/** The policy that a command line sets, or why the broker refuses it. */
export function readPolicy(
  { arguments: [name = '', pattern = '', text = ''], values, vhost }: ToolArguments,
  operator: boolean,
  version: Version,
  config: Call['control']['config'],
): PolicyRecord | CommandRefusal {
  const kinds = compareVersions(version.name, APPLY_TO_TYPES_SINCE) < 0 ? KINDS : KINDS_OF_TYPES;
  const priority = values.get('priority') ?? '0';
  const asked = values.get('apply-to') ?? 'all';
  const applyTo = kinds.known.find((kind) => kind === asked);
  if (!/^-?\d+$/.test(priority)) return { reason: 'bad_priority', priority };
  if (applyTo === undefined)
    return {
      reason: 'bad_policy',
      problem: `apply-to '${asked}' unrecognised; should be one of: ${kinds.oneOf}`,
    };
  const definition = parseDefinition(text);
  if (definition === null) return { reason: 'bad_json', text, of: 'policy' };
  const problem = validatePolicy(pattern, definition, operator, config);
  if (problem !== null) return { reason: 'bad_policy', problem };
  return {
    vhost,
    name,
    pattern,
    definition,
    priority: Number(priority),
    applyTo,
    ...(operator && { operator }),
  };
}

/** The definition with short node names, or null if it is no JSON object. */
function parseDefinition(text: string): FieldTable | null {
  const value = tryParseJson(text);
  if (!isTable(value)) return null;
  const nodes = value['ha-params'];
  if (!Array.isArray(nodes)) return value;
  return {
    ...value,
    'ha-params': nodes.map((node: FieldValue) => (typeof node === 'string' ? toShortName(node) : node)),
  };
}

function clearPolicy(command: string, what: string, operator: boolean): ToolCommand {
  return {
    usage: `${command} [--vhost <vhost>] <name>`,
    banner: ({ arguments: [name], vhost }) => `Clearing ${what} "${name}" on vhost "${vhost}" ...`,
    run: ({ control, arguments: [name = ''], vhost }, finish) =>
      control.clearPolicy({ vhost, name, ...(operator && { operator }) }, finish),
  };
}

function listPolicies(command: string, what: string, operator: boolean): ToolCommand {
  return defineListing<PolicyRecord>({
    usage: `${command} [--vhost <vhost>] [--no-table-headers]`,
    banner: ({ vhost }) => `Listing ${what} for vhost "${vhost}" ...`,
    columns: {
      vhost: ({ vhost }) => vhost,
      name: ({ name }) => name,
      pattern: ({ pattern }) => pattern,
      'apply-to': ({ applyTo }) => applyTo,
      definition: ({ definition }) => JSON.stringify(definition),
      priority: ({ priority }) => priority,
    },
    ask: ({ control, vhost }, done) => control.virtualHosts.listPolicies(vhost, done, operator),
  });
}

export function definePolicyCommands(version: Version): readonly ToolCommand[] {
  return [
    setPolicy('set_policy', 'policy', false, version),
    clearPolicy('clear_policy', 'policy', false),
    listPolicies('list_policies', 'policies', false),
    setPolicy('set_operator_policy', 'operator policy override', true, version),
    clearPolicy('clear_operator_policy', 'operator policy', true),
    listPolicies('list_operator_policies', 'operator policy overrides', true),
  ];
}

/** The command that removes mirroring from all policies, before an upgrade to 4.x. */
export const removeMirroring: ToolCommand = {
  usage: 'remove_classic_queue_mirroring_from_policies',
  banner: () => 'Will remove keys that enable classic queue mirroring from all regular and operator policies',
  run: ({ control }, finish) => control.removeMirroring(finish),
};
