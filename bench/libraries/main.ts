/**
 * `npm run bench -- libraries [--record] [--broker FOLDER] [FAULT...]` compares five real client libraries with their
 * models: when a consumer notices a fault, where it connects next, and when it consumes again. Exits with 1 if a pair
 * of library and fault disagrees.
 *
 * `--record` first runs the faults on a real cluster, which takes about 20 min, and replaces their recordings in
 * `test/recordings/libraries/`. It needs what `watership conform` needs with RabbitMQ 4.2, and Debian's packages
 * `default-jdk-headless`, `librabbitmq-client-java`, `python3-pika`, `ruby-bunny`, `golang-go` and
 * `golang-github-rabbitmq-amqp091-go-dev`. Exits with 2 for invalid arguments or a missing broker.
 */
import path from 'node:path';
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { compareLibraries, type LibraryRecovery } from './compare.ts';
import { LIBRARY_FAULTS, type LibraryFault } from './faults.ts';
import { recordLibraries } from './record.ts';
import { writeLibraryRecording } from './recording.ts';

const OPTIONS = { record: { type: 'boolean', default: false }, broker: { type: 'string' } } as const;

try {
  const { values, positionals } = readArguments();
  const faults = positionals.length === 0 ? LIBRARY_FAULTS : positionals.map(findFault);
  if (values.record)
    for await (const [{ name }, recording] of recordLibraries(
      faults,
      values.broker && path.resolve(values.broker),
    ))
      writeLibraryRecording(name, recording);
  const verdicts = faults.flatMap(printComparison);
  stdout.write(
    `Pairs of library and fault that agree: ${verdicts.filter(Boolean).length} of ${verdicts.length}\n`,
  );
  process.exitCode = verdicts.every(Boolean) ? 0 : 1;
} catch (error) {
  if (!(error instanceof LaboratoryError)) throw error;
  stderr.write(`${error.message}\n${error.hint === undefined ? '' : `${error.hint}\n`}`);
  process.exitCode = 2;
}

function readArguments() {
  try {
    return parseArgs({ options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new LaboratoryError((error as Error).message, 'see npm run bench -- libraries --help');
  }
}

function findFault(name: string): LibraryFault {
  const fault = LIBRARY_FAULTS.find((each) => each.name === name);
  if (fault !== undefined) return fault;
  const names = LIBRARY_FAULTS.map((each) => each.name);
  throw new LaboratoryError(`there is no fault "${name}"`, `choose from ${names.join(', ')}`);
}

/** Returns whether each library agrees. */
function printComparison(fault: LibraryFault): readonly boolean[] {
  stdout.write(`${fault.name}\n`);
  return compareLibraries(fault).map(({ library, real, simulated, agrees }) => {
    const sides = `real: ${formatRecovery(real).padEnd(50)}simulated: ${formatRecovery(simulated)}`;
    stdout.write(`  ${library.padEnd(9)}${agrees ? 'agrees ' : 'DIFFERS'}  ${sides}\n`);
    return agrees;
  });
}

function formatRecovery({ noticedS, node, consumesAgainS }: LibraryRecovery): string {
  const formatTime = (seconds: number | null): string => (seconds === null ? 'never' : `${seconds} s`);
  return `noticed ${formatTime(noticedS)}, on ${node}, consumes ${formatTime(consumesAgainS)}`;
}
