/** What `--details` adds to the first screen of a run: counts by consumer, causes, events, commands and notes. */
import type { Failure, RunResult } from '../../../analysis/result/result.ts';
import { createJobTable, FAN_OUT_REMARK, hasFanOut } from '../../../output/words/job-table.ts';
import { describeExpectations } from '../../../output/words/outcome-words.ts';
import { formatCounted, formatNumber, formatSeconds, quote } from '../../../text/phrases.ts';
import { toExcerpt } from '../../../text/printable.ts';
import { hasGrown } from '../../../output/words/resource-table.ts';
import { describeInheritedDamage } from '../../../output/words/inherited-damage.ts';
import {
  type Blocks,
  bullets,
  command,
  countRest,
  group,
  numberTable,
  paragraph,
  section,
} from '../../../output/document/blocks.ts';
import { describeExposedQueues, describeQueuesAtRisk } from '../../../output/document/queue-risks.ts';
import { describeResources } from '../../../output/document/resources.ts';
import { listLimits } from '../../../output/document/run-notes.ts';
import { formatCell } from '../../../runner/plan.ts';
import { DEFAULT_VERSION } from '../../../catalog/versions/versions.ts';
import { describeCommands } from './command-output.ts';
import { stateProblems } from '../../../output/words/problem-words.ts';
import { formatCause } from '../../../output/words/cause-text.ts';
import { findPublisherWords } from '../../../output/words/vocabulary.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';

const PROBLEM_CAUSES_MAX = 40;
const CAUSES_MAX = 6;
const NOTES_MAX = 4;
const EVENTS_MAX = 15;
const NAME_CHARACTERS_MAX = 24;
const SENTENCE_CHARACTERS_MAX = 320;

export interface RunSetting {
  readonly file: string;
  readonly rerun: string;
  /** Failed expectations on the set, which consists of this run alone. */
  readonly setFailures: readonly Failure[];
  readonly notJudged: readonly Failure[];
}

export function describeRunDetails(run: ScenarioRun, { file, rerun }: RunSetting): Blocks {
  const { result } = run;
  const {
    scenario,
    seed,
    matrix,
    expectations,
    rabbitmq = DEFAULT_VERSION,
    release = rabbitmq,
    resources = {},
  } = result;
  const subject = [scenario, `RabbitMQ ${release}`, `seed ${seed}`, formatCell(matrix)]
    .filter(Boolean)
    .join(', ');
  return [
    describeJobs(result),
    describeAllCauses(run),
    describeKeyEvents(run),
    describeCommands(result),
    Object.values(resources).some(hasGrown) && group(describeResources(result)),
    group(describeQueuesAtRisk(result), describeExposedQueues(result)),
    section('Notes', listFirst(listSetupNotes(result, file), NOTES_MAX), bullets(listLimits(result.answer))),
    group(paragraph(`${subject}: ${describeExpectations(expectations)}`), command('Rerun', rerun)),
  ];
}

/** Each problem by cause, and then what is no problem of its own: wait causes, and the order of messages. */
function describeAllCauses({ result, causes }: ScenarioRun): Blocks {
  const { problems } = result.answer;
  const words = findPublisherWords(result);
  const ofProblems = problems.flatMap((problem) =>
    problem.causes.map((cause) => {
      const [title] = stateProblems([{ ...problem, size: cause.count ?? problem.size }], { words });
      const codes = [cause.hazard, cause.rule].filter((code) => code && code !== 'unexplained');
      const often = cause.is_mixed ? ', most often' : '';
      const text = toExcerpt(`${title}${often}: ${formatCause(cause)}`, SENTENCE_CHARACTERS_MAX);
      return codes.length === 0 ? text : `${text} See ${codes.join(' and ')}.`;
    }),
  );
  const others = causes.filter(
    ({ outcome, disruption }) => outcome === 'reordered' || disruption !== undefined,
  );
  return section(
    'Causes',
    bullets(ofProblems.slice(0, PROBLEM_CAUSES_MAX)),
    countRest(ofProblems.length - PROBLEM_CAUSES_MAX, '(see --json)'),
    listFirst(
      others.map(({ sentence }) => sentence),
      CAUSES_MAX,
    ),
  );
}

function listFirst(sentences: readonly string[], most: number): Blocks {
  return [
    bullets(sentences.slice(0, most).map((text) => toExcerpt(text, SENTENCE_CHARACTERS_MAX))),
    countRest(sentences.length - most, '(see --json)'),
  ];
}

/** Without those that the first screen has. */
function listSetupNotes({ notes, answer }: RunResult, file: string): readonly string[] {
  return notes
    .filter(({ sentence }) => !answer.caveats.includes(sentence))
    .map(({ line, sentence }) => (line === undefined ? sentence : `${file}:${line}  ${sentence}`));
}

function describeJobs(result: RunResult): Blocks {
  if (result.work.total + result.work.intended === 0) return null;
  const { columns, rows, omittedConsumers } = createJobTable(result);
  return group(
    numberTable(
      ['Messages', ...columns],
      rows.map(({ consumer, counts }) => [
        consumer === null ? 'all' : quote(toExcerpt(consumer, NAME_CHARACTERS_MAX)),
        ...counts.map(formatNumber),
      ]),
    ),
    hasFanOut(result) && paragraph(FAN_OUT_REMARK),
    omittedConsumers > 0 && paragraph(`and ${formatCounted(omittedConsumers, 'more consumer')} (see --json)`),
    describeInheritedDamage(result.services).map((text) => paragraph(text)),
    describeLatencies(result),
  );
}

function describeLatencies({ availability, outbox_waits: [outbox] = [] }: RunResult): Blocks {
  const describe = (name: string, figures: Readonly<Record<string, number | null | undefined>>): Blocks => {
    const known = Object.entries(figures).flatMap(([key, seconds]) =>
      seconds ? `${key} ${formatSeconds(seconds)}` : [],
    );
    return known.length > 0 && paragraph(`${name}: ${known.join(', ')}`);
  };
  return [
    describe('Time in an outbox', { max: outbox?.seconds }),
    describe('Confirm latency', {
      median: availability.confirm_latency_p50,
      p99: availability.confirm_latency_p99,
    }),
    describe('End-to-end latency', {
      median: availability.end_to_end_latency_p50,
      max: availability.end_to_end_latency_max,
    }),
  ];
}

function describeKeyEvents({ story: keyEvents }: Pick<ScenarioRun, 'story'>): Blocks {
  const events = keyEvents.slice(0, EVENTS_MAX).map(({ timeUs, sentence }) => ({
    time: formatPreciseSeconds(timeUs / 1_000_000),
    text: toExcerpt(sentence, SENTENCE_CHARACTERS_MAX),
  }));
  return section(
    'Events',
    { kind: 'timeline', events },
    countRest(keyEvents.length - EVENTS_MAX, 'in the report (--report FILE)'),
  );
}

export function formatPreciseSeconds(seconds: number): string {
  return `${seconds.toFixed(3)} s`;
}
