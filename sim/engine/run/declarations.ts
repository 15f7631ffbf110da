/** Declares the topology of a scenario through clients, in the simulator and on real nodes. */
import type { AmqpCall } from '../../rabbitmq/broker/amqp/amqp-call.ts';
import { REPLY_SUCCESS } from '../../rabbitmq/broker/amqp/methods.ts';
import type { ClientContext } from '../../clients/connection.ts';
import { askOnce } from '../../clients/one-shot.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { type ScenarioCluster, chooseDeclaringNode } from '../../scenario/clusters.ts';
import type { Topology } from '../../scenario/model.ts';
import { SET_UP_CLIENT } from './topology.ts';

interface SetUpCall {
  readonly node: string;
  readonly vhost: string;
  readonly call: AmqpCall;
}

/** The part of the topology that belongs to this cluster. */
export function selectTopology(topology: Topology, { key }: Pick<ScenarioCluster, 'key'>): Topology {
  const own = <Row extends { readonly cluster?: string }>(rows: readonly Row[]): readonly Row[] =>
    rows.filter(({ cluster = '' }) => cluster === key);
  return {
    ...topology,
    exchanges: own(topology.exchanges),
    queues: own(topology.queues),
    bindings: own(topology.bindings),
    policies: own(topology.policies),
    operatorPolicies: own(topology.operatorPolicies ?? []),
    parameters: own(topology.parameters),
  };
}

/**
 * Declares the exchanges, queues and bindings of one cluster, one after the other. `done` gets the refusal that ended
 * this, or null.
 */
export function declareByClients(
  context: ClientContext,
  topology: Topology,
  cluster: ScenarioCluster,
  done: (refusal: string | null) => void,
): void {
  const calls = listSetUpCalls(selectTopology(topology, cluster), chooseDeclaringNode(cluster.nodes));
  const declare = ({ node, vhost, call }: SetUpCall, next: () => void): void => {
    const answered = (code: number, text: string): void => {
      if (code === REPLY_SUCCESS) next();
      else done(`${call.method} was refused by ${node}: ${text}`);
    };
    askOnce(context, { name: SET_UP_CLIENT, node, vhost, call, isSetUp: true, answered });
  };
  inTurn(calls, declare, () => done(null));
}

function listSetUpCalls({ exchanges, queues, bindings }: Topology, first: string): readonly SetUpCall[] {
  return [
    ...exchanges.map(({ name, vhost, type, durable, autoDelete, internal, arguments: args }): SetUpCall => {
      const flags = { passive: false, durable, autoDelete, internal };
      const call = { method: 'exchange.declare', exchange: name, type, ...flags, arguments: args } as const;
      return { node: first, vhost, call };
    }),
    ...queues.map(({ name, vhost, durable, autoDelete, declareOn, arguments: args }): SetUpCall => {
      const flags = { passive: false, durable, exclusive: false, autoDelete, isImport: true } as const;
      const call = { method: 'queue.declare', queue: name, ...flags, arguments: args } as const;
      return { node: declareOn, vhost, call };
    }),
    ...bindings.map(
      ({ vhost, source, destination, destinationType, routingKey, arguments: args }): SetUpCall => {
        const call: AmqpCall =
          destinationType === 'exchange'
            ? { method: 'exchange.bind', destination, source, routingKey, arguments: args }
            : { method: 'queue.bind', queue: destination, exchange: source, routingKey, arguments: args };
        return { node: first, vhost, call };
      },
    ),
  ];
}
