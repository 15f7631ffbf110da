/** Prepares the drill of an application that a command starts, for both the library and the command line. */
import process from 'node:process';
import { buildMqttVariables } from '../serve/index.ts';
import { buildBrokerVariables, CommandApplication } from './command-application.ts';
import { Containers } from './containers/containers.ts';
import { createContainerHost } from './containers/host.ts';
import type { DrillOptions } from './drill.ts';
import { InvalidDrill } from './invalid-drill.ts';
import { RealTime } from './on-real-time.ts';

interface CommandDrillOptions {
  readonly poke: string | null;
  readonly balanced: boolean;
  readonly jobs: number;
  /** Gets a line for each container, network or volume that is left behind. */
  readonly warn: (line: string) => void;
}

export interface CommandDrill extends Pick<DrillOptions, 'application' | 'jobs' | 'caveats' | 'words'> {
  readonly realTime: RealTime;
}

/** Throws InvalidDrill. */
export async function prepareCommand(
  command: readonly string[],
  { poke, balanced, jobs, warn }: CommandDrillOptions,
): Promise<CommandDrill> {
  if ((command[0] ?? '') === '') throw new InvalidDrill('the command that starts your application is empty');
  // A Compose file may require these variables. Nothing connects while it is only read.
  const environment = {
    ...process.env,
    ...buildBrokerVariables(['amqp://guest:guest@localhost:5672']),
    ...buildMqttVariables(['mqtt://guest:guest@localhost:1883']),
    PORT: '8080',
  };
  const containers = await Containers.of(command, environment, warn);
  return {
    application: () => new CommandApplication(command, containers, poke),
    jobs: containers?.canRunInParallel === false ? 1 : jobs,
    caveats: containers?.caveats ?? [],
    words: [...command, poke ?? ''],
    realTime: new RealTime(balanced, createContainerHost(command)),
  };
}
