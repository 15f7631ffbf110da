/**
 * `npm run bench -- rules [--new|--sources|NAME...]` gathers the evidence for each rule and hazard into
 * test/catalog/rules/evidence.json, prints a summary, and writes the shipped counts
 * (bench/rules/print.ts). The evidence has four sources:
 * - runs of every scenario and experiment of the repository over a few seeds, with one process per processor;
 * - the sources: files that cite a rule, and tests that name a rule;
 * - the table of agreement: experiments that differ from the real cluster;
 * - the mutants: rules that were broken on purpose, and the tests that noticed.
 *
 * With `--new` it only runs scenarios and experiments that the file does not have yet, with names those whose names
 * have one of them as a part, and with `--sources` nothing. Exits with 1 if a modelled rule has no evidence.
 */
import { execFile, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import process, { argv, execPath, stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { exercisedBy, experimentSubjects, scenarioSubjects } from './evidence-runs.ts';
import { citesByRule, testsByFile } from './evidence-sources.ts';
import { type Agreement, evidenceFile, type EvidenceTables, tables } from './evidence.ts';
import { resultsFile } from '../conformance/experiment-files.ts';
import { brokenText, readMutants } from '../mutants/table.ts';

const workerFlag = '--worker';

if (argv[2] === workerFlag) stdout.write(JSON.stringify(argv.slice(3).map(exercisedBy)));
else {
  const { experiments, scenarios } = argv.includes('--sources') ? tables : await evidenceOfRuns();
  const tests = testsByFile();
  writeFileSync(
    evidenceFile,
    `${JSON.stringify({ experiments, scenarios, tests, cites: citesByRule(), mutants: mutantsByRule() }, null, 1)}\n`,
  );
  // In a process of its own, since this one has read the tables before they were written.
  const print = fileURLToPath(import.meta.resolve('./print.js'));
  process.exitCode = spawnSync(execPath, [print], { stdio: 'inherit' }).status ?? 1;
}

/** The rules and hazards that runs exercise. */
async function evidenceOfRuns(): Promise<Pick<EvidenceTables, 'experiments' | 'scenarios'>> {
  const experiments = experimentSubjects();
  const scenarios = scenarioSubjects();
  const parts = argv.slice(2).filter((word) => word !== '--new');
  const known = new Map<string, string>(argv.length > 2 ? knownEvidence() : []);
  const isAsked = (name: string): boolean =>
    parts.length > 0 ? parts.some((part) => name.includes(part)) : !known.has(name);
  const subjects = [...experiments, ...scenarios].filter(isAsked);
  const exercised = new Map([...known, ...(await runAll(subjects))]);
  const agreement = agreementByExperiment();
  return {
    experiments: Object.fromEntries(
      experiments.map((name) => [
        name,
        { agreement: agreement.get(name) ?? null, exercised: exercised.get(name) ?? '' },
      ]),
    ),
    scenarios: Object.fromEntries(scenarios.map((name) => [name, exercised.get(name) ?? ''])),
  };
}

function knownEvidence(): readonly (readonly [string, string])[] {
  const ofExperiments = Object.entries(tables.experiments);
  return [
    ...ofExperiments.map(([name, { exercised }]) => [name, exercised] as const),
    ...Object.entries(tables.scenarios),
  ];
}

/** The mutants that tests notice, by the rule that they break. */
function mutantsByRule(): EvidenceTables['mutants'] {
  const noticed: Record<string, string[]> = {};
  for (const { rule, breaks, noticedBy } of readMutants())
    if (rule !== null && noticedBy !== null) (noticed[rule] ??= []).push(brokenText(breaks, noticedBy));
  return noticed;
}

/**
 * Runs all subjects, with one process per processor. Returns the rules and hazards that each subject exercised, by its
 * name.
 */
async function runAll(subjects: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const lanes = availableParallelism();
  const shares = Array.from({ length: lanes }, (_, lane) =>
    subjects.filter((_subject, index) => index % lanes === lane),
  );
  const exercised = new Map<string, string>();
  await Promise.all(
    shares.map(async (share) => {
      const worker = [fileURLToPath(import.meta.url), workerFlag, ...share];
      const { stdout: text } = await promisify(execFile)(execPath, worker, { maxBuffer: 100_000_000 });
      const answers = JSON.parse(text) as readonly string[];
      for (const [index, name] of share.entries()) exercised.set(name, answers[index]!);
    }),
  );
  return exercised;
}

/**
 * The number of compared and of differing metrics of each experiment, over all of its recordings, read from the page of
 * agreement.
 */
function agreementByExperiment(): ReadonlyMap<string, Agreement> {
  const agreement = new Map<string, Agreement>();
  // The columns: name, description, real runs, then the numbers of metrics that agree, are allowed, and differ.
  const row = /^\| ([\w.-]+) \| .* \| \d+ \| (\d+) \| (\d+) \| (\d+) \| [\d, ]*\|$/gm;
  for (const [, name = '', ...counts] of readFileSync(resultsFile, 'utf8').matchAll(row)) {
    const [agreeing = 0, allowed = 0, differing = 0] = counts.map(Number);
    agreement.set(name, { compared: agreeing + allowed + differing, differing });
  }
  if (agreement.size === 0) throw new Error(`${resultsFile} has no table of experiments`);
  return agreement;
}
