/**
 * Every message that the control run published reaches its last consumers in the run too, or is in a column of the
 * scorecard. The scenario must route each message to all of its consumers, of which each is one client.
 */
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import type { RunRecording, TrackedCopy, TrackedMessage } from '../recording.ts';
import type { Violation } from '../violation.ts';
import { findOriginal, listOriginals, type ControlFindings, type ControlPair } from './pair.ts';

export function checkArrivals(
  { run, control }: ControlPair,
  { scorecard, work }: RunResult,
): ControlFindings {
  const last = [...run.clients].flatMap(([client, { kind }]) =>
    kind === 'consume' ? [listFinished(run, client)] : [],
  );
  const arrived = listOriginals(run).filter((message) => last.every((finished) => finished.has(message)));
  const missing = listOriginals(control).length - arrived.length;
  const { lost, unconfirmed, dropped, unroutable, stuck, parked, refused } = scorecard;
  const draining = work.groups.reduce(
    (sum, { reason, messages }) => sum + (reason === 'draining' ? messages : 0),
    0,
  );
  const queued = run.copies.filter(({ drains }) => drains > 0).length;
  const counted =
    lost + unconfirmed + dropped + unroutable + stuck + parked + refused + Math.min(draining, queued);
  // Each branch of a fan-out, and each repeated output of a service, has a fate of its own.
  const isExact = last.length === 1 && !hasRepeatedOutputs(run);
  const isWrong = counted < missing || (isExact && counted > missing);
  const kind = counted < missing ? 'uncounted messages' : 'messages counted twice';
  const problem = `${missing} messages did not arrive, and ${counted} are counted`;
  return {
    violations: isWrong ? [{ kind, claim: 'scorecard', problem }] : [],
    checked: [
      'arrivals',
      ...(missing > 0 ? ['arrivals, with missing messages'] : []),
      ...(missing > 0 && counted === missing ? ['arrivals, with exactly those counted'] : []),
    ],
  };
}

/** Each stage has processed as many original messages as it says, and no sentence adds stages together. */
export function checkStages({ run, control }: ControlPair, { work, answer }: RunResult): ControlFindings {
  if (listOutputs(run).length === 0) return { violations: [], checked: [] };
  const violations: Violation[] = [];
  for (const [client, { kind }] of run.clients) {
    if (kind === 'publish') continue;
    const stated =
      work.end_to_end?.stages.find(({ consumers }) => consumers.includes(client))?.processed ?? 0;
    const { size } = listFinished(run, client);
    if (stated !== size)
      violations.push({ kind: 'wrong stage', claim: client, problem: `it processed ${size}, not ${stated}` });
  }
  const due = listOriginals(control).length;
  for (const { sentence } of answer.problems.flatMap(({ headline }) => headline ?? [])) {
    const [count = 0, of = 0] =
      /([\d,]+) of ([\d,]+)/
        .exec(sentence)
        ?.slice(1)
        .map((digits) => Number(digits.replaceAll(',', ''))) ?? [];
    if (of > due || count > of)
      violations.push({ kind: 'stages added', claim: sentence, problem: `only ${due} were due` });
  }
  return { violations, checked: ['stages'] };
}

function listOutputs({ attempts }: RunRecording): readonly TrackedMessage[] {
  return [...attempts.causes].flatMap(([message, { isRetry }]) => (isRetry ? [] : [message]));
}

function hasRepeatedOutputs(run: RunRecording): boolean {
  const keys = listOutputs(run).map((output) => `${output.client} ${findOriginal(run, output).sequence}`);
  return new Set(keys).size < keys.length;
}

/** The original messages that a client has finished. For a service, only an output proves that. */
function listFinished(run: RunRecording, client: string): ReadonlySet<TrackedMessage> {
  const messages =
    run.clients.get(client)!.kind === 'service'
      ? listOutputs(run).filter((output) => output.client === client)
      : run.copies.filter((copy) => hasSucceeded(run, copy, client)).map(({ message }) => message);
  return new Set(messages.map((message) => findOriginal(run, message)));
}

function hasSucceeded({ attempts }: RunRecording, copy: TrackedCopy, client: string): boolean {
  const steps = (attempts.steps.get(copy) ?? []).filter((each) => each.client === client);
  const count = (...names: readonly string[]): number =>
    steps.filter(({ step }) => names.includes(step)).length;
  return count('worked', 'bulk') > 0 || count('acked') > count('early', 'idle', 'deduplicated', 'skipped');
}
