/** The queues that a client's message is meant for. A real broker does not say, so this follows from the scenario. */
import { DEFAULT_VHOST, toResourceName, getVhost } from '../../world/records/resource-name.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import { describeRole, listPossibleHeaders } from '../../scenario/workload-roles.ts';
import type { FieldTable, Scenario, Workload } from '../../scenario/model.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { listClusters } from '../../scenario/clusters.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';

export interface RoutedSender {
  readonly spec: Workload;
  /** True if it gets confirms or commits transactions. */
  readonly isConfirming: boolean;
  /** The queues of its first message, of its second, and so on in rotation. */
  readonly turns: readonly (readonly string[])[];
}

const PREDICTABLE_TYPES: ReadonlySet<string> = new Set(['direct', 'topic', 'fanout', 'headers']);

export class MessageRoutes {
  /** By the name of the client. An RPC server is missing, because its requests say where replies go. */
  readonly senders = new Map<string, RoutedSender>();
  /** False if links, steps or an exchange's plugin can take messages to any queue, or away from it. */
  readonly areFixed: boolean;
  /**
   * Queues that can get more than `senders` shows: dead letters, or outputs that are routed by their input's headers.
   */
  readonly indirectTargets = new Set<string>();
  private readonly graph: BindingGraph;

  constructor(private readonly scenario: Scenario) {
    this.graph = new BindingGraph(scenario);
    this.areFixed = hasFixedRoutes(scenario);
    for (const { name, spec } of scenario.workloads.flatMap(getWorkloadClients)) {
      const { publishes } = describeRole(spec);
      const isConfirming = publishes !== null && (publishes.confirms || Boolean(publishes.transaction));
      const turns = this.listTurns(spec);
      if (turns.length > 0) this.senders.set(name, { spec, isConfirming, turns });
    }
    this.addDeadLetterTargets();
  }

  get hasFanOut(): boolean {
    return [...this.senders.values()].some(({ turns }) => turns.some(({ length }) => length > 1));
  }

  listTargets({
    publisher,
    sequence,
  }: {
    readonly publisher: string;
    readonly sequence: number;
  }): readonly string[] {
    const turns = this.senders.get(publisher)?.turns;
    return turns?.[(sequence - 1) % turns.length] ?? [];
  }

  private listTurns(spec: Workload): RoutedSender['turns'] {
    const { publishes, originates, requestQueue } = describeRole(spec);
    const { vhost = DEFAULT_VHOST } = spec;
    if (publishes === null) return originates ? [this.follow(vhost, '', requestQueue, {})] : [];
    const { exchange, routingKeys: keys } = publishes;
    const headers = listPossibleHeaders(spec, this.scenario.workloads);
    if (originates) {
      return Array.from({ length: keys.length * headers.length }, (_, turn) =>
        this.follow(vhost, exchange, keys[turn % keys.length]!, headers[turn % headers.length]!),
      );
    }
    return keys.map((key) => {
      const routes = headers.map((table) => this.follow(vhost, exchange, key, table));
      const certain = routes.reduce((common, route) => common.filter((queue) => route.includes(queue)));
      for (const queue of routes.flat()) if (!certain.includes(queue)) this.indirectTargets.add(queue);
      return certain;
    });
  }

  private addDeadLetterTargets(): void {
    const settings = new ScenarioQueueSettings(this.scenario);
    for (const { name } of collectDeclarations(this.scenario).queues) {
      const read = (key: string): readonly string[] =>
        settings
          .of(toQueueKey('', name), key)
          .flatMap(({ value }) => (typeof value === 'string' ? value : []));
      const keys = read('dead-letter-routing-key');
      const targets = read('dead-letter-exchange').flatMap((exchange) =>
        (keys.length > 0 ? keys : [null]).flatMap((key) => this.follow(getVhost(name), exchange, key, null)),
      );
      for (const queue of targets) this.indirectTargets.add(queue);
    }
  }

  private follow(
    vhost: string,
    exchange: string,
    key: string | null,
    headers: FieldTable | null,
  ): readonly string[] {
    const { queues } = this.graph.follow({ exchange: toResourceName(vhost, exchange), key, headers });
    return queues.map((queue) => toQueueKey('', queue));
  }
}

function hasFixedRoutes({ nodes, topology, chaos }: Scenario): boolean {
  const changesRoutes = chaos.some(({ action }) =>
    action.verb === 'amqp'
      ? /^exchange\.|bind$/.test(action.call.method)
      : 'words' in action &&
        /^(?:import_definitions|set_parameter)|alternate-exchange/.test(action.words.join(' ')),
  );
  return (
    !changesRoutes &&
    listClusters(nodes).length === 1 &&
    topology.parameters.length + (topology.shovels?.length ?? 0) === 0 &&
    topology.exchanges.every(({ type }) => PREDICTABLE_TYPES.has(type))
  );
}
