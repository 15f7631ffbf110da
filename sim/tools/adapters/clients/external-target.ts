/**
 * A cluster outside the simulator as the target of `chaos`. Steps on nodes and links go to the caller's cluster, and
 * steps on clients stay here.
 */
import { Priority } from '../../../kernel/virtual-clock.ts';
import type { ClientContext } from '../../../clients/connection.ts';
import { type Client, findClients } from '../../../clients/client.ts';
import { askOnce } from '../../../clients/one-shot.ts';
import type { AmqpCall } from '../../../rabbitmq/broker/amqp/amqp-call.ts';
import { operator } from '../../../world/records/cluster.ts';
import {
  type ChaosTarget,
  type CommandLine,
  FaultsInForce,
  type TargetHost,
  type TargetLinks,
  type TargetNode,
} from '../../../scenario/chaos/target.ts';
import { listRoles } from '../../../scenario/chaos/action-nodes.ts';
import { parseRole } from '../../../scenario/values/roles.ts';
import { getVerb, verbs } from '../../../scenario/chaos/verbs.ts';
import type { ChaosRow } from '../../../scenario/model.ts';
import type { PacedLoop } from './paced-loop.ts';
import type { CommandResult } from '../../../rabbitmq/node/operator/results.ts';

/** These can name the node of a client, since the clients are ours. Disks and commands are prepared before the run. */
const HOST_VERBS = Object.entries(verbs).flatMap(([name, { actsOn, notOnRealCluster }]) =>
  actsOn === 'hosts' && notOnRealCluster === null ? name : [],
);

/** Why a step cannot be taken from outside a cluster; null if it can. */
export function findExternalObstacle({ action }: ChaosRow): string | null {
  if ('zone' in action) return getVerb({ verb: 'cut_off' }).notOnRealCluster;
  const isOfHost = HOST_VERBS.includes(action.verb);
  const role = listRoles(action).find((each) => !isOfHost || parseRole(each)!.kind !== 'node');
  return getVerb(action).notOnRealCluster ?? (role === undefined ? null : describeRoleObstacle(role));
}

function describeRoleObstacle(role: string): string {
  const remedy =
    parseRole(role)!.kind === 'node'
      ? `node_of works only in ${HOST_VERBS.join(', ')}`
      : 'a simulated run names the one that it hit';
  return `the ${role} is only looked up in a simulated cluster: name the node (${remedy})`;
}

/**
 * The faults that can be caused in a cluster from outside. Methods only start their work, and report errors to
 * `ClientLoop.fail`. The caller must refuse scenarios with other faults: see `findExternalObstacle`.
 */
export interface ExternalCluster {
  readonly links: ExternalLinks;
  /** A node or a proxy. */
  host(name: string): TargetHost;
  /** Closes the connection between two nodes with a reset, if there is one. */
  resetConnection(node: string, peer: string): void;
  fillDisk(node: string, isFull: boolean): void;
  /** Stops a node gracefully. `done` is called when it is down. */
  shutDown(node: string, done: () => void): void;
  runCommand(command: CommandLine, done: (exitCode: number, output: string) => void): void;
}

/** The links between the hosts of an external cluster. */
export interface ExternalLinks extends TargetLinks {
  /** Gives every link the packet loss and the bandwidth that it has without faults. Called before the first step. */
  setUp(): Promise<void>;
}

export class ExternalTarget implements ChaosTarget {
  readonly inForce = new FaultsInForce();
  readonly links: TargetLinks;
  readonly kubernetes = null;
  readonly findReplicas = impossible;
  readonly simulatedNode = impossible;
  readonly cutOffZone = impossible;
  private calls = 0;

  constructor(
    private readonly cluster: ExternalCluster,
    private readonly everyClient: readonly Client[],
    private readonly context: ClientContext,
    private readonly loop: PacedLoop,
  ) {
    this.links = cluster.links;
  }

  host(name: string): TargetHost {
    return this.cluster.host(name);
  }

  node(name: string): TargetNode {
    const { cluster } = this;
    return {
      resetConnection: (peer) => {
        cluster.resetConnection(name, peer);
        return true;
      },
      fillDisk: (isFull) => cluster.fillDisk(name, isFull),
      shutDown: (done) => cluster.shutDown(name, () => this.loop.input(done)),
      isDown: false,
    };
  }

  clients(names: readonly string[]): readonly Client[] {
    return findClients(names, this.everyClient);
  }

  runCommand(line: CommandLine, done: (result: CommandResult) => void): void {
    const { journal } = this.loop.simulation;
    this.cluster.runCommand(line, (exitCode, output) =>
      this.loop.input(() => {
        journal.record(operator, { command: line.command, on: line.on, exit: exitCode, output });
        done({ exit: exitCode, output });
      }),
    );
  }

  ask(
    call: AmqpCall,
    via: string,
    vhost: string | undefined,
    answered: (code: number, text: string) => void,
  ): void {
    this.calls += 1;
    askOnce(this.context, { name: `amqp#${this.calls}`, node: via, vhost, call, answered });
  }

  after(delayUs: number, action: () => void): void {
    this.loop.simulation.after(delayUs, Priority.world, action);
  }
}

function impossible(): never {
  throw new Error('this should have been refused before anything was started');
}
