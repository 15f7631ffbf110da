/** Writes the lines that make edits on a real cluster: configuration, policies, commands and tasks for developers. */
import type { Statement } from '../../analysis/result/statement.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import { escapePattern } from '../../fixes/edits/policies.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import type { Edits } from '../../fixes/edits/edit.ts';
import type { LineSubjects } from '../../fixes/edits/edit-kinds.ts';
import type { NamedQueue } from '../../fixes/edits/declarations.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { formatAdminCommand } from './admin-commands.ts';
import { buildAdviceLines } from './advice-lines.ts';
import { describeAction } from './action-texts.ts';
import { formatAdvice } from './setting-texts.ts';
import { formatShellCommand, selectVhost, toFullNodeName } from '../../scenario/settings/shell-commands.ts';
import { planPolicies } from '../../fixes/edits/shared-policies.ts';
import { writeCompanion, writeSetting } from './setting-lines.ts';
import { writeFrameworkAddresses } from '../../scenario/frameworks/frameworks.ts';

type AdviceLines = readonly AdviceLine[];

const ONCE_UNUSED = 'once no classic queue needs it';

const LINE_WRITERS: {
  readonly [Kind in keyof LineSubjects]: (...subjects: LineSubjects[Kind]) => AdviceLines;
} = {
  changes: buildAdviceLines,
  setting: (site, value) => writeSetting(site, value, formatAdvice(site, value)),
  companion: writeCompanion,
  instruction: (action, client) => [
    { place: 'clients', text: describeAction(action).instruction.replace('{name}', () => `"${client}"`) },
  ],
  frameworkAddresses: (framework, nodes) => {
    const line = writeFrameworkAddresses(framework, nodes);
    return line === undefined ? [] : [{ place: 'clients', ...line }];
  },

  policy: (change, awaitsConversion) => {
    const condition = change.path.endsWith('.+') ? ' # once it matches no classic queue' : ` ${ONCE_UNUSED}`;
    return buildAdviceLines([change]).map((line) => ({
      ...line,
      text: line.text + (awaitsConversion ? condition : ''),
    }));
  },
  clearPolicy: (vhost, name) => [
    inShell(
      `${formatShellCommand('rabbitmqctl', 'clear_policy', ...selectVhost(vhost), name)} # ${ONCE_UNUSED}`,
    ),
  ],
  queueKey: (key, value) => [
    { place: 'queue', text: value === UNSET ? `# remove ${key}` : `${key}: ${formatFlowValue(value)}` },
  ],

  copyOwnBindings: (client, from, to) =>
    interruptCommands(`make client "${client}" bind its queue to "${to}" as well as to "${from}"`),
  movePublisher: (client, exchange) =>
    interruptCommands(`make client "${client}" publish to exchange "${exchange}"`),
  awaitDelays: (exchange, longestMs) => [
    toComment(
      `wait ${Math.ceil(longestMs / 1_000)} s, the longest delay, with every node running, so that "${exchange}" delivers its last messages`,
    ),
  ],
  deleteExchange: (vhost, name, rabbitmq) => [
    inShell(formatAdminCommand('delete', 'exchange', { vhost, name }, rabbitmq)),
  ],

  join: (node, seed) => {
    const join = formatShellCommand('rabbitmqctl', 'join_cluster', toFullNodeName(seed));
    return [inShell(`rabbitmqctl stop_app && ${join} && rabbitmqctl start_app # on ${node}`)];
  },
  growQueue: writeGrowth,
  growAllQueues: (node) => [writeGrowCommand(node)],
};

/** The lines for these edits, without repeats. */
export function listLines(edits: Edits): AdviceLines {
  const { effects, removals } = planPolicies(edits.flatMap(({ changes }) => changes));
  const lines = [
    ...edits.flatMap((edit) => [
      ...edit.lines,
      ...edit.changes.flatMap((each) => effects.get(each)?.lines ?? []),
    ]),
    ...removals.flatMap((each) => each.lines),
  ].flatMap(writeLines);
  return [...new Map(lines.map((line) => [`${line.place} ${line.text}`, line])).values()];
}

function writeLines<Kind extends keyof LineSubjects>({
  kind,
  subjects,
}: Statement<LineSubjects, Kind>): AdviceLines {
  return LINE_WRITERS[kind](...subjects);
}

function inShell(text: string): AdviceLine {
  return { place: 'shell', text };
}

/** A line that the shell ignores, whatever names it contains. */
function toComment(text: string): AdviceLine {
  return inShell(`# ${text}`.replaceAll(/\s+/g, ' '));
}

/** A change in a client, and a comment that gives it its place among the commands. */
function interruptCommands(text: string): AdviceLines {
  return [{ place: 'clients', text }, toComment(text)];
}

function writeGrowth({ name, vhost }: NamedQueue, hosts: readonly string[], replicas: number): AdviceLines {
  if (hosts.length <= replicas) {
    const patterns = [
      '--vhost-pattern',
      `^${escapePattern(vhost)}$`,
      '--queue-pattern',
      `^${escapePattern(name)}$`,
    ];
    return hosts.map((host) => writeGrowCommand(host, ...patterns));
  }
  // The command has a placeholder, because only the real cluster knows which nodes have a replica.
  const command = formatShellCommand('rabbitmq-queues', 'add_member', ...selectVhost(vhost), name);
  return [inShell(`# until it has ${replicas} replicas: ${command} NODE`)];
}

/** The command skips the queues that already have a replica on the node. */
function writeGrowCommand(node: string, ...options: readonly string[]): AdviceLine {
  return inShell(formatShellCommand('rabbitmq-queues', 'grow', toFullNodeName(node), 'all', ...options));
}
