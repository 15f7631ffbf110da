/** The state of a live cluster in the form that the shared cluster picture draws. */
import type {
  Badge,
  ClusterState,
  PictureClient,
  PictureNode,
} from '../../../../reports/replay/cluster-state.ts';
import { groupConnectedNodes } from '../../../analysis/facts/cluster/sides.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { formatCounted } from '../../../text/phrases.ts';
import type { LiveState } from '../live/live-state.ts';

const CLIENTS_MAX = 4;

/** Links that are cut, and pairs of nodes that stay partitioned although their link works again. */
export function listBrokenLinks({ nodes, cuts }: LiveState): LiveState['cuts'] {
  const splits = nodes.flatMap(({ name, partitions }, nth) =>
    nodes
      .slice(nth + 1)
      .filter((other) => partitions.includes(other.name) || other.partitions.includes(name))
      .map((other) => [name, other.name] as const),
  );
  return [...cuts, ...splits];
}

export function findSides(state: LiveState): readonly (readonly string[])[] {
  return groupConnectedNodes(
    state.nodes.map(({ name }) => name),
    listBrokenLinks(state),
  );
}

export function buildLivePicture(state: LiveState): ClusterState {
  const order = findSides(state).flat();
  return {
    description: 'The cluster now. Select a node to add a fault.',
    nodes: state.nodes
      .toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name))
      .map((node) => toPictureNode(node, state)),
    cuts: listBrokenLinks(state),
    clients: groupClients(state),
  };
}

function toPictureNode(
  { name, state, version }: LiveState['nodes'][number],
  { nodes, queues, alarms }: LiveState,
): PictureNode {
  const led = queues.flatMap((queue) => queue.sides ?? [queue]).filter(({ leader }) => leader === name);
  const isReplica = queues.some((queue) =>
    (queue.sides ?? [queue]).some(({ copies }) => copies.includes(name)),
  );
  const replica = isReplica ? 'replica' : '';
  const leader = queues.length === 1 ? 'leader' : `leader of ${led.length}`;
  const badges = alarms
    .filter(({ node }) => node === name)
    .map(({ resource }): Badge => ({ text: `${resource} alarm`, tone: 'fault' }));
  const isMixed = nodes.some((other) => other.version !== version);
  return {
    name,
    state,
    role: led.length > 0 ? leader : replica,
    isLeader: led.length > 0,
    messages: led.reduce((sum, { ready, unacknowledged }) => sum + ready + unacknowledged, 0),
    badges: isMixed ? [...badges, { text: version, tone: 'fault' }] : badges,
  };
}

/** One box for each application, real ones first. If there are too many, the last box stands for the rest. */
function groupClients({ clients }: LiveState): readonly PictureClient[] {
  const groups = [...groupBy(clients, ({ name }) => name.replace(/\.\d+$/, ''))];
  const own = groups.length <= CLIENTS_MAX ? groups : groups.slice(0, CLIENTS_MAX - 1);
  const rest = groups.slice(own.length);
  const boxes = own.map(([name, members]) => buildBox(name, members));
  if (rest.length === 0) return boxes;
  return [
    ...boxes,
    {
      ...buildBox(
        formatCounted(rest.length, 'more client'),
        rest.flatMap(([, members]) => members),
      ),
      isGroup: true,
    },
  ];
}

function buildBox(name: string, members: LiveState['clients']): PictureClient {
  const disconnected = members.find(({ state }) => state !== 'connected');
  return {
    name,
    kind: 'client',
    nodes: members.flatMap(({ connected_to: nodes }) => nodes),
    ...(disconnected !== undefined && { status: { text: disconnected.state, tone: 'stalled' } }),
  };
}
