/** Messages between a drill and the process that runs a Node.js program on virtual time. All are plain data. */
import type { DrillBaseline, FailoverResult } from '../drill.ts';
import type { DrillMessage } from '../drilled-cluster.ts';
import type { DrillFiles } from '../scenario.ts';

/** A part of a drill. */
export interface PartOrder {
  /** Both processes read the same files. */
  readonly files: DrillFiles;
  readonly message: DrillMessage | null;
  readonly waitMs: number;
  /** Null: the program works without a failover. */
  readonly failover: { readonly name: string; readonly baseline: DrillBaseline } | null;
}

export type PartAnswer =
  | { readonly kind: 'baseline'; readonly baseline: DrillBaseline }
  | { readonly kind: 'failover'; readonly result: FailoverResult }
  /** The program needs real time. `why` is a clause. */
  | { readonly kind: 'real-time'; readonly why: string };
