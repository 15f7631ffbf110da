/** Witnessed: each event, state or place that an answer or its page names has its record in the journal. */
import { listAffectedMessages } from '../../reports/replay/affected.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { checkChain } from '../checker/check-chain.ts';
import { checkPictures } from '../checker/pictures.ts';
import { seconds, within } from '../checker/pictures/truth.ts';
import type { TrackedCopy, TrackedMessage } from '../checker/recording.ts';
import type { Violation } from '../checker/violation.ts';
import { checkAssertedEvents } from './asserted-events.ts';
import { checkEventTimes, checkLostQuorum, checkUnroutedLetters } from './dated-causes.ts';
import type { AnswerLaw } from './law.ts';
import type { AnswerTrial } from './trial.ts';

export const checkWitnessed: AnswerLaw = (trial) => {
  const { scenario, recording, report } = trial;
  const { chain } = recording.run.result.answer;
  const pictures = checkPictures(scenario, { ...recording.run, report: () => report });
  return [
    ...(chain ? checkChain(chain, recording) : []),
    ...checkAssertedEvents(recording),
    ...pictures.map((violation) => ({ kind: 'false picture', ...violation })),
    ...checkStops(trial),
    ...checkFollowers(trial),
    ...checkLosses(trial),
    ...checkPlaces(trial),
    ...checkQuorumBadges(trial),
    ...checkEventTimes(trial),
    ...checkLostQuorum(trial),
    ...checkUnroutedLetters(trial),
  ];
};

/** A node stops serving when its outage begins, which may be long before its state changes. */
function* checkStops({ recording, report }: AnswerTrial): Generator<Violation> {
  const { nodeLanes } = buildChartData(report);
  for (const { timeUs, fields } of recording.events('outage_began')) {
    const { node, kind } = fields;
    const span = nodeLanes.find((lane) => lane.node === node)?.spans.find((each) => within(each, timeUs));
    if (span?.state === 'running' && !span.troubles?.includes(kind === 'paused' ? 'pausing' : 'stopping'))
      yield {
        kind: `outage not drawn: ${kind}`,
        claim: `chart: ${node} runs until ${seconds(span.toUs)}`,
        problem: `its outage began at ${seconds(timeUs)}`,
      };
  }
}

/** A node takes one node for the leader at a time. */
function* checkFollowers({ report }: AnswerTrial): Generator<Violation> {
  for (const { queue, leaders } of report.queueLanes)
    for (const us of new Set(leaders.map(({ fromUs }) => fromUs))) {
      const nodes = leaders.flatMap((span) => (within(span, us) && span.view) || []);
      const torn = nodes.find((node, nth) => nodes.indexOf(node) < nth);
      if (torn !== undefined)
        yield {
          kind: 'two views',
          claim: `chart of ${queue}`,
          problem: `${torn} has two leaders at ${seconds(us)}`,
        };
    }
}

/** What its queue dropped by a setting is not lost, unless a failure took another instance of it. */
function* checkLosses({ recording }: AnswerTrial): Generator<Violation> {
  const groups = recording.run.result.work.groups.filter(
    ({ reason, queue }) => reason === 'lost' && queue !== '',
  );
  const isDropped = ({ endings, destroyedUs }: TrackedCopy): boolean =>
    destroyedUs === -1 && endings.some(({ how }) => how !== 'dead_lettered');
  for (const { queue, first, jobs } of groups) {
    const copy = recording.copies.find((each) => each.queue === queue && formatId(each.message) === first);
    if (copy !== undefined && isDropped(copy))
      yield {
        kind: 'drop called lost',
        claim: `${jobs} lost in ${queue}`,
        problem: `${first} ended as ${copy.endings.at(-1)!.how}`,
      };
  }
}

/** The replay drops lost messages from a node that held them, or through which they were sent. */
function* checkPlaces({ recording, report }: AnswerTrial): Generator<Violation> {
  const { messages, attempts } = recording;
  const losses = listAffectedMessages(report).filter(({ outcome }) => outcome === 'lost');
  const findOriginal = (message: TrackedMessage): TrackedMessage =>
    attempts.causes.has(message) ? findOriginal(attempts.causes.get(message)!.cause) : message;
  const lineages = groupBy(losses.length > 0 ? messages : [], findOriginal);
  const byId = new Map(messages.map((message) => [formatId(message), message]));
  for (const { node, isInFlight, cells, messages: count } of losses) {
    const proxies = recording
      .events('proxy_session')
      .flatMap(({ fields }) => (fields['server'] === node ? fields['proxy'] : []));
    const wasThere = (message: TrackedMessage, queue: string): boolean =>
      isInFlight
        ? [...message.passed].some((each) => each === node || proxies.includes(each))
        : message.copies.some(
            (copy) => copy.queue === queue && (copy.storedOn.includes(node) || copy.takenOn.has(node)),
          );
    const stray = cells.find(
      ({ example, queue, count: size }) =>
        !lineages.get(findOriginal(byId.get(example)!))!.some((each) => wasThere(each, queue)) ||
        (size > 1 && messages.filter((each) => wasThere(each, queue)).length < size),
    );
    if (stray !== undefined)
      yield {
        kind: `false place: ${isInFlight ? 'sent through' : 'held by'}`,
        claim: `replay: ${count} lost on ${node}`,
        problem: `the ${stray.count} from ${stray.example} on were not all there`,
      };
  }
}

/** While the network is whole, a node only lacks a quorum if a queue does. */
function* checkQuorumBadges({ report }: AnswerTrial): Generator<Violation> {
  const reasons = [
    ...report.linkCuts,
    ...report.queueLanes.flatMap(({ majorities = [] }) =>
      majorities.filter(({ withMajority }) => withMajority.length === 0),
    ),
  ];
  for (const { node, spans } of buildChartData(report).nodeLanes)
    for (const span of spans)
      if (span.troubles?.includes('no quorum') && !reasons.some((each) => within(each, span.fromUs)))
        yield {
          kind: 'false lack of quorum',
          claim: `chart: ${node} has no quorum`,
          problem: `every queue has one at ${seconds(span.fromUs)}`,
        };
}

function formatId({ client, sequence }: TrackedMessage): string {
  return `${client}-${sequence}`;
}
