/** What the tasks that record real clusters share. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { chooseDialect } from '../../sim/tools/conform/dialects.ts';
import { findBrokers } from '../../sim/tools/conform/installed-broker.ts';
import { checkComputer, thisComputer } from '../../sim/tools/conform/this-computer.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';

/** Laboratory 0 is left to `conform`. */
export const LABORATORIES_MAX = 24;

/** Throws unless this machine has the scenario's broker. Returns its folder; undefined for the usual places. */
export function findBrokerFolder(scenario: Scenario, brokerFolders: readonly string[]): string | undefined {
  const dialect = chooseDialect(scenario);
  const folder = brokerFolders.find((one) =>
    findBrokers(thisComputer, dialect.version, one).some(({ version }) =>
      version.startsWith(`${dialect.version}.`),
    ),
  );
  checkComputer(thisComputer, dialect, folder);
  return folder;
}

/** Numbers of laboratories that no other recording uses. An abstract socket is a lock that ends with its process. */
export async function reserveLaboratories(count: number): Promise<readonly number[]> {
  const numbers: number[] = [];
  for (let number = 1; number <= LABORATORIES_MAX && numbers.length < count; number += 1) {
    const lock = createServer().listen(`\0watership-laboratory-${number}`).unref();
    try {
      await once(lock, 'listening');
      numbers.push(number);
    } catch {
      // Another recording has this one.
    }
  }
  if (numbers.length < count) throw new LaboratoryError(`only ${numbers.length} laboratories are free`);
  return numbers;
}

export function readNumber(label: string, text: string | undefined, least: number, most: number): number {
  if (/^\d+$/.test(text ?? '') && Number(text) >= least && Number(text) <= most) return Number(text);
  throw new LaboratoryError(`${label} must be a whole number from ${least} to ${most}`);
}
