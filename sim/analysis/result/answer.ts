/**
 * The answer of a command: what happened, why, and what to do. The terminal, Markdown, JSON and pages all show this
 * answer, so each command builds it in one call, and nothing changes it afterwards.
 * Sentences contain no codes of rules. Types only.
 */
import type { Chain } from './chain.ts';
import type { Claim } from './claim.ts';
import type { RecoveryPlan } from './recovery.ts';
import type { SettingPlace } from '../../scenario/settings/setting.ts';
import type { TriedVariation, Scorecard } from './measured-run.ts';
import type { Rating } from './wait-cause-kind.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';
import type { LengthMap } from './length-map.ts';
import type { AdviceStep, StepTable } from './advice-steps.ts';
import type { OtherRuns, WorseRun } from './other-runs.ts';
import type { HitServices } from './hit-services.ts';
import type { DamageFault } from './damage-shares.ts';
import type { RunProblem } from './problems.ts';
import type { ChainSubject, SplitBrain } from './diagnosis.ts';

/** What every answer has: what happened, why, and what to do. */
export interface Answer {
  /** The outcome in one to three words, such as `Lost`. */
  readonly label: string;
  /** The text that follows the label: `260 of 2,715 confirmed messages were lost.` */
  readonly sentence: string;
  readonly gravity: Rating;
  /** Why it happened; empty if there is nothing to explain. */
  readonly why: string;
  /** The advice; null if there is nothing to change, or if nothing is known to help. */
  readonly do_this: Advice | null;
  /** The entries under `assumed` in the scenarios behind the verdict. Absent if there are none. */
  readonly assumed?: readonly string[];
  /** What was guessed or not checked, in a sentence each. */
  readonly caveats: readonly string[];
}

/** The answer of one run. Its figures and causes are those of `seed`, unless a field names other runs. */
export interface RunAnswer extends Answer {
  readonly seed: number;
  readonly tone?: AnswerTone;
  /** `sentence` in parts. The first is the headline. */
  readonly statements: readonly AnswerStatement[];
  /** Each kind of damage at the service where it begins, the worst first. */
  readonly problems: readonly RunProblem[];
  /** The first 100 steps of `chaos` that did something other than a repair. */
  readonly faults: readonly DamageFault[];
  /** Those of `faults` without which a rerun had the same problems. Absent unless a rerun has shown that. */
  readonly unrelated_steps?: readonly DamageFault[];
  /** The first period of each queue in which it had two leaders. Absent if there was none. */
  readonly split_brains?: readonly SplitBrain[];
  /** The messages or the wait that `why` is about. Absent if it is about neither, as for redeliveries. */
  readonly lead?: ChainSubject;
  /** The causal chain that `why` shortens. Absent if there is no problem. */
  readonly chain?: Chain;
  /** True if nothing in the run needs a cause, so that `why` only lists its faults. People do not see it then. */
  readonly is_uneventful?: true;
  /** The hazard behind `why`, such as `HAZ-8`; empty if the registry has none. */
  readonly hazard: string;
  /** The rule behind `why`, such as `PAR-26`; empty if none is known. */
  readonly rule: string;
  /** Effects on the service that the sentences above do not state. Absent if there are none. */
  readonly service_effects?: readonly ServiceEffect[];
  /** What is still wrong when the run ends. Absent if nothing is. */
  readonly at_end?: readonly FinalCondition[];

  /** This run, and the runs with other seeds and fault lengths. Absent if no other run was made. */
  readonly variations?: readonly TriedVariation[];
  /** `Worse`, and what a split-brain could have lost, with their runs. Absent if there is neither. */
  readonly claims?: readonly Claim[];
  /** After a search: the other run of the same fault that ends worst, if it is worse than the user's. */
  readonly worse_run?: WorseRun;

  /** The entries of `caveats` and `assumed` that are limits of the model. Absent if there are none. */
  readonly limits?: readonly ModelLimit[];
  /** What a clean result does not prove. Absent from other answers. */
  readonly not_covered?: string;
}

/** The answer of several runs together: the seeds of a scenario, a matrix, or the two sides of `compare`. */
export interface SetAnswer extends Answer {
  /** For a page, which has no label beside its heading. Absent if `sentence` can stand alone. */
  readonly heading?: string;
  /** The configurations or runs side by side. Absent if there is nothing to compare. */
  readonly table?: AnswerTable;
  /** The ties of a matrix, and the choices for its other cases, in a sentence each. */
  readonly remarks: readonly string[];
  /** For a system of several subscribers: who was hit over all seeds, or on each side of `compare`. */
  readonly hit_services?: readonly HitServices[];
  /** Absent unless the configurations were compared over several lengths of the fault. */
  readonly length_map?: LengthMap;
  /** What the worst run does not prove, if even that one is clean. */
  readonly not_covered?: string;
}

/** The answer of `find`, `audit`, `upgrade` and the other commands that ask a question of their own. */
export interface ToolAnswer extends Answer {
  /** The verdict for programs, such as `at_risk`. `find` and `drill` have none. */
  readonly kind?: string;
  /** For a page, which has no label beside its heading. Absent if `sentence` can stand alone. */
  readonly heading?: string;
  readonly tone?: AnswerTone;
  /** The choices that were tried. Absent if there is nothing to compare. */
  readonly table?: AnswerTable;
}

export type AnyAnswer = RunAnswer | SetAnswer | ToolAnswer;

/** Selects the colour of a sentence that counts lost or duplicated messages. */
type AnswerTone = 'lost' | 'duplicated';

export interface FinalCondition {
  readonly kind:
    | 'partitioned'
    | 'node'
    | 'cut_off'
    | 'alarm'
    | 'queue'
    | 'stalled'
    | 'not_recovered'
    | 'stuck'
    | 'parked'
    | 'unroutable';
  /** The nodes, queues or clients. The text holds for each of them. */
  readonly subjects: readonly string[];
  /** The messages that are stuck or parked, or were unroutable. */
  readonly count?: number;
  readonly text: string;
}

export interface ModelLimit {
  /** What was not checked, in a few words: `known bugs of 3.8.9`. */
  readonly topic: string;
  readonly text: string;
}

export interface AnswerStatement {
  readonly text: string;
  /** For a headline: `text` without the number of services that were hit, which their lanes show. */
  readonly beside_lanes?: string;
  /** For a cause in several sentences, any of which "Why" may state too. */
  readonly cause_sentences?: readonly string[];
  /** The key of the problem that the statement is about. */
  readonly problem?: string;
}

export interface ServiceEffect {
  /** For `blocked`: the longest block. */
  readonly seconds?: number;
  /** `stall` is an effect that the headline has no room for, and that lasts to the end of the run. */
  readonly kind:
    | 'stall'
    | 'alarm'
    | 'blocked'
    | 'paused'
    | 'autoheal'
    | 'disconnections'
    | 'locked_out'
    | 'lost_redundancy'
    | 'isolated'
    | 'slow_confirms'
    | 'outbox'
    | 'backlog';
  /** How often it happened. For lost redundancy, the number of queues. */
  readonly count: number;
  readonly sentence: string;
  /** True for lost redundancy that nodes which are down at the end account for. */
  readonly is_expected?: true;
}

/** One change to make, with its benefit, its cost and the runs that tested it. */
export interface Advice {
  /** The change to make: `Set pause_minority, and let clients fail over.` Empty if a search found none. */
  readonly sentence: string;
  /** What the change achieves, such as `Worst of 12 runs: lost 1,214 → 0.` Empty if it was not tested. */
  readonly gain: string;
  /** What else to know, such as a drawback that no run shows. Empty if there is nothing. */
  readonly price: string;
  readonly lines: readonly AdviceLine[];
  /** The command that shows the effect; empty if no command does. */
  readonly command: string;
  /** What the change was tested against and what it does not cover, or that it was not tested. */
  readonly coverage?: string;
  /** How `watership test` ends with the change, if that is known. `passes` is absent if only a part of it was run. */
  readonly check?: { readonly passes?: boolean; readonly sentence: string };
  /** The user's run after each step. Absent if no change was tested. */
  readonly step_table?: StepTable;
  /** The same fault with other seeds, lengths and nodes, as written and fixed. Absent with fewer than two such runs. */
  readonly other_runs?: OtherRuns;

  /** `Remains`, and the other runs in which the fix holds. Absent if there was no search. */
  readonly claims?: readonly Claim[];
  /** What the search could not test, in a sentence each. */
  readonly caveats?: readonly string[];
  /** The tested way out, if the run ends badly. The `sentence` of a run's advice begins with it. */
  readonly first_step?: RecoveryPlan;
  /** With `first_step`: the part of `sentence` that is for next time. Empty if there is none. */
  readonly next_time?: string;
  /**
   * Other values of a delay, a TTL, routing or a limit that would save messages. They are left to the user, and no
   * patch has them. `set` includes the change itself, and `command` repeats the run behind the figures.
   */
  readonly choice?: { readonly sentence: string; readonly set: readonly string[]; readonly command: string };
  /** `choice` as steps, which the user decides on one by one. */
  readonly choice_steps?: readonly Pick<AdviceStep, 'instruction' | 'note' | 'effects' | 'set'>[];
  /** After Ctrl-C: the steps that the search had chosen so far, in a sentence each. */
  readonly unverified_steps?: readonly string[];
  /** For the kind `choice`: the untested procedure with which `sentence` begins, if it has one. */
  readonly procedure?: string;
  /** False if the budget ran out while the search still had changes to try. */
  readonly settled?: boolean;
  /** The tested change as arguments of `--set`. */
  readonly set?: readonly string[];
  /** The same as a change of the scenario file; absent if the file alone cannot hold it. */
  readonly diff?: AdviceDiff;
  /** The queues whose declaration changes, which a real broker refuses while they exist. Absent if there are none. */
  readonly migrations?: readonly string[];
  /** RabbitMQ's guide to these migrations, if it has one. */
  readonly migration_guide?: string;
  /** The quorum queues that gain replicas without being declared anew. Absent if there are none. */
  readonly grown_queues?: readonly string[];
  /** The number of different changes that were tested. */
  readonly tried?: number;
  /**
   * `fix`: the change removes a link of "Why". `mitigation`: it only lessens the damage. `repair`: the advice is
   * `first_step`. `no_change`: the run only shows a failover. `choice`: the advice is only the
   * field `choice`. Absent from advice that was not tested.
   */
  readonly kind?: 'fix' | 'mitigation' | 'repair' | 'no_change' | 'choice';
}

/** A change as lines of one file. */
export interface AdviceDiff {
  readonly file: string;
  /** The removed and added lines, without passwords. `line` counts in the file as it is. */
  readonly lines: readonly { readonly sign: '-' | '+'; readonly line: number; readonly text: string }[];
}

/** A line to copy, or what the developers of clients have to do. */
export interface AdviceLine {
  /**
   * Where the line belongs. `queue` is for the arguments of `queue.declare`, `parameter` for the value of a shovel or
   * an upstream, `shell` for a command on a node, `here` for a command where Watership runs. `manifest` is for the
   * manifest of pods, and `values.yaml` for the values of their chart.
   */
  readonly place: SettingPlace | 'here';
  /** The file within the place, such as `application.yml`. */
  readonly file?: string;
  readonly text: string;
  /** For a framework's line, if the table has several rows: the labels of the rows that it belongs to. */
  readonly steps?: readonly string[];
  /** For a change of pods: true if the line or its value is described in words, so that it cannot be pasted. */
  readonly in_words?: true;
  /** True if the user's release lacks what the line needs. A comment in `text` says what. */
  readonly needs_upgrade?: true;
}

/** A table with a row for each choice, such as a setting that was tried. The first column has the names of the rows. */
export interface AnswerTable {
  /** The heading of the first column: `Tested against this failure`. */
  readonly title: string;
  /** The headings of the other columns: `lost`, `duplicates`, `longest wait`. */
  readonly columns: readonly string[];
  /** In a table of scorecards: the key of each column. */
  readonly column_keys?: readonly ScorecardColumn[];
  readonly rows: readonly AnswerRow[];
}

export interface AnswerRow {
  /** The choice in a few words: `pause_minority, clients fail over`. */
  readonly name: string;
  /** One cell for each column. */
  readonly cells: readonly AnswerCell[];
  /** `as_it_is`: nothing was changed. `advice`: the row to take. `in_vain`: the change did not help. */
  readonly role: 'as_it_is' | 'advice' | 'other' | 'in_vain';
  /** An effect that no column shows: `still partitioned`. Empty if there is none. */
  readonly remark: string;
  /** The changes as arguments of `--set`. */
  readonly set: readonly string[];
  /** In a table of scorecards: the runs of which the cells show the worst. */
  readonly run_counts?: RowRunCounts;
  /** The figure in `remark`, such as a latency. `value` is null if it is not one number. */
  readonly other_metric?: { readonly name: string; readonly value: number | null; readonly text: string };
}

export interface RowRunCounts {
  readonly total: number;
  /** Runs that a limit ended, so that the figures are lower bounds. */
  readonly incomplete: number;
  /** The runs whose outage never ends. Absent if that is none or all of them. */
  readonly endless?: number;
  /** The runs with each bad ending. A run can have several. */
  readonly endings: Readonly<Partial<Record<Scorecard['ends'][number], number>>>;
}

export interface AnswerCell {
  /** In the column `refused`: what became of the messages, such as `never sent`. */
  readonly refusals?: readonly string[];
  /** The number behind the text; null if it is not known, or if a wait has no end. */
  readonly value: number | null;
  /** The value as people read it: `12 s`. */
  readonly text: string;
  /** `lost` and `twice`: such messages exist. `better`: the best value of its column. */
  readonly mark: 'lost' | 'twice' | 'better' | 'none';
}
