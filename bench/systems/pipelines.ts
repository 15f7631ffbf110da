/** A sound pipeline of a drawn system, and the weaknesses that can be planted in it. */
import type { SetupDice } from '../planted/dice.ts';

export const NODES = ['mq1', 'mq2', 'mq3'];
export const EXCHANGE = 'events';

type Keys = Record<string, unknown>;

export interface PipelineStage {
  readonly name: string;
  readonly instances: number;
  /** The workload whose messages it subscribes to. */
  readonly source: string;
  readonly kind: 'service' | 'consume';
  readonly queue: Keys & { readonly name: string };
  readonly client: Keys;
}

export interface DrawnPipeline {
  readonly publisher: { readonly name: string; readonly instances: number; readonly client: Keys };
  /** Each follows its source. The first is a service, and the last a consumer. */
  readonly stages: readonly PipelineStage[];
  /** Whether a policy mirrors the queue of a stage. */
  readonly mirrored: Set<PipelineStage>;
}

const listAddresses = (first: string): string[] => [first, ...NODES.filter((node) => node !== first)];

/** A publisher, a chain of services that ends in a consumer, and up to two more consumers along it. */
export function drawPipeline(
  dice: SetupDice,
  name: string,
  unusedNames: string[],
  isMirrored: boolean,
): DrawnPipeline {
  const connect = (): Keys => ({ via: listAddresses(dice.pick(NODES)), heartbeat: '5s' });
  const publishAs = (key: string): Keys => ({ exchange: EXCHANGE, routing_key: key, confirms: true });
  const drawStage = (kind: PipelineStage['kind'], source: string): PipelineStage => {
    const own = unusedNames.pop()!;
    const queue = {
      name: `${own}.in`,
      type: isMirrored ? 'classic' : 'quorum',
      declare_on: dice.pick(NODES),
    };
    const client = {
      queue: queue.name,
      ...connect(),
      prefetch: dice.pick([5, 10, 30]),
      processing_time: `${dice.between(2, 40)}ms`,
      dedupe: 'shared',
      ...(kind === 'service' && { publish: publishAs(own) }),
    };
    return { name: own, instances: dice.pick([1, 1, 2]), source, kind, queue, client };
  };

  const stages: PipelineStage[] = [];
  for (let left = dice.pick([1, 1, 2]); left >= 0; left--)
    stages.push(drawStage(left > 0 ? 'service' : 'consume', stages.at(-1)?.name ?? name));
  for (let left = dice.pick([0, 0, 1, 1, 2]); left > 0; left--)
    stages.push(drawStage('consume', dice.pick(stages).source));

  const instances = dice.pick([1, 1, 1, 2, 3]);
  const client = {
    ...publishAs(name),
    ...connect(),
    rate: `${instances === 1 ? dice.between(2, 3) : 1}/s`,
    stop: '70s',
    buffer: 'outbox',
    watchdog: '10s',
  };
  return { publisher: { name, instances, client }, stages, mirrored: new Set(isMirrored ? stages : []) };
}

/** Makes a pipeline depend on a node, and returns the workload whose client or queue it has changed. */
type Weaken = (pipeline: DrawnPipeline, node: string, dice: SetupDice) => string;

const unreplicate =
  (durable: boolean): Weaken =>
  ({ stages, mirrored }, node, dice) => {
    const stage = dice.pick(stages);
    mirrored.delete(stage);
    Object.assign(stage.queue, { type: 'classic', durable, declare_on: node });
    return stage.name;
  };

const changeClient =
  (kind: PipelineStage['kind'], change: (node: string) => Keys): Weaken =>
  ({ stages }, node, dice) => {
    const stage = dice.pick(stages.filter((each) => each.kind === kind));
    Object.assign(stage.client, { via: listAddresses(node) }, change(node));
    return stage.name;
  };

const SLOW = { dedupe: false, prefetch: 20, concurrency: 20, processing_time: '4s' };

export const WEAKNESSES = {
  'classic queue': unreplicate(true),
  'transient queue': unreplicate(false),
  'publisher with one address': ({ publisher }, node) => {
    publisher.client['via'] = node;
    delete publisher.client['buffer'];
    return publisher.name;
  },
  'service with one address': changeClient('service', (node) => ({ via: node })),
  'service that never reconnects': changeClient('service', () => ({ reconnect: 'never' })),
  'slow service without deduplication': changeClient('service', () => ({
    ...SLOW,
    finish_after_disconnect: true,
  })),
  'slow consumer without deduplication': changeClient('consume', () => SLOW),
} satisfies Record<string, Weaken>;
