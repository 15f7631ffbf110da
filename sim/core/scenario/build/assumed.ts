/** What a scenario guesses about the system that it describes. */
import type { Scenario } from '../model.ts';
import { listSeriesAssumptions } from '../series.ts';
import type { Written } from '../schema/scenario.ts';

/** Up to release 2.1, `init` began with this comment and wrote no `assumed`. */
const UNMARKED_HEADER = /^# Written by watership init\b/m;

/** The queue that it invented for `--conf` without definitions, as the only one. */
const EXAMPLE_QUEUE =
  /^name: cluster$[^]*^queues:\s+- \{ name: orders, durable: true, arguments: \{ x-queue-type: quorum \}/m;

export function buildAssumed(
  written: Written,
  text: string,
  series: readonly string[],
): Pick<Scenario, 'assumed'> {
  const guesses = written.assumed ?? (UNMARKED_HEADER.test(text) ? recogniseGuesses(written, text) : []);
  const assumed = [...guesses, ...listSeriesAssumptions(series)];
  return assumed.length === 0 ? {} : { assumed };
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
