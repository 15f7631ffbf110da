/**
 * `npm run bench -- libraries [NAME...]` compares real client libraries with their models. In a fault, it compares when
 * a consumer notices it, where it connects next, and when it consumes again. In a situation, it compares how many
 * messages are lost, refused, duplicated or left waiting. Exits with 1 if a library disagrees with its model.
 *
 * `--record` first runs them on a real cluster, which takes about an hour for all, and replaces their recordings in
 * `test/recordings/libraries/`. `--logs FOLDER` keeps the drivers' output. It needs what `watership conform` needs with
 * RabbitMQ 4.2 (`--broker FOLDER`), and Debian's packages `default-jdk-headless`, `librabbitmq-client-java`,
 * `python3-pika`, `ruby-bunny`, `golang-go` and `golang-github-rabbitmq-amqp091-go-dev`. Situations also need
 * `php-symfony-amqp-messenger`, `php-symfony-event-dispatcher`, `php-symfony-dependency-injection`,
 * `npm ci --prefix bench/libraries/drivers`, and a Python with pika, aio-pika and Celery 5.5 or later
 * (`--python PROGRAM`), such as conda-forge's. Exits with 2 for invalid arguments or a missing broker.
 */
import path from 'node:path';
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { compareLibraries, type LibraryRecovery } from './compare.ts';
import { LIBRARY_FAULTS, type LibraryFault } from './faults.ts';
import { writeSituationRecording } from './messages/counts.ts';
import { printSituations } from './messages/print.ts';
import { recordSituations } from './messages/record.ts';
import { LIBRARY_SITUATIONS } from './messages/situations.ts';
import { recordLibraries } from './record.ts';
import { writeLibraryRecording } from './recording.ts';

const OPTIONS = {
  record: { type: 'boolean', default: false },
  broker: { type: 'string' },
  python: { type: 'string', default: 'python3' },
  logs: { type: 'string' },
} as const;

try {
  const { values, positionals } = readArguments();
  checkNames(positionals);
  const isChosen = ({ name }: { readonly name: string }): boolean =>
    positionals.length === 0 || positionals.includes(name);
  const faults = LIBRARY_FAULTS.filter(isChosen);
  const situations = LIBRARY_SITUATIONS.filter(isChosen);
  const brokerFolder = values.broker && path.resolve(values.broker);
  if (values.record && faults.length > 0)
    for await (const [{ name }, recording] of recordLibraries(faults, brokerFolder))
      writeLibraryRecording(name, recording);
  if (values.record && situations.length > 0) {
    const options = { brokerFolder, python: values.python, logFolder: values.logs };
    for await (const [{ name }, recording] of recordSituations(situations, options))
      writeSituationRecording(name, recording);
  }
  const verdicts = [...printFaults(faults), ...printSituations(situations)];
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

function checkNames(given: readonly string[]): void {
  const names = [...LIBRARY_FAULTS, ...LIBRARY_SITUATIONS].map(({ name }) => name);
  const unknown = given.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new LaboratoryError(
      `there is no fault or situation "${unknown}"`,
      `choose from ${names.join(', ')}`,
    );
}

function printFaults(faults: readonly LibraryFault[]): readonly boolean[] {
  const verdicts = faults.flatMap(printComparison);
  if (verdicts.length > 0)
    stdout.write(
      `Pairs of library and fault that agree: ${verdicts.filter(Boolean).length} of ${verdicts.length}\n`,
    );
  return verdicts;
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
