/**
 * Results of the hazard gallery as plain data: the cells in which each hazard showed, and those in which it was
 * prevented. The command line fills these types, and the report draws them. Types only.
 */
import type { Hazard } from '../../catalog/rules/registry.ts';
import type { Failure, Scalar } from '../../analysis/result/result.ts';

/** A cell of a scenario's matrix, with all its seeds. */
export interface ExhibitCell {
  /** The values of the cell, by path; `{}` without a matrix. */
  readonly values: Readonly<Record<string, Scalar>>;
  /** The scenario says that the hazard shows in this cell. */
  readonly wanted: boolean;
  /** The hazard depends on chance: some seed shows it, but not every seed. */
  readonly byChance: boolean;
  /** Number of runs that ended. */
  readonly seeds: number;
  /** Number of runs in which the hazard showed. */
  readonly shown: number;
  /** The smallest and the largest number of messages in a run that the ledger attributes to the hazard. */
  readonly messagesMin: number;
  readonly messagesMax: number;
  /** The rules that the ledger cites for the hazard, or that the scenario names if the hazard shows in another way. */
  readonly rules: readonly string[];
  /**
   * The ledger's sentence about the hazard, from the first run that has one. In a cell without the hazard, the first
   * sentence about any cause. May be empty.
   */
  readonly sentence: string;
  /** The same without the codes of its hazard and rule. */
  readonly plainSentence: string;
  readonly held: boolean;
  /** Failed expectations of the first runs. */
  readonly failures: readonly Failure[];
  /** The command that repeats the first run with an unwanted result, or the first run if there is none. */
  readonly replayCommand: string;
}

/** A hazard and the scenario that shows it. */
export interface HazardDemo {
  readonly hazard: Hazard;
  /** The path of the scenario, as a person would type it. */
  readonly file: string;
  readonly description: string;
  readonly cells: readonly ExhibitCell[];
  /** The hazard showed in each cell in which it should. */
  readonly shown: boolean;
  /** The hazard showed in no other cell. Null if there is no other cell, because no setting prevents the hazard. */
  readonly prevented: boolean | null;
  /** The hazard showed, was prevented, and all other expectations of its scenario held. */
  readonly held: boolean;
}

export interface GalleryReport {
  readonly version: string;
  readonly demos: readonly HazardDemo[];
  /** Hazards of the registry that have no scenario yet. */
  readonly missing: readonly Hazard[];
}
