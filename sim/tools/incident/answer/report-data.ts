/** What `incident` found, as the terminal and the page show it. Times in texts are on the clock of the logs. */
import type { RecoveryPlan } from '../../../analysis/result/recovery.ts';
import type { Rating } from '../../../analysis/result/result.ts';
import type { Severity } from '../../../analysis/result/finding.ts';
import type { IncidentKind } from '../faults/summary.ts';

/** Everything that the logs show by themselves, before any simulation. */
export interface LogReport {
  readonly headline: IncidentHeadline;
  /** The diagnosis behind the headline; null if the headline is about a reconstructed incident, or about neither. */
  readonly leading: DiagnosisReport | null;
  /** The reconstructed incident, if a diagnosis took the headline and does not account for it. */
  readonly alsoHappened: IncidentHeadline | null;
  /** In the order of the ranking, including `leading`. */
  readonly diagnoses: readonly DiagnosisReport[];
  readonly unrecognized: readonly UnrecognizedReport[];
  readonly timeline: readonly TimelineEntry[];
  /** Other incidents in the same logs, and the value of `--to` that selects each. */
  readonly others: readonly { readonly time: string; readonly sentence: string; readonly to: string }[];
  /** What these logs cannot show. Every format puts these right below the headline. */
  readonly caveats: readonly string[];
  readonly remarks: readonly string[];
}

export interface IncidentHeadline {
  /** The failure that the logs show, even if a diagnosis leads the text. */
  readonly kind: IncidentKind | 'diagnosed' | 'unexplained';
  readonly label: string;
  readonly gravity: Rating;
  readonly sentence: string;
  /** Names the nodes whose return the logs do not show. */
  readonly status?: string;
  readonly why: string;
  readonly doThis: string;
}

export interface DiagnosisReport {
  readonly label: string;
  readonly severity: Severity;
  readonly summary: string;
  readonly cause: string;
  readonly fix: string;
  readonly prevention: string;
  /** Whether it is over, as a sentence; empty if the logs cannot show that. */
  readonly status: string;
  /** What it probably follows from, as a sentence; empty for a root cause. */
  readonly origin: string;
  /** `21 s later`, counted from its cause; empty if that is less than a second or not in the headline. */
  readonly delay: string;
  /** `impact` follows from the headline. `restated` is on the timeline too. `minor` is too rare to be an incident. */
  readonly role: 'problem' | 'impact' | 'restated' | 'minor';
  /** One line for each file: `mq1.log:12, 3 times from 2026-12-22 15:11:20 to 15:12:00`. */
  readonly evidence: readonly string[];
  readonly periods: readonly ReportedPeriod[];
}

export interface UnrecognizedReport {
  readonly level: 'error' | 'warning';
  readonly shape: string;
  readonly evidence: string;
}

/** Milliseconds since 1970 on the clock of the logs. */
export interface ReportedPeriod {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface TimelineEntry {
  /** As in `ReportedPeriod`. */
  readonly atMs: number;
  readonly day: string;
  readonly time: string;
  /** `between 06:02:17 and 06:40:10`; empty for an exact time. */
  readonly margin: string;
  /** `mq1.log:12`; empty for a possibility, which no line shows. */
  readonly source: string;
  readonly isFault: boolean;
  readonly text: string;
}

export interface IncidentReport extends LogReport {
  readonly version: string;
  /** The date of the headline; empty for logs without dates. */
  readonly day: string;
  readonly faults: readonly FaultReport[];
  readonly worstMoment: WorstMoment | null;
  /** Null if nothing was simulated. */
  readonly replay: ReplayReport | null;
  /** The scenario that reproduces the incident; null if the logs show no fault to replay. */
  readonly scenario: string | null;
}

export interface WorstMoment {
  readonly time: string;
  /** The sides of a partition are adjacent. */
  readonly nodes: readonly {
    readonly name: string;
    readonly state: 'running' | 'down' | 'stopped' | 'frozen';
    readonly alarms: readonly string[];
  }[];
  /** Pairs of nodes that cannot reach each other. */
  readonly cuts: readonly (readonly [string, string])[];
}

export interface FaultReport extends ReportedPeriod {
  /** `text` without its detail. */
  readonly name: string;
  readonly text: string;
  /** The evidence for it, and what else would have left the same lines. */
  readonly because: string;
  readonly or: string;
}

export interface ReplayReport {
  /** About the model that ran. */
  readonly caveats: readonly string[];
  /** False if the user gave neither clients nor a rate. The replay then makes no claim about messages. */
  readonly hasTraffic: boolean;
  /** How well the simulation reproduces the logs, as a sentence. */
  readonly likeness: string;
  /** The events of the logs and of the closest run, in seconds since the start of the incident. */
  readonly events: readonly {
    readonly text: string;
    readonly loggedS: number | null;
    readonly simulatedS: number | null;
  }[];
  /** What could have happened to messages; empty if no run reproduces the logs. */
  readonly impact: string;
  readonly why: string;
  /** Other explanations of the logs, and whether they would change the impact. */
  readonly readings: readonly string[];
  /** The change that would have prevented the impact; empty if none is known. */
  readonly remedy: string;
  /** The way out, if the replay ends partitioned. */
  readonly recovery?: RecoveryPlan;
}
