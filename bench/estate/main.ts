/**
 * `npm run bench -- estate [QUEUES...] [--program FILE]` imports clusters of 120 and 1,200 queues as `init` does, and
 * measures `audit`, `run --no-remedies` and `run --patch`, and for 120 queues `test --survives any_node`. `--program`
 * names another build, and `--previous` one to compare the audit with. Exits with 1 if a limit is exceeded.
 */
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { measure, program, programIn } from '../shared/measure-command.ts';
import { importEstate } from './definitions.ts';

/** The size for which the two limits hold. From one size to the next, no cost may grow faster than the queues. */
const REFERENCE_QUEUES = 120;
const PATCH_TO_RUN_MAX = 4;
const AUDIT_TO_PREVIOUS_MAX = 1.25;
const PEAK_MB_MAX = 400;
const MB_PER_MIB = 1.048_576;
const TIMEOUT_S = 3_600;

interface EstateCost {
  readonly cpuSeconds: number;
  readonly peakMB: number;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { program: { type: 'string' }, previous: { type: 'string' }, 'only-audit': { type: 'boolean' } },
});
const sizes = positionals.length === 0 ? [REFERENCE_QUEUES, 10 * REFERENCE_QUEUES] : positionals.map(Number);
if (!sizes.every((size) => Number.isSafeInteger(size) && size > 0)) {
  stderr.write('QUEUES must be whole numbers above 0.\n');
  process.exit(2);
}
const main = values.program === undefined ? program : programIn(values.program);

let previous: { readonly queues: number; readonly patch: EstateCost } | undefined;
for (const queues of sizes.toSorted((a, b) => a - b)) {
  stdout.write(`${queues} queues\n`);
  const scenario = await importEstate(queues);
  const auditSeconds = measureSeconds('audit', main, scenario, ['audit', 'input']);
  if (values.previous !== undefined) {
    const before = measureSeconds('previous audit', programIn(values.previous), scenario, ['audit', 'input']);
    printMetric('CPU time, audit / previous audit', auditSeconds / before, AUDIT_TO_PREVIOUS_MAX);
  }
  if (values['only-audit'] === true) continue;
  const plain = measureRun(scenario, '--no-remedies');
  const patch = measureRun(scenario, '--patch', 'fix.diff');
  const isReference = queues === REFERENCE_QUEUES;
  printMetric(
    'CPU time, --patch / --no-remedies',
    patch.cpuSeconds / plain.cpuSeconds,
    isReference ? PATCH_TO_RUN_MAX : null,
  );
  printMetric('memory, --patch / --no-remedies', patch.peakMB / plain.peakMB, null);
  if (isReference) printMetric('memory of --patch, MB', patch.peakMB, PEAK_MB_MAX);
  if (isReference)
    printMetric('CPU time, survives / --patch', measureSurvival(scenario) / patch.cpuSeconds, 1);
  if (previous !== undefined) {
    const growth = queues / previous.queues;
    const ratio = `of --patch, ${queues} / ${previous.queues} queues`;
    printMetric(`CPU time ${ratio}`, patch.cpuSeconds / previous.patch.cpuSeconds, growth);
    printMetric(`memory ${ratio}`, patch.peakMB / previous.patch.peakMB, growth);
  }
  previous = { queues, patch };
}

function measureRun(scenario: string, ...flags: readonly string[]): EstateCost {
  const used = measure(main, scenario, ['run', 'input', '--report', 'none', ...flags], {
    timeoutS: TIMEOUT_S,
  });
  if (used === null) throw new Error(`run ${flags[0]} did not end within ${TIMEOUT_S} s`);
  const { cpuSeconds, peakMiB, files } = used;
  const peakMB = peakMiB * MB_PER_MIB;
  stdout.write(`  run ${flags[0]}: ${cpuSeconds.toFixed(1)} s of CPU time, ${peakMB.toFixed(0)} MB\n`);
  // A search that gives up is cheap.
  if (flags[1] !== undefined && !files.includes(flags[1])) {
    stdout.write('  NO PATCH was written\n');
    process.exitCode = 1;
  }
  return { cpuSeconds, peakMB };
}

function measureSurvival(scenario: string): number {
  return measureSeconds('test --survives', main, scenario, [
    'test',
    'input',
    '--survives',
    'any_node',
    '--no-remedies',
  ]);
}

/** Of CPU time. */
function measureSeconds(name: string, build: string, scenario: string, words: readonly string[]): number {
  const used = measure(build, scenario, words, { timeoutS: TIMEOUT_S });
  if (used === null) throw new Error(`${name} did not end within ${TIMEOUT_S} s`);
  stdout.write(`  ${name}: ${used.cpuSeconds.toFixed(1)} s of CPU time\n`);
  return used.cpuSeconds;
}

function printMetric(name: string, value: number, limit: number | null): void {
  const isOver = limit !== null && value > limit;
  const verdict = limit === null ? '' : ` (${isOver ? 'OVER' : 'within'} the limit of ${limit.toFixed(2)})`;
  stdout.write(`  ${name}: ${value.toFixed(2)}${verdict}\n`);
  if (isOver) process.exitCode = 1;
}
