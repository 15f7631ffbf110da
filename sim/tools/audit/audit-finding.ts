/** What an audit finds. Field names are those of `audit --json`. Types only. */
import type { Finding, FindingLocation } from '../../analysis/result/finding.ts';
import type { Scorecard, ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import type { Cost, DecidingFacts } from '../rules/index.ts';
import type { FactName } from '../readers/cluster-answers.ts';
import type { ProblemTraits } from '../../analysis/problems/problem-traits.ts';

/** The runs that prove a risk: the failure has a cost, which the fix reduces. */
export interface Proof {
  /** A clause that can follow "when", such as `rabbit1 is killed and restarts after 15 s`. */
  readonly trigger: string;
  readonly cost: Cost;
  /** Null if no fix was found, or if the budget ran out before one was tested. */
  readonly cost_with_fix: Cost | null;
  /** A scenario file that reproduces the cost. */
  readonly scenario: string;
  /**
   * The team's alerts that fire during that scenario; null if they were not evaluated. `noticed` is null if the answer
   * depends on a rule that reads more history than the run has.
   */
  readonly alerting: { readonly noticed: boolean | null; readonly alerts: readonly string[] } | null;
}

/** A problem of one cluster. `message` explains it, and `fix` says what to change. */
export interface AuditFinding extends Finding {
  readonly status: 'failed';
  readonly cluster: string;
  /** The setting, variable or policy concerned, if a cluster can have several findings of this kind. */
  readonly key: string | null;
  /** Every line with this mistake, `location` first. */
  readonly locations: readonly FindingLocation[];
  /** One line that states the problem with the names concerned: `"mailer" acknowledges automatically`. */
  readonly title: string;
  /** The rule set that first reported it; absent for the first. It fails no baseline of an earlier rule set. */
  readonly since?: number;
  /** Set for a mistake in application code, which is the same one whichever deployment the code uses. */
  readonly in_code?: true;
  /** The guesses on which it rests, if there are any. `message` ends with them. */
  readonly assumes?: readonly string[];
  /** The guessed facts without which it may not hold, if there are any. */
  readonly depends_on?: readonly (FactName | 'env_example')[];
  /** True if a simulation showed the impact; false if the problem was only observed. */
  readonly proven: boolean;
  /** Present if and only if the finding is proven. */
  readonly proof: Proof | null;
  /** The virtual host of `queues`; null if there are none. */
  readonly vhost: string | null;
  /** Every name concerned, even if `title` abbreviates the list. Never a name that Watership made up. */
  readonly queues: readonly string[];
  readonly clients: readonly string[];
  readonly nodes: readonly string[];
}

/** A finding until it is ranked. Programs never get `traits`: `kind` is their name. */
export interface ExaminedFinding extends AuditFinding {
  readonly traits?: ProblemTraits;
}

/** Something that was assumed, or that was not checked. */
export interface Remark {
  /** Null if it concerns the whole audit. */
  readonly cluster: string | null;
  /** A stable identifier, such as `partition_handling`. */
  readonly kind: string;
  /** Full sentences. For a skipped check they say why, and what would make it possible. */
  readonly message: string;
  readonly location: Finding['location'];
  /** The gap is so large that the audit cannot vouch for the cluster: hidden queues or clients, or a crashed run. */
  readonly essential?: true;
}

export interface AuditedCluster {
  readonly name: string;
  readonly source: 'files' | 'live' | 'snapshot' | 'scenario';
  /** Null if no source states it. */
  readonly version: string | null;
  readonly nodes: readonly string[];
  /** Null if the sources do not show them. */
  readonly queues: number | null;
  readonly clients: number | null;
  readonly files: readonly string[];
  /** Where the brokers are defined; null if no file does that. */
  readonly location: FindingLocation | null;
  /** Whether `--production` names it; null without that option. */
  readonly production: boolean | null;
  /** Absent for a scenario, and for files that cannot be simulated or that nothing deploys. */
  readonly facts?: DecidingFacts | undefined;
  readonly tried: readonly TriedFailure[];
}

export interface TriedFailure {
  /** A short phrase. */
  readonly failure: string;
  /** False if it was tried with a backlog, on every node that leads a queue, and nothing was lost or stuck. */
  readonly harmful: boolean;
  /**
   * The longest time in seconds for which a publisher got no confirm; 0 if none had to wait. Absent if not measured.
   */
  readonly outage_s?: number;
  /**
   * The longest wait of any client, as `test` measures it. Absent, like `damage`, if only a proof tried this failure.
   */
  readonly outage?: Scorecard['outage'];
  /** The columns of the scorecard in which `survives` fails, unless a scenario allows them. */
  readonly damage?: readonly ScorecardColumn[];
  /** Set if clients waited until a node or zone was back. */
  readonly no_failover?: true;
  /** The rules and unavoidable hazards that bear on it in this cluster, if there are any. */
  readonly risks?: readonly string[];
  /** The type of the queue, if that was invented. */
  readonly assumed_queue?: string;
}

/** Everything that the checks of an audit produce, before accepted risks and the threshold are applied. */
export interface AuditExamination {
  readonly clusters: readonly AuditedCluster[];
  readonly findings: readonly ExaminedFinding[];
  readonly assumed: readonly Remark[];
  readonly skipped: readonly Remark[];
  readonly runs: number;
  /** True if the budget or an interruption left planned checks undone. `skipped` names them. */
  readonly cut_short: boolean;
}
