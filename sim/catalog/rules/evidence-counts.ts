/** How much evidence the model of each rule and hazard has. */
import counts from './evidence-counts.json' with { type: 'json' };

/**
 * The evidence for the model of a rule or hazard, as numbers: `experiments` that also ran on a real cluster, the
 * `compared` observations in them and how many are `differing`, `scenarios` that exercise the rule, `tests` that name
 * it, and lines of code that were `broken` on purpose, each noticed by a test.
 */
export type EvidenceCounts = readonly [
  experiments: number,
  compared: number,
  differing: number,
  scenarios: number,
  tests: number,
  broken: number,
];

/** By id. Rules and hazards without evidence are absent. `npm run bench -- rules` writes the file. */
export const evidenceCounts = counts as unknown as Readonly<Record<string, EvidenceCounts>>;
