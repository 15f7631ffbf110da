/** Checks `receives` and `receives_only`: that a consumer gets every message with certain routing keys. */
import type { Expectations, FlowPattern } from '../../../scenario/expect-model.ts';
import { createTopicMatcher } from '../../../scenario/predictions/binding-matcher.ts';
import { didYouMean } from '../../../scenario/text/suggest.ts';
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import { type ConsumerFlows, type MessageFlowKey, toFlowId } from '../../result/flows.ts';
import { formatFlows } from '../../../output/words/flow-names.ts';
import { capitalise, formatNounWithNames, quote } from '../../../output/words/phrases.ts';
import { describeDoubt, listGraveDoubts } from './doubts.ts';
import type { RunEvidence } from './expectations.ts';

type FlowFailure = Pick<CheckedExpectation, 'observed' | 'cause' | 'isUndecided'>;

export function isFlowCheck({ path }: CheckedExpectation): boolean {
  return path[1] === 'receives' || path[1] === 'receives_only';
}

export function createFlowMatcher(patterns: readonly FlowPattern[]): (flow: MessageFlowKey) => boolean {
  const matchers = patterns.map(({ exchange, key }) => ({ exchange, matches: createTopicMatcher(key) }));
  return (flow) =>
    matchers.some(
      ({ exchange, matches }) => (exchange ?? flow.exchange) === flow.exchange && matches(flow.key),
    );
}

/** Paths are relative to `expect`. */
export function checkFlows(
  { flows: expected = [], strictness }: Expectations,
  { flows, work, services }: Pick<RunEvidence, 'flows' | 'work' | 'services'>,
): readonly CheckedExpectation[] {
  const { published = [], consumers = [] } = flows ?? {};
  // Workloads that both declare a key are meant to share it.
  const declares = (name: string, flow: MessageFlowKey): boolean =>
    expected.some(({ consumer, patterns }) => consumer === name && createFlowMatcher(patterns)(flow));
  return expected.flatMap(({ consumer: name, isExact, patterns, line }) => {
    const consumer = consumers.find((each) => each.name === name);
    const check = (what: string, failure: FlowFailure | null): CheckedExpectation => ({
      line,
      path: [isExact ? 'receives_only' : 'receives', name],
      expected: `${quote(name)} receives ${what}`,
      observed: 'so it does',
      held: failure === null,
      ...failure,
    });
    // A strict check has its own limit for each way in which some messages can fail to arrive.
    const { gone = 0, unfinished = 0, parked_healthy: parked = 0 } = work.by_consumer[name] ?? {};
    const mindsSome = strictness === undefined && gone + unfinished + parked > 0;
    // Doubts about unmatched keys are skipped, because each pattern is checked against the routes.
    const doubt = listGraveDoubts(services, name).find(({ kind }) => kind !== 'unmatched_key');
    const ofPatterns = patterns.map((pattern) =>
      check(
        formatPattern(pattern),
        findShortfall(pattern, consumer, published, declares) ??
          findUndelivered(pattern, consumer!, mindsSome) ??
          (doubt ? { observed: 'unknown', isUndecided: true, cause: describeDoubt(doubt) } : null),
      ),
    );
    return isExact ? [...ofPatterns, check('nothing else', findSurplus(patterns, consumer))] : ofPatterns;
  });
}

function formatPattern({ exchange, key }: FlowPattern): string {
  if (exchange === null) return quote(key);
  return `${quote(key)} from ${exchange === '' ? 'the default exchange' : `exchange ${quote(exchange)}`}`;
}

function findShortfall(
  pattern: FlowPattern,
  consumer: ConsumerFlows | undefined,
  published: readonly MessageFlowKey[],
  declares: (name: string, flow: MessageFlowKey) => boolean,
): FlowFailure | null {
  if (consumer === undefined) return { observed: 'none', cause: 'This workload consumes from no queue.' };
  const wanted = published.filter(createFlowMatcher([pattern]));
  if (wanted.length === 0) {
    const hint = didYouMean(
      pattern.key,
      published.map(({ key }) => key),
    );
    return {
      observed: 'none',
      cause: `No such message was published${hint === undefined ? '.' : `: ${hint}`}`,
    };
  }
  const received = new Map(consumer.flows.map((flow) => [toFlowId(flow), flow]));
  const queues = formatNounWithNames('queue', consumer.queues);
  const missed = wanted.filter((flow) => !received.has(toFlowId(flow)));
  if (missed.length > 0)
    return {
      observed: missed.length === wanted.length ? 'none' : 'only some',
      cause: `No binding routes ${formatFlows(missed)} to ${queues}.`,
    };
  const own = wanted.map((flow) => received.get(toFlowId(flow))!);
  const partial = own.find(({ share }) => share < 1);
  if (partial !== undefined)
    return {
      observed: 'only some',
      cause: `Only ${Math.round(partial.share * 100)} % of ${formatFlows([partial])} was routed to ${queues}.`,
    };
  const competitor = consumer.competitors.find(
    ({ name, queue, active }) =>
      active && own.some((flow) => flow.queues.includes(queue) && !declares(name, flow)),
  );
  if (competitor === undefined) return null;
  return {
    observed: 'only some',
    cause: `Consumer ${quote(competitor.name)} also consumes from queue ${quote(competitor.queue)}, and each message goes to only one of them.`,
  };
}

function findUndelivered(
  pattern: FlowPattern,
  { flows }: ConsumerFlows,
  mindsSome: boolean,
): FlowFailure | null {
  const own = flows.filter(createFlowMatcher([pattern]));
  const missed = own.filter(({ delivered }) => delivered === 'none' || (delivered === 'some' && mindsSome));
  if (missed.length === 0) return null;
  const isTotal = missed.every(({ delivered }) => delivered === 'none');
  const queues = formatNounWithNames('queue', [...new Set(missed.flatMap((flow) => flow.queues))]);
  return {
    observed: isTotal && missed.length === own.length ? 'none' : 'only some',
    cause: `${capitalise(queues)} got ${formatFlows(missed)}, but delivered ${isTotal ? 'none' : 'only some'} of these messages.`,
  };
}

function findSurplus(
  patterns: readonly FlowPattern[],
  consumer: ConsumerFlows | undefined,
): FlowFailure | null {
  const isDeclared = createFlowMatcher(patterns);
  const others = (consumer?.flows ?? []).filter((flow) => !isDeclared(flow));
  if (others.length === 0) return null;
  const queues = formatNounWithNames('queue', [...new Set(others.flatMap((flow) => flow.queues))]);
  return { observed: formatFlows(others), cause: `${capitalise(queues)} got these messages too.` };
}
