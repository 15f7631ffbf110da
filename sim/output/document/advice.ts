/** The advice of an answer: the change, its figures, and what remains. */
import type { Advice, Answer } from '../../analysis/result/answer.ts';
import { formatShortList, quote, list } from '../../text/phrases.ts';
import { omitRecovery } from './advice-steps.ts';
import {
  BEYOND_BRIEF,
  type Blocks,
  command,
  details,
  field,
  item,
  only,
  prose,
  TERMINAL,
  code,
  topic,
} from './blocks.ts';
import { listRemains } from './comparison.ts';
import { CHANGED_LINES_MAX, describeDiff } from './diff.ts';
import type { Block, Inline } from './document.ts';
import { describeEachOtherRun } from './other-runs.ts';
import { describeRecovery } from './recovery.ts';
import { describeLines } from './tried-changes.ts';
import { describeSteps, describeOpen, describeStep } from './steps.ts';
import { describeCaveats } from './caveats.ts';
import { wordAdvice, wordChoice } from '../fix-text/worded-advice.ts';
import { parseOverride } from '../../scenario/settings/overrides.ts';
import { describeMigrationOrder } from '../words/migration-order.ts';

const COMMAND_CHARACTERS_MAX = 300;

const MIGRATIONS_MAX = 3;
const CLIENT_GUIDE = 'docs/guides/write-resilient-clients.md';
/** The settings that the guide shows as code. */
const CLIENT_CHANGE =
  /^workloads\.[^=]+\.(?:via|confirms|watchdog|buffer|republish_unconfirmed|reconnect|resubscribe|dedupe)=/;

interface ChangeOptions {
  readonly followsTable?: boolean;
  /** The name of the run whose figures the steps show. */
  readonly start?: string;
  readonly remains?: readonly string[] | undefined;
  /** Leaves out the caveats of the advice, for a caller that shows `listAdviceCaveats` among its own. */
  readonly omitsCaveats?: boolean;
}

/** The recovery, the steps with their figures, and what remains. Below another table, the steps name their run. */
export function describeChange(
  answer: Pick<Answer, 'do_this'>,
  { followsTable = false, start, remains, omitsCaveats = false }: ChangeOptions = {},
): Blocks {
  const whole = omitCoverage(answer.do_this);
  if (whole === null) return null;
  const advice = omitRecovery(whole);
  const { step_table: steps } = advice;

  const run = [start, followsTable && steps && `seed ${steps.as_written.seed}`].filter(Boolean).join(', ');
  return [
    whole.first_step && describeRecovery(whole.first_step),
    steps
      ? describeSteps(wordAdvice(advice, steps, remains), { run: run || undefined })
      : describeWithoutTable(advice, remains),
    !omitsCaveats && describeCaveats(listAdviceCaveats(whole)),
  ];
}

/** Describes advice for which the search patches nothing: an untested step, a value to choose, or no change at all. */
function describeWithoutTable(advice: Advice, remains = listRemains(advice)): Blocks {
  const { lines, kind, sentence, procedure = '' } = advice;
  if (advice.unverified_steps)
    return topic(
      'Do this (not verified)',
      prose(advice.price),
      advice.unverified_steps.map((text, nth) => ({ ...item(text), mark: { text: `${nth + 1}.` } })),
    );
  if (kind === 'no_change') {
    // The first screen omits "no change" if nothing is left to say. A run cannot tell whether the user accepts its
    // waits and duplicates.
    const inWords = describeAdviceInWords(advice, describeOpen(remains));
    return remains.length === 0 ? only(BEYOND_BRIEF, inWords) : inWords;
  }
  if (sentence === '')
    return describeAdviceInWords(
      advice,
      remains.map((text) => item(text)),
    );
  const choices = wordChoice(advice);
  const untested = kind === 'choice' && choices.length > 0 ? procedure : stateAdvice(advice);
  const toCopy = lines.filter(({ place, file }) => place !== 'clients' || file !== undefined);
  const first = untested === '' ? [] : [{ ...item(untested), mark: { text: '1.' } }];
  return topic(
    'Do this',
    first,
    only('brief', describeLines(toCopy, CHANGED_LINES_MAX)),
    choices.map((step, nth) => describeStep(step, first.length + nth)),
    describeOpen(remains),
  );
}

/** For `--details` and pages: why each step is made, its YAML, and the commands. `shown` may shorten node names. */
export function describeChangeInFull(exact: Advice | null, shown = exact): Blocks {
  if (exact === null || shown === null) return null;
  const advice = omitRecovery(exact);
  const { step_table: steps, claims = [], choice, set = [], migration_guide: guide } = advice;
  const rows = steps?.rows ?? [];
  const application = details(
    { title: 'Apply the change', summary: 'each step as YAML, and the commands' },
    rows.map(({ changes }, nth) => {
      const { instruction, reason } = shown.step_table!.rows[nth]!;
      const yaml = changes.map((change) => parseOverride(change).join(': '));
      return field(`Step ${nth + 1}`, addReason(instruction, reason), code(yaml, 'yaml'));
    }),
    only('page', advice.diff && describeDiff(advice.diff)),
    only(
      'full',
      field(
        'Copy',
        '',
        describeLines(advice.lines.filter(({ place, file }) => place !== 'clients' || file !== undefined)),
      ),
    ),
    field(
      'Guides',
      [guide, set.some((change) => CLIENT_CHANGE.test(change)) && CLIENT_GUIDE].filter(Boolean).join(' '),
    ),
    set.length > 0 && command('Try it', advice.command),
    claims.map(({ kind, runs }) => kind === 'remains' && command('Remains', runs[0]!.command)),
    choice && command('Compare', choice.command),
  );
  return [application, advice.other_runs && describeEachOtherRun(advice.other_runs)];
}

function addReason(sentence: string, reason: string): string {
  return reason === '' ? sentence : `${sentence.slice(0, -1)}, ${reason}.`;
}

/** The change as a diff and as a command. */
export function describeHowToApply({ diff, set = [], command: tryIt }: Advice): Blocks {
  const isLong = tryIt.length > COMMAND_CHARACTERS_MAX;
  return [
    topic('Change', diff && describeDiff(diff)),
    set.length > 0 && only(isLong ? 'full' : TERMINAL, command('Try it', tryIt)),
    isLong && only('brief', field('Try it', 'Rerun with --details for the command.')),
  ];
}

/** The change in one sentence, then its figures, and then `below`. The caller shows its caveats. */
export function describeAdvice(advice: Advice | null, ...below: readonly Blocks[]): Blocks {
  if (advice?.first_step !== undefined)
    return [describeRecovery(advice.first_step), describeAdvice(omitRecovery(advice), below)];
  if (advice?.step_table === undefined) return describeAdviceInWords(advice, below);
  return [describeChange({ do_this: advice }, { omitsCaveats: true }), topic('Change', below)];
}

function describeAdviceInWords(advice: Advice | null, ...below: readonly Blocks[]): Block {
  return topic('Do this', prose(stateAdvice(advice)), below);
}

/** The advice as one paragraph. */
export function stateAdvice(advice: Advice | null): Inline {
  const { sentence = '', gain = '', price = '', coverage = '' } = advice ?? {};
  // What a search has tried in vain is no advice.
  const rest = [gain, price, sentence && coverage].filter((text) => text !== '').join(' ');
  const gap = sentence === '' || rest === '' ? '' : ' ';
  return [{ text: sentence, style: 'lead' }, gap + rest];
}

/** Leaves out the remarks about a search. */
function omitCoverage(advice: Advice | null): Advice | null {
  return advice?.tried === undefined ? advice : { ...advice, coverage: '' };
}

/** What the search could not test, and what a real broker needs for the change. */
export function listAdviceCaveats(advice: Advice | null): readonly string[] {
  const { caveats = [], migrations = [], grown_queues: grown = [] } = advice ?? {};
  const steps = advice?.step_table;
  return [
    ...caveats.filter((text) => text !== steps?.replay),
    // The notes of steps state their migrations already.
    migrations.length > 0 &&
      steps === undefined &&
      `On a real broker, ${describeMigrationOrder(nameQueues(migrations))}.`,
    grown.length > 0 &&
      `On a real broker, add replicas to ${nameQueues(grown)} online, with rabbitmq-queues grow.`,
  ].filter((text) => text !== false);
}

function nameQueues(names: readonly string[]): string {
  const quoted = names.map(quote);
  return quoted.length > MIGRATIONS_MAX
    ? `${formatShortList(quoted, MIGRATIONS_MAX)} (--json lists all)`
    : list(quoted);
}
