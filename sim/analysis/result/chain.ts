/** The causal chain behind the worst problem of a run, as `answer.chain` has it. Types only. */
import type { JobReason } from './work.ts';

export interface Chain<Link extends LinkFacts = ChainLink, Text = string> {
  /** The whole chain in order of time, from its roots to the problem. */
  readonly links: readonly Link[];
  /** False if the earliest link has a cause that no record shows. */
  readonly complete: boolean;
  /** True if reruns without each of its faults have checked which of them were needed. */
  readonly confirmed: boolean;
  /** Present if the records omit a step that the problem needs, or lead to none and have no other explanation. */
  readonly attribution?: Attribution<Text>;
  /** How many of the problem's messages have this cause. Absent if the records do not tell them apart. */
  readonly share?: ChainShare;
  /** For a wait that is over: when it ended, in seconds. */
  readonly wait_ended?: number;
  readonly factors?: readonly ChainFactor<Text>[];
  /** Set if the chain explains an outage that failed an expectation, although it is too short for a headline. */
  readonly column?: 'outage';
  /** The bursts in which a repeated fault lost or duplicated messages, if there were several. The links explain one. */
  readonly bursts?: readonly { readonly from: number; readonly until: number; readonly count: number }[];
}

export interface ChainShare {
  readonly messages: number;
  readonly of: number;
  /** The service whose messages these are. Only given if the headline counts several services. */
  readonly service?: string;
  /** What became of them, as in `work.groups`. */
  readonly reason: JobReason;
  /** True if the cause struck several times, of which the links show one. */
  readonly recurred?: true;
  /** The times of the other rounds in seconds, if there are only a few. */
  readonly recurred_at?: readonly number[];
}

export interface Attribution<Text = string> {
  /**
   * `step`: the problem disappears without any one of `steps`. `setup`: it stays without all of them, or there are
   * none. `several_steps`: it disappears without all of them, but with no single one. `unknown`: reruns were not made,
   * or did not decide.
   */
  readonly cause: 'step' | 'setup' | 'several_steps' | 'unknown';
  readonly steps: readonly { readonly line: number; readonly time: number }[];
  /** For `several_steps`: what the first one did, if the chain shows none. */
  readonly example?: Text;
}

/**
 * The part of a link in the explanation. `detection`: a node declared a peer down, or none did. `failover`: another
 * replica took over. `strategy`: an act of `cluster_partition_handling`. `condition`: a lasting state that is not an
 * event, such as a saturated link. `impact`: the act that lost or repeated the messages, or held up the clients.
 */
export type LinkRole = 'detection' | 'failover' | 'strategy' | 'condition' | 'impact';

export interface ChainLink<Text = string> extends LinkFacts {
  /** What happened, as a sentence. */
  readonly text: Text;
}

/** A link without its sentence. */
export interface LinkFacts {
  /** In seconds. */
  readonly time: number;
  /**
   * The type of the journal record, such as `connection_lost`. For a wait, `wait_` and its kind. For a conclusion from
   * several records, `found_` and its kind.
   */
  readonly kind: string;
  /** The part that the link plays in the chain. Absent for faults, and for links that only connect the others. */
  readonly role?: LinkRole;
  /**
   * `recorded`: the record of a later link names it as a cause, or it is the record of the affected messages.
   * `inferred`: the analysis tied it to the problem. `rerun`: no record does, but the problem disappears without this
   * step. Absent from results of earlier releases.
   */
  readonly basis?: 'recorded' | 'inferred' | 'rerun';
  /** The node, client, queue, link or proxy that acted; empty for a fault. */
  readonly actor: string;
  /** Equal for links of one run that state the same. Absent from notes. */
  readonly identity?: string;
  /** The rule, such as `BRK-45`; empty if the record cites none. */
  readonly rule: string;
  /** For a step of `chaos`: its line, and the time at which it began. */
  readonly fault?: { readonly line: number; readonly time: number };
  /** For a step that the scenario takes several times: the lines of all occurrences. */
  readonly repeated_at?: readonly number[];
  /** True if the link needs no earlier event: the workload and the settings explain it. */
  readonly origin?: true;
  /** For the cause of a wait without end: when the cause ended, if no record explains the rest of the wait. */
  readonly ended_at?: number;
  /** The settings that decided it, the decisive one first. */
  readonly settings: readonly ChainSetting[];
  /** Timers that ran during a wait, but that ended no part of it. */
  readonly timers?: readonly ChainSetting[];
  /** The indexes of the links that caused it. */
  readonly because: readonly number[];
  /** True for the links, at most five, that make up "Why". */
  readonly key: boolean;
}

export interface ChainSetting {
  /** Such as `reconnect` or `x-message-ttl`. */
  readonly key: string;
  /** The path for `--set`, such as `workloads.worker.consume.reconnect`; null if the scenario has no place for it. */
  readonly path: string | null;
  /** The effective value, as a scenario writes it: `40s`. */
  readonly value: string;
  /** Where it is written; both null for a default, and for a value from `--set`. */
  readonly file: string | null;
  readonly line: number | null;
  /** Present if nothing in the scenario sets it. `since` is the RabbitMQ series that introduced this default. */
  readonly default?: { readonly since?: string };
}

/** A setting, or the lack of one, that let the events of a chain do their damage. */
export type ChainFactor<Text = string> = Pick<ChainLink<Text>, 'kind' | 'text' | 'settings'>;
