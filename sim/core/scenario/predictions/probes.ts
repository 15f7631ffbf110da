/** Reads probes and hooks without a run: whether a check needs a booted node, and how long a hook waits. */
import { healthScript, type ScriptCommand } from '../../../model/world/kubernetes/script-command.ts';
import type { PodProbe, PodTemplate, ProbeCheck } from '../../../model/world/kubernetes/stateful-set.ts';

export interface ProbeBehaviour {
  /** Whether it passes on a node that is still booting, or has paused. Null: its command is not known. */
  readonly passesEarly: boolean | null;
  /** True if it starts one of RabbitMQ's CLI tools. */
  readonly runsTool: boolean;
  /** True if it fails on a healthy node that has a memory or disk alarm. */
  readonly failsWithAlarm: boolean;
  /** True if it can fail on a healthy node because another node is down. */
  readonly dependsOnPeers: boolean;
  /** The ports that it needs to be open, as far as it names them. */
  readonly ports: readonly number[];
  readonly timeoutSeconds: number;
  /** The earliest time at which it counts as failed if it never passes. */
  readonly failsAfterSeconds: number;
}

export function predictProbe(probe: PodProbe): ProbeBehaviour {
  const { check, timeoutSeconds, initialDelaySeconds, failureThreshold, periodSeconds } = probe;
  return {
    passesEarly: passesEarly(check),
    runsTool: runsTool(check),
    failsWithAlarm: alarms.test(formatRequest(check)),
    dependsOnPeers: peers.test(formatRequest(check)),
    ports: listPorts(check),
    timeoutSeconds,
    failsAfterSeconds: initialDelaySeconds + (failureThreshold - 1) * periodSeconds,
  };
}

/** Ports that are open before RabbitMQ has booted: those of epmd and of the Erlang distribution. */
const earlyPorts = [4_369, 25_672];

/** Commands of RabbitMQ's tools that only need the Erlang VM. */
const needVmOnly = ['ping', 'erlang_version', 'os_env', 'is_booting'];

/** Commands that need the application. */
const needsApplication =
  /^(?:check_|await_startup$|status$|cluster_status$|node_health_check$|list_|report$|listeners$|alarms$|memory_breakdown$)/;

const tools = /(?:^|\/)rabbitmq(?:ctl|-diagnostics|-queues|-upgrade)$/;

/**
 * Whether a check passes on a node that boots and waits for the others, and on a node that has paused. Null: the
 * command is not known.
 */
export function passesEarly(check: ProbeCheck): boolean | null {
  if (check.kind === 'httpGet') return false;
  if (check.kind === 'tcpSocket') return earlyPorts.includes(check.port);
  let result: boolean | null = true;
  for (const command of check.script) {
    if (command.when === 'passed' && result === false) continue;
    if (command.when === 'failed' && result === true) continue;
    result = commandPasses(command);
    // A loop that waits for the node ends with the boot.
    if (command.repeatsAfterSeconds !== undefined && result !== true) return result;
  }
  return result;
}

function commandPasses({ words }: ScriptCommand): boolean | null {
  const [program = ''] = words;
  const text = words.join(' ');
  if (tools.test(program)) {
    const name = findSubcommand(words);
    if (needVmOnly.includes(name)) return true;
    return needsApplication.test(name) ? false : null;
  }
  if (program === 'true' || program === 'exit') return true;
  if (/https?:/.test(text) || healthScript.test(text)) return false;
  return /\b(?:5672|5671|15672)\b/.test(text) ? false : null;
}

/** True if the check starts a tool of RabbitMQ. */
function runsTool(check: ProbeCheck): boolean {
  return check.kind === 'exec' && check.script.some(({ words: [program = ''] }) => tools.test(program));
}

/** Options of the tools that have a value behind them. */
const withValue = ['-n', '--node', '-t', '--timeout', '-p', '--vhost', '-s', '--silent-for', '--formatter'];

function findSubcommand(words: readonly string[]): string {
  for (let at = 1; at < words.length; at++) {
    const word = words[at]!;
    if (withValue.includes(word)) at++;
    else if (!word.startsWith('-')) return word;
  }
  return '';
}

const alarms =
  /check_(?:local_)?alarms|node_health_check|health\/checks\/(?:local-)?alarms|healthchecks\/node/;

const peers = /(?:quorum|mirror.sync).critical|await_online_|cluster_status|list_queues|aliveness-test/;
const namedPorts = /(?:(?:localhost|127\.0\.0\.1)[: /]|port.listener[ /])(\d+)/g;

/** The path or the commands of a check. */
function formatRequest(check: ProbeCheck): string {
  if (check.kind === 'tcpSocket') return '';
  return check.kind === 'httpGet' ? check.path : check.script.map(({ words }) => words.join(' ')).join('\n');
}

function listPorts(check: ProbeCheck): readonly number[] {
  const named = [...formatRequest(check).matchAll(namedPorts)].map(([, port]) => Number(port));
  return check.kind === 'exec' ? named : [check.port, ...named];
}

/** Seconds for which the preStop hook keeps a node that others cannot spare; 0 if the hook does not ask. */
export function computeHookWaitSeconds({
  preStop,
  terminationGracePeriodSeconds: grace,
}: PodTemplate): number {
  const waits = (preStop ?? []).flatMap(({ words }): number[] => {
    const text = words.join(' ');
    if (/check_if_node_is_quorum_critical/.test(text)) return [grace];
    if (!text.includes('await_online_quorum_plus_one')) return [];
    return [Number(/(?:-t|--timeout)[ =](\d+)/.exec(text)?.[1] ?? defaultTimeoutSeconds)];
  });
  return Math.min(grace, Math.max(0, ...waits));
}

/** The time that `await_online_quorum_plus_one` waits if no option says otherwise. */
const defaultTimeoutSeconds = 120;
