/** The advice of an answer: the change, its figures, and what remains. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import { formatShortList, list, quote } from '../analysis/words/phrases.ts';
import { quoteShellWord } from '../scenario/text/shell-words.ts';
import { formatSteps, listAdviceSteps, omitRecovery } from './advice-steps.ts';
import {
  BEYOND_BRIEF,
  type Blocks,
  command,
  details,
  field,
  group,
  only,
  paragraph,
  TERMINAL,
} from './blocks.ts';
import { describeRemains, formatComparison, tabulateComparison, tabulateWorst } from './comparison.ts';
import { CHANGED_LINES_MAX, describeDiff } from './diff.ts';
import type { FieldBlock } from './document.ts';
import { describeRecovery } from './recovery.ts';
import { describeLines, describeTable } from './tried-changes.ts';

const COMMAND_CHARACTERS_MAX = 300;

/** The change, one run without and with it, and what remains. Below another table, the figures are a sentence. */
export function describeChange(answer: Pick<Answer, 'do_this'>, { followsTable = false } = {}): Blocks {
  const { advice } = splitCoverage(answer.do_this);
  if (advice === null) return null;
  if (advice.first_step !== undefined)
    return [
      describeRecovery(advice.first_step),
      describeChange({ do_this: omitRecovery(advice) }, { followsTable }),
    ];
  // Runs cannot tell whether their waits and duplicates are acceptable to the user.
  if (advice.kind === 'no_change')
    return [only(BEYOND_BRIEF, describeAdviceInWords({ ...advice, gain: '' })), describeRemains(advice)];
  const table = tabulateComparison(advice);
  const { lines, diff } = advice;
  // A patch has the scenario's syntax, which says nothing about a framework's.
  const ofApplications = lines.filter(({ place, file }) => place === 'clients' && file !== undefined);
  const ofCluster =
    table === null && diff === undefined ? lines.filter(({ place }) => place !== 'clients') : [];
  return [
    describeInstructions(
      (advice.comparison ?? advice.steps) === undefined ? advice : { ...advice, gain: '' },
      only('brief', describeLines(ofApplications), describeLines(ofCluster, CHANGED_LINES_MAX)),
    ),
    followsTable
      ? field('', formatComparison(advice))
      : [only(TERMINAL, group(field('', '', table))), only(['markdown', 'page'], table)],
    describeRemains(advice),
  ];
}

/** Several steps are numbered. Those that only harden the setup have a label of their own. */
function describeInstructions(advice: Advice, below: Blocks): Blocks {
  const { instructions = [], price, kind } = advice;
  const inWords = describeAdviceInWords({ ...advice, sentence: formatSteps(advice) }, below);
  if (instructions.length < 2) return inWords;
  const opening = kind === 'mitigation' ? 'These steps lessen the impact:' : '';
  const { curing, hardening } = listAdviceSteps(advice);
  return [
    field(inWords.label, opening, { kind: 'list', isNumbered: true, items: curing }),
    hardening.length > 0 &&
      field('Harden', '', { kind: 'list', isNumbered: true, start: curing.length + 1, items: hardening }),
    field('', price, below),
  ];
}

/** Each claim with the commands that show it. `Worse` has its command beside it. */
export function describeClaimedRuns({
  claims = [],
  do_this: advice,
}: Pick<Answer, 'claims' | 'do_this'>): Blocks {
  return details(
    { title: 'Runs behind this answer', summary: 'the commands that repeat them' },
    [...claims, ...(advice?.claims ?? [])]
      .filter(({ kind }) => kind !== 'worse')
      .map(({ text, runs }) => [paragraph(text), runs.map((run) => command('', run.command))]),
  );
}

/** For `--details`. `shown` may have shortened node names, but the diff and the command need those of `exact`. */
export function describeChangeInFull(exact: Advice | null, shown = exact): Blocks {
  if (exact === null || shown === null) return null;
  const { steps, worse_in: worseIn } = shown;
  return [
    only(
      'full',
      group(tabulateWorst(shown)),
      steps !== undefined && steps.rows.length > 2 && group(describeTable(steps)),
      worseIn && group(describeTable(worseIn)),
      describeHowToApply(omitRecovery(exact)),
      pointToClientCode(exact),
      describeSecondChoice(omitRecovery(exact)),
      exact.choice && command('Compare', exact.choice.command),
    ),
    only('page', describeEvidence(shown)),
    only(BEYOND_BRIEF, describeMigrations(exact)),
  ];
}

/** For pages: the tables behind the comparison, folded. */
export function describeEvidence(advice: Advice): Blocks {
  const { steps, worse_in: worseIn } = advice;
  return [
    details(
      { title: 'Worst figures of all variations', summary: 'longer faults have more traffic' },
      tabulateWorst(advice),
    ),
    details(
      { title: 'Steps of the change', summary: 'what each one gains' },
      steps && steps.rows.length > 2 && describeTable(steps),
    ),
    details(
      { title: 'Other failures', summary: 'in which the change does worse, or is not enough' },
      worseIn && describeTable(worseIn),
    ),
  ];
}

export function describeSecondChoice({
  second_choice: second,
  options: further = [],
  set = [],
}: Advice): Blocks {
  const options = second?.set.map((change) => `--set ${quoteShellWord(change)}`).join(' ') ?? '';
  // Without a change, the first screen has them.
  const unstated = set.length > 0 ? further : [];
  const chosen = unstated[second?.option_index ?? -1];
  return [
    unstated.filter((text) => text !== chosen).map((text) => field('Option', text)),
    second && [field('Or', chosen ?? second.sentence), command('', options)],
  ];
}

/** The change as a diff and as a command. */
export function describeHowToApply({ diff, set = [], command: tryIt }: Advice): Blocks {
  const isLong = tryIt.length > COMMAND_CHARACTERS_MAX;
  return [
    field('Change', '', diff && describeDiff(diff)),
    set.length > 0 && only(isLong ? 'full' : TERMINAL, command('Try it', tryIt)),
    isLong && only('brief', field('Try it', 'Rerun with --details for the command.')),
  ];
}

/** The change in one sentence, then its figures, and then `below`. */
export function describeAdvice(advice: Advice | null, ...below: readonly Blocks[]): Blocks {
  if (advice?.first_step !== undefined)
    return [describeRecovery(advice.first_step), describeAdvice(omitRecovery(advice), below)];
  if (advice?.steps === undefined) return describeAdviceInWords(advice, below);
  const { steps, worse_in: worseIn, coverage = '' } = advice;
  return [
    describeAdviceInWords({ ...advice, sentence: formatSteps(advice), gain: '', coverage: '' }),
    [steps, worseIn].map((table) => table && group(describeTable(table))),
    describeRemains({ ...advice, steps: undefined }),
    only(['full', 'markdown', 'page'], field('Coverage', coverage)),
    field('Change', '', below),
  ];
}

const ADVICE_LABELS: Partial<Record<NonNullable<Advice['kind']>, string>> = {
  mitigation: 'Mitigate',
  choice: 'Decide',
};

export function labelAdvice(kind: Advice['kind']): string {
  return (kind && ADVICE_LABELS[kind]) ?? 'Do this';
}

export function describeAdviceInWords(advice: Advice | null, ...below: readonly Blocks[]): FieldBlock {
  const { sentence = '', gain = '', price = '', coverage = '' } = advice ?? {};
  // What a search has tried in vain is no advice.
  const rest = [gain, price, sentence && coverage].filter((text) => text !== '').join(' ');
  const gap = sentence === '' || rest === '' ? '' : ' ';
  return field(labelAdvice(advice?.kind), [{ text: sentence, style: 'lead' }, gap + rest], below);
}

/** Where room is scarce, remarks about the search are stated apart from the advice, or not at all. */
export function splitCoverage(advice: Advice | null): {
  readonly advice: Advice | null;
  readonly coverage: string;
} {
  if (advice?.tried === undefined) return { advice, coverage: '' };
  return { advice: { ...advice, coverage: '' }, coverage: advice.coverage ?? '' };
}

const MIGRATIONS_MAX = 20;

export function describeMigrations({ migrations = [], migration_guide: guide }: Advice): Blocks {
  const quoted = migrations.map(quote);
  const names =
    quoted.length > MIGRATIONS_MAX
      ? `${formatShortList(quoted, MIGRATIONS_MAX)} (--json lists all)`
      : list(quoted);
  return (
    migrations.length > 0 &&
    field(
      'Migrate',
      `A broker refuses a changed declaration, so drain, delete and redeclare ${names}.${guide === undefined ? '' : ` The steps: ${guide}`}`,
    )
  );
}

const CLIENT_GUIDE = 'docs/guides/write-resilient-clients.md';
/** The settings that the guide shows as code. */
const CLIENT_CHANGE =
  /^workloads\.[^=]+\.(?:via|confirms|watchdog|buffer|republish_unconfirmed|reconnect|resubscribe)=/;

export function pointToClientCode({ set = [] }: Advice): Blocks {
  return (
    set.some((change) => CLIENT_CHANGE.test(change)) &&
    field(
      'Code',
      `Watership's ${CLIENT_GUIDE} has examples for amqplib, pika, the Java client and amqp091-go.`,
    )
  );
}

/** The evidence for the advice, which a terminal shows only with `--details`. */
export function describeTrials(answer: Answer): Blocks {
  return [
    only(
      'markdown',
      answer.smaller_harms.map((effect) => field('Also', effect)),
    ),
    only(['markdown', 'page'], describeLines(answer.do_this?.lines)),
    only(['full', 'markdown'], field('Coverage', splitCoverage(answer.do_this).coverage)),
  ];
}

/** For pages. */
export function describeOtherTrials({ trials, do_this: advice }: Answer): Blocks {
  return details(
    { title: 'What else was tested', summary: 'other changes, and other failures' },
    trials && describeTable(trials),
    paragraph(splitCoverage(advice).coverage),
  );
}
