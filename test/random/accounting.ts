/** Checks that must hold after every experiment. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'vitest';
import type { MessageOutcome, RunResult, SeriesPoint } from '../../sim/analysis/result/result.ts';
import { ASK_S, type RandomScenario } from '../../bench/random/random-scenario.ts';

/** Checks that each message with a fate belongs to one group of causes, and that each group has a name. */
export function expectCauses({ causes, messages }: RunResult): void {
  expect(causes.filter(({ hazard }) => hazard === 'unexplained')).toEqual([]);
  const sum = (...outcomes: MessageOutcome[]): number =>
    causes.reduce((all, cause) => (outcomes.includes(cause.outcome) ? all + cause.messages : all), 0);
  expect(sum('duplicated')).toBe(messages.duplicated);
  expect(sum('reordered')).toBe(messages.delivered_out_of_order);
  // A message that was routed to several queues is counted as lost once for each queue.
  expect(sum('lost', 'stuck')).toBeGreaterThanOrEqual(messages.confirmed_lost + messages.unconfirmed_lost);
}

/** The number of dead letters that quorum queues still keep at the end, because no other queue has them yet. */
export function keptDeadLetters({ queues }: RunResult): number {
  return Object.values(queues).reduce(
    (sum, queue) => sum + (queue.type === 'quorum' ? (queue.messages_dlx ?? 0) : 0),
    0,
  );
}

/**
 * The number of messages that neither consumers nor the drain can reach: kept dead letters, and the content of
 * streams and of queues that are down. A broker also keeps what it sent on a connection that a firewall forgot.
 */
function outOfReach(result: RunResult, hasDrain: boolean): number {
  return Object.values(result.queues).reduce((sum, queue) => {
    const isDrained = hasDrain && queue.type !== 'stream' && queue.state === 'running';
    const inFlight = result.rules.includes('NET-30') ? queue.messages_unacknowledged : 0;
    return sum + inFlight + (isDrained ? 0 : queue.messages_ready);
  }, keptDeadLetters(result));
}

/** Checks that no call ends twice. */
export function expectCalls({ by_workload: byWorkload }: RunResult): void {
  for (const {
    calls = 0,
    calls_answered: answered = 0,
    calls_timed_out: late = 0,
    calls_failed: failed = 0,
  } of Object.values(byWorkload))
    expect(answered + late + failed).toBeLessThanOrEqual(calls);
}

/**
 * Checks that each message id is published once and has an end. Without a drain, queues keep what nobody has consumed.
 */
export function expectSums(
  result: RunResult,
  { drain }: { readonly drain: boolean } = { drain: true },
): void {
  const { messages, series } = result;
  const totals = Object.entries(series).map(([kind, points]: [string, readonly SeriesPoint[]]) => [
    kind,
    points.reduce((sum, { count }) => sum + count, 0),
  ]);
  expect(Object.fromEntries(totals)).toEqual({
    lost: messages.confirmed_lost,
    duplicated: messages.duplicated,
    redelivered: messages.redelivered,
    unconfirmed: messages.unconfirmed_lost,
  });
  expect(messages.published).toBeLessThanOrEqual(messages.publishes);
  expect(messages.confirmed + messages.unconfirmed_lost).toBeLessThanOrEqual(messages.published);
  const {
    delivered_unique: delivered,
    drained,
    confirmed_lost: confirmed,
    unconfirmed_lost: others,
  } = messages;
  const accounted = delivered + drained + confirmed + others + messages.unroutable;
  // Returned messages, and messages that a policy has ended, may have been delivered as well.
  const dropped = messages.dropped_by_limit + messages.dropped_by_delivery_limit;
  const ended = messages.expired + dropped + messages.rejected + messages.purged + messages.rolled_back;
  const elsewhere = messages.returned + messages.held_back + ended + outOfReach(result, drain);
  expect(accounted).toBeLessThanOrEqual(messages.published);
  expect(accounted + elsewhere).toBeGreaterThanOrEqual(messages.published);
}

/**
 * Checks that every running node lists its queues for an operator and declares a queue for a client after the last
 * fault. There are two exceptions:
 * - A leader can synchronise for ever with a mirror of another ring. Partial partitions cause this on real clusters,
 *   too (HAZ-51). The node then cannot list its queues.
 * - The start of a node can hang because of its name server (HAZ-73). The node then does not answer, and other nodes
 *   may want to place a queue on it.
 */
export function expectAnswers({ nodes, queues, timeline }: RunResult): void {
  const isHanging = Object.values(queues).some((queue) => queue.state === 'syncing');
  if (timeline.some(({ event }) => event === 'waiting_for_global')) return;
  for (const [node, { state }] of Object.entries(nodes)) {
    if (state !== 'running') continue;
    const told = timeline.filter(
      (event) => event.event === 'operator' && event['on'] === node && event.time >= ASK_S,
    );
    if (!isHanging) expect(told).toMatchObject([{ exit: 0 }]);
    const declared = timeline.filter(
      (event) => event.event === 'amqp_reply' && event['node'] === node && event.time >= ASK_S,
    );
    expect(declared).toMatchObject([{ code: 200 }]);
  }
}

/** The error, with the command that repeats the experiment. The experiment is written to a file. */
export function replayable(scenario: RandomScenario, error: unknown): Error {
  const folder = path.join(tmpdir(), 'watership-random');
  mkdirSync(folder, { recursive: true });
  const file = path.join(folder, 'failed.yaml');
  writeFileSync(file, JSON.stringify(scenario, null, 1));
  const message = error instanceof Error ? error.message : String(error);
  return new Error(`${message}\nTo see it again: npx watership run ${file} --seed 1 --debug`, {
    cause: error,
  });
}
