/**
 * Stages a usual failure as a small scenario: the user's cluster and clients, with light traffic, and with that failure
 * instead of the user's steps.
 */
import { type Data, toMap } from '../../scenario/text/document.ts';
import { loadScenarios } from '../../scenario/reading/load-text.ts';
import type { Scenario } from '../../scenario/model.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { isOriginator, listOwnObjects } from '../../scenario/workload-roles.ts';
import { type Change, tryIfValid } from '../edits/change.ts';
import { changeClients, type Draft, readRows, setKeys } from '../edits/draft.ts';
import { createCopyReader, toWrittenForm } from '../edits/sites.ts';
import type { StagedFailure } from '../../faults/selections/fixes.ts';

const MESSAGES_PER_PUBLISHER = 30;
const BACKLOG_MAX = 10;

/** Null if the cluster cannot have this failure. */
export function stageFailure(scenario: Scenario, failure: StagedFailure): Scenario | null {
  const written = toWrittenForm(scenario);
  const draft = setKeys(
    changeClients(written, (settings, _, nth) => setKeys(settings, scheduleClient(scenario, nth, failure))),
    {
      queues: readRows(written, 'queues').map(limitBacklog),
      chaos: failure.listSteps(scenario),
      settle: undefined,
      limits: undefined,
      fast_forward: undefined,
    },
  );
  return loadDraft(scenario, draft);
}

/** The steps and the traffic of `stageFailure` as overrides for a command. Backlogs stay as they are. */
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

/** Reads a changed copy of a scenario as a single run without expectations. Null if it is not valid. */
function loadDraft(scenario: Scenario, draft: Draft): Scenario | null {
  const text = JSON.stringify(setKeys(draft, { expect: undefined, matrix: undefined }));
  const { file, allowUnmodelled = false } = scenario.source;
  const options = { allowUnmodelled, readDefinitions: createCopyReader(scenario) };
  return tryIfValid(() => loadScenarios(file, text, options)[0]!);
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

function limitBacklog(row: Data): Data {
  const queue = toMap(row);
  if (queue['backlog'] === undefined) return row;
  return { ...queue, backlog: setKeys(toMap(queue['backlog']), { messages: BACKLOG_MAX, body: undefined }) };
}
