/** The input of the cluster picture, which every page shares. Types only. */
import type { ClientLane } from '../../sim/output/report-data/format/run-report.ts';
import type { NodeState } from '../../sim/analysis/result/result.ts';
import type { Tone } from '../../sim/output/document/document.ts';

/** A short coloured label on a node or a client, such as `disk alarm`. */
export interface Badge {
  readonly text: string;
  readonly tone: Tone;
}

/** The box of a node. */
export interface PictureNode {
  readonly name: string;
  readonly state: NodeState;
  /** Shown while the node runs, such as `leader`. */
  readonly role?: string;
  readonly isLeader?: boolean;
  /** Neighbours with the same zone share a frame. */
  readonly zone?: string;
  /** The name alone: `east` for `cluster east`. */
  readonly zoneName?: string | undefined;
  /** No client can reach the node. */
  readonly isUnreachable?: boolean;
  readonly badges?: readonly Badge[];
  /** Queued messages. They are drawn only while the node runs. */
  readonly messages?: number;
  /** Those of `messages` that will be lost, and those that will be delivered twice. */
  readonly toBeLost?: number;
  readonly toBeDuplicated?: number;
  /** Messages that the node has lost so far. They lie below its box. */
  readonly lost?: number;
  /** Those of `lost` that are still falling, with their progress from 0 to 1. */
  readonly falling?: { readonly messages: number; readonly progress: number };
}

/** The box of a client, or of several. */
export interface PictureClient {
  readonly name: string;
  readonly kind: ClientLane['kind'];
  /** True if `name` describes several workloads, such as `12 publishers`. */
  readonly isGroup?: boolean;
  /** The nodes to which it is connected. */
  readonly nodes: readonly string[];
  /** The proxy in between, by node. */
  readonly via?: readonly { readonly node: string; readonly proxy: string }[];
  /** The nodes that a partition separates from it. */
  readonly cutFrom?: readonly string[];
  /** True if these are most nodes. */
  readonly isIsolated?: boolean;
  /** Why it cannot work now, such as `blocked`. */
  readonly status?: Badge;
  /** What has happened to its messages so far, such as `408 lost`. */
  readonly impact?: Badge;
}

export interface PictureProxy {
  readonly name: string;
  /** Empty if nothing is wrong. */
  readonly trouble: string;
}

/** A cluster at one moment. */
export interface ClusterState {
  /** For screen readers. */
  readonly description: string;
  /** From left to right. The sides of a partition should be contiguous. */
  readonly nodes: readonly PictureNode[];
  /** Pairs of nodes that cannot reach each other. */
  readonly cuts: readonly (readonly [string, string])[];
  /** Four at most fit on a phone. */
  readonly clients?: readonly PictureClient[];
  readonly proxies?: readonly PictureProxy[];
  /** The largest numbers of any moment, so that all frames of a replay have the same scale and height. */
  readonly peak?: { readonly messages: number; readonly lost: number };
}
