/**
 * How an operator paces the steps of a recovery. No file can have this; Watership adds it to its own runs. Types only.
 */
import type { ClusterInventory, HeldDefinition } from '../world/records/inventory.ts';

/** A "Done when". `engine/run/rehearsal/conditions.ts` evaluates it, and `output/recovery/describe-step.ts` words it. */
export type DoneWhen =
  | { readonly kind: 'succeeded' }
  /** Outside RabbitMQ, and at once in a simulation. */
  | { readonly kind: 'external'; readonly awaits: 'response' | 'listener' }
  | {
      readonly kind: 'external';
      readonly awaits: 'no_publishers' | 'empty_classic_queues';
      readonly nodes: readonly string[];
    }
  | { readonly kind: 'running'; readonly nodes: readonly string[] }
  | { readonly kind: 'store_started'; readonly node: string }
  | { readonly kind: 'joined' | 'forgotten'; readonly node: string; readonly peers: readonly string[] }
  | { readonly kind: 'steady'; readonly nodes: readonly string[]; readonly forSeconds: number }
  | { readonly kind: 'no_alarm'; readonly nodes: readonly string[]; readonly resource: 'memory' | 'disk' }
  | {
      readonly kind: 'connected';
      readonly node: string;
      readonly clients: readonly string[];
      readonly forSeconds: number;
    }
  | {
      readonly kind: 'empty';
      readonly node: string;
      readonly queues: readonly AwaitedQueue[];
      readonly forSeconds: number;
    }
  | {
      readonly kind: 'replicated';
      readonly node: string;
      readonly type: 'quorum' | 'stream';
      readonly queues: readonly (AwaitedQueue & { readonly name: string })[];
    }
  | {
      readonly kind: 'synchronised';
      readonly node: string;
      readonly queues: readonly AwaitedQueue[];
    }
  | {
      readonly kind: 'declared';
      readonly node: string;
      readonly definitions: readonly (Omit<HeldDefinition, 'id'> & { readonly vhost: string })[];
    };

interface AwaitedQueue {
  readonly key: string;
  readonly vhost: string;
}

export interface RehearsalStage {
  /** Whatever the scenario has at this time is postponed until the stage before is done. */
  readonly writtenUs: number;
  /** For how long the operator then hesitates. */
  readonly pauseUs: number;
  /** True if the operator does not wait for its commands to return. */
  readonly isInBackground: boolean;
  readonly doneWhen: DoneWhen;
}

export interface RehearsalOutcome {
  /** When each stage began. Stages after one that was never done are missing. */
  readonly timesUs: readonly number[];
  /** Before the clients were closed. */
  readonly inventory: ClusterInventory;
}
