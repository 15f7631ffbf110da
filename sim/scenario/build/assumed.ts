/** What a scenario guesses about the system that it describes. */
import type { Scenario } from '../model.ts';
import { listSeriesAssumptions } from '../series.ts';
import type { Written } from '../schema/scenario.ts';

/** Up to release 2.1, `init` began with this comment and wrote no `assumed`. */
const UNMARKED_HEADER = /^# Written by watership init\b/m;

/** The queue that it invented for `--conf` without definitions, as the only one. */
const EXAMPLE_QUEUE =
  /^name: cluster$[^]*^queues:\s+- \{ name: orders, durable: true, arguments: \{ x-queue-type: quorum \}/m;

/** It names each client after its queue. */
const CLIENT_NAME = /^(.*)-(publisher|consumer)(?:-\d+)?$/;

export function buildAssumed(
  written: Written,
  text: string,
  series: readonly string[],
): Pick<Scenario, 'assumed'> {
  const guesses = written.assumed ?? (UNMARKED_HEADER.test(text) ? recogniseGuesses(written, text) : []);
  const assumed = [...guesses, ...listSeriesAssumptions(series)];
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

/** A part counts as a guess while it has the name or the comment that `init` gave it. */
function recogniseGuesses({ queues, workloads }: Written, text: string): readonly string[] {
  const guesses = [
    /^rabbitmq:.*# assumed/m.test(text) && 'the RabbitMQ version',
    /^nodes: \[assumed-node\]/m.test(text) && 'a single node',
    queues.some(({ name }) => name === 'assumed-queue') && 'queue "assumed-queue" and its type',
    queues.length === 1 &&
      EXAMPLE_QUEUE.test(text) &&
      !/^vhosts:/m.test(text) &&
      'queue "orders" and its type',
    workloads.some(({ name }) => /-(?:publisher|consumer)$/.test(name)) && 'the clients',
  ].filter((guess) => guess !== false);
  return guesses.map((guess, nth) =>
    nth < guesses.length - 1 ? guess : `${guess} (guessed by init: check them, then add "assumed: []")`,
  );
}
