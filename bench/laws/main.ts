/**
 * `npm run bench -- laws SEED COUNT` judges the answers to COUNT drawn incidents by the laws of bench/laws/, and
 * `laws FILE...` those to scenario files. It prints each violation and how often each law applied, and exits with 1 if
 * there is a violation.
 *
 *   --bundled        draws variants of the bundled scenarios instead
 *   --topologies     the same, with fan-out, streams, dead letters, RPC and shovels in turn
 *   --recoveries     draws streams, leadership transfers and healed faults in turn
 *   --systems        draws systems of services, each with one fault
 *   --light          with --systems: draws two pipelines instead of four, with less traffic
 *   --two-faults     gives every second incident or system two faults, and the others one
 *   --coverage       applies no law, and measures in one run each how many long waits the records explain
 *   --moved          applies only the law Moved, and measures the share of the long waits that records explain
 *   --previous PATH  with --moved: judges the built checkout of another release
 *   --from N         begins with the Nth incident, so that processes can share a seed
 *   --law NAME       applies only this law; can be repeated
 *   --no-reruns      judges the answer that rests on records alone, as that of `--json` does
 *   --keep FOLDER    saves the incidents that have a violation
 *   --keys           runs nothing, and lists the keys of the schema that none of the incidents has
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { measureCoverage } from './coverage.ts';
import { drawIncident, drawSystemIncident } from './incidents/draw.ts';
import { listUndrawnKeys } from './incidents/further-keys.ts';
import { drawRecovery } from './incidents/recovery.ts';
import type { FaultCount } from './incidents/steps.ts';
import { answerLaws, applyLaws, type LawFindings } from './laws.ts';
import { checkMoved } from './moved/moved.ts';
import { loadRelease, runWithSources } from './moved/programs.ts';
import { AnswerTrial } from './trial.ts';
import { drawVariant } from './incidents/variant.ts';
import { drawTopologyVariant } from './outcomes/draw.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    bundled: { type: 'boolean' },
    topologies: { type: 'boolean' },
    recoveries: { type: 'boolean' },
    systems: { type: 'boolean' },
    'two-faults': { type: 'boolean' },
    light: { type: 'boolean' },
    coverage: { type: 'boolean' },
    moved: { type: 'boolean' },
    previous: { type: 'string' },
    from: { type: 'string', default: '0' },
    law: { type: 'string', multiple: true },
    'no-reruns': { type: 'boolean' },
    keep: { type: 'string' },
    keys: { type: 'boolean' },
  },
});
const hasFiles = positionals[0]?.endsWith('.yaml') === true;
const [seed = NaN, count = NaN] = positionals.map(Number);
const isDrawn = [seed, count, Number(values.from)].every(Number.isInteger) && count > 0;
if (!(hasFiles || isDrawn) || values.law?.some((name) => !Object.hasOwn(answerLaws, name))) {
  stderr.write(`Give SEED COUNT or FILE... The laws are: ${Object.keys(answerLaws).join(', ')}.\n`);
  process.exit(2);
}
const countFaults = (index: number): FaultCount | undefined =>
  values['two-faults'] ? ([1, 2] as const)[index % 2] : undefined;
const draw =
  (values.topologies && drawTopologyVariant) ||
  (values.recoveries && drawRecovery) ||
  (values.bundled && drawVariant) ||
  ((from: number, index: number) =>
    values.systems
      ? drawSystemIncident(from, index, countFaults(index), values.light)
      : drawIncident(from, index, countFaults(index)));
const indexes = Array.from({ length: isDrawn ? count : 0 }, (_, nth) => Number(values.from) + nth);
const runText = values.previous === undefined ? runWithSources : await loadRelease(values.previous);

function tryLaws(text: string): LawFindings {
  try {
    const trial = new AnswerTrial(text, { isSampled: isDrawn, withoutReruns: values['no-reruns'] });
    if (values.moved) return checkMoved(trial, runText);
    const { scenario } = trial;
    return values.coverage
      ? measureCoverage(simulate(scenario, { seed: scenario.seed }).result)
      : applyLaws(trial, values.law);
  } catch (error) {
    const problem = error instanceof Error ? String(error.stack) : String(error);
    return {
      applied: [],
      violations: [{ law: 'run', kind: 'error', claim: 'the run', problem }],
      tallies: [],
    };
  }
}

function judge({ name, text }: { readonly name: string; readonly text: string }): LawFindings {
  const findings = tryLaws(text);
  for (const { law, kind, claim, problem } of findings.violations)
    stdout.write(`${name} [${law}: ${kind}] ${claim}; ${problem}\n`);
  if (values.keep !== undefined && findings.violations.length > 0) {
    mkdirSync(values.keep, { recursive: true });
    writeFileSync(join(values.keep, `${name}.yaml`), text);
  }
  return findings;
}

function judgeAll(): boolean {
  prepareForManyRuns();
  const outcomes = hasFiles
    ? positionals.map((file) => judge({ name: basename(file, '.yaml'), text: readFileSync(file, 'utf8') }))
    : indexes.map((index) => judge(draw(seed, index)));
  for (const [name, { length }] of groupBy(
    outcomes.flatMap(({ applied }) => applied),
    (law) => law,
  )) {
    const broken = outcomes.filter(({ violations }) => violations.some(({ law }) => law === name)).length;
    stdout.write(`${name}: broken by ${broken} of ${length}\n`);
  }
  for (const [name, tallies] of groupBy(
    outcomes.flatMap((each) => each.tallies),
    (each) => each.name,
  )) {
    const trials = tallies.reduce((sum, each) => sum + each.trials, 0);
    const failures = tallies.reduce((sum, each) => sum + each.failures, 0);
    const share = trials === 0 ? '' : ` (${((1 - failures / trials) * 100).toFixed(1)} %)`;
    stdout.write(`${name}: ${trials - failures} of ${trials}${share}, ${failures} failed\n`);
  }
  const violated = outcomes.filter(({ violations }) => violations.length > 0).length;
  stdout.write(`${violated} of ${outcomes.length} answers break a law.\n`);
  return violated === 0;
}

if (values.keys === true)
  stdout.write(`${listUndrawnKeys(indexes.map((index) => draw(seed, index).data)).join('\n')}\n`);
else if (!judgeAll()) process.exitCode = 1;
