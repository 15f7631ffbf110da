/** Finds the checks that hold only because they had nothing to check. */
import type { Expectations } from '../../scenario/expect-model.ts';
import { messageMetrics, scopedOutcomes, workMetrics } from '../../scenario/results.ts';
import { type FoundGap, makeGapStatement } from '../notes/found-gap.ts';
import type { RunEvidence } from './evidence.ts';
import type { JudgedCheck } from './judged-check.ts';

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
  const idle = hasAcceptedMessages(evidence) ? [] : written.filter(isIdleWithoutMessages);
  const isAllIdle = otherDamage === 'any' && idle.length === written.length && !expectsMore(expect);
  const [first] = idle;
  if (first === undefined)
    return isAllIdle ? { kind: 'idle_expectation', statement: makeGapStatement('nothingExpected') } : null;
  const namesIntake =
    allowedGaps.includes('nothing_published') ||
    [...openColumns, ...written.map(({ path }) => path.at(-1))].some((key) => INTAKE_METRICS.has(key));
  return isAllIdle || (otherDamage !== 'any' && !namesIntake)
    ? { kind: 'idle_expectation', line: first.line, statement: makeGapStatement('nothingAccepted') }
    : null;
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
