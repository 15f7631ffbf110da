/** A drill: the answer and each failover, and what there is to say if it cannot begin or is interrupted. */
import {
  aside,
  type Blocks,
  bullets,
  code,
  column,
  details,
  field,
  figure,
  firstScreen,
  flatten,
  group,
  only,
  remark,
  section,
  TERMINAL,
  tint,
} from '../../output/document/blocks.ts';
import { describeAnswer } from '../../output/document/answer.ts';
import { describeChoice } from '../../output/document/tried-changes.ts';
import type { Document, TableRow, TextSpan } from '../../output/document/document.ts';
import { capitalise, formatCounted, formatNounWithNames, formatSeconds, list } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import type { DrillResult, FailoverResult } from './drill.ts';
import type { NotWorking } from './not-working.ts';

const TITLE_CHARACTERS = 39;
const EXIT_CHARACTERS_MAX = 60;
const OUTPUT_CHARACTERS_MAX = 300;

const MARKS: Readonly<Record<FailoverResult['outcome'], TextSpan>> = {
  recovered: tint('good', '✓'),
  not_recovered: tint('bad', '✗'),
  inconclusive: tint('unsure', '?'),
  skipped: tint('muted', '–'),
};

/** How a drill ran. */
export interface DrillRun {
  readonly rerun: string;
  readonly seconds: number;
  /** Why a Node.js application could not run in virtual time; null if it did, or is not one. */
  readonly realTimeReason: string | null;
  /** True if the application's hard-coded port forced the failovers to run one at a time. */
  readonly isOneByOne: boolean;
}

/** What is known of a drill that is still running. */
export interface DrillSoFar {
  readonly results: readonly FailoverResult[];
  readonly total: number;
  readonly seconds: number;
  /** True once the application has worked without a failover. */
  readonly hasWorked: boolean;
  readonly lastOutput: string;
}

export function describeDrill(
  result: DrillResult,
  { rerun, seconds, realTimeReason, isOneByOne }: DrillRun,
): Document {
  const { answer, failovers, verdict, library, consumes, publishes, mqtt } = result;
  const { subscriptions = 0 } = mqtt ?? {};
  const client = `${library.name} ${library.version}`.trim();
  const work = [
    consumes.length > 0 ? `consumes from ${formatNounWithNames('queue', consumes)}` : '',
    subscriptions > 0 ? `has ${formatCounted(subscriptions, 'MQTT subscription')}` : '',
    publishes ? 'publishes' : '',
  ];
  const notes = [
    `Your application${client === '' ? '' : ` (${client})`} ${list(work) || 'consumes from exclusive queues'}.`,
    `The drill took ${formatSeconds(seconds)}.`,
    ...(realTimeReason === null ? [] : [`It ran in real time because ${realTimeReason}.`]),
    ...(isOneByOne ? ['Failovers ran one at a time because the application hard-codes port 5672.'] : []),
  ];
  const tested = failovers.filter(({ outcome }) => outcome !== 'skipped').length;
  return {
    title: 'Recovery drill',
    subtitle: `${client || 'your application'} against a simulated cluster, ${formatCounted(tested, 'failover')}`,
    rerun,
    blocks: flatten(
      firstScreen(
        describeAnswer(answer, {
          tone: verdict === 'not_recovered' ? 'stalled' : undefined,
          more: only(TERMINAL, group(describeFailovers(failovers)), remark('Tested', notes.join(' '))),
        }),
        aside(figure('worst failover')),
        figure('failovers'),
        describeChoice(answer),
      ),
      details(
        { title: 'Each failover', summary: 'by the name that --only takes' },
        failovers.map(describeCourse),
      ),
    ),
  };
}

/** `✓ node killed, twice     recovered in 1.7 s, 1 duplicate`. */
export function describeFailovers(failovers: readonly FailoverResult[]): Blocks {
  const columns = [{ ...column('prose'), characters: TITLE_CHARACTERS }, column('prose')];
  return { kind: 'table', columns, rows: failovers.map(summarizeFailover) };
}

function summarizeFailover(failover: FailoverResult): TableRow {
  const { title, outcome, back_s: seconds, reason, restarts, twice: duplicates } = failover;
  const exit = restarts.at(-1);
  const facts = [
    reason ?? `recovered in ${(seconds ?? 0).toFixed(1)} s`,
    ...(['lost', 'dropped', 'parked'] as const)
      .filter((fate) => failover[fate] > 0)
      .map((fate) => `${formatCounted(failover[fate], 'message')} ${fate}`),
    ...(duplicates > 0 ? [formatCounted(duplicates, 'duplicate')] : []),
    ...(exit !== undefined && reason === null
      ? [`restarted after it exited (${toExcerpt(exit, EXIT_CHARACTERS_MAX)})`]
      : []),
  ];
  return { mark: MARKS[outcome], cells: [title, facts.join(', ')] };
}

function describeCourse({ name, rounds, restarts }: FailoverResult): Blocks {
  const course = [
    ...rounds.map(({ fault_s: faultS, healthy_s: healthyS, end_s: endS, recovered }) => {
      const fault = `The fault and the cluster's recovery took ${formatSeconds(healthyS - faultS)}.`;
      return `${fault} The application ${recovered ? 'was working' : 'was still not working'} ${formatSeconds(endS - healthyS)} later.`;
    }),
    ...restarts.map((how) => `The application exited (${how}) and was restarted.`),
  ];
  return section(name, bullets(course.length === 0 ? ['Skipped.'] : course));
}

/** The error for an application that does not work even without a failover. */
export function describeNotWorking({ verdict, message, said, hint }: NotWorking): Blocks {
  return [
    { kind: 'verdict', label: verdict, tone: 'bad', text: capitalise(message) },
    describeOutput(said),
    field('Do this', capitalise(hint)),
  ];
}

/** The results so far, if the user interrupts a drill. */
export function describeStoppedDrill({ results, total, seconds, hasWorked, lastOutput }: DrillSoFar): Blocks {
  const known =
    results.length > 0
      ? `${results.length} of ${total} failovers had finished`
      : `no failover had ${hasWorked ? 'finished' : 'started'}, so nothing was tested`;
  return group(
    { kind: 'verdict', label: 'Stopped', tone: 'fault', text: `After ${formatSeconds(seconds)}, ${known}.` },
    describeFailovers(results),
    describeOutput(lastOutput),
  );
}

function describeOutput(output: string): Blocks {
  const lines = output.split('\n').map((line) => toExcerpt(line, OUTPUT_CHARACTERS_MAX));
  return output !== '' && field('Output', 'The application last printed:', code(lines));
}
