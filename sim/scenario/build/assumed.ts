/** What a scenario guesses about the system that it describes. */
import type { Scenario } from '../model.ts';
import { listSeriesAssumptions } from '../series.ts';
import type { Written } from '../schema/scenario.ts';

/** `init` names each client after its queue. */
const CLIENT_NAME = /^(.*)-(publisher|consumer)(?:-\d+)?$/;

export function buildAssumed(written: Written, series: readonly string[]): Pick<Scenario, 'assumed'> {
  const assumed = [...(written.assumed ?? []), ...listSeriesAssumptions(series)];
  return assumed.length === 0 ? {} : { assumed };
}

/** The entries by which `init` marks the type of this queue as a guess. Stored scenarios have no other mark. */
export function listQueueGuesses({ assumed = [] }: Scenario, queue: string): readonly string[] {
  return assumed.filter((entry) =>
    entry === 'an invented queue of the default type'
      ? queue === 'assumed-queue'
      : /^the type and durability of |^queue ".*" and its type/.test(entry) && entry.includes(`"${queue}"`),
  );
}

/** Empty for a name that `init` did not give. */
export function findClientQueue(client: string): string {
  return CLIENT_NAME.exec(client)?.[1] ?? '';
}

/** The entries by which `init` marks this client as invented. */
export function listClientGuesses({ assumed = [] }: Scenario, client: string): readonly string[] {
  const [, queue, role] = CLIENT_NAME.exec(client) ?? [];
  if (role === undefined) return [];
  return assumed.filter(
    (entry) =>
      entry.startsWith('invented clients ') ||
      (entry.startsWith(`an invented ${role} for `) && entry.includes(`"${queue}"`)),
  );
}
