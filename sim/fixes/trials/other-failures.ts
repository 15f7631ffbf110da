/**
 * Builds a scenario that tests a common failure: it has the user's cluster and clients with light traffic, and that
 * failure instead of the user's steps.
 */
import { toMap } from '../../scenario/text/document.ts';
import type { Scenario } from '../../scenario/model.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { isOriginator, listOwnObjects } from '../../scenario/workload-roles.ts';
import { type Change } from '../edits/change.ts';
import { readRows } from '../edits/draft.ts';
import { toWrittenForm } from '../edits/sites.ts';
import type { StagedFailure } from '../../faults/selections/fixes.ts';

const MESSAGES_PER_PUBLISHER = 30;

/** The steps and the traffic as overrides for a command. Backlogs stay as they are. */
export function listFailureChanges(scenario: Scenario, failure: StagedFailure): readonly Change[] {
  const written = toWrittenForm(scenario);
  const ofClients = scenario.workloads.flatMap(({ name, kind }, nth) => {
    const settings = toMap(toMap(readRows(written, 'workloads')[nth])[kind]);
    return Object.entries(scheduleClient(scenario, nth, failure))
      .filter(([key, value]) => value !== settings[key])
      .map(([key, value = UNSET]) => ({ path: `workloads.${name}.${kind}.${key}`, value }));
  });
  return [
    { path: 'chaos', value: failure.listSteps(scenario) },
    ...ofClients,
    ...['settle', 'limits', 'fast_forward', 'expect']
      .filter((key) => key in written)
      .map((path) => ({ path, value: UNSET })),
  ];
}

/** The keys to set, or with `undefined` to remove. */
function scheduleClient(
  { workloads }: Scenario,
  nth: number,
  failure: StagedFailure,
): Readonly<Record<string, string | undefined>> {
  const workload = workloads[nth]!;
  // Consumers start after the failure, unless they declare a queue, which would not exist without them, or use RPC.
  const isNeededEarly = listOwnObjects(workload).queues.length > 0 || workload.kind === 'rpc';
  if (isOriginator(workload)) {
    const rate = `${(MESSAGES_PER_PUBLISHER / failure.publishUntilS).toFixed(3)}/s`;
    return {
      rate,
      messages: undefined,
      body: undefined,
      start: '1s',
      stop: `${failure.publishUntilS}s`,
    };
  }
  return {
    start: isNeededEarly ? undefined : `${failure.overS}s`,
    stop: workload.kind === 'declare' ? `${failure.overS}s` : undefined,
    handler: undefined,
  };
}
