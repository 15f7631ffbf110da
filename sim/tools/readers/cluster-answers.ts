/** The four facts that decide most verdicts, and what a team can answer about them. */
import type { FindingLocation } from '../../analysis/result/finding.ts';

export const FACTS_FILE = 'watership-facts.yaml';
export const QUEUE_TYPES = ['quorum', 'classic', 'mirrored', 'stream'] as const;
export const ADDRESSES = ['all', 'one', 'load_balancer'] as const;

export interface OwnerAnswer<Value> {
  readonly value: Value;
  readonly location: FindingLocation;
}

export interface ClusterAnswers {
  readonly nodes?: OwnerAnswer<number> | undefined;
  /** By the name of the queue. `*` stands for all others. */
  readonly queues?: ReadonlyMap<string, OwnerAnswer<(typeof QUEUE_TYPES)[number]>> | undefined;
  readonly addresses?: OwnerAnswer<(typeof ADDRESSES)[number]> | undefined;
  readonly reconnect?: OwnerAnswer<boolean> | undefined;
}

export type FactName = keyof ClusterAnswers;

export interface DecidingFact<Value> {
  readonly value: Value;
  readonly origin: 'read' | 'answered' | 'guessed';
  readonly location: FindingLocation | null;
  /** Why it is a guess, in full sentences. */
  readonly reason?: string;
}

/** Where an address leads. */
export interface BrokerRoute {
  /** Positions in the cluster's list of nodes. Empty for a proxy, or if they are not known. */
  readonly nodes: readonly number[];
  /** True for a proxy in front of every node. */
  readonly usesProxy: boolean;
}

/** A Compose service whose variables name its broker, or a client whose settings do. */
export interface ClientService extends BrokerRoute {
  readonly name: string;
  readonly variable: string;
  readonly location: FindingLocation;
  /** The context of its build, or the client's file; null for an image that is built elsewhere. */
  readonly codePath: string | null;
}

export function toAnsweredFact<Value>(answer: OwnerAnswer<Value>): DecidingFact<Value> {
  return { ...answer, origin: 'answered' };
}

export function toGuessedFact<const Value>(value: Value, reason: string): DecidingFact<Value> {
  return { value, origin: 'guessed', location: null, reason };
}
