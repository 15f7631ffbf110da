/** Asks a node for the HTTP API. */
import type { ClusterStatus, Refusal } from '../../../rabbitmq/node/node-commands.ts';
import type { AnswerTo, GivenTo, ManagementQuery } from '../../adapters/broker/queries.ts';
import type { LiveCluster } from '../live-cluster.ts';

/** Thrown if the node has refused a question or an order, or if its application does not run. */
export class NodeRefusal extends Error {
  readonly reason: Refusal['reason'];

  constructor({ detail, reason }: Refusal) {
    super(detail ?? reason);
    this.reason = reason;
  }
}

/** The questions about a single virtual host, each with a list as its answer. */
export type ListQuestion =
  | 'queues'
  | 'exchanges'
  | 'bindings'
  | 'policies'
  | 'operatorPolicies'
  | 'parameters'
  | 'permissions'
  | 'topicPermissions';

export class NodeQuestions {
  constructor(
    private readonly cluster: LiveCluster,
    readonly node: string,
  ) {}

  /** Asks a question or gives an order. Rejects with NodeRefusal. `vhost` has no meaning for some questions. */
  ask<Name extends ManagementQuery>(
    question: Name,
    vhost: string,
    ...[given]: undefined extends GivenTo<Name> ? [] : [GivenTo<Name>]
  ): Promise<AnswerTo<Name>> {
    const { cluster, node } = this;
    return new Promise((resolve, reject) => {
      const asked = { kind: 'question' as const, node, question, vhost };
      cluster.take(given === undefined ? asked : { ...asked, given }, {
        answered: (refusal, value) => {
          if (refusal === null) resolve(value as AnswerTo<Name>);
          else
            reject(new NodeRefusal({ ...refusal, detail: refusal.detail ?? `${node}: ${refusal.reason}` }));
        },
      });
    });
  }

  /** Imports a definitions file without passwords. Rejects with NodeRefusal. */
  importText(text: string): Promise<void> {
    return new Promise((resolve, reject) => {
      this.cluster.take(
        { kind: 'import', node: this.node, text },
        { answered: (refusal) => (refusal === null ? resolve() : reject(new NodeRefusal(refusal))) },
      );
    });
  }

  vhosts(): Promise<readonly string[]> {
    return this.ask('vhosts', '/');
  }

  async status(): Promise<ClusterStatus> {
    const status = await this.ask('status', '/');
    if (status === undefined) throw new NodeRefusal({ reason: 'nodedown' });
    return status;
  }

  /** The rows of these virtual hosts, in their order. */
  async list<Name extends ListQuestion>(question: Name, vhosts: readonly string[]): Promise<AnswerTo<Name>> {
    const ask = (vhost: string): Promise<readonly unknown[]> =>
      (this.ask as (question: ListQuestion, vhost: string) => Promise<readonly unknown[]>)(question, vhost);
    return (await Promise.all(vhosts.map(ask))).flat() as unknown as AnswerTo<Name>;
  }
}
