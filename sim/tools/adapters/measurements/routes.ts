/** Finds out which queues the messages of each client reach. */
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { routed } from '../../../world/records/messages.ts';
import type { ObservedQueue } from '../../../world/records/observation.ts';
import { defineProbe } from '../../../runner/probe.ts';
import { measureAll, type Rounds } from '../../../runner/rounds.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { advanceInSlices, measureRestingBytes, openEndlessRun } from './endless-run.ts';
import { getVhost, toDisplayName, toPlainName } from '../../../world/records/resource-name.ts';
import { collectDeclarations } from '../../../scenario/declared.ts';

interface MeasuredRoutes {
  readonly routes: readonly ClientRoute[];
  /** The memory of each node that does not depend on messages. */
  readonly restingBytes: Readonly<Record<string, number>>;
}

/** The messages of one client that reached one queue. */
interface ClientRoute {
  readonly client: string;
  /** The name as results show it, with its virtual host. */
  readonly queue: string;
  readonly vhost: string;
  readonly name: string;
  readonly type: QueueTypeName;
  /** The nodes that hold the queue's messages, the leader first. */
  readonly nodes: readonly string[];
  /** True if some of the client's messages reached several queues. */
  readonly isFanout: boolean;
  readonly messages: number;
}

/** Runs the scenario until `untilUs`, and says where its messages went. */
export function* measureRoutes(scenario: Scenario, untilUs: number): Rounds<MeasuredRoutes, unknown> {
  const [measured] = yield* measureAll(routesProbe, [{ scenario, input: untilUs }]);
  return measured!;
}

const routesProbe = defineProbe<number, MeasuredRoutes>(
  'routes',
  async (scenario, untilUs, { checkpoint }) => {
    const run = await openEndlessRun(scenario, checkpoint);
    const { journal } = run.simulation;
    const counts = new Map<number, Map<number, number>>();
    const seen = new Set<string>();
    const fanouts = new Set<number>();
    journal.on(routed, ({ publisher, sequence, queue }) => {
      if (seen.has(`${publisher} ${sequence}`)) fanouts.add(publisher);
      seen.add(`${publisher} ${sequence}`);
      const byPublisher = getOrInsert(counts, queue, () => new Map<number, number>());
      byPublisher.set(publisher, (byPublisher.get(publisher) ?? 0) + 1);
    });
    await advanceInSlices(run, untilUs, checkpoint);
    const { queues } = run.observe();
    const resources = new Map(
      collectDeclarations(scenario).queues.map(({ name }) => [toDisplayName(name), name]),
    );
    const routes = [...counts].flatMap(([id, byPublisher]) => {
      const queue = journal.text(id);
      const resource = resources.get(queue) ?? queue;
      const type = queues[queue]?.type ?? 'classic';
      return [...byPublisher].map(([client, messages]) => ({
        queue,
        vhost: getVhost(resource),
        name: toPlainName(resource),
        type,
        nodes: listReplicaNodes(queues[queue]),
        isFanout: fanouts.has(client),
        client: journal.text(client),
        messages,
      }));
    });
    return { routes, restingBytes: measureRestingBytes(run) };
  },
);

function listReplicaNodes(queue: ObservedQueue | undefined): readonly string[] {
  if (queue === undefined) return [];
  const [leader, others] =
    queue.type === 'classic' ? [queue.master, queue.mirrors] : [queue.leader, queue.members];
  return leader === null ? [] : [...new Set([leader, ...others])];
}
