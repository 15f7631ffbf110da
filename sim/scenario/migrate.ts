/**
 * Opens scenarios of earlier releases, so that the rest of the loader and the engine know only today's meaning.
 *
 * For example, up to 2.2.0 `kubectl: scale deployment/printer --replicas=3` added RabbitMQ pods, and a later step could
 * name `mq-2`. Today that command leaves RabbitMQ alone, but the file still has to load. A scenario does not say which
 * release wrote it, so each case is recognised by its content. `former-keys.ts` has the keys that were only renamed.
 */
import { formatPodName } from '../kubernetes/stateful-set.ts';
import { findWrittenSet, podsMax } from './build/written-nodes.ts';
import { readKubectl } from './kubernetes/task.ts';
import type { Scenario } from './model.ts';
import type { Written } from './schema/scenario.ts';

/** Up to release 2.1, `init` began with this comment and wrote no `assumed`. */
const UNMARKED_HEADER = /^# Written by watership init\b/m;

/** The queue that it invented for `--conf` without definitions, as the only one. */
const EXAMPLE_QUEUE =
  /^name: cluster$[^]*^queues:\s+- \{ name: orders, durable: true, arguments: \{ x-queue-type: quorum \}/m;

/** `text` is the file from which `written` was read. */
export function migrateScenario(written: Written, text: string): Written {
  const assumed = written.assumed ?? (UNMARKED_HEADER.test(text) ? recogniseGuesses(written, text) : []);
  return { ...written, assumed, podsMin: countFormerPods(written) };
}

/**
 * Up to 2.2.0, the line of a `nemesis` step chose its random stream. The replay of a recording from then has to draw
 * the same faults. Only the recording knows its age, so its reader calls this.
 */
export function seedNemesesByLine(scenario: Scenario): Scenario {
  const chaos = scenario.chaos.map((row) =>
    row.action.verb === 'nemesis' ? { ...row, randomStream: row.line } : row,
  );
  return { ...scenario, chaos };
}

/** A part counts as a guess while it has the name or the comment that `init` gave it. */
function recogniseGuesses({ queues, workloads }: Written, text: string): string[] {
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

/** The number of pods up to the last one that the scenario names, among those that scaling other workloads added. */
function countFormerPods(written: Written): number {
  const set = findWrittenSet(written);
  if (set === undefined) return 0;
  const counts = written.chaos.flatMap(({ kubectl }) =>
    typeof kubectl === 'string' && readKubectl(kubectl, set.name).request?.kind === 'none'
      ? Number(/--replicas[= ](\d+)/.exec(kubectl)?.[1] ?? 0)
      : [],
  );
  if (counts.length === 0) return 0;
  const text = JSON.stringify(written);
  const pods = Array.from({ length: Math.min(podsMax, Math.max(...counts)) }, (_, ordinal) =>
    formatPodName(set, ordinal),
  );
  return pods.findLastIndex((pod) => text.includes(pod)) + 1;
}
