/** The commands of `rabbitmq-diagnostics` with which users and probes check the health of a node. */
import { findCommandEffect } from '../../../catalog/versions/probe-effects.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { ClusterStatus, PortListener } from '../node-commands.ts';
import { checkPositiveInteger, readTimeoutSeconds, doNothing, type ToolCommand } from './command.ts';
import {
  EXIT_SOFTWARE,
  failed,
  failure,
  toFullName,
  passed,
  success,
  type CommandResult,
} from './results.ts';

const TIMEOUT = '[--timeout <timeout>]';
const PING_S = 60;

function truth(isTrue: boolean, sentence: string): CommandResult {
  return success(sentence, { result: isTrue, message: sentence });
}

function describeRunning(isUp: boolean, node: string): string {
  return isUp
    ? `RabbitMQ on node ${node} is fully booted and running`
    : `RabbitMQ on node ${node} is not running or has not fully booted yet (check with is_booting)`;
}

// --- alarms ----------------------------------------------------------------------------------------------

const ALARMS = { memory: 'Memory alarm', disk: 'Free disk space alarm' } as const;

/** Formats alarms as the tools print them: lines such as `Memory alarm on node rabbit@rabbit1`. */
export function formatAlarmLines(alarms: ClusterStatus['alarms']): string[] {
  return alarms.map(({ node, resource }) => `${ALARMS[resource]} on node ${toFullName(node)}`);
}

/** The lines about the alarms of this node, and about those of the other nodes. */
function splitAlarms(alarms: ClusterStatus['alarms'], node: string): { local: string[]; global: string[] } {
  return {
    local: formatAlarmLines(alarms.filter((alarm) => alarm.node === node)),
    global: formatAlarmLines(alarms.filter((alarm) => alarm.node !== node)),
  };
}

// --- listeners -------------------------------------------------------------------------------------------

const PURPOSES: Readonly<Record<PortListener['protocol'], string>> = {
  amqp: 'AMQP 0-9-1 and AMQP 1.0',
  clustering: 'inter-node and CLI tool communication',
};

interface ListenerValue extends PortListener {
  readonly node: string;
  readonly interface: string;
  readonly purpose: string;
}

export function toListenerValue({ port, protocol }: PortListener, node: string): ListenerValue {
  return { node, interface: '[::]', port, protocol, purpose: PURPOSES[protocol] };
}

function formatListenerLine({ port, protocol }: PortListener): string {
  return `Interface: [::], port: ${port}, protocol: ${protocol}, purpose: ${PURPOSES[protocol]}`;
}

function formatPorts(listeners: readonly PortListener[]): string {
  return listeners
    .map(({ port }) => port)
    .toSorted((a, b) => a - b)
    .join(', ');
}

/** Names of protocols that the tool also accepts for `amqp`. */
const AMQP_NAMES = ['amqp091', 'amqp0.9.1', 'amqp10', 'amqp1.0'];

/** The tools of 4.x also say to which host and port they connect. */
function checkPortConnectivity(isNew: boolean): ToolCommand {
  return {
    usage: `check_port_connectivity ${TIMEOUT}`,
    values: isNew ? ['address'] : [],
    banner: ({ node }) =>
      `Testing TCP connections to all active listeners on node ${node}${isNew ? ' using hostname resolution' : ''} ...`,
    run: (call, finish) => {
      const { node, control } = call;
      const listeners = control.maintenance.listeners();
      const failures = listeners.filter(({ port }) => !control.maintenance.accepts(port));
      const tried = isNew ? listeners.map(({ port }) => `Will connect to ${control.name}:${port}`) : [];
      const via = isNew ? ' (using node hostname resolution)' : '.';
      const text = `Successfully connected to ports ${formatPorts(listeners)} on node ${node}${via}`;
      const lines = [
        ...tried,
        'Error:',
        `Connection to ports of the following listeners on node ${node} failed: `,
        ...failures.map(formatListenerLine),
      ];
      const value = { node, failures: failures.map((each) => toListenerValue(each, node)) };
      if (failures.length === 0) finish(passed(call, [...tried, text].join('\n')));
      else finish(failed(call, lines, value));
    },
  };
}

// --- the commands ----------------------------------------------------------------------------------------

const checkLocalAlarms: ToolCommand = {
  usage: `check_local_alarms ${TIMEOUT}`,
  banner: ({ node }) => `Asking node ${node} to report any local resource alarms ...`,
  run: (call, finish) => {
    const { control, node } = call;
    const { local } = splitAlarms(control.maintenance.alarms(), control.name);
    const message = `Node ${node} reported local alarms`;
    if (local.length === 0) finish(passed(call, `Node ${node} reported no local alarms`));
    else finish(failed(call, ['Error:', ...local], { local, message }));
  },
};

export const rabbitmqDiagnostics: readonly ToolCommand[] = [
  {
    usage: `ping ${TIMEOUT}`,
    needs: 'vm',
    banner: (call) =>
      `Will ping ${call.node}. This only checks if the OS process is running and registered with epmd. ` +
      `Timeout: ${readTimeoutSeconds(call, PING_S) * 1_000} ms.`,
    run: (_call, finish) => finish(success('Ping succeeded')),
    unreachable: (call) =>
      failure(
        `Failed to connect and authenticate to ${call.node} in ${readTimeoutSeconds(call, PING_S) * 1_000} ms`,
      ),
  },
  {
    usage: `is_booting ${TIMEOUT}`,
    needs: 'vm',
    banner: ({ node }) => `Asking node ${node} for its boot status ...`,
    run: ({ control, node }, finish) => {
      const isBooting = control.maintenance.isBooting();
      const state = isBooting
        ? 'is booting'
        : 'is fully booted (check with is_running), stopped or has not started booting yet';
      finish(truth(isBooting, `RabbitMQ on node ${node} ${state}`));
    },
  },
  {
    usage: `is_running ${TIMEOUT}`,
    needs: 'vm',
    banner: ({ node }) => `Asking node ${node} for its status ...`,
    run: ({ control, node }, finish) => {
      const isUp = control.isAppRunning();
      finish(truth(isUp, describeRunning(isUp, node)));
    },
  },
  {
    usage: `check_running ${TIMEOUT}`,
    needs: 'vm',
    banner: ({ node }) => `Checking if RabbitMQ is running on node ${node} ...`,
    run: ({ control, node }, finish) => {
      const isUp = control.isAppRunning();
      finish((isUp ? success : failure)(describeRunning(isUp, node)));
    },
  },
  {
    usage: `check_alarms ${TIMEOUT}`,
    banner: ({ node }) => `Asking node ${node} to report any local resource alarms ...`,
    run: (call, finish) => {
      const { control, node } = call;
      const alarms = control.maintenance.alarms();
      const message = `Node ${node} reported alarms`;
      if (alarms.length === 0) finish(passed(call, `Node ${node} reported no alarms, local or clusterwide`));
      else finish(failed(call, formatAlarmLines(alarms), { ...splitAlarms(alarms, control.name), message }));
    },
  },
  checkPortConnectivity(false),
  {
    usage: `check_port_listener <port> ${TIMEOUT}`,
    banner: ({ node, arguments: [port] }) =>
      `Asking node ${node} if there's an active listener on port ${port} ...`,
    check: checkPositiveInteger,
    run: (call, finish) => {
      const missing = Number(call.arguments[0]);
      const listeners = call.control.maintenance.listeners();
      const line =
        `No listener for port ${missing} is active on node ${call.node}. ` +
        `Found listeners that use the following ports: ${formatPorts(listeners)}`;
      if (listeners.some(({ port }) => port === missing))
        finish(passed(call, `A listener for port ${missing} is running on node ${call.node}.`));
      else finish(failed(call, [line], { missing, ports: listeners.map(({ port }) => port) }));
    },
  },
  {
    usage: `check_protocol_listener <protocol> ${TIMEOUT}`,
    banner: ({ node, arguments: [protocol] }) =>
      `Asking node ${node} if there's an active listener for protocol ${protocol} ...`,
    run: (call, finish) => {
      const [missing = ''] = call.arguments;
      const known = AMQP_NAMES.includes(missing) ? 'amqp' : missing;
      const protocols: readonly string[] = call.control.maintenance
        .listeners()
        .map(({ protocol }) => protocol)
        .toSorted();
      const line =
        `No listener for protocol ${missing} is active on node ${call.node}. ` +
        `Found listeners for the following protocols: ${protocols.join(', ')}`;
      if (protocols.includes(known))
        finish(passed(call, `A listener for protocol ${known} is running on node ${call.node}.`));
      else finish(failed(call, ['Error:', line], { missing, protocols }));
    },
  },
  {
    usage: `listeners ${TIMEOUT}`,
    banner: ({ node }) => `Asking node ${node} to report its protocol listeners ...`,
    run: ({ control, node }, finish) => {
      const listeners = control.maintenance.listeners();
      const value = { result: 'ok', node, listeners: listeners.map((each) => toListenerValue(each, node)) };
      finish(success(listeners.map(formatListenerLine).join('\n'), value));
    },
  },
  {
    usage: `check_virtual_hosts ${TIMEOUT}`,
    banner: ({ node }) => `Checking if all vhosts are running on node ${node} ...`,
    run: (call, finish) => finish(passed(call, `Node ${call.node} reported all vhosts as running`)),
  },
  {
    usage: `alarms ${TIMEOUT}`,
    banner: ({ node }) => `Asking node ${node} to report any known resource alarms ...`,
    run: ({ control, node }, finish) => {
      const alarms = control.maintenance.alarms();
      const none = `Node ${node} reported no alarms, local or clusterwide`;
      const message = `Node ${node} reported alarms`;
      if (alarms.length === 0) finish(success(none, { result: 'ok', node, alarms: [] }));
      else
        finish(
          success(formatAlarmLines(alarms).join('\n'), {
            result: 'ok',
            ...splitAlarms(alarms, control.name),
            message,
          }),
        );
    },
  },
];

/** The deprecated `node_health_check` of old probes. It fails on any node's alarm and on a partition of this node. */
const nodeHealthCheck: ToolCommand = {
  usage: `node_health_check ${TIMEOUT}`,
  banner: (call) =>
    [
      'This command is DEPRECATED and will be removed in a future version.',
      'It performs intrusive, opinionated health checks and requires a fully booted node.',
      'Use one of the options covered in https://www.rabbitmq.com/monitoring.html#health-checks instead.',
      `Timeout: ${readTimeoutSeconds(call, 70)} seconds ...`,
      `Checking health of node ${call.node} ...`,
    ].join('\n'),
  run: ({ control }, finish) =>
    control.maintenance.partitions((refusal, parted) => {
      if (refusal !== null) return finish(refusal);
      const found = control.maintenance
        .alarms()
        .map(({ node, resource }) => `{resource_limit,${resource},${toFullName(node)}}`);
      const faults = [
        ...(found.length > 0 ? [`resource alarm(s) in effect:[${found.join(',')}]`] : []),
        ...(parted.length > 0 ? [`cluster partition in effect: [${parted.map(toFullName).join(',')}]`] : []),
      ];
      if (faults.length === 0) finish(success('Health check passed'));
      else finish(failure(`Error: health check failed. Message: ${faults[0]}`, EXIT_SOFTWARE));
    }),
};

// --- later versions --------------------------------------------------------------------------------------

const NO_OP = 'This command is DEPRECATED and is a no-op. It will be removed in a future version.';

const healthCheckWithoutEffect: ToolCommand = {
  usage: 'node_health_check',
  arguments: [0, Infinity],
  banner: () =>
    `${NO_OP} \nUse one of the options covered in https://www.rabbitmq.com/monitoring.html#health-checks instead.`,
  run: doNothing,
};

/** The check for mirrored queues. It always passes, because the version has no mirrored queues. */
export const mirrorCheckWithoutEffect: ToolCommand = {
  usage: 'check_if_node_is_mirror_sync_critical',
  banner: () => NO_OP,
  run: (call, finish) => finish(passed(call, 'ok')),
};

const localAlarmsWithoutEffect: ToolCommand = {
  ...checkLocalAlarms,
  banner: () => NO_OP,
  run: (call, finish) => finish(passed(call, `Node ${call.node} reported no local alarms`)),
};

function checksNothing(name: string, version: Version): boolean {
  return findCommandEffect('rabbitmq-diagnostics', name, version.name).failsOn === undefined;
}

export function defineHealthCheck(version: Version): ToolCommand {
  return checksNothing('node_health_check', version) ? healthCheckWithoutEffect : nodeHealthCheck;
}

export function defineLocalAlarmsCheck(version: Version): ToolCommand {
  return checksNothing('check_local_alarms', version) ? localAlarmsWithoutEffect : checkLocalAlarms;
}

/** Commands that differ from 3.x. */
export const diagnosticsOf4: readonly ToolCommand[] = [checkPortConnectivity(true)];

// --- versions --------------------------------------------------------------------------------------------

/** A command that prints a version of the node's software. It also works while the application is stopped. */
function defineVersionCommand(usage: string, what: string, value: string): ToolCommand {
  return {
    usage: `${usage} ${TIMEOUT}`,
    needs: 'vm',
    banner: ({ node }) => `Asking node ${node} for its ${what} version...`,
    run: (_call, finish) => finish(success(value, { result: 'ok', value })),
  };
}

/** The commands that print the versions of RabbitMQ and Erlang on a node. */
export function defineVersionCommands({ release: { rabbitmq, erlang } }: Version): readonly ToolCommand[] {
  return [
    defineVersionCommand('server_version', 'RabbitMQ', rabbitmq),
    defineVersionCommand('erlang_version', 'Erlang/OTP', `Erlang/OTP ${erlang}`),
  ];
}

/** `rabbitmqctl status`, reduced to the versions. These are what users look for during an upgrade. */
export function defineStatusCommand({ release: { rabbitmq, erlang } }: Version): ToolCommand {
  return {
    usage: `status ${TIMEOUT}`,
    banner: ({ node }) => `Status of node ${node} ...`,
    run: (_call, finish) =>
      finish(success(`Runtime\n\nErlang configuration: Erlang/OTP ${erlang}\nRabbitMQ version: ${rabbitmq}`)),
  };
}
