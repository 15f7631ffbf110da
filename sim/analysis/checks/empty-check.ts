/** Finds the checks that hold only because they had nothing to check. */
import type { Expectations } from '../../scenario/expect-model.ts';
import { messageMetrics, scopedOutcomes, workMetrics } from '../../scenario/results.ts';
import { type FoundGap, makeGapStatement } from '../notes/found-gap.ts';
import type { RunEvidence } from './evidence.ts';
import type { JudgedCheck } from './judged-check.ts';
import { countsDamage } from './named-damage.ts';

/** The expectations that are about what became of messages. */
const OUTCOME_METRICS: ReadonlySet<unknown> = new Set([
  ...scopedOutcomes,
  ...messageMetrics,
  ...workMetrics,
  'unprocessed',
  'guarantee',
]);
/** An expectation on one of these shows that the author has thought about how many messages get in. */
const INTAKE_METRICS: ReadonlySet<unknown> = new Set([
  'published',
  'publishes',
  'skipped_while_disconnected',
  'confirmed',
  'nacked',
  'returned',
  'rolled_back',
  'total',
  'refused',
]);

/** `written` are the checks that the top level of `expect` spells out. Null if the check tests something. */
export function findEmptyCheck(
  expect: Expectations,
  written: readonly JudgedCheck[],
  evidence: RunEvidence,
): FoundGap | null {
  const { otherDamage, openColumns = [], allowedGaps = [] } = expect;
  const { faultWithoutTraffic: faultLine } = evidence;
  if (faultLine !== undefined && otherDamage !== 'any' && written.length === 0 && !expectsMore(expect))
    return { kind: 'idle_fault', line: faultLine, statement: makeGapStatement('faultWithoutMessages') };
  const hasMessages = hasAcceptedMessages(evidence);
  const idle = hasMessages
    ? listLimitsOnUnusedQueues(written, evidence)
    : written.filter(isIdleWithoutMessages);
  const isAllIdle = otherDamage === 'any' && idle.length === written.length && !expectsMore(expect);
  const [first] = idle;
  if (first === undefined)
    return isAllIdle ? { kind: 'idle_expectation', statement: makeGapStatement('nothingExpected') } : null;
  if (hasMessages) {
    const statement = makeGapStatement('emptyQueue', findQueue(first)!);
    return isAllIdle || otherDamage !== 'any'
      ? { kind: 'idle_expectation', line: first.line, statement }
      : null;
  }
  const namesIntake =
    allowedGaps.includes('nothing_published') ||
    [...openColumns, ...written.map(({ path }) => path.at(-1))].some((key) => INTAKE_METRICS.has(key));
  return isAllIdle || (otherDamage !== 'any' && !namesIntake)
    ? { kind: 'idle_expectation', line: first.line, statement: makeGapStatement('nothingAccepted') }
    : null;
}

/** Any message can end up parked or drained, so a limit of 0 on those says that none should reach the queue. */
function isDamageMetric(metric: string): boolean {
  const isDamage = countsDamage(metric) || scopedOutcomes.some((outcome) => outcome === metric);
  return isDamage && metric !== 'parked' && metric !== 'drained';
}

function findQueue({ path }: JudgedCheck): string | undefined {
  return path[0] === 'queues' ? String(path[1]) : undefined;
}

/** A limit on a queue's intake says that the author expects it to stay empty, so its other limits are no mistake. */
function listLimitsOnUnusedQueues(
  written: readonly JudgedCheck[],
  { isUnusedQueue }: RunEvidence,
): readonly JudgedCheck[] {
  const meantEmpty = new Set(written.filter(({ path }) => INTAKE_METRICS.has(path.at(-1))).map(findQueue));
  return written.filter((check) => {
    const queue = findQueue(check);
    const isOfDamage = isIdleWithoutMessages(check) && isDamageMetric(String(check.path.at(-1)));
    return queue !== undefined && isOfDamage && !meantEmpty.has(queue) && isUnusedQueue?.(queue) === true;
  });
}

/** A message without a subscriber is not a job, although the broker took it. */
function hasAcceptedMessages({ work, messages }: RunEvidence): boolean {
  return work.total + work.intended > work.refused || (messages['unroutable'] ?? 0) > 0;
}

function isIdleWithoutMessages({ path, held, observed }: JudgedCheck): boolean {
  const metric = path.at(-1);
  const sawNothing = observed === 0 || metric === 'guarantee';
  return held && sawNothing && OUTCOME_METRICS.has(metric) && !INTAKE_METRICS.has(metric);
}

/** True if the scenario has expectations that are judged apart from the top level of `expect`. */
function expectsMore({ anyOf, sometimes, hazard, survival }: Expectations): boolean {
  return anyOf.length > 0 || sometimes !== null || hazard !== undefined || survival !== undefined;
}
