/**
 * Target of the verbs of `chaos`. `engine/run` implements it for the model, and `adapters/clients` for real brokers.
 */
import type { AmqpCall } from '../../rabbitmq/broker/amqp/amqp-call.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { ToolName } from '../../rabbitmq/node/operator/tools.ts';
import type {
  DirectedLink,
  Lasting,
  Step,
  TargetHost,
  ReportingStep,
} from '../../world/network/fault-target.ts';
import type { Duration, LinkProperties, NodePair } from '../model-parts.ts';
import type { KubectlTask } from '../../kubernetes/kubectl-task.ts';
import type { WrittenSetChange } from '../../kubernetes/written.ts';
import type { StepImport } from '../step-import.ts';
import type { StepReport } from '../../world/records/step-report.ts';
import type { CommandResult } from '../../rabbitmq/node/operator/results.ts';

export type { DirectedLink, Lasting, Step, TargetHost };

export interface RunningStep extends ReportingStep {
  /** Keeps the run going for this long from now, because the step takes longer than it was estimated to. */
  readonly prolong: (remainingUs: number) => void;
}

/** A fault returns false if it found nothing to act on. */
export interface TargetNode {
  /** Closes the connection to another node with a reset, if there is one. */
  resetConnection(peer: string): boolean;
  fillDisk(full: boolean): void;
  /** Stops the node in order, its application first. `done` is called when the node is down. */
  shutDown(done: () => void): void;
  readonly isDown: boolean;
}

/** What cannot be done to a real node. A verb that uses it says why, in `notOnRealCluster`. */
export interface SimulatedTargetNode extends TargetNode {
  crashQueue(queue: string): boolean;
  /** Stops or starts the member of a quorum queue on this node. */
  stopMember(queue: string): boolean;
  startMember(queue: string): void;
  suspendProcess(name: string): boolean;
  resumeProcess(name: string): void;
  /** Sets the duration of each fsync from now on. Null restores the usual duration. */
  setFsync(fsync: Duration | null): void;
  fillMemory(full: boolean): void;
  /** Kills the node if it runs, and empties its disk before the next start. */
  wipeDisk(): void;
  /** Starts a node that is down in this version, on the same disk. */
  startAs(version: string, done: (report: StepReport) => void): void;
}

export interface TargetLinks {
  /** Cuts the links. Each link is cut in its own direction only. */
  cut(links: readonly DirectedLink[], step: Step): Lasting;
  /** Cuts the links between these nodes and all clients, both ways. */
  cutClients(nodes: readonly string[], step: Step): Lasting;
  /** Makes the links worse. Of several faults the latest latency and lowest bandwidth count; losses add up. */
  degrade(links: readonly DirectedLink[], worse: LinkProperties, step: Step): Lasting;
  /** Ends all faults on the links between these pairs, both ways. Null means all links. */
  heal(pairs: readonly NodePair[] | null): void;
  /** The number of links with a fault, counted once for each fault. Absent on a real cluster. */
  readonly faultCount?: number;
}

/** A fault returns false if it found nothing to act on. */
export interface TargetClient {
  readonly hasEnded: boolean;
  readonly name: string;
  /** Breaks the client's connection off, without an AMQP close. */
  kill(): boolean;
  /** Resets its connection, if that leads to one of `peers`. The process goes on. */
  reset(peers?: readonly string[]): boolean;
  /** Resets its connection without notifying the other end. The process goes on. */
  resetOwnEnd(): boolean;
  killHandler(): boolean;
  restart(graceUs: number, downtimeUs: number): boolean;
  powerOff(): void;
  powerOn(): void;
  /** `because` is the record of the fault, or `NO_RECORD` at its end. */
  setDependencyDown(because: RecordNumber): boolean;
  freeze(frozen: boolean): void;
  /** Closes the client's connection in order, and connects to these nodes or proxies from now on. */
  move(via: readonly string[]): void;
}

/** A step that runs one of RabbitMQ's command line tools on the node `on`. */
export interface CommandLine<Name extends ToolName = ToolName> {
  readonly verb: Name;
  readonly command: string;
  /** Words of the command line, split as in a shell. `words[0]` is the name of the command. Never empty. */
  readonly words: readonly string[];
  readonly on: string;
  readonly imports?: StepImport;
}

/** Kubernetes around the nodes. */
export interface TargetKubernetes {
  run(task: KubectlTask, step: ReportingStep): Lasting | void;
  apply(change: WrittenSetChange): StepReport;
  /** Removes worker nodes and their pods. Replacements with the same names are added when the step ends. */
  replaceMachines(machines: readonly string[], step: ReportingStep): Lasting;
}

/** The nodes that lead a queue or the metadata store, and the running nodes that follow them. */
export interface ReplicaRoles {
  readonly leaders: readonly string[];
  /** Mirrors are listed oldest first. */
  readonly followers: readonly string[];
}

export interface ChaosTarget {
  readonly links: TargetLinks;
  /** Null if the nodes are not pods. */
  readonly kubernetes: TargetKubernetes | null;
  /** Lasting faults on hosts and clients. */
  readonly inForce: FaultsInForce;
  host(name: string): TargetHost;
  cutOffZone(zone: string, step: RunningStep): Lasting;
  node(name: string): TargetNode;
  simulatedNode(name: string): SimulatedTargetNode;
  /** `of` is a queue's name in results, or `METADATA_STORE`. */
  findReplicas(of: string): ReplicaRoles;
  /** All clients of these workloads, and single clients such as `shop.2`. */
  clients(names: readonly string[]): readonly TargetClient[];
  runCommand(command: CommandLine, done: (result: CommandResult) => void): void;
  /** Sends one method through a new client. `vhost` is undefined for the default virtual host. */
  ask(
    call: AmqpCall,
    via: string,
    vhost: string | undefined,
    answered: (code: number, text: string) => void,
  ): void;
  after(delayUs: number, action: () => void): void;
}

/** Lasting faults by kind and subject. Several may act on one subject. The last one that ends undoes the effect. */
export class FaultsInForce {
  /** Functions that release a fault from a subject, by kind and subject. */
  private readonly holds = new Map<string, Set<() => void>>();

  /** Begins a fault. `undo` is called for each subject on which no other fault of this kind acts at its end. */
  begin(kind: string, subjects: readonly string[], undo: (subject: string) => void, step: Step): Lasting {
    const held = new Map<string, () => void>();
    for (const subject of subjects) {
      const released = (): void => {
        if (held.delete(subject) && held.size === 0) step.ended();
      };
      held.set(subject, released);
      getOrInsert(this.holds, `${kind} ${subject}`, () => new Set()).add(released);
    }
    return {
      end: () => {
        for (const [subject, released] of [...held]) {
          const others = this.holds.get(`${kind} ${subject}`);
          others?.delete(released);
          if (others === undefined || others.size === 0) undo(subject);
          released();
        }
      },
    };
  }

  /** Ends every fault of this kind on these subjects, because another step has undone the effect. */
  release(kind: string, subjects: readonly string[]): void {
    for (const subject of subjects) {
      const key = `${kind} ${subject}`;
      const all = this.holds.get(key);
      this.holds.delete(key);
      for (const released of all ?? []) released();
    }
  }
}
