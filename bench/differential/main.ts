/**
 * `npm run bench -- differential VERSION SEED COUNT` runs COUNT random client programs on a real broker and in the
 * simulator, and shrinks each divergence. bench/validation-methods.md explains the method.
 *
 * - `--broker FOLDER` uses this broker. One from docs/install-broker.sh needs root.
 * - `--clusters` draws cluster experiments instead, and runs them as `conform` does.
 * - `--keep FOLDER` stores the real runs, so that the same seeds can be compared again without the broker.
 * - `--no-shrink` prints divergences as they were found.
 * - `--save` adds each minimal program and its real trace to test/recordings/differential/corpus.jsonl. Rename it
 *   after the rule that explains it.
 *
 * Exits with 1 if the two sides diverge, and with 2 for invalid arguments or a missing broker.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import pMap from 'p-map';
import { names } from '../../sim/catalog/versions/version.ts';
import { findBrokers, type InstalledBroker } from '../../sim/tools/conform/installed-broker.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { thisComputer } from '../../sim/tools/conform/this-computer.ts';
import { addToCorpus } from './corpus.ts';
import { formatDivergence } from './format.ts';
import { generateExperiment } from './generate-cluster.ts';
import { generateProgram } from './generate.ts';
import { ClusterJudge, formatScenario } from './judge-cluster.ts';
import { CONCURRENCY, ProgramJudge } from './judge.ts';
import { TraceRecorder } from './recorder.ts';

const USAGE =
  'usage: npm run bench -- differential VERSION SEED COUNT [--broker FOLDER] [--clusters] [--keep FOLDER] [--no-shrink] [--save]';

const OPTIONS = {
  broker: { type: 'string' },
  keep: { type: 'string' },
  clusters: { type: 'boolean' },
  'no-shrink': { type: 'boolean' },
  save: { type: 'boolean' },
} as const;

type DifferentialRequest = ReturnType<typeof readRequest>;

try {
  const request = readRequest();
  const agrees = await (request.clusters === true ? compareClusters(request) : comparePrograms(request));
  process.exitCode = agrees ? 0 : 1;
} catch (error) {
  if (!(error instanceof LaboratoryError)) throw error;
  stderr.write(`${error.message}\n${error.hint ?? ''}\n`);
  process.exitCode = 2;
}

function readRequest() {
  const { values, positionals } = readArguments();
  const [version = '', firstSeed = '', count = ''] = positionals;
  if (positionals.length !== 3 || !/^\d{1,15}$/.test(firstSeed) || !/^[1-9]\d{0,3}$/.test(count))
    throw new LaboratoryError('expected a version, a first seed, and a count from 1 to 9999', USAGE);
  if (!names.some((name) => name === version))
    throw new LaboratoryError(
      `there is no model of RabbitMQ "${version}"`,
      `choose from ${names.join(', ')}`,
    );
  const seeds = Array.from({ length: Number(count) }, (_, index) => `${Number(firstSeed) + index}`);
  return { ...values, broker: values.broker && path.resolve(values.broker), version, seeds };
}

function readArguments() {
  try {
    return parseArgs({ options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new LaboratoryError((error as Error).message, USAGE);
  }
}

function findBroker({ version, broker: folder }: DifferentialRequest): InstalledBroker {
  const found = findBrokers(thisComputer, version, folder).find((one) =>
    one.version.startsWith(`${version}.`),
  );
  if (found !== undefined) return found;
  throw new LaboratoryError(
    `RabbitMQ ${version} is not installed${folder === undefined ? '' : ` in ${folder}`}`,
    'pass --broker with a conda-forge environment, or with a folder from docs/install-broker.sh',
  );
}

async function comparePrograms(request: DifferentialRequest): Promise<boolean> {
  const { version, seeds, keep } = request;
  const broker = findBroker(request);
  if (keep !== undefined) mkdirSync(keep, { recursive: true });
  const recorder = new TraceRecorder(broker, keep && path.join(keep, `${version}.jsonl`));
  try {
    const judge = new ProgramJudge(version, recorder);
    const all = await judge.compareAll(seeds.map(generateProgram));
    const stable = all
      .map((one, index) => ({ ...one, seed: seeds[index]! }))
      .filter((one) => !one.isDiscarded);
    const differing = stable.filter(({ divergence }) => divergence !== undefined);
    const isRace = await pMap(differing, (one) => judge.isRace(one), { concurrency: 1 });
    const races = differing.filter((_, index) => isRace[index]);
    const diverging = differing.filter((one) => !races.includes(one));
    for (const { seed } of races) stdout.write(`seed ${seed}, a race\n\n`);
    const shrinks = request['no-shrink'] !== true;
    const shrunk = shrinks
      ? await pMap(diverging, (one) => judge.shrink(one), { concurrency: CONCURRENCY })
      : diverging;
    for (const [index, one] of shrunk.entries()) {
      const name = `seed ${diverging[index]!.seed}`;
      stdout.write(`${name}, ${formatDivergence(one)}\n\n`);
      if (request.save === true) addToCorpus(name, one.program, { [version]: one.real });
    }
    const counts = (['fate', 'error', 'detail'] as const).map(
      (kind) => `${kind} ${diverging.filter(({ divergence }) => divergence?.kind === kind).length}`,
    );
    stdout.write(
      `${broker.broker}: ${stable.length - differing.length} of ${stable.length} programs agree ` +
        `(races: ${races.length}; divergences: ${counts.join(', ')}; discarded: ${all.length - stable.length})\n`,
    );
    return diverging.length === 0 && stable.length > 0;
  } finally {
    await recorder.close();
  }
}

async function compareClusters(request: DifferentialRequest): Promise<boolean> {
  const { version, seeds, broker, keep } = request;
  const judge = new ClusterJudge({ broker, recordings: keep });
  const release = findBroker(request).version;
  const counts = { agrees: 0, 'differs in one recording only': 0, differs: 0 };
  for (const seed of seeds) {
    const found = await judge.compare(generateExperiment(version, seed, release));
    const unconfirmed = found.misses.length === 1 ? 'agrees' : 'differs in one recording only';
    const verdict = found.confirmed.length > 0 ? 'differs' : unconfirmed;
    counts[verdict] += 1;
    stdout.write(`${version} seed ${seed}: ${verdict}\n`);
    const shown = verdict === 'differs' && request['no-shrink'] !== true ? await judge.shrink(found) : found;
    if (verdict === 'differs') stdout.write(formatScenario(shown.experiment).replaceAll(/^(?=.)/gm, '  '));
    for (const [index, rows] of shown.misses.entries())
      for (const { name, real, simulated } of rows)
        stdout.write(`  recording ${index + 1}, ${name}: real ${real}, simulated ${simulated}\n`);
  }
  stdout.write(
    `${Object.entries(counts)
      .map(([verdict, count]) => `${verdict}: ${count}`)
      .join(', ')}\n`,
  );
  return counts.differs === 0;
}
