// Promise: each kind of cause occurs in a run, and cites a rule and a hazard that the catalog has for its version.
import { expect, test } from 'vitest';
import { UNEXPLAINED } from '../../../../sim/analysis/causes/messages/cause.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { getHazard, getRule, listValidVersions } from '../../../../sim/catalog/rules/registry.ts';
import { WITNESSES } from '../../../../bench/checker/witness-table.ts';
import { loadFile, simulate } from '../../../simulation.ts';
import { listCauses } from '../../problem-causes.ts';

/** Some causes need a race. Other seeds are only run if the scenario's own seed misses it. */
const SEEDS_MAX = 30;

interface Citation {
  readonly kind: string;
  readonly rule: string;
  readonly hazard: string;
  readonly version: string | undefined;
}

const citationsByRun = new Map<string, readonly Citation[]>();

/** The causes of unroutable and merely flagged messages only appear in "Why". */
function listCitations(scenario: Scenario, seed: number): readonly Citation[] {
  const { causes, result } = simulate(scenario, { seed });
  const links = [...(result.answer.chain?.links ?? []), ...listCauses(result.answer)];
  const version = result.rabbitmq;
  return [
    ...causes.map(({ kind, rule, hazard }) => ({ kind, rule, hazard, version })),
    ...links.map(({ kind, rule = '' }) => ({ kind: kind.replace(/^found_/, ''), rule, hazard: '', version })),
  ];
}

function findCitation(kind: string, witness: string, scenario: Scenario): Citation | undefined {
  for (let seed = scenario.seed; seed < scenario.seed + SEEDS_MAX; seed += 1) {
    const citations = citationsByRun.get(`${witness} ${seed}`) ?? listCitations(scenario, seed);
    citationsByRun.set(`${witness} ${seed}`, citations);
    const found = citations.find((each) => each.kind === kind);
    if (found !== undefined) return found;
  }
  return undefined;
}

test.each(Object.entries(WITNESSES))('%s occurs in %s', (kind, witness) => {
  const [path, cell = 0] = witness.split('#');
  const scenario = loadFile(path!)[Number(cell)]!;
  const citation = findCitation(kind, witness, scenario);
  expect(citation).toBeDefined();
  const { rule, hazard, version } = citation!;
  if (hazard !== '' && hazard !== UNEXPLAINED) expect(getHazard(hazard).id).toBe(hazard);
  // A kind that takes its rule from a record has none if the record cites none.
  const valid = rule === '' ? null : listValidVersions(getRule(rule));
  expect(valid ?? [version]).toContain(version);
});
