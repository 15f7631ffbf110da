/** Counts the replicas of a quorum queue, and writes the changes and commands that add more. */
import type { AdviceLine } from '../../analysis/result/answer.ts';
import { formatShellCommand, selectVhost, toFullNodeName } from '../../scenario/settings/shell-commands.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Change } from '../edits/change.ts';
import { changeArguments, type NamedQueue } from '../edits/declarations.ts';
import { escapePattern } from '../edits/policies.ts';

/** No more are advised, because each replica slows every confirm. */
export const REPLICAS_MAX = 5;
const DEFAULT_REPLICAS = 3;
export const GROUP_SIZE = 'x-quorum-initial-group-size';

/** Five replicas instead of the default of three. Empty if the cluster of the queue has no room for them. */
export function addReplicas(scenario: Scenario, queue: NamedQueue): readonly Change[] {
  if (GROUP_SIZE in queue.arguments || listHosts(scenario, queue).length < REPLICAS_MAX) return [];
  return changeArguments(scenario, queue, { [GROUP_SIZE]: REPLICAS_MAX });
}

export function isQuorum(queue: NamedQueue): boolean {
  return queue.arguments['x-queue-type'] === 'quorum';
}

/** Counts the replicas that a quorum queue gets when it is declared. */
export function countReplicas(scenario: Scenario, queue: NamedQueue): number {
  const { members } = scenario.topology.queues.find((each) => each === queue) ?? {};
  const wanted = members?.length ?? Number(queue.arguments[GROUP_SIZE] ?? DEFAULT_REPLICAS);
  return Math.min(wanted, listHosts(scenario, queue).length);
}

/**
 * The commands that give an existing queue this many replicas. Its argument only counts when it is created, and a
 * client that declared it with another value would be refused.
 */
export function writeGrowth(scenario: Scenario, queue: NamedQueue, replicas: number): readonly AdviceLine[] {
  const hosts = listHosts(scenario, queue);
  const { name, vhost } = queue;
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
  return [{ place: 'shell', text: `# until it has ${replicas} replicas: ${command} NODE` }];
}

/** The command skips the queues that already have a replica on the node. */
export function writeGrowCommand(node: string, ...options: readonly string[]): AdviceLine {
  const text = formatShellCommand('rabbitmq-queues', 'grow', toFullNodeName(node), 'all', ...options);
  return { place: 'shell', text };
}

function listHosts({ nodes }: Scenario, queue: NamedQueue): readonly string[] {
  return nodes
    .filter((node) => node.clustered && node.cluster === (queue.cluster ?? nodes[0]!.cluster))
    .map(({ name }) => name);
}
