/** Finds steps that cannot start, expectations that cannot fail and ambiguous IDs, which takes the whole scenario. */
import type { Checker } from '../checks/checker.ts';
import { timelineEvents } from '../events/event-table.ts';
import type { Scenario } from '../model.ts';
import { locateExpectBlocks } from '../queries/expect-blocks.ts';
import { findSharedIds } from '../queries/shared-ids.ts';
import { isIdempotent, passesIdsOn } from '../workload-roles.ts';
import { warnOfEventValues } from './event-values.ts';
import { warnOfIdleExpectations } from './idle-expectations.ts';
import type { Warning } from '../problem.ts';
import { maskExcerpt, maskPasswords } from '../redaction/passwords.ts';

/** The scenario with these warnings, and with those that the checker already has. */
export function addWarnings(checker: Checker, scenario: Scenario): Scenario {
  const { problems, warnings } = checker.file;
  if (problems.length > 0) return scenario;
  warnOfTriggers(checker, scenario);
  warnOfSharedIds(checker, scenario);
  for (const { path, block } of locateExpectBlocks(scenario.expect)) {
    const at = checker.in('expect', ...path);
    // The scenario does not say what real clients do.
    if (!checker.file.realClients) warnOfIdleExpectations(at, block, scenario);
    block.timeline.forEach((row, index) => warnOfEventValues(at.in('timeline', index), row, scenario));
  }
  return warnings.length === 0 ? scenario : { ...scenario, warnings: warnings.map(maskWarning) };
}

export function maskWarning(warning: Warning): Warning {
  return { ...warning, excerpt: maskExcerpt(warning.excerpt), message: maskPasswords(warning.message) };
}

function warnOfSharedIds(checker: Checker, scenario: Scenario): void {
  const { workloads } = scenario;
  if (!workloads.some(passesIdsOn)) return;
  for (const [subscriber, senders] of findSharedIds(scenario, passesIdsOn)) {
    if (!isIdempotent(subscriber)) continue;
    const names = senders.map(({ name }) => `"${name}"`).join(' and ');
    checker
      .in('workloads', workloads.indexOf(subscriber), subscriber.kind, 'dedupe')
      .warn(
        `workload "${subscriber.name}" can get different messages with the same ID from ${names}. It discards all but the first, and the run does not count them as lost`,
        'remove keep_id from a service, or give each kind of message its own consumer',
      );
  }
}

function warnOfTriggers(checker: Checker, scenario: Scenario): void {
  for (const { when, index, repetition } of scenario.chaos) {
    if (when.kind !== 'after' || repetition !== undefined) continue;
    const at = checker.in('chaos', index, 'after');
    const { event } = when.event;
    const { whyNoTrigger } = timelineEvents[event];
    if (whyNoTrigger === undefined) warnOfEventValues(at, when.event, scenario);
    else
      at.in('event').warn(
        `the ${event} event cannot start a step, because ${whyNoTrigger}`,
        'wait for its cause, such as node_killed or queue_promoted, or use "at"',
      );
  }
}
