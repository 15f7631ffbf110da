/** Tells the story of one message in a few rows. It does not use the page, so tests need none. */
import type { FlowFate } from '../../sim/output/report-data/format/run-report.ts';
import type { DecodedFlow } from '../data/flow.ts';
import { type FollowedStep, followCopies } from './copies.ts';
import { describeEnd, END, findDecisions, type TraceDecision } from './decisions.ts';
import { findFates, formatMessageId, isAmong } from './find-messages.ts';
import { foldSteps, type TraceRow } from './fold.ts';
import { findRole } from './roles.ts';
import { CONSUMER, findLifeline, PUBLISHER } from './row-words.ts';
import { addContext, alignTime, readSteps, type TraceSetting, type TraceStep } from './steps.ts';
import { isRepublishedCopy, listSuccessors } from './legs.ts';
import { type MessageRow, findRows } from '../outcomes/ranges.ts';

export interface MessageTrace {
  readonly id: string;
  readonly steps: readonly FollowedStep[];
  readonly decisions: readonly TraceDecision[];
  /** What became of it for each subscriber. */
  readonly rows: readonly MessageRow[];
  /** All queues that the message reached. The first is the one whose roles the lifelines show. */
  readonly queues: readonly string[];
  /** `PUBLISHER`, the nodes that the message passed or that have a replica, and `CONSUMER`. */
  readonly lifelines: readonly string[];
  /** The highest number of copies in one queue. */
  readonly copies: number;
}

export function buildTrace(flow: DecodedFlow, message: number, setting: TraceSetting): MessageTrace {
  const own = readStepsWithSuccessors(flow, message);
  const align = (fate: FlowFate): FlowFate => ({ ...fate, timeUs: alignTime(fate.timeUs, flow.quantumUs) });
  const fates = findFates(flow, message).map(align);
  const rows = findRows(setting, formatMessageId(flow, message));
  const lostRows = rows.filter(({ outcome }) => outcome === 'lost');
  const repeatedIn = rows.flatMap(({ outcome, group }) => (outcome === 'duplicate' ? group.queue : []));
  // The retries and outputs of a consumer have traces of their own.
  const missed = lostRows
    .filter(
      ({ group, deliveries }) =>
        deliveries === 0 && group.queue !== '' && own.every(({ queue }) => queue !== group.queue),
    )
    .map(({ group }) => group.queue);
  const steps = listSteps(own, fates, missed, flow.quantumUs, setting);
  const decisions = findDecisions(steps, fates, {
    isLost: isAmong(flow, message, flow.lost ?? []),
    lostIn: lostRows.map(({ group }) => group.queue),
    unrepeatedIn: rows.map(({ group }) => group.queue).filter((queue) => !repeatedIn.includes(queue)),
    isRepeated: isAmong(flow, message, flow.repeated ?? []),
    losses: flow.fates.filter(({ outcome }) => outcome === 'lost').map(align),
  });
  const names = [...fates.map(({ queue }) => queue), ...own.map(({ queue }) => queue)];
  const queues = [...new Set(names)].filter((queue) => queue !== '');
  const passed = new Set(
    steps.flatMap((step) => (step.isContext ? [] : [findLifeline(step), step.peer?.node])),
  );
  const hasReplica = (node: string): boolean =>
    steps.some(({ timeUs }) => {
      const { word, isRunning } = findRole(setting, queues[0] ?? '', node, timeUs);
      return isRunning && word !== '';
    });
  const hasConsumer = passed.has(CONSUMER) || steps.some(({ isCut }) => isCut);
  return {
    id: formatMessageId(flow, message),
    steps,
    decisions,
    rows,
    queues,
    lifelines: [
      ...(own[0]!.how === 'backlog' ? [] : [PUBLISHER]),
      ...setting.nodes.filter((node) => passed.has(node) || hasReplica(node)),
      ...(hasConsumer ? [CONSUMER] : []),
    ],
    copies: Math.max(...steps.map(({ copy }) => copy)),
  };
}

/** Adds a step for each message that a consumer published in response. It precedes the acknowledgement. */
function readStepsWithSuccessors(flow: DecodedFlow, message: number): readonly TraceStep[] {
  const steps = [...readSteps(flow, message)];
  for (const successor of listSuccessors(flow, message)) {
    const { node, process, timeUs } = readSteps(flow, successor)[0]!;
    const verb = isRepublishedCopy(flow, successor) ? 'republishes it' : 'publishes its output';
    const what = `${verb} as ${formatMessageId(flow, successor)}`;
    const next = steps.findIndex(
      (step) => step.timeUs > timeUs || (step.timeUs === timeUs && step.record === 'acked'),
    );
    steps.splice(next === -1 ? steps.length : next, 0, {
      record: 'passed_on',
      node,
      process,
      what,
      queue: '',
      timeUs,
    });
  }
  return steps;
}

function listSteps(
  own: readonly TraceStep[],
  fates: readonly FlowFate[],
  missedQueues: readonly string[],
  quantumUs: number,
  setting: TraceSetting,
): readonly FollowedStep[] {
  // The loss of a message may be decided after its last step.
  const timeUs = Math.max(own.at(-1)!.timeUs, ...fates.map((fate) => fate.timeUs));
  const steps = followCopies(addContext(own, timeUs, quantumUs, setting));
  const what = describeEnd(steps, fates, missedQueues);
  if (what === null) return steps;
  const end = { record: END, what, timeUs, index: steps.length, held: steps.at(-1)!.held };
  return [
    ...steps,
    { ...end, node: '', process: '', queue: '', copy: 0, source: '', isNew: false, isContext: true },
  ];
}

/** The rows before anything is opened. With a `copy`, the steps of other copies are left out. */
export function listTraceRows({ steps, decisions, queues }: MessageTrace, copy = 0): readonly TraceRow[] {
  const marked = new Set(decisions.map(({ index }) => index));
  return foldSteps(
    steps.filter((step) => copy === 0 || step.copy === 0 || step.copy === copy),
    marked,
    new Set([queues[0] ?? '', ...[...marked].map((index) => steps[index]!.queue)]),
  );
}
