/** Offers the recovery moves that save the messages of some nodes, before another move discards them. */
import { DEFAULT_VHOST } from '../../../world/records/resource-name.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Workload } from '../../../scenario/model.ts';
import { selectVhost } from '../../../scenario/settings/shell-commands.ts';
import { formatTime } from '../../../scenario/units.ts';
import { describeRole, isOriginator } from '../../../scenario/workload-roles.ts';
import {
  type EndState,
  type InventoryQueue,
  type KeyedQueue,
  listKeys,
  listLeaders,
  listNodes,
  listRunningPeers,
  hasClassicQueues,
} from '../end-state.ts';
import { addStep, printOnly, type RecoveryMove, type RecoveryOffer, buildQueueCommands } from '../move.ts';
import { formatQueueListing, hasSyntax, LOGIN, nameHost } from '../shell.ts';
import { synchronise } from './replicas.ts';

interface EndangeredQueue extends InventoryQueue {
  readonly leader: string;
  /** The queue's leader on a side of the partition that is kept, if it has one there. */
  readonly otherLeader: string | undefined;
  readonly consumer: Workload | undefined;
}

/**
 * What a scenario only guesses. With `traffic`, any client may still be publishing to an endangered node, the consumers
 * may not exist, and the real nodes may lead other queues. With `queues`, their types are guesses too.
 */
export type RecoveryGuess = 'nothing' | 'traffic' | 'queues';

/** The ways to save the classic queues that an offer endangers, the simplest first. */
export function listRescues(
  state: EndState,
  { endangers: nodes = [], onlyEndsFault }: Omit<RecoveryOffer, 'moves'>,
  isAtRisk: (queue: string) => boolean,
  guess: RecoveryGuess,
): readonly (readonly RecoveryMove[])[] {
  const isAssumed = guess !== 'nothing';
  if (nodes.length === 0) return [];
  const queues = listEndangered(state, nodes).filter(({ key }) => isAtRisk(key));
  const consumable = queues.filter(({ consumer }) => consumer !== undefined);
  const movable = queues.filter(({ otherLeader }) => otherLeader !== undefined);
  const ways = [
    [
      ...consume(state, consumable, isAssumed),
      ...shovel(
        state,
        movable.filter((each) => !consumable.includes(each)),
      ),
    ],
    [
      ...consume(
        state,
        consumable.filter((each) => !movable.includes(each)),
        isAssumed,
      ),
      ...shovel(state, movable),
    ],
  ].filter(({ length }) => length > 0);
  const away = movePublishers(state, nodes, isAssumed);
  if (isAssumed) {
    const mayHaveClassic = guess === 'queues' || hasClassicQueues(state);
    const rest = onlyEndsFault || !mayHaveClassic ? [] : consumeRest(state, nodes);
    const orderedWays = ways.length === 0 && rest.length > 0 ? [[]] : ways.toReversed();
    return orderedWays.map((way) => [...away, ...way, ...rest]);
  }
  return [...ways.map((way) => [...away, ...way]), synchroniseMirrors(queues), away].filter(
    ({ length }) => length > 0,
  );
}

function listEndangered(state: EndState, nodes: readonly string[]): readonly EndangeredQueue[] {
  return state.inventory.queues
    .filter(({ seen }) => seen.type === 'classic')
    .flatMap((queue) => {
      const leaders = listLeaders(state, queue.key);
      const otherLeader = leaders.find((node) => !nodes.includes(node));
      const consumer = state.clients.all.find(
        (each) =>
          (each.vhost ?? DEFAULT_VHOST) === queue.vhost && describeRole(each).consumes.includes(queue.name),
      );
      return leaders
        .filter((node) => nodes.includes(node))
        .map((leader) => ({ ...queue, leader, otherLeader, consumer }));
    });
}

function movePublishers(
  state: EndState,
  nodes: readonly string[],
  isAssumed: boolean,
): readonly RecoveryMove[] {
  const to = listRunningPeers(state, nodes[0]!).filter((node) => !nodes.includes(node));
  const mayLeadThere = (host: string): boolean => nodes.includes(host) || !(host in state.result.nodes);
  const clients = (isAssumed ? state.clients.all : state.clients.live)
    .filter((each) => isOriginator(each) && (isAssumed || each.via.some(({ name }) => mayLeadThere(name))))
    .map(({ name }) => name);
  if (to.length === 0 || clients.length === 0) return [];
  return [
    {
      kind: 'move_publishers',
      subjects: { publishers: isAssumed ? null : clients, to },
      acts: [addStep({ move_clients: { to, clients } })],
      doneWhen: { kind: 'external', awaits: 'no_publishers', nodes },
    },
  ];
}

function expectEmptyQueues(node: string, queues: readonly KeyedQueue[]): RecoveryMove['doneWhen'] {
  return { kind: 'empty', node, queues: queues.map(({ key, vhost }) => ({ key, vhost })), forSeconds: 5 };
}

function consume(
  state: EndState,
  queues: readonly EndangeredQueue[],
  isAssumed: boolean,
): readonly RecoveryMove[] {
  return [...groupBy(queues, ({ leader }) => leader)].map(([node, own]) => {
    const consumers = [...new Set(own.map(({ consumer }) => consumer!))];
    const toChanges = (atUs: number, nextUs: number) =>
      consumers.map((each) =>
        state.clients.copy(each, `${each.name}-on-${node}`, {
          via: node,
          start: formatTime(atUs),
          stop: formatTime(nextUs),
        }),
      );
    return {
      kind: 'consume',
      subjects: {
        consumers: isAssumed ? null : consumers.map(({ name }) => name),
        node,
        queues: listKeys(own),
      },
      acts: [{ toChanges, commands: [] }],
      doneWhen: expectEmptyQueues(node, own),
    };
  });
}

/** Tells the operator to drain the real queues that the scenario lacks or places elsewhere. It is not simulated. */
function consumeRest(state: EndState, endangered: readonly string[]): readonly RecoveryMove[] {
  const nodes = listNodes(state, 'running').filter((node) => endangered.includes(node));
  if (nodes.length === 0) return [];
  const text = formatQueueListing(state);
  return [
    {
      kind: 'consume_rest',
      subjects: { nodes },
      acts: [printOnly(...nodes.map((node) => ({ node, text })))],
      doneWhen: { kind: 'external', awaits: 'empty_classic_queues', nodes },
    },
  ];
}

function shovel(state: EndState, queues: readonly EndangeredQueue[]): readonly RecoveryMove[] {
  // The operator is asked for a login, because a real node only accepts the default user from its own host.
  const preparations = [
    'rabbitmq-plugins enable rabbitmq_shovel',
    "read -rsp 'user:password (percent-encoded): ' LOGIN",
  ];
  return [...groupBy(queues, ({ leader }) => leader)].map(([node, own]) => ({
    kind: 'shovel',
    subjects: { queues: listKeys(own), from: node, to: [...new Set(own.map((each) => each.otherLeader!))] },
    acts: [
      printOnly(...preparations.map((text) => ({ node, text }))),
      ...buildQueueCommands(node, own, (queue) => setShovel(state, queue)),
    ],
    doneWhen: expectEmptyQueues(node, own),
  }));
}

/** The shovel deletes itself, because after the restart it would move the messages of one queue in a circle. */
function setShovel(state: EndState, { vhost, name, otherLeader }: EndangeredQueue) {
  const path = vhost === DEFAULT_VHOST ? '' : `/${encodeURIComponent(vhost)}`;
  const value = {
    'src-uri': `amqp://${path}`,
    'src-queue': name,
    'dest-uri': `amqp://${LOGIN}${nameHost(state, otherLeader!)}${path}`,
    'dest-queue': name,
    [hasSyntax(state, 'shovelSourceKeys') ? 'src-delete-after' : 'delete-after']: 'queue-length',
  };
  // Without -q, the tool would print the password.
  return [
    'rabbitmqctl',
    '-q',
    'set_parameter',
    ...selectVhost(vhost),
    'shovel',
    `rescue-${name}`,
    value,
  ] as const;
}

function synchroniseMirrors(queues: readonly EndangeredQueue[]): readonly RecoveryMove[] {
  const mirrored = queues.filter(
    ({ seen, otherLeader }) =>
      otherLeader === undefined && seen.type === 'classic' && seen.mirrors.length > 0,
  );
  return [...groupBy(mirrored, ({ leader }) => leader)].map(([node, own]) => synchronise(node, own));
}
