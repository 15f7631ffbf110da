/**
 * `npm run bench -- conformance [--seeds N EXPERIMENT...]` compares the simulator with real clusters. The command runs
 * every experiment that a real cluster has run, over many seeds, prints the differences and writes
 * docs/internals/conformance.md. If experiments are named, the command prints all their metrics and writes nothing. The
 * command takes minutes and uses one process per processor.
 *
 * Exits with 1 unless the differences are those in `known-differences.yaml`.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { argv, execPath, stderr, stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { collectEvidence, type ConformanceEvidence } from '../../sim/tools/conform/conformance/evidence.ts';
import { judge, seedsOfAFullRange } from '../../sim/tools/conform/conformance/judge.ts';
import { formatPage, formatResults, formatTable, type JudgedExperiment } from './page.ts';
import { sumPublishingRate } from '../../sim/tools/conform/conformance/tolerance.ts';
import { describeExperiment } from '../../sim/tools/conform/document.ts';
import { readExperiment, type RecordedExperiment } from './experiments.ts';
import { experimentNames, resultsFile, suiteFolder } from './experiment-files.ts';
import { failOnNews } from '../shared/known-differences.ts';

/** The page and the known differences are those of so many seeds. */
const SEEDS = 30;
const page = 'docs/internals/conformance.md';
/** A new process needs seconds to load and optimise the engine, so each makes about this many runs. */
const RUNS_PER_PROCESS = 600;

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  options: { seeds: { type: 'string', default: `${SEEDS}` }, worker: { type: 'boolean', default: false } },
  allowPositionals: true,
});
const seeds = Number(values.seeds);

if (values.worker) work(positionals);
else await main();

async function main(): Promise<void> {
  const names = experimentNames();
  const asked = names.filter(
    (name) => positionals.length === 0 || positionals.some((part) => name.includes(part)),
  );
  const experiments = asked.map(readExperiment);
  const evidence = await gather(
    experiments.filter(({ scenario }) => scenario !== null).map(({ name }) => name),
  );
  const judged = experiments.flatMap((experiment) =>
    judgeExperiment(experiment, evidence.get(experiment.name) ?? []),
  );
  if (positionals.length > 0)
    for (const one of judged)
      if ('rows' in one)
        stdout.write(`${renderTerminal(describeExperiment(one.recording, one.seeds, one.rows))}\n`);
  stdout.write(formatTable(judged));
  if (asked.length === names.length) {
    mkdirSync('docs/internals', { recursive: true });
    const introduction = readFileSync(`${suiteFolder}/introduction.md`, 'utf8');
    writeFileSync(page, formatPage(judged, introduction.replaceAll('{seeds}', `${seeds}`), resultsFile));
    writeFileSync(resultsFile, formatResults(judged));
    stdout.write(`Written to ${page} and ${resultsFile}\n`);
  }
  const found = new Map([...evidence.keys()].map((name) => [name, listDifferences(judged, name)]));
  failOnNews('conformance', found, { isVaried: seeds !== SEEDS });
}

/** The notes cover rows by patterns, so only their number tells if one has come or gone. */
function listDifferences(judged: readonly JudgedExperiment[], experiment: string): readonly string[] {
  const rows = judged.flatMap((one) => ('rows' in one && one.recording.name === experiment ? one.rows : []));
  const noted = rows.filter(({ verdict }) => verdict === 'differs').length;
  return [
    ...rows
      .filter(({ verdict }) => verdict === 'unexplained')
      .map(({ kind, name }) => (kind === 'time' ? `time of ${name}` : name)),
    ...(noted > 0 && seeds === SEEDS ? [`${noted} in the notes`] : []),
  ];
}

/** Judges all recordings of one experiment by the same simulated runs. */
function judgeExperiment(
  experiment: RecordedExperiment,
  evidence: readonly ConformanceEvidence[],
): readonly JudgedExperiment[] {
  const { recordings, scenario, unmodelled, note } = experiment;
  if (scenario === null) return recordings.map((recording) => ({ recording, unmodelled }));
  const ratePerSecond = sumPublishingRate(scenario.workloads);
  const isSpotCheck = evidence.length < seedsOfAFullRange;
  return recordings.map((recording, index) => ({
    // A recording keeps the description that its scenario had at the time.
    recording: { ...recording, description: scenario.description },
    which: index === 0 ? 'recording' : 'second recording',
    seeds: evidence.length,
    rows: judge({ recording, isSuperseded: index > 0, note, evidence, ratePerSecond, isSpotCheck }),
  }));
}

/** Runs experiments in separate processes, as many at a time as there are processors. */
async function gather(
  names: readonly string[],
): Promise<ReadonlyMap<string, readonly ConformanceEvidence[]>> {
  const evidence = new Map<string, readonly ConformanceEvidence[]>();
  const waiting = [...names];
  const share = Math.ceil(Math.min(RUNS_PER_PROCESS / seeds, names.length / availableParallelism()));
  const lane = async (): Promise<void> => {
    while (waiting.length > 0) {
      const taken = waiting.splice(0, share);
      const worker = [fileURLToPath(import.meta.url), '--worker', '--seeds', `${seeds}`, ...taken];
      const { stdout: text } = await promisify(execFile)(execPath, worker, { maxBuffer: 1_000_000_000 });
      const gathered = JSON.parse(text) as readonly (readonly ConformanceEvidence[])[];
      for (const [index, name] of taken.entries()) evidence.set(name, gathered[index]!);
      if (stderr.isTTY) stderr.write(`${evidence.size} of ${names.length}\n`);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, lane));
  return evidence;
}

/** Runs each experiment over all seeds and prints their evidence as JSON. */
function work(names: readonly string[]): void {
  prepareForManyRuns();
  const evidence = names
    .map(readExperiment)
    .map(({ scenario }) =>
      Array.from({ length: seeds }, (_, index) =>
        collectEvidence(simulate(scenario!, { seed: index + 1 }).result),
      ),
    );
  stdout.write(JSON.stringify(evidence));
}
