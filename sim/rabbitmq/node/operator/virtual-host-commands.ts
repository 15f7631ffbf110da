/** The commands of `rabbitmqctl` for virtual hosts, their permissions and limits, and their exchanges and bindings. */
import type { PermissionSpec } from '../../broker/access/access.ts';
import type { BindingRecord } from '../../broker/routing/binding.ts';
import type { ExchangeRecord } from '../../broker/routing/exchange.ts';
import type { TopicPermissionSpec } from '../../broker/access/topic-access.ts';
import type { AccessLimits } from '../../broker/access/virtual-hosts.ts';
import { DEFAULT_VHOST, toPlainName } from '../../../world/records/resource-name.ts';
import { indexByName, defineListing, type Call, type ToolCommand, type Finish } from './command.ts';
import type { ToolArguments } from './command-line-words.ts';
import { tryParseJson } from './parameter-commands.ts';
import { validatePattern } from './policy-validation.ts';
import { formatTerm } from './queue-commands.ts';
import type { CommandRefusal, CommandEnding } from './refusals.ts';
import { EXIT_NO_USER, failure, success, table } from './results.ts';
import { isTable } from '../../broker/amqp/basic-message.ts';

/**
 * Ends a command about permissions. Such a command has its own messages for a virtual host or user that does not exist.
 */
function finishGrant(finish: Finish): Finish {
  return (ending) => {
    if (ending === null || !('reason' in ending)) finish(ending);
    else if (ending.reason === 'no_such_user')
      finish(failure(`User ${ending.detail} does not exist`, EXIT_NO_USER));
    else if (ending.reason === 'no_such_vhost')
      finish(failure(`Virtual host ${ending.detail} does not exist`));
    else finish(ending);
  };
}

function checkPermissionPatterns(patterns: readonly string[], of: 'vhost' | 'topic'): CommandRefusal | null {
  for (const pattern of patterns) {
    const fault = validatePattern(pattern);
    if (fault !== null) return { reason: 'bad_permission', pattern, fault, of };
  }
  return null;
}

/** Replaces the variables in a topic pattern by a letter, so that the pattern can be checked. */
function maskVariables(pattern: string): string {
  return pattern.replaceAll('{username}', 'x').replaceAll('{vhost}', 'x');
}

export const virtualHostCommands: readonly ToolCommand[] = [
  {
    usage: 'add_vhost <vhost>',
    banner: ({ arguments: [vhost] }) => `Adding vhost "${vhost}" ...`,
    run: ({ control, arguments: [vhost = ''] }, finish) => control.virtualHosts.add(vhost, finish),
  },
  {
    usage: 'delete_vhost <vhost>',
    banner: ({ arguments: [vhost] }) => `Deleting vhost "${vhost}" ...`,
    run: ({ control, arguments: [vhost = ''] }, finish) => control.virtualHosts.delete(vhost, finish),
  },
  defineListing<string>({
    usage: 'list_vhosts [--no-table-headers] [<column> ...]',
    arguments: [0, Infinity],
    banner: () => 'Listing vhosts ...',
    // Definitions have descriptions and tags, too, but the simulated nodes do not keep them.
    columns: {
      name: (name) => name,
      description: (name) => (name === DEFAULT_VHOST ? 'Default virtual host' : ''),
      tags: () => '[]',
      tracing: () => false,
    },
    shown: ['name'],
    ask: ({ control }, done) => control.virtualHosts.list(done),
  }),
  {
    usage: 'set_permissions [--vhost <vhost>] <username> <conf> <write> <read>',
    banner: ({ arguments: [user], vhost }) =>
      `Setting permissions for user "${user}" in vhost "${vhost}" ...`,
    run: ({ control, arguments: [user = '', ...patterns], vhost }, finish) => {
      const [configure = '', write = '', read = ''] = patterns;
      const bad = checkPermissionPatterns(patterns, 'vhost');
      const permission = { user, vhost, configure, write, read };
      if (bad !== null) finish(bad);
      else control.virtualHosts.setPermission(vhost, user, permission, finishGrant(finish));
    },
  },
  {
    usage: 'clear_permissions [--vhost <vhost>] <username>',
    banner: ({ arguments: [user], vhost }) =>
      `Clearing permissions for user "${user}" in vhost "${vhost}" ...`,
    run: ({ control, arguments: [user = ''], vhost }, finish) =>
      control.virtualHosts.setPermission(vhost, user, null, finishGrant(finish)),
  },
  defineListing<PermissionSpec>({
    usage: 'list_permissions [--vhost <vhost>] [--no-table-headers]',
    banner: ({ vhost }) => `Listing permissions for vhost "${vhost}" ...`,
    columns: {
      user: ({ user }) => user,
      configure: ({ configure }) => configure,
      write: ({ write }) => write,
      read: ({ read }) => read,
    },
    ask: ({ control, vhost }, done) => control.virtualHosts.listPermissions(vhost, done),
  }),
  {
    usage: 'set_topic_permissions [--vhost <vhost>] <username> <exchange> <write> <read>',
    banner: ({ arguments: [user, exchange], vhost }) =>
      `Setting topic permissions on "${exchange}" for user "${user}" in vhost "${vhost}" ...`,
    run: ({ control, arguments: [user = '', exchange = '', write = '', read = ''], vhost }, finish) => {
      const bad = checkPermissionPatterns([write, read].map(maskVariables), 'topic');
      const permission = { user, vhost, exchange, write, read };
      if (bad !== null) finish(bad);
      else control.virtualHosts.setTopicPermission(permission, finishGrant(finish));
    },
  },
  {
    usage: 'clear_topic_permissions [--vhost <vhost>] <username> [<exchange>]',
    arguments: [1, 2],
    banner: ({ arguments: [user, exchange], vhost }) =>
      `Clearing topic permissions ${exchange === undefined ? '' : `on "${exchange}" `}for user "${user}" in vhost "${vhost}" ...`,
    run: ({ control, arguments: [user = '', exchange = null], vhost }, finish) =>
      control.virtualHosts.clearTopicPermissions(vhost, user, exchange, finishGrant(finish)),
  },
  defineListing<TopicPermissionSpec>({
    usage: 'list_topic_permissions [--vhost <vhost>] [--no-table-headers]',
    banner: ({ vhost }) => `Listing topic permissions for vhost "${vhost}" ...`,
    columns: {
      user: ({ user }) => user,
      exchange: ({ exchange }) => exchange,
      write: ({ write }) => write,
      read: ({ read }) => read,
    },
    ask: ({ control, vhost }, done) => control.virtualHosts.listTopicPermissions(vhost, done),
  }),
  defineListing<ExchangeRecord>({
    usage: 'list_exchanges [--vhost <vhost>] [--no-table-headers] [<column> ...]',
    arguments: [0, Infinity],
    banner: ({ vhost }) => `Listing exchanges for vhost ${vhost} ...`,
    columns: {
      name: ({ name }) => toPlainName(name),
      type: ({ type }) => type,
      durable: ({ durable }) => durable,
      auto_delete: ({ autoDelete }) => autoDelete,
      internal: ({ internal }) => internal,
      arguments: (exchange) => formatTerm(exchange.arguments),
      policy: ({ policy }) => policy?.name ?? '',
    },
    shown: ['name', 'type'],
    ask: ({ control, vhost }, done) => control.virtualHosts.listExchanges(vhost, done),
  }),
  defineListing<BindingRecord>({
    usage: 'list_bindings [--vhost <vhost>] [--no-table-headers] [<column> ...]',
    arguments: [0, Infinity],
    banner: ({ vhost }) => `Listing bindings for vhost ${vhost}...`,
    columns: {
      source_name: ({ source }) => toPlainName(source),
      source_kind: () => 'exchange',
      destination_name: ({ destination }) => toPlainName(destination),
      destination_kind: ({ destinationKind }) => destinationKind,
      routing_key: ({ routingKey }) => routingKey,
      arguments: (binding) => formatTerm(binding.arguments),
    },
    ask: ({ control, vhost }, done) => control.virtualHosts.listBindings(vhost, done),
  }),

  // --- limits --------------------------------------------------------------------------------------------
  {
    usage: 'set_vhost_limits [--vhost <vhost>] <definition>',
    banner: ({ arguments: [definition], vhost }) =>
      `Setting vhost limits to "${definition}" for vhost "${vhost}" ...`,
    run: (call, finish) => setLimits(call, 'vhost', call.vhost, finish),
  },
  {
    usage: 'clear_vhost_limits [--vhost <vhost>]',
    banner: ({ vhost }) => `Clearing vhost "${vhost}" limits ...`,
    run: ({ control, vhost }, finish) => control.virtualHosts.setLimits('vhost', vhost, {}, finish),
  },
  listLimits(
    'list_vhost_limits [--vhost <vhost>] [--global] [--no-table-headers]',
    'vhost',
    (vhost) => `Listing limits for ${vhost === null ? 'all vhosts' : `vhost "${vhost}"`} ...`,
  ),
  {
    usage: 'set_user_limits <username> <definition>',
    banner: ({ arguments: [user, definition] }) =>
      `Setting user limits to "${definition}" for user "${user}" ...`,
    run: (call, finish) => setLimits(call, 'user', call.arguments[0]!, finish),
  },
  {
    usage: 'clear_user_limits <username> <limit_type> | all',
    banner: ({ arguments: [user, limit] }) =>
      `Clearing ${limit === 'all' ? 'all limits' : `"${limit}" limit`} for user "${user}" ...`,
    run: ({ control: { virtualHosts }, arguments: [user = '', limit] }, finish) =>
      virtualHosts.listLimits('user', (refusal, rows) => {
        const before = Object.entries(rows.find(([name]) => name === user)?.[1] ?? {});
        const after = Object.fromEntries(before.filter(([key]) => limit !== 'all' && key !== limit));
        if (refusal !== null) finish(refusal);
        else virtualHosts.setLimits('user', user, after, finish);
      }),
  },
  listLimits(
    'list_user_limits [--user <username>] [--global]',
    'user',
    (user) => `Listing limits for ${user === null ? 'all users' : `user "${user}"`} ...`,
  ),
];

/** Sets the limits in the last argument. */
function setLimits(
  { control, arguments: given }: Call,
  kind: LimitScope,
  subject: string,
  finish: Finish,
): void {
  const limits = parseLimits(kind, given.at(-1)!);
  if ('reason' in limits) finish(limits);
  else
    control.virtualHosts.setLimits(kind, subject, limits, (refusal) =>
      finish(refusal?.reason === 'no_such_user' ? failure(`{:no_such_user, "${subject}"}`) : refusal),
    );
}

type LimitScope = 'vhost' | 'user';

const KEYS: Readonly<Record<LimitScope, readonly string[]>> = {
  vhost: ['max-connections', 'max-queues'],
  user: ['max-connections', 'max-channels'],
};

/** Reads limits from a JSON text. Returns a refusal if the text is invalid. */
function parseLimits(of: LimitScope, text: string): AccessLimits | CommandRefusal {
  const limits = tryParseJson(text);
  if (limits === undefined) return { reason: 'bad_json', text, of: 'limits' };
  if (!isTable(limits)) return { reason: 'invalid', detail: 'Could not parse JSON document' };
  for (const [key, limit] of Object.entries(limits)) {
    const value = typeof limit === 'string' ? `<<"${limit}">>` : JSON.stringify(limit);
    if (!KEYS[of].includes(key)) return { reason: 'unknown_limit', of, key, value };
    if (!Number.isInteger(limit)) return { reason: 'no_number', of, key, value };
  }
  return limits;
}

/** A command that lists limits. The output is the limits of one virtual host or user, or a table with `--global`. */
function listLimits(
  usage: string,
  kind: LimitScope,
  banner: (subject: string | null) => string,
): ToolCommand {
  const readSubject = ({ flags, values, vhost }: ToolArguments): string | null => {
    if (flags.has('global')) return null;
    return kind === 'vhost' ? vhost : (values.get('user') ?? 'guest');
  };
  const printed = (call: Call, limits: readonly (readonly [string, AccessLimits])[]): CommandEnding => {
    const subject = readSubject(call);
    const rows = limits.map(([name, own]) => [name, JSON.stringify(own)]);
    if (subject === null) return table(call, [kind, 'limits'], rows);
    const [, own = ''] = rows.find(([name]) => name === subject) ?? [];
    return success(own);
  };
  return {
    usage,
    values: ['user'],
    flags: ['global'],
    banner: (call) => banner(readSubject(call)),
    run: (call, finish) =>
      call.control.virtualHosts.listLimits(kind, (refusal, limits) =>
        finish(refusal ?? printed(call, limits)),
      ),
  };
}

/**
 * Checks that only 4.x makes: whether an object exists, which is the exchange for topic permissions, and the virtual
 * host for permissions and limits. If a check returns an ending, the command does not run.
 */
const CHECKS_OF_4: Readonly<Record<string, (call: Call) => CommandEnding | null>> = {
  set_topic_permissions: ({ control, arguments: [, exchange = ''], vhost }) =>
    control.declarations.queuesIn(vhost) === null || control.declarations.has('exchange', vhost, exchange)
      ? null
      : failure(`Exchange ${exchange} does not exist`),
  // A virtual host that does not exist has no permissions to clear.
  clear_permissions: (call) => (isMissing(call) ? success('') : null),
  clear_vhost_limits: (call) => (isMissing(call) ? { reason: 'no_such_policy' } : null),
  list_vhost_limits: (call) =>
    !call.flags.has('global') && isMissing(call) ? { reason: 'no_such_vhost', detail: call.vhost } : null,
};

function isMissing({ control, vhost }: Call): boolean {
  return control.declarations.queuesIn(vhost) === null;
}

export const checkingCommands: readonly ToolCommand[] = Object.entries(CHECKS_OF_4).map(([name, check]) => {
  const command = indexByName(virtualHostCommands).get(name)!;
  const run: ToolCommand['run'] = (call, finish) => {
    const ending = check(call);
    if (ending === null) command.run(call, finish);
    else finish(ending);
  };
  return { ...command, run };
});
