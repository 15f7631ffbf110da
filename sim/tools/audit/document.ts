/** An audit: a ranked list, the findings in full, and what was and was not examined. */
import {
  aside,
  type Blocks,
  bullets,
  caveat,
  code,
  column,
  command,
  details,
  field,
  figure,
  firstScreen,
  flatten,
  IN_FULL,
  keepFirst,
  literal,
  only,
  paragraph,
  pointToMore,
  remark,
  section,
  table,
  TERMINAL,
  tint,
} from '../../output/document/blocks.ts';
import type { Block, Document } from '../../output/document/document.ts';
import { describeCaveats } from '../../output/document/caveats.ts';
import { stateAdvice } from '../../output/document/advice.ts';
import { describeDiff } from '../../output/document/diff.ts';
import { describeLines } from '../../output/document/tried-changes.ts';
import { describeVerdict } from '../../output/document/answer.ts';
import { SEVERITY_TONES } from '../../output/document/tone.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { capitalise, formatCounted, list } from '../../text/phrases.ts';
import { formatCommandLine } from '../../engine/replay.ts';
import type { AuditData } from './audit-data.ts';
import type { AuditedCluster, Remark } from './audit-finding.ts';
import { describeSimulatedFailures } from './failure-table.ts';
import { describeAcceptance, describeHowToPass } from './how-to-pass.ts';
import {
  describeAuditSubject,
  describeClusterFacts,
  buildFindingRows,
  formatLocation,
  buildNameRows,
  formatRemarks,
  type LabelledRow,
  chooseScenarioFileName,
  type AuditSection,
  groupSections,
  formatSeverity,
  formatTitle,
} from './words.ts';
import { describeQuestions, nameTopic } from '../review/questions.ts';

export interface AuditDocumentOptions {
  readonly rerun?: string;
  /** The file of the page. */
  readonly report?: string | null;
  /** The files that `--out` wrote, by the number of their finding. */
  readonly scenarioFiles?: ReadonlyMap<number, string>;
}

type NumberedFinding = AuditSection['entries'][number];

/** Without `--details`, only this many risks are explained, each with this many places. */
const EXPLAINED_MAX = 5;
const PLACES_MAX = 4;
/** GitHub refuses a comment of more than 65,536 characters. */
const MARKDOWN_ITEMS_MAX = 15;
const ELSEWHERE = 'in the report and in the JSON output';

const ROUTINE: ReadonlyMap<string, string> = new Map([
  ['queues', 'queues (none recognised)'],
  ['clients', 'clients (none recognised)'],
  ['error_paths', "the handlers' error paths"],
  ['runtime', 'the running cluster'],
]);

const LEADS: Readonly<Record<AuditSection['key'], string>> = {
  risks: 'The most urgent comes first. A cost comes from a simulated failure, not from production.',
  notes: 'These have no impact at present.',
  known: 'These were present when the baseline was written, and do not fail the audit.',
  accepted: 'The team has decided to live with these.',
};

export function describeAudit(data: AuditData, options: AuditDocumentOptions = {}): Document {
  const { rerun, report = null, scenarioFiles = new Map<number, string>() } = options;
  const { answer, clusters, findings, runs } = data;
  const sections = groupSections(data);
  const hasUnwrittenScenarios = scenarioFiles.size === 0 && findings.some(({ proven }) => proven);
  // The essential ones are caveats already.
  const unchecked = data.skipped.filter(({ essential }) => essential !== true);
  const facts = clusters.length === 1 ? [describeClusterFacts(clusters[0]!)] : [];
  const questions = describeQuestions(data.questions, clusters.length > 1);
  const hint = hasUnwrittenScenarios ? '--out DIR writes a scenario for each proven risk.' : '';
  return {
    title: `Audit of ${describeAuditSubject(data)}`,
    subtitle: [...facts, formatCounted(runs, 'simulation')].join('; '),
    rerun,
    footer: `Watership ${data.version}. All failures were simulated; nothing was changed on a real cluster.`,
    blocks: flatten(
      firstScreen(
        describeVerdict(answer, data.undecided ? 'unsure' : undefined),
        only([...TERMINAL, 'markdown'], describeHowToPass(data)),
        only(TERMINAL, listFindings(data, sections)),
        only(['markdown', 'page'], answer.caveats.map(caveat)),
        only(
          'page',
          field('Top risk', answer.why),
          field('Do first', stateAdvice(answer.do_this)),
          aside(figure('scorecard'), describeSimulatedFailures(data)),
        ),
      ),
      data.undecided && questions,
      sections.map((each) => describeSection(data, each, scenarioFiles)),
      !data.undecided && questions,
      only(TERMINAL, describeCaveats(answer.caveats)),
      describeClusters(clusters),
      only('full', describeSimulatedFailures(data)),
      describeRemarks(data, 'Assumed', data.assumed),
      only(['brief', 'markdown'], describeRemarks(data, 'Not checked', shortenRoutine(data, unchecked))),
      only(IN_FULL, describeRemarks(data, 'Not checked', unchecked)),
      pointToMore(report, rerun, hint),
      only('full', remark('Next', hint)),
    ),
  };
}

/** One line for each finding, however long it is. */
function listFindings(data: AuditData, sections: readonly AuditSection[]): Blocks {
  const columns = [
    { ...column('number'), characters: Math.max(2, String(data.findings.length).length) },
    { ...column('text'), characters: 'critical'.length },
    column('text'),
  ];
  return sections.map(({ key, heading, entries }) => {
    const rows = entries.map(({ number, finding }) => [
      String(number),
      [tint(SEVERITY_TONES[finding.severity], finding.severity.toUpperCase())],
      [formatTitle(data, finding), tint('muted', describeStanding(finding))],
    ]);
    if (key === 'risks' || key === 'notes') return table(columns, rows);
    const listed = [paragraph([tint('muted', heading)]), table(columns, rows)];
    if (key === 'accepted') return listed;
    const count = `${heading}: ${formatCounted(entries.length, 'finding')}, listed with --details`;
    return [only('brief', paragraph([tint('muted', count)])), only('full', listed)];
  });
}

function describeStanding({ proven, depends_on: facts }: NumberedFinding['finding']): string {
  if (facts !== undefined) return ` (depends on ${list(facts.map(nameTopic))})`;
  return proven ? ' (proven)' : '';
}

function describeSection(
  data: AuditData,
  { key, heading, entries }: AuditSection,
  scenarioFiles: ReadonlyMap<number, string>,
): Blocks {
  const describeEntry = ({ number, finding }: NumberedFinding, ...body: readonly Blocks[]): Block => {
    const tag = { text: formatSeverity(finding), tone: SEVERITY_TONES[finding.severity] };
    const file = scenarioFiles.get(number);
    return section(
      { id: `finding-${number}`, number, tag, title: formatTitle(data, finding) },
      finding.depends_on !== undefined &&
        only(
          ['markdown', 'page'],
          field('Guess', `This depends on ${list(finding.depends_on.map(nameTopic))}.`),
        ),
      body,
      file !== undefined && only(TERMINAL, command('Rerun', formatCommandLine(['run', file]))),
    );
  };
  const inShort = (entry: NumberedFinding): Block =>
    describeEntry(
      entry,
      listFields(buildFindingRows(entry.finding, PLACES_MAX)),
      describeChange(entry),
      describeAcceptance(entry.finding),
    );
  const inFull = (entry: NumberedFinding): Block =>
    describeEntry(
      entry,
      listFields(buildFindingRows(entry.finding)),
      describeChange(entry),
      only(TERMINAL, describeAcceptance(entry.finding)),
      describeEvidence(entry),
    );
  const forReview = (entry: NumberedFinding): Block =>
    key === 'known' || key === 'accepted'
      ? describeEntry(entry, field('Reason', entry.finding.accepted_because ?? ''))
      : describeEntry(entry, listFields(buildFindingRows(entry.finding)), describeAcceptance(entry.finding));
  return [
    key === 'risks' && only('brief', entries.slice(0, EXPLAINED_MAX).map(inShort)),
    only('markdown', section(heading, keepFirst(entries.map(forReview), MARKDOWN_ITEMS_MAX, ELSEWHERE))),
    only(
      IN_FULL,
      section(
        { id: key, title: heading },
        only('page', paragraph([tint('muted', LEADS[key])])),
        entries.map(inFull),
      ),
    ),
  ];
}

function listFields(rows: readonly LabelledRow[]): Blocks {
  return rows.map(([label, text]) => field(label, text));
}

function describeChange({ finding: { fix } }: NumberedFinding): Blocks {
  const diffs = (fix?.diffs ?? []).map((diff) => [
    paragraph([literal(`${diff.file}:${diff.lines[0]?.line ?? 1}`)]),
    describeDiff(diff),
  ]);
  if (diffs.length > 0) return field('Change', '', diffs);
  // Lines that cannot be pasted are left out, because the summary of the fix has said them.
  const lines = describeLines(
    fix?.lines.filter((line) => line.in_words !== true),
    PLACES_MAX,
  );
  return [only(TERMINAL, field('Change', '', lines)), only('page', lines)];
}

function describeEvidence({ number, finding }: NumberedFinding): Blocks {
  const { proof, evidence, kind } = finding;
  const fields = [
    listFields(buildNameRows(finding)),
    evidence.map((text) => field('Seen', text)),
    field('Kind', kind),
  ];
  const file = chooseScenarioFileName(number, finding);
  const reproduction = proof && [
    paragraph(['Save this as ', literal(file), ', and run ', literal(`npx watership run ${file}`), ':']),
    code(proof.scenario),
  ];
  const title = proof === null ? 'Details' : 'Details, and the scenario that reproduces it';
  return [only('full', fields), only('page', details({ title }, fields, reproduction))];
}

function describeClusters(clusters: readonly AuditedCluster[]): Blocks {
  const needsMark = clusters.some(
    ({ source, location, production }) => source === 'files' && location !== null && production === null,
  );
  const items = clusters.map((cluster) => {
    const { name, location } = cluster;
    return `${name}: ${describeClusterFacts(cluster)}${location === null ? '' : ` (${formatLocation(location)})`}`;
  });
  const hint = 'Mark production with --production NAME, so that only its findings fail the audit.';
  return section('Examined', listItems(items), needsMark && only(TERMINAL, paragraph([tint('muted', hint)])));
}

/** What nearly every audit of files leaves out takes one sentence. */
function shortenRoutine({ clusters }: AuditData, remarks: readonly Remark[]): readonly Remark[] {
  const ofFiles = clusters.filter(({ source }) => source === 'files').map(({ name }) => name);
  const isRoutine = ({ cluster, kind }: Remark): boolean =>
    ofFiles.includes(cluster ?? '') && ROUTINE.has(kind);
  const summaries = [...groupBy(remarks.filter(isRoutine), ({ cluster }) => cluster).values()].map((own) => {
    const topics = [...ROUTINE].filter(([kind]) => own.some((each) => each.kind === kind));
    return { ...own[0]!, message: `${capitalise(list(topics.map(([, topic]) => topic)))}.` };
  });
  return [...remarks.filter((each) => !isRoutine(each)), ...summaries];
}

function describeRemarks(data: AuditData, heading: string, remarks: readonly Remark[]): Blocks {
  return section(heading, listItems(formatRemarks(data, remarks)));
}

function listItems(items: readonly string[]): Blocks {
  const hidden = items.length - MARKDOWN_ITEMS_MAX;
  const rest = hidden > 0 ? [`and ${hidden} more ${ELSEWHERE}`] : [];
  return [
    only('markdown', bullets([...items.slice(0, MARKDOWN_ITEMS_MAX), ...rest])),
    only([...TERMINAL, 'page'], bullets(items)),
  ];
}
