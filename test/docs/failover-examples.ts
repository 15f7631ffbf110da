/** Builds the example clients in docs/examples/failover. */
import { existsSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { inject } from 'vitest';
import { execFileSync } from '../../bench/shared/processes.ts';

export const EXAMPLE_FILES = {
  amqplib: 'amqplib.mjs',
  pika: 'pika_orders.py',
  java: 'Orders.java',
  go: 'amqp091.go',
} as const;
export type ExampleName = keyof typeof EXAMPLE_FILES;
export const EXAMPLE_NAMES = Object.keys(EXAMPLE_FILES) as readonly ExampleName[];
export type ExampleCommands = Readonly<Record<ExampleName, readonly string[]>>;

const JARS = ['/usr/share/java/amqp-client.jar', '/usr/share/java/slf4j-api.jar'];
const LIBRARIES = [
  ...JARS,
  '/usr/lib/python3/dist-packages/pika',
  '/usr/share/gocode/src/github.com/rabbitmq/amqp091-go',
];

/** CI installs the libraries, so a missing one is a failure there. */
export const missingLibrary =
  process.env['CI'] === undefined ? LIBRARIES.find((file) => !existsSync(file)) : undefined;

/** Compiles copies of the examples, after `edit`, and returns the commands that start them. */
export function buildExamples(edit = (code: string, _name: ExampleName): string => code): ExampleCommands {
  const folder = mkdtempSync(path.join(inject('temporaryFolder'), 'failover-'));
  const locate = (name: ExampleName): string => path.join(folder, EXAMPLE_FILES[name]);
  for (const name of EXAMPLE_NAMES)
    writeFileSync(
      locate(name),
      edit(readFileSync(`docs/examples/failover/${EXAMPLE_FILES[name]}`, 'utf8'), name),
    );
  symlinkSync(path.resolve('node_modules'), path.join(folder, 'node_modules'));
  const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
  execFileSync('/usr/bin/go', ['build', '-o', path.join(folder, 'orders'), locate('go')], { env });
  execFileSync('/usr/bin/javac', ['-cp', JARS.join(':'), '-d', folder, locate('java')]);
  return {
    amqplib: [process.execPath, locate('amqplib')],
    pika: ['/usr/bin/python3', locate('pika')],
    java: ['/usr/bin/java', '-cp', [...JARS, folder].join(':'), 'Orders'],
    go: [path.join(folder, 'orders')],
  };
}
