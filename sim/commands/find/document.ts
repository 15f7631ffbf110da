/** A search: the answer, each finding, and the effects of the best change. */
import {
  formatCounted,
  list,
  formatNumber,
  quote,
  formatSeconds,
  formatShortList,
} from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import { describeChoice, describeTable } from '../../output/document/tried-changes.ts';
import { describeAnswer } from '../../output/document/answer.ts';
import {
  aside,
  type Blocks,
  code,
  command,
  details,
  figure,
  firstScreen,
  flatten,
  group,
  IN_FULL,
  numberTable,
  only,
  paragraph,
  pointToFile,
  pointToMore,
  remark,
  titledCommand,
  section,
  strong,
  TERMINAL,
  tint,
} from '../../output/document/blocks.ts';
import type { Block, Document } from '../../output/document/document.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { formatCommandLine } from '../../engine/replay.ts';
import type { BestRemedy } from './cluster-remedies.ts';
import type { InternalFindResult } from './find.ts';
import type { ReproducedFinding } from './search.ts';
import type { SearchCoverage } from './try-all.ts';
import type { SearchFinding } from './search-findings.ts';
import {
  describeCoverage,
  describeTimedFaults,
  describeRemedy,
  significantSeconds,
  formatFinding,
} from './wording.ts';
import { QUEUES_NAMED_MAX } from '../../analysis/result/substantial.ts';
import { getFindingKind } from '../../output/words/finding-kinds.ts';
import { rateProblem } from './counted-problem.ts';

const SENTENCE_CHARACTERS_MAX = 400;
const COMMAND_CHARACTERS_MAX = 2_000;
/** The short answer names at most this many files and findings. */
const FILES_MAX = 2;
const FINDINGS_MAX = 3;

export interface FindDocumentOptions {
  /** The scenario file that was written for each finding; null where there is none. */
  readonly files?: readonly (string | null)[];
  /** The file of the page. */
  readonly report?: string | null;
}

export function describeSearch(
  result: InternalFindResult,
  { files = [], report = null }: FindDocumentOptions = {},
): Document {
  const { answer, complete, internal } = result;
  const { plan, found, commandWithBest } = internal;
  const { findings, covered, harmless, best } = found;
  const rerun = formatCommandLine(plan.commandWords ?? ['find']);
  const pastable = plan.commandWords && rerun.length <= COMMAND_CHARACTERS_MAX ? rerun : undefined;
  const tested = covered.filter(({ tried }) => tried > 0);
  const experiments = tested.reduce((sum, { tried }) => sum + tried, 0);
  const written = files.filter((file) => file !== null);
  const noneFound = complete ? tint('good', 'NOTHING FOUND') : tint('unsure', 'INCOMPLETE');
  return {
    title: plan.name,
    subtitle: `simulated: ${formatCounted(experiments, 'experiment')}`,
    rerun,
    footer: `Watership ${readPackageVersion()}. Nothing on this page was measured on a real cluster.`,
    blocks: flatten(
      firstScreen(
        describeAnswer(answer, {
          more: [
            only(TERMINAL, answer.table && group({ ...describeTable(answer.table), limit: FINDINGS_MAX })),
            only([...TERMINAL, 'markdown'], remark('Tested', `${listCoverage(tested)}.`)),
            only(TERMINAL, remark('Files', formatShortList(written, FILES_MAX))),
          ],
        }),
        aside(figure('picture')),
        figure('timelines'),
        describeChoice(answer),
        only('full', pastable !== undefined && titledCommand('Rerun', pastable)),
        pointToMore(report, pastable),
      ),
      only('full', findings.length === 0 && group(paragraph([noneFound, '  ', strong(plan.name)]))),
      only(
        IN_FULL,
        section(
          {
            id: 'findings',
            title: `Found ${formatCounted(findings.length, 'weakness', 'weaknesses')} in ${plan.name}`,
          },
          findings.map((each, nth) =>
            describeFinding(
              each,
              nth,
              describeEvidence(each, describeRemedy(found, each.placed, nth), files[nth]),
            ),
          ),
        ),
      ),
      best && describeBest(best, findings.length, commandWithBest),
      details(
        { title: 'What was tested', summary: listCoverage(tested) },
        paragraph(`Tested: ${listCoverage(covered)}.`),
        harmless > 0 &&
          paragraph(
            `Skipped ${formatCounted(harmless, 'pair')} of faults that cannot affect a majority of any queue's replicas.`,
          ),
      ),
    ),
  };
}

/** An interrupted search has no fixes, and its files are not minimised. */
export function describeInterruptedSearch(
  findings: readonly SearchFinding[],
  files: readonly string[],
): Blocks {
  return section(
    'Found before the search was interrupted:',
    findings.map((each, nth) => describeFinding(each, nth, pointToFile('File', files[nth] ?? null))),
  );
}

function describeFinding({ problem, placed }: SearchFinding, nth: number, more: Blocks = null): Block {
  const tone = rateProblem(problem) === 'critical' ? 'bad' : 'unsure';
  const tag = { text: getFindingKind(problem).label, tone } as const;
  return section(
    { id: `finding-${nth + 1}`, number: nth + 1, tag, title: describeTimedFaults(placed) },
    paragraph(toExcerpt(problem.sentence, SENTENCE_CHARACTERS_MAX)),
    more,
  );
}

function describeEvidence(finding: ReproducedFinding, remedy: string, written: string | null = null): Blocks {
  const { shown, file, map, problem } = finding;
  const reproduced =
    file === null ? '' : ` The minimal scenario reproduces it with ${file.shown} of ${file.of} seeds.`;
  const events = (file?.story ?? []).map(({ timeUs, sentence }) => ({
    time: `${(timeUs / 1_000_000).toFixed(1)} s`,
    text: sentence,
  }));
  return [
    paragraph(`Seen in ${formatCounted(shown, 'experiment')}.${reproduced}`),
    problem.queues.length > QUEUES_NAMED_MAX && paragraph(`Queues: ${problem.queues.map(quote).join(', ')}`),
    paragraph([{ text: toExcerpt(remedy, SENTENCE_CHARACTERS_MAX), style: 'lead' }]),
    pointToFile('File', written),
    only(
      'page',
      map &&
        details(
          { title: "Affected messages by the fault's start time (across) and duration (down)" },
          numberTable(
            ['duration', ...map.starts.map((start) => `${start} s`)],
            map.messages.map((row, nth) => [
              `${map.lengths[nth]} s`,
              ...row.map((count) => (count === null ? '·' : [strong(formatNumber(count))])),
            ]),
          ),
        ),
      details({ title: 'The minimal scenario' }, { kind: 'timeline', events }, file && code(file.text)),
    ),
  ];
}

function describeBest(best: BestRemedy, findings: number, rerun: string | null): Blocks {
  const { prevents, change, tried, left, outage, duplicated } = best;
  const share = prevents.length === findings ? 'all' : `${prevents.length} of ${findings}`;
  const waits =
    Math.abs(outage.after - outage.before) < significantSeconds
      ? 'The longest outage is unchanged'
      : `The longest outage is ${formatSeconds(outage.after)} (was ${formatSeconds(outage.before)})`;
  const duplicates =
    duplicated.after === duplicated.before
      ? 'the number of duplicates stays the same'
      : `duplicates go from ${formatNumber(duplicated.before)} to ${formatNumber(duplicated.after)}`;
  const outcome =
    left.length === 0
      ? `With this change, none of the ${formatCounted(tried, 'single fault')} exposes a weakness.`
      : `Retested against ${formatCounted(tried, 'single fault')}. Still failing: ${left.map((each) => `${formatFinding(each)}.`).join(' ')}`;
  return details(
    { title: `Prevents ${share}: ${change}` },
    paragraph(`${waits}, and ${duplicates}.`),
    paragraph(toExcerpt(outcome, 2 * SENTENCE_CHARACTERS_MAX)),
    command('Rerun', toExcerpt(rerun ?? '', COMMAND_CHARACTERS_MAX)),
  );
}

function listCoverage(covered: readonly SearchCoverage[]): string {
  return list(covered.filter(({ of }) => of > 0).map(describeCoverage)) || 'no faults';
}
