/**
 * The commands of `rabbitmq-queues` move leaders, change members of replicated queues, and check whether a node can be
 * stopped. Versions differ in their messages and in the queues that they count.
 */
import { toPlainName, toResourceName, getVhost } from '../../../world/records/resource-name.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import type { MemberStatus } from '../../../world/raft/ask-status.ts';
import type { BalanceRow, Critical, MemberChange } from '../node-commands.ts';
import type { Call, ToolCommand, Finish } from './command.ts';
import type { ToolArguments } from './command-line-words.ts';
import { validatePattern } from './policy-validation.ts';
import type { QueueTexts, StatusTable } from './queue-texts.ts';
import type { CommandRefusal } from './refusals.ts';
import {
  drawn,
  failed,
  failure,
  toFullName,
  passed,
  toShortName,
  success,
  table,
  type CommandResult,
  EXIT_USAGE,
} from './results.ts';

const PATTERNS = ['vhost-pattern', 'queue-pattern'] as const;

/** A pattern that no name matches. */
const NOTHING = '(?!)';

/**
 * The patterns of a command. A pattern that does not compile matches nothing, if the version accepts such a pattern.
 */
function readPatterns({ values }: ToolArguments): {
  readonly vhostPattern: string;
  readonly queuePattern: string;
} {
  const readPattern = (name: (typeof PATTERNS)[number]): string => {
    const pattern = values.get(name) ?? '.*';
    return validatePattern(pattern) === null ? pattern : NOTHING;
  };
  return { vhostPattern: readPattern('vhost-pattern'), queuePattern: readPattern('queue-pattern') };
}

function checkPatterns({ values }: ToolArguments, { refusesPatterns }: QueueTexts): CommandRefusal | null {
  if (!refusesPatterns) return null;
  const [fault] = PATTERNS.flatMap((name) => validatePattern(values.get(name) ?? '.*') ?? []);
  return fault === undefined ? null : { reason: 'bad_queue_pattern', fault };
}

export function formatBalanceTable({ counts }: QueueTexts, rows: readonly BalanceRow[]): CommandResult {
  return drawn(
    ['Node name', ...counts.map(([column]) => column)],
    rows.map((row) => [toFullName(row.node), ...counts.map(([, count]) => count(row))]),
  );
}

function formatChangeTable(
  words: ToolArguments,
  { drawsChanges, memberErrors }: QueueTexts,
  all: readonly MemberChange[],
): CommandResult {
  const columns = ['vhost', 'name', 'size', 'result'];
  const rows = all
    .filter(({ error }) => error !== null || !words.flags.has('errors-only'))
    .map(({ vhost, queue, size, error }) => [
      vhost,
      queue,
      size,
      error === null ? 'ok' : `error: ${memberErrors[error] ?? error}`,
    ]);
  return drawsChanges ? drawn(columns, rows) : table(words, columns, rows);
}

/** The table of a Raft group's members, as the members report their state. */
export function formatMemberTable(
  { columns, silent }: StatusTable,
  members: readonly MemberStatus[],
): CommandResult {
  const rows = members.flatMap(({ node, answer }) => {
    const name = toFullName(node);
    if (typeof answer !== 'string') return [[name, ...columns.map(([, of]) => of(answer))]];
    return silent === undefined ? [] : [[name, silent(name, answer), ...columns.slice(1).map(() => '')]];
  });
  return drawn(['Node Name', ...columns.map(([column]) => column)], rows);
}

/** Adds the queue's name to a refusal, for messages that name the queue. */
function finishOfQueue({ arguments: [queue = ''], vhost }: ToolArguments, finish: Finish): Finish {
  return (ending) => {
    const isMissing = ending !== null && 'reason' in ending && ending.reason === 'not_found';
    finish(isMissing ? { reason: 'no_such_queue', queue, vhost } : ending);
  };
}

/** Takes `promotable` or `voter`, with the same effect here: a new member votes when it has caught up. */
const MEMBERSHIP = 'membership';

function defineMemberCommands(texts: QueueTexts): readonly ToolCommand[] {
  const isMissed = ({ control }: Call, node: string): boolean =>
    texts.insistsOnRunning && !control.maintenance.sees(toShortName(node));
  return [
    {
      usage: 'grow <node> <all | even> [--vhost-pattern <pattern>] [--queue-pattern <pattern>]',
      values: [MEMBERSHIP],
      flags: ['errors-only'],
      banner: ({ arguments: [node = '', strategy] }) =>
        `Growing ${strategy} ${texts.replicated} on ${toFullName(node)}...`,
      check: (call) => {
        const [, strategy = ''] = call.arguments;
        const isKnown = strategy === 'all' || strategy === 'even';
        return isKnown ? checkPatterns(call, texts) : { reason: 'unknown_strategy', strategy };
      },
      run: (call, finish) => {
        const [node = '', asked] = call.arguments;
        const strategy = asked === 'even' ? 'even' : 'all';
        if (isMissed(call, node)) finish({ reason: 'not_online_here', node });
        else
          call.control.maintenance.grow(
            { node: toShortName(node), strategy, ...readPatterns(call) },
            (refusal, changes) => finish(refusal ?? formatChangeTable(call, texts, changes)),
          );
      },
    },
    {
      usage: 'shrink <node> [--errors-only]',
      banner: ({ arguments: [node = ''] }) => `Shrinking ${texts.replicated} on ${toFullName(node)}...`,
      run: (call, finish) => {
        const [node = ''] = call.arguments;
        if (isMissed(call, node)) finish({ reason: 'node_not_running', node });
        else
          call.control.maintenance.shrink(toShortName(node), (refusal, changes) =>
            finish(refusal ?? formatChangeTable(call, texts, changes)),
          );
      },
    },
    {
      usage: 'add_member [--vhost <vhost>] <queue> <node>',
      values: [MEMBERSHIP],
      banner: ({ arguments: [queue, node = ''] }) =>
        `Adding a ${texts.member} for queue ${queue} on node ${toFullName(node)}...`,
      run: (call, finish) => {
        const [, node = ''] = call.arguments;
        if (isMissed(call, node)) finish({ reason: 'not_online_here', node });
        else changeMember(call, 'add', finish);
      },
    },
    {
      usage: 'delete_member [--vhost <vhost>] <queue> <node>',
      banner: ({ arguments: [queue, node = ''] }) =>
        `Removing a replica of queue ${queue} on node ${toFullName(node)}...`,
      run: (call, finish) => changeMember(call, 'remove', finish),
    },
  ];
}

function changeMember(call: Call, change: 'add' | 'remove', finish: Finish): void {
  const {
    control,
    arguments: [queue = '', node = ''],
    vhost,
  } = call;
  const done = finishOfQueue(call, finish);
  control.maintenance.changeMember(change, toResourceName(vhost, queue), toShortName(node), done);
}

interface CriticalTexts extends Pick<ToolCommand, 'usage'> {
  readonly banner: string;
  readonly none: string;
  readonly found: string;
  readonly line: (thing: string, node: string) => string;
  readonly ask: 'mirrorSyncCritical' | 'quorumCritical';
}

function defineCriticalCheck(texts: CriticalTexts): ToolCommand {
  const { usage, banner, ask } = texts;
  return {
    usage,
    banner: ({ node }) => `Checking if node ${node} is critical for ${banner} ...`,
    run: (call, finish) =>
      call.control.maintenance[ask]((refusal, answer) =>
        finish(refusal ?? formatCriticalResult(call, texts, answer)),
      ),
  };
}

function formatCriticalResult(
  call: Call,
  { none, found, line }: CriticalTexts,
  answer: Critical,
): CommandResult {
  const { node } = call;
  if (!answer.applies) {
    const reason =
      answer.why === 'single_node' ? 'the only one in a single node cluster' : 'in maintenance mode';
    const sentence = `seems to be ${reason}, the check does not apply`;
    return passed(call, `Node ${node} ${sentence}`, `Target node ${sentence}`);
  }
  if (!isNeeded(answer)) return passed(call, `Node ${node} reported ${none}`);
  const queues = answer.queues.map((resource) => {
    const name = toPlainName(resource);
    const vhost = getVhost(resource);
    return { name, readable_name: `queue '${name}' in vhost '${vhost}'`, virtual_host: vhost };
  });
  const things = [...queues.map(({ readable_name: name }) => name), ...(answer.components ?? [])];
  const lines = things.map((thing) => line(thing, node));
  return failed(call, lines, { queues, message: `Node ${node} reported ${found}` });
}

/** True if a queue or component needs the node. */
export function isNeeded({ queues, components = [] }: Extract<Critical, { applies: true }>): boolean {
  return queues.length + components.length > 0;
}

export const mirrorSyncCheck: ToolCommand = defineCriticalCheck({
  usage: 'check_if_node_is_mirror_sync_critical',
  banner: 'data safety of any classic mirrored queues',
  none: 'no classic mirrored queues without online synchronised mirrors',
  found: 'local classic mirrored queues without online synchronised mirrors',
  line: (queue, node) =>
    `${queue} would lose its only synchronised replica (master) if node ${node} is stopped`,
  ask: 'mirrorSyncCritical',
});

/** The commands that `rabbitmq-diagnostics` also has. */
export function defineQueueChecks({ status, statusOf, needing, lost }: QueueTexts): readonly ToolCommand[] {
  return [
    {
      usage: 'quorum_status [--vhost <vhost>] <queue>',
      banner: ({ node, arguments: [queue] }) => `Status of ${statusOf} ${queue} on node ${node} ...`,
      run: (call, finish) =>
        call.control.maintenance.quorumStatus(
          toResourceName(call.vhost, call.arguments[0]!),
          (refusal, members) => finishOfQueue(call, finish)(refusal ?? formatMemberTable(status, members)),
        ),
    },
    defineCriticalCheck({
      usage: 'check_if_node_is_quorum_critical',
      banner: `quorum of any ${needing}`,
      none: `no ${needing} with minimum quorum`,
      found: 'local queues with minimum online quorum',
      line: lost,
      ask: 'quorumCritical',
    }),
  ];
}

export function defineRabbitmqQueues(texts: QueueTexts): readonly ToolCommand[] {
  const { types } = texts;
  return [
    {
      usage: `rebalance < ${types.join(' | ')} > [--vhost-pattern <pattern>] [--queue-pattern <pattern>]`,
      banner: ({ arguments: [type] }) => `Re-balancing leaders of ${type} queues...`,
      check: (call) => {
        const [type = ''] = call.arguments;
        if (types.includes(type)) return checkPatterns(call, texts);
        return failure(`type ${type} is not supported. Try one of ${types.join(', ')}.`);
      },
      run: (call, finish) => {
        const type = call.arguments[0] as 'all' | QueueTypeName;
        call.control.maintenance.rebalance({ type, ...readPatterns(call) }, (refusal, rows) =>
          finish(refusal ?? formatBalanceTable(texts, rows)),
        );
      },
    },
    ...defineMemberCommands(texts),
    ...defineQueueChecks(texts),
  ];
}

// --- commands that not all versions have -----------------------------------------------------------------

/** The tool's messages for some errors. Other errors are printed as the queue reports them. */
const TRANSFER_ERRORS: Readonly<Record<string, string>> = {
  unsupported: 'Cannot transfer leadership of a non-quorum queue',
  already_leader: 'The target node is already the leader of this queue',
};

/** Moves the leader of one quorum queue. */
export const transferLeadership: ToolCommand = {
  usage: 'transfer_leadership [--vhost <vhost>] <queue> <node>',
  banner: ({ arguments: [queue, node = ''] }) =>
    `Transferring leadership of quorum queue ${queue} to node ${toFullName(node)}...`,
  run: ({ control, arguments: [queue = '', node = ''], vhost }, finish) =>
    control.maintenance.transferLeadership(
      toResourceName(vhost, queue),
      toShortName(node),
      (refusal, error) => {
        if (error === 'not_found') finish({ reason: 'no_such_queue', queue, vhost });
        else if (error !== null) finish(failure(TRANSFER_ERRORS[error] ?? error));
        else finish(refusal ?? success(toFullName(node)));
      },
    ),
};

/** Matches an expression such as `rabbit_quorum_queue:force_shrink_member_to_current_member(<<"/">>, <<"orders">>).` */
const FORCED_SHRINK =
  /^\s*rabbit_quorum_queue:force_shrink_member_to_current_member\(\s*<<"([^"]*)">>\s*,\s*<<"([^"]+)">>\s*\)\s*\.?\s*$/;
/** Matches a question to `ra:member_overview` for the state machine's version that a queue really runs (U-35). */
const OVERVIEW = /effective_machine_version.*ra:member_overview/s;
/** Matches the name of a queue in the default virtual host, such as `'%2F_orders'`. */
const QUEUE = /'%2F_([^']+)'/g;

/**
 * The command `eval`, limited to two expressions. The first expression reads the versions of state machines. The second
 * expression makes this node the only member of a quorum queue, which repairs a queue that has lost its majority for
 * good. No other command does that.
 */
export const evaluate: ToolCommand = {
  usage: 'eval <expression>',
  check: ({ arguments: [expression = ''] }) =>
    OVERVIEW.test(expression) || FORCED_SHRINK.test(expression)
      ? null
      : failure(
          'this expression is not modelled; only rabbit_quorum_queue:force_shrink_member_to_current_member(<<"VHOST">>, <<"QUEUE">>) is.',
          EXIT_USAGE,
        ),
  run: ({ control: { maintenance }, arguments: [expression = ''] }, finish) => {
    if (!OVERVIEW.test(expression)) {
      const [, vhost = '', queue = ''] = FORCED_SHRINK.exec(expression)!;
      return maintenance.keepOnlyThis(toResourceName(vhost, queue), (refusal) =>
        finish(refusal ?? success('ok')),
      );
    }
    const lines = [...expression.matchAll(QUEUE)].map(([, queue = '']) => {
      const versions = maintenance.machineVersions(queue);
      return versions === null
        ? `{'%2F_${queue}',noproc}`
        : `{'%2F_${queue}',#{machine_version => ${versions.own},effective_machine_version => ${versions.effective}}}`;
    });
    finish(success(`[${lines.join(',\n ')}]`));
  },
};
