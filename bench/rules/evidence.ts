/**
 * The evidence for the model of a rule or hazard:
 * - the files with code that decides by the rule;
 * - the experiments of the conformance suite that exercised it, which a real cluster has run, too;
 * - the scenarios that exercised it;
 * - the tests that name it in their title;
 * - the mutants that broke it, and the tests that noticed.
 *
 * `npm run bench -- rules` makes evidence.json from runs and sources. The tests of scenarios, experiments and rules
 * fail if it is wrong. Rules that a test exercises without naming them are not counted.
 */
import { readFileSync } from 'node:fs';
import type { EvidenceCounts } from '../../sim/catalog/rules/evidence-counts.ts';
import { idPattern } from '../../sim/catalog/rules/registry.ts';

/**
 * The content of evidence.json. `exercised` and `scenarios` are lists of ids; `MIR-16?` was exercised by some seeds
 * only.
 */
export interface EvidenceTables {
  readonly experiments: Readonly<
    Record<string, { readonly agreement: Agreement | null; readonly exercised: string }>
  >;
  readonly scenarios: Readonly<Record<string, string>>;
  /** Titles of tests that name a rule, by file. */
  readonly tests: Readonly<Record<string, readonly string[]>>;
  /** Files that cite a rule, by rule. */
  readonly cites: Readonly<Record<string, readonly string[]>>;
  /** Noticed mutants, by rule. */
  readonly mutants: Readonly<Record<string, readonly string[]>>;
}

export const evidenceFile = 'test/catalog/rules/evidence.json';
export const tables = JSON.parse(readFileSync(evidenceFile, 'utf8')) as EvidenceTables;
const { experiments, scenarios, tests, cites, mutants } = tables;

/**
 * A run that exercised a rule, or for which the ledger named a hazard. It may stand for several runs with different
 * seeds.
 */
export interface Exercise {
  /** The name of the experiment, or the path of the scenario. */
  readonly name: string;
  /** True if every tested seed exercised the rule, false if only some did. */
  readonly inEverySeed: boolean;
}

/** The number of compared and of differing rows in the table of agreement, over all recordings of an experiment. */
export interface Agreement {
  readonly compared: number;
  readonly differing: number;
}

export interface ExperimentExercise extends Exercise {
  /** The comparison with the real cluster. Null if the table of agreement does not have the experiment yet. */
  readonly agreement: Agreement | null;
}

export interface NamingTest {
  readonly file: string;
  readonly title: string;
}

export interface RuleEvidence {
  /** The files with code that decides by the rule. */
  readonly decidedIn: readonly string[];
  readonly experiments: readonly ExperimentExercise[];
  readonly scenarios: readonly Exercise[];
  readonly tests: readonly NamingTest[];
  /** The mutants of the rule: the wrong behaviour, and the test that notices it. */
  readonly broken: readonly string[];
}

/** The numbers of experiments and scenarios in the tables. */
export const experimentCount: number = Object.keys(experiments).length;
export const scenarioCount: number = Object.keys(scenarios).length;

/** The evidence for a rule or hazard, by its exact id. */
export function evidenceFor(id: string): RuleEvidence {
  return {
    decidedIn: cites[id] ?? [],
    experiments: Object.entries(experiments).flatMap(([name, { exercised, agreement }]) =>
      findExercises(id, name, exercised).map((exercise) => ({ ...exercise, agreement })),
    ),
    scenarios: Object.entries(scenarios).flatMap(([name, exercised]) => findExercises(id, name, exercised)),
    tests: Object.entries(tests).flatMap(([file, titles]) =>
      titles.filter((title) => idsIn(title).includes(id)).map((title) => ({ file, title })),
    ),
    broken: mutants[id] ?? [],
  };
}

/** True if a run exercised the rule, a test names it, or a test noticed that it was broken. */
export function hasEvidence({ experiments, scenarios, tests, broken }: RuleEvidence): boolean {
  return experiments.length + scenarios.length + tests.length + broken.length > 0;
}

/** The counts that are shipped for `explain --evidence`. */
export function countEvidence(id: string): EvidenceCounts {
  const { experiments, scenarios, tests, broken } = evidenceFor(id);
  const sum = (field: keyof Agreement): number =>
    experiments.reduce((total, { agreement }) => total + (agreement?.[field] ?? 0), 0);
  return [
    experiments.length,
    sum('compared'),
    sum('differing'),
    scenarios.length,
    tests.length,
    broken.length,
  ];
}

/**
 * The exercise of a rule in an entry of a table. The entry is a list of ids. An id with a question mark was exercised
 * by some seeds only.
 */
function findExercises(id: string, name: string, exercised: string): Exercise[] {
  const words = exercised.split(' ');
  if (words.includes(id)) return [{ name, inEverySeed: true }];
  return words.includes(`${id}?`) ? [{ name, inEverySeed: false }] : [];
}

/** The ids of rules and hazards in a text. In `BRK-27 to BRK-36` only the two ends count. */
export function idsIn(text: string): string[] {
  return [...text.matchAll(new RegExp(idPattern, 'g'))].map(([id]) => id);
}
