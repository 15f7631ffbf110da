/** `rabbitmqctl cluster_status`, section by section. Left out: the sections about processors and feature flags. */
import type { Version } from '../../../catalog/versions/versions.ts';
import type { ClusterStatus, PortListener } from '../node-commands.ts';
import type { ToolCommand } from './command.ts';
import { formatAlarmLines, toListenerValue } from './diagnostics-commands.ts';
import { toFullName, success, type CommandResult } from './results.ts';

interface Section {
  readonly title: string;
  /** The lines of the section. An empty section prints `(none)`, or is left out if `isOptional`. */
  readonly lines: readonly string[];
  readonly isOptional?: true;
  /** The content of the section for scripts. */
  readonly value: { readonly [key: string]: unknown };
}

const LISTENERS: readonly PortListener[] = [
  { port: 25_672, protocol: 'clustering' },
  { port: 5_672, protocol: 'amqp' },
];

/** The sections. With Mnesia, nodes have types. With Khepri, no node ever reports a partition (K-37). */
function buildSections(status: ClusterStatus, { release, metadataStore }: Version): readonly Section[] {
  const { clusterName, underMaintenance } = status;
  const { rabbitmq, erlang } = release;
  const running = listFullNames(status.runningNodes);
  const alarms = formatAlarmLines(status.alarms);
  const partitions = status.partitions.map(
    ({ node, peers }) => [toFullName(node), peers.map(toFullName)] as const,
  );
  const maintenance = running.map((node) => {
    const isDrained = listFullNames(underMaintenance).includes(node);
    return [node, isDrained ? 'marked for maintenance' : 'not under maintenance'] as const;
  });
  const version = { rabbitmq_name: 'RabbitMQ', rabbitmq_version: rabbitmq, erlang_version: erlang };
  const listeners = running.map(
    (node) => [node, LISTENERS.map((listener) => toListenerValue(listener, node))] as const,
  );
  const hasTypes = metadataStore === 'mnesia';
  const sections: readonly (Section | false)[] = [
    { title: 'Basics', lines: [`Cluster name: ${clusterName}`], value: { cluster_name: clusterName } },
    !hasTypes && { title: 'Cluster Tags', lines: [], value: { cluster_tags: [] } },
    {
      title: 'Disk Nodes',
      lines: listFullNames(status.discNodes),
      value: { disk_nodes: listFullNames(status.discNodes) },
    },
    hasTypes && {
      title: 'RAM Nodes',
      lines: listFullNames(status.ramNodes),
      isOptional: true,
      value: { ram_nodes: listFullNames(status.ramNodes) },
    },
    { title: 'Running Nodes', lines: running, value: { running_nodes: running } },
    {
      title: 'Versions',
      lines: running.map((node) => `${node}: RabbitMQ ${rabbitmq} on Erlang ${erlang}`),
      value: { versions: Object.fromEntries(running.map((node) => [node, version])) },
    },
    {
      title: 'Maintenance status',
      lines: maintenance.map(([node, state]) => `Node: ${node}, status: ${state}`),
      value: { maintenance_status: Object.fromEntries(maintenance) },
    },
    { title: 'Alarms', lines: alarms, value: { alarms } },
    {
      title: 'Network Partitions',
      lines: partitions.map(([node, peers]) => `Node ${node} cannot communicate with ${peers.join(', ')}`),
      value: { partitions: Object.fromEntries(partitions) },
    },
    !hasTypes && {
      title: 'Listeners',
      lines: listeners.flatMap(([, own]) =>
        own.map(
          ({ node, port, protocol, purpose }) =>
            `Node: ${node}, interface: [::], port: ${port}, protocol: ${protocol}, purpose: ${purpose}`,
        ),
      ),
      value: { listeners: Object.fromEntries(listeners) },
    },
  ];
  return sections.filter((section) => section !== false);
}

function listFullNames(nodes: readonly string[]): string[] {
  return nodes.map(toFullName).toSorted();
}

export function defineClusterStatus(version: Version): ToolCommand {
  return {
    usage: 'cluster_status',
    banner: ({ node }) => `Cluster status of node ${node} ...`,
    run: ({ control }, finish) =>
      control.clusterStatus((refusal, status) => {
        if (status === null) finish(refusal ?? { reason: 'nodedown' });
        else finish(printSections(buildSections(status, version)));
      }),
  };
}

function printSections(sections: readonly Section[]): CommandResult {
  const texts = sections
    .filter(({ lines, isOptional }) => lines.length > 0 || isOptional !== true)
    .map(({ title, lines }) => `${title}\n\n${lines.length === 0 ? '(none)' : lines.join('\n')}`);
  const values = sections.map(({ value }) => value);
  return success(texts.join('\n\n'), Object.assign({}, ...values) as Section['value']);
}
