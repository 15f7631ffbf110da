/** Reads the limits that are in force at the end of a run, and that a backlog may still reach after it. */
import type { BacklogLimits } from '../../../world/records/pending-change.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../../scenario/queries/queue-settings.ts';
import { findLeaders } from '../backlogs.ts';
import type { World } from '../world.ts';
import { readConsumerTimeoutUs } from './timeouts.ts';

/** A queue has no entry if it has neither ready messages, a TTL nor a length limit. */
export function listBacklogLimits(scenario: Scenario, world: World): ReadonlyMap<string, BacklogLimits> {
  const all = new Map<string, BacklogLimits>();
  let settings: ScenarioQueueSettings | undefined;
  for (const [queue, leaders] of findLeaders(world)) {
    const { ready, readyBytes, limits } = leaders[0]!;
    if (ready === 0 && limits.messageTtlUs === null && limits.maxLength === null) continue;
    settings ??= new ScenarioQueueSettings(scenario);
    const byBytes = readyBytes === 0 ? Infinity : ((limits.maxLengthBytes ?? Infinity) * ready) / readyBytes;
    all.set(queue, {
      ttlUs: limits.messageTtlUs ?? Infinity,
      length: Math.min(limits.maxLength ?? Infinity, byBytes),
      ready,
      consumerTimeoutUs: readConsumerTimeoutUs(scenario, settings, queue) ?? Infinity,
      deadLetters: limits.deadLetter !== null,
    });
  }
  for (const node of world.nodes.values())
    for (const [stream, { retained }] of node.streams())
      all.set(stream, { ...retained, ready: Infinity, consumerTimeoutUs: Infinity, deadLetters: false });
  return all;
}
