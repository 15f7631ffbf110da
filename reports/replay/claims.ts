/** What a caption of the replay states, apart from its words. Names are those of the report. */

export type CaptionClaim =
  /** Nothing that could change during the run. */
  | { readonly kind: 'none' }
  /** Each queue is led by one of the nodes beside it. The boxes `replicasOn` hold replicas. */
  | {
      readonly kind: 'leads';
      readonly leaders: readonly { readonly queue: string; readonly nodes: readonly string[] }[];
      readonly replicasOn: readonly (readonly string[])[];
    }
  /** Several nodes lead the queue, and at least those in `unable` cannot confirm messages. */
  | {
      readonly kind: 'several_leaders';
      readonly queue: string;
      readonly nodes: readonly string[];
      readonly unable: readonly string[];
    }
  /** The queues have no leader, or none of their members reaches a majority. */
  | { readonly kind: 'no_leader' | 'no_majority'; readonly queues: readonly string[] }
  /** Most of these nodes are in this state. */
  | { readonly kind: 'node_state'; readonly nodes: readonly string[]; readonly state: string }
  /** These nodes have no link to any other node. */
  | { readonly kind: 'partition'; readonly nodes: readonly string[] }
  /** The link between two nodes is cut, or it works while the nodes stay partitioned. */
  | { readonly kind: 'link_cut' | 'link_up_but_partitioned'; readonly nodes: readonly string[] }
  | { readonly kind: 'some_links_cut' | 'links_up' | 'links_up_but_partitioned' }
  /** The step that began at this time is in force, or has just been performed. */
  | { readonly kind: 'step'; readonly atUs: number }
  | { readonly kind: 'wait'; readonly clients: readonly string[] }
  | { readonly kind: 'loss'; readonly messages: number };

/** A claim with its words, and the time [fromUs, toUs) in which it is true. */
export interface Statement {
  readonly fromUs: number;
  readonly toUs: number;
  readonly words: string;
  readonly claim: CaptionClaim;
  /** Of statements that begin together, the one with the highest weight is shown. */
  readonly weight: number;
}
