/**
 * Refusals, and the messages of the tools about them: one entry for each reason. The 3.x tools and the 4.x tools have
 * different messages. The texts are RabbitMQ's own, because users search for them.
 */
import type { PatternError } from '../../broker/amqp/pattern.ts';
import type { LibraryComplaint } from '../../broker/amqp/pattern-syntax.ts';
import type { Refusal, RefusalReason } from '../node-commands.ts';
import {
  badArguments,
  EXIT_DATA,
  EXIT_NO_USER,
  EXIT_SOFTWARE,
  EXIT_TEMPORARY,
  EXIT_UNAVAILABLE,
  EXIT_USAGE,
  failure,
  toFullName,
  misuse,
  toShortName,
  success,
  type CommandResult,
} from './results.ts';

/** An invalid limit. `value` is printed as in Erlang. */
interface BadLimit {
  readonly of: 'vhost' | 'user';
  readonly key: string;
  readonly value: string;
}

/** Refusals that the tool makes or knows more about than the node, each with the values that its message needs. */
interface ToolRefusals {
  readonly not_enough_arguments: object;
  readonly too_many_arguments: object;
  readonly invalid_option: { readonly option: string };
  readonly bad_argument: object;
  readonly no_positive_integer: object;
  readonly no_size: object;
  readonly unknown_columns: { readonly columns: readonly string[] };
  readonly unknown_strategy: { readonly strategy: string };
  readonly bad_priority: { readonly priority: string };
  readonly bad_json: { readonly text: string; readonly of: 'policy' | 'parameter' | 'limits' };
  readonly bad_policy: { readonly problem: string | PatternError };
  /** `of`: the kind of permission, in a virtual host or for the topics of an exchange. */
  readonly bad_permission: {
    readonly pattern: string;
    readonly fault: PatternError;
    readonly of: 'vhost' | 'topic';
  };
  readonly unknown_limit: BadLimit;
  readonly no_number: BadLimit;
  readonly bad_queue_pattern: { readonly fault: PatternError };
  /** The node does not run, according to the node that got the command. */
  readonly not_online_here: { readonly node: string };
  readonly node_not_running: { readonly node: string };
  readonly no_such_queue: { readonly queue: string; readonly vhost: string };
  readonly no_queue_to_delete: object;
  /** Quorum queues cannot be deleted under a condition. `queue` is the broker's name for the queue. */
  readonly deleted_at_once_only: { readonly queue: string; readonly flag: 'if-unused' | 'if-empty' };
}

export type CommandRefusal =
  | Refusal
  | {
      [Reason in keyof ToolRefusals]: { readonly reason: Reason } & ToolRefusals[Reason];
    }[keyof ToolRefusals];

type RefusalValues = ToolRefusals & Readonly<Record<RefusalReason, Pick<Refusal, 'detail'>>>;

/** The messages of a version's tools. `node` is the full name of the node that got the command. */
export type RefusalTexts = {
  readonly [Reason in keyof RefusalValues]: (values: RefusalValues[Reason], node: string) => CommandResult;
};

/** The end of a command: a result, or a refusal. */
export type CommandEnding = CommandResult | CommandRefusal;

/** Turns the ending of a command into a result with the version's messages. */
export function put(texts: RefusalTexts, ending: CommandEnding | null, node: string): CommandResult {
  if (ending === null) return success('');
  if (!('reason' in ending)) return ending;
  const say = texts[ending.reason] as (values: CommandRefusal, node: string) => CommandResult;
  return say(ending, node);
}

/** The tool cannot connect to the node's VM. `diagnosis` lists what the tool found out. */
function unreachable(name: string, diagnosis: readonly string[]): CommandResult {
  const lines = [
    `Error: unable to perform an operation on node '${name}'. Please see diagnostics information and suggestions below.`,
    '',
    'Most common reasons for this are:',
    '',
    ' * Target node is unreachable (e.g. due to hostname resolution, TCP connection or firewall issues)',
    " * CLI tool fails to authenticate with the server (e.g. due to CLI tool's Erlang cookie not matching that of the server)",
    ' * Target node is not running',
    '',
    'In addition to the diagnostics info below:',
    '',
    ' * See the CLI, clustering and networking guides on https://rabbitmq.com/documentation.html to learn more',
    ` * Consult server logs on node ${name}`,
    " * If target node is configured to use long node names, don't forget to use --longnames with CLI tools",
    '',
    'DIAGNOSTICS',
    '===========',
    '',
    `attempted to contact: [${name}]`,
    '',
    `${name}:`,
    `  * connected to epmd (port 4369) on ${toShortName(name)}`,
    ...diagnosis,
  ];
  return { exit: EXIT_UNAVAILABLE, output: lines.join('\n') };
}

function notRunning(node: string): CommandResult {
  return unreachable(toFullName(node), [
    `  * epmd reports: node 'rabbit' not running at all`,
    '  * suggestion: start the node',
  ]);
}

/** Mnesia's messages about the membership of a node. RabbitMQ also prints them with Khepri. */
const MEMBERSHIP_TEXTS = {
  clustering_only_disc_node:
    'You cannot cluster a node if it is the only disc node in its existing  cluster. If new nodes joined while this ' +
    "node was offline, use 'update_cluster_nodes' to add them manually.",
  resetting_only_disc_node:
    'You cannot reset a node when it is the only disc node in a cluster. Please convert another node of the cluster ' +
    'to a disc node first.',
  not_clustered: 'Non-clustered nodes can only be disc nodes.',
  no_online_cluster_nodes:
    "Could not find any online cluster nodes. If the cluster has changed, you can use the 'update_cluster_nodes' command.",
  no_running_cluster_nodes: 'You cannot leave a cluster if no online nodes are present.',
  not_a_cluster_node: 'The node selected is not in the cluster.',
  online_node_offline_flag:
    'You set the --offline flag, which is used to remove nodes remotely from offline nodes, but this node is online.',
  offline_node_no_offline_flag:
    'You are trying to remove a node from an offline node. That is dangerous, but can be done with the --offline flag. ' +
    'Please consult the manual for rabbitmqctl for more information.',
  removing_node_from_offline_node:
    'To remove a node remotely from an offline node, the node you are removing from must be a disc node and all the ' +
    'other nodes must be offline.',
} as const;

/** The refusals about membership. `quote` formats a string in an Erlang term. */
function buildMembershipTexts(
  quote: (text: string) => string,
): Pick<RefusalTexts, keyof typeof MEMBERSHIP_TEXTS> {
  const entries = Object.entries(MEMBERSHIP_TEXTS).map(([name, text]) => [
    name,
    () => failure(`{:${name}, ${quote(text)}}`),
  ]);
  return Object.fromEntries(entries) as Pick<RefusalTexts, keyof typeof MEMBERSHIP_TEXTS>;
}

const itsDetail = ({ detail = '' }: { readonly detail?: string }): CommandResult => failure(detail);

/** The messages that the tools of all versions share. */
const sharedTexts = {
  not_enough_arguments: () => badArguments('not enough arguments.'),
  too_many_arguments: () => badArguments('too many arguments.'),
  unknown_columns: ({ columns }) => badArguments(`Info key(s) ${columns.join(',')} are not supported`),
  not_online_here: ({ node }) => misuse(`node ${toFullName(node)} is not a member of the cluster`),
  node_not_running: ({ node }) => failure(`{:node_not_running, :"${toFullName(node)}"}`),
  nodedown: (_, node) => notRunning(node),
  // The node runs but refuses the connection.
  cookie_refused: ({ detail = '' }) =>
    unreachable(toFullName(detail), [
      "  * epmd reports node 'rabbit' uses port 25672 for inter-node and CLI tool traffic",
      '  * TCP connection succeeded but Erlang distribution failed',
      '  * suggestion: check if the Erlang cookie is identical for all server nodes and CLI tools',
      '  * suggestion: check if all server nodes and CLI tools use consistent hostnames when addressing each other',
      '  * suggestion: check if inter-node connections may be configured to use TLS. If so, all nodes and CLI tools must do that',
      '   * suggestion: see the CLI, clustering and networking guides on https://rabbitmq.com/documentation.html to learn more',
    ]),
  mnesia_unexpectedly_running: (_, node) =>
    failure(
      `Mnesia is still running on node ${node}.\nPlease stop RabbitMQ with 'rabbitmqctl stop_app' first.`,
      EXIT_SOFTWARE,
    ),
  application_running: (_, node) =>
    failure(
      `RabbitMQ is still running on node ${node}.\nPlease stop it with 'rabbitmqctl stop_app' first.`,
      EXIT_USAGE,
    ),
  cannot_cluster_node_with_itself: (_, node) =>
    failure(`Error: cannot cluster node with itself: ${node}`, EXIT_SOFTWARE),
  failed_to_remove_active_node: ({ detail = '' }) => {
    const name = toFullName(detail);
    return failure(
      `RabbitMQ on node ${name} must be stopped with 'rabbitmqctl -n ${name} stop_app' before it can be removed`,
    );
  },
  metadata_timeout: (_, node) =>
    failure(`Khepri has timed out on node ${node}.\nKhepri cluster could be in minority.`, EXIT_TEMPORARY),
  incompatible_feature_flags: () => failure('incompatible_feature_flags'),
  not_supported: () => failure('not_supported'),
  not_mirrored: () => failure('not_mirrored'),
  no_such_vhost: ({ detail = '' }) => ({
    exit: EXIT_DATA,
    output: `Virtual host '${detail}' does not exist`,
  }),
  no_such_user: ({ detail = '' }) => failure(`User "${detail}" does not exist`, EXIT_NO_USER),
  user_already_exists: ({ detail = '' }) => failure(`User "${detail}" already exists`, EXIT_SOFTWARE),
  no_such_policy: () => failure('Parameter does not exist'),
  invalid: itsDetail,
  not_implemented: itsDetail,
  // The tool treats an Erlang exception as an answer and exits with 0.
  stopped_meanwhile: ({ detail = '' }) => success(`{${detail}, :normal}`),
  boot_failed: itsDetail,
} satisfies Partial<RefusalTexts>;

export function formatInvalid(text: string): string {
  return `Validation failed\n\n${text}\n`;
}

// --- 3.x -------------------------------------------------------------------------------------------------

const INVALID_PATTERN = 'pattern should be regular expression but is invalid: ';

/** Formats the problem of a policy as a version prints it. */
export type PolicyProblemText = (problem: string | PatternError) => string;

/** The simulator's own message about a regular expression that does not compile. */
export const describePolicyProblem: PolicyProblemText = (problem) =>
  typeof problem === 'string' ? problem : `${INVALID_PATTERN}{"${problem.message}",${problem.offset}}`;

/** The messages for invalid JSON, by the kind of the expected value. */
const NO_JSON_3 = {
  policy: (text: string) => `not a JSON object: ${text}`,
  parameter: (text: string) => text,
  limits: () => 'badarg',
};

export const refusals3: RefusalTexts = {
  ...sharedTexts,
  ...buildMembershipTexts((text) => `'${text}'`),

  invalid_option: ({ option }) => misuse(`Invalid options for this command:\n${option}`),
  bad_argument: () => badArguments('Bad argument'),
  no_size: () => badArguments('Bad argument: The threshold should be an integer.', EXIT_DATA),
  no_positive_integer: () => badArguments('Bad argument: argument must be a positive integer', EXIT_DATA),
  unknown_strategy: ({ strategy }) => badArguments(`strategy '${strategy}' is not recognised.`),
  bad_queue_pattern: ({ fault }) => misuse(`not a regular expression: ${fault.message}`),
  bad_priority: ({ priority }) => failure(`"${priority}" priority must be a number`),
  bad_json: ({ text, of }) => failure(`JSON decoding error. Reason: ${NO_JSON_3[of](text)}`),
  bad_policy: ({ problem }) => failure(`Validation failed\n\n${describePolicyProblem(problem)}`),
  bad_permission: ({ pattern, fault }) => failure(`{:invalid_regexp, '${pattern}', {'${fault.message}', 0}}`),
  unknown_limit: ({ key, value }) =>
    failure(formatInvalid(`Unrecognised terms [{<<"${key}">>,${value}}] in limits`)),
  no_number: ({ key, value }) => failure(formatInvalid(`${key} should be a number, actually was ${value}`)),

  not_found: () => failure('not_found'),
  no_such_queue: () => failure('not_found'),
  no_queue_to_delete: () => failure('Queue not found', EXIT_USAGE),
  not_deleted: () => failure('Queue not found', EXIT_USAGE),
  not_empty: () => failure('Queue is not empty', EXIT_USAGE),
  in_use: () => failure('Queue is in use', EXIT_USAGE),
  // The tool treats the node's error as an answer: it prints the error and exits with 0, although the queue
  // still exists.
  deleted_at_once_only: ({ queue, flag }) => {
    const name = queue.replaceAll("'", String.raw`\'`);
    return success(`{:protocol_error, :not_implemented, '${noCondition('~s', flag)}', ['${name}']}`);
  },
  has_no_members: () => failure('Cannot add members to a classic queue'),
  has_no_status: () => failure('Cannot get quorum status of a classic queue'),

  cannot_reach_node: ({ detail = '' }) => notRunning(detail),
  inconsistent_cluster: ({ detail = '' }) => failure(`{:inconsistent_cluster, '${detail}'}`),
};

function noCondition(queue: string, flag: string): string {
  return `cannot delete ${queue}. queue.delete operations with ${flag} flag set are not supported by quorum queues`;
}

// --- 4.x, as a cluster of 4.3.6 printed them. Strings inside Erlang terms have a mark (`~c"..."`). ---------

/** The message of PCRE2, and the offset where it stopped. If PCRE2 accepts the pattern: the simulator's own message. */
function toLibraryComplaint({ library, message, offset }: PatternError): LibraryComplaint {
  return library ?? { text: message, offset };
}

/** Formats a problem with the library's message. Erlang prints the offset on a separate line. */
export const formatLibraryProblem: PolicyProblemText = (problem) => {
  if (typeof problem === 'string') return problem;
  const { text, offset } = toLibraryComplaint(problem);
  const quoted = text.replaceAll('\\', String.raw`\\`);
  return `${INVALID_PATTERN}{"${quoted}",\n${' '.repeat(INVALID_PATTERN.length + 1)}${offset}}`;
};

/** An error of the broker for which the tool has no message of its own. */
function amqpError(name: string, text: string): CommandResult {
  return failure(`{:amqp_error, :${name}, ~c"${text}", :none}`);
}

const NO_JSON_4 = 'Could not parse JSON document: ';
const LINE_LENGTH = 80;
const INDENT = 4;

/** The message for invalid JSON. Erlang prints a long term on several lines, each part indented further. */
function notJson(text: string): string {
  const escaped = text.replaceAll(/["\\]/g, (character) => `\\${character}`);
  const parts = ['{error,', '{failed_to_decode_json,', `<<"${escaped}">>}}`];
  const whole = `${NO_JSON_4}${parts.join('')}`;
  if (whole.length <= LINE_LENGTH) return whole;
  const indented = parts.map((part, depth) => ' '.repeat(depth && NO_JSON_4.length + INDENT * depth) + part);
  return `${NO_JSON_4}${indented.join('\n')}`;
}

/** The message for an unsupported queue type. The tools name the Erlang module of the type. */
const unsupported: RefusalTexts['has_no_status'] = ({ detail = '' }) =>
  failure(`{:unsupported, :rabbit_${detail}_queue}`);

export const refusals4: RefusalTexts = {
  ...sharedTexts,
  ...buildMembershipTexts((text) => `~c"${text}"`),

  invalid_option: ({ option }) => badArguments(`Invalid options for this command:\n${option} : `),
  bad_argument: () => badArguments('Bad argument.', EXIT_DATA),
  no_size: () => badArguments('Bad argument.', EXIT_DATA),
  no_positive_integer: () => badArguments('Bad argument: Argument must be a positive integer', EXIT_DATA),
  unknown_strategy: ({ strategy }) => badArguments(`"strategy '${strategy}' is not recognised."`),
  bad_queue_pattern: ({ fault }) => failure(toLibraryComplaint(fault).text),
  bad_priority: ({ priority }) => badArguments(`Invalid options for this command:\n--priority : ${priority}`),
  bad_json: ({ text }) => failure(notJson(text)),
  bad_policy: ({ problem }) => failure(formatInvalid(formatLibraryProblem(problem))),
  bad_permission: ({ pattern, fault, of }) => {
    const { text, offset } = toLibraryComplaint(fault);
    const mark = of === 'vhost' ? '~c' : '';
    return failure(`{:invalid_regexp, ${mark}"${pattern}", {~c"${text}", ${offset}}}`);
  },
  unknown_limit: ({ of, key, value }) => {
    const terms = `Unrecognised terms [{<<"${key}">>,${value}}] in`;
    return failure(of === 'user' ? `${terms} user-limits` : formatInvalid(`${terms} limits`));
  },
  no_number: ({ of, key, value }) => {
    const text = `${key} should be a number, actually was ${value}`;
    return failure(of === 'user' ? text : formatInvalid(text));
  },

  not_found: () => ({ exit: EXIT_DATA, output: 'Object (queue, stream, exchange, etc) was not found' }),
  no_such_queue: ({ queue, vhost }) => ({
    exit: EXIT_DATA,
    output: `queue '${queue}' was not found in virtual host '${vhost}'`,
  }),
  no_queue_to_delete: () => failure('No such queue was found', EXIT_USAGE),
  not_deleted: ({ detail = '' }) => amqpError('internal_error', detail),
  not_empty: ({ detail = '' }) => amqpError('precondition_failed', `${detail} not empty`),
  in_use: ({ detail = '' }) => amqpError('precondition_failed', `${detail} in use`),
  deleted_at_once_only: ({ queue, flag }) => amqpError('not_implemented', noCondition(queue, flag)),
  has_no_members: unsupported,
  has_no_status: unsupported,

  cannot_reach_node: () => failure('{:aborted_feature_flags_compat_check, {:error, {:erpc, :noconnection}}}'),
  inconsistent_cluster: ({ detail = '' }) => failure(`{:inconsistent_cluster, ~c"${detail}"}`),
};
