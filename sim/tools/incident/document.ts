/** An incident: what the logs show by themselves, and what a replay adds as a possibility, never as a finding. */
import type {
  DiagnosisReport,
  IncidentHeadline,
  IncidentReport,
  LogReport,
  ReplayReport,
} from './answer/report-data.ts';
import { describeImpacts } from './answer/incident-answer.ts';
import {
  abridge,
  aside,
  type Blocks,
  bullets,
  item,
  remark,
  titledCommand,
  topic,
  code,
  column,
  details,
  field,
  figure,
  firstScreen,
  flatten,
  group,
  IN_FULL,
  literal,
  only,
  paragraph,
  section,
  strong,
  table,
  TERMINAL,
  TERMINAL_AND_PAGE,
  tint,
} from '../../output/document/blocks.ts';
import type { Block, Document, TimelineBlockEvent } from '../../output/document/document.ts';
import { describeCaveats } from '../../output/document/caveats.ts';
import { describeRecovery, describeRunbook } from '../../output/document/recovery.ts';
import { formatCommandLine } from '../../engine/replay.ts';
import { formatCounted } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import type { ExplainedIncident } from './replay/explanations.ts';
import type { InternalIncidentResult } from './incident.ts';

/** How much of each list a terminal shows without `--details`. */
const BRIEF = { explained: 2, listed: 5, evidence: 3, unrecognized: 5, events: 40, others: 10 };
/** Of a longer timeline, a page shows only the beginning and the last event without a click. */
const PAGE_EVENTS_MAX = 15;
const DIFFERENCES_MAX = 4;
const SENTENCE_CHARACTERS_MAX = 400;
const TONES = { critical: 'bad', warning: 'unsure', info: 'fault' } as const;

export function describeIncident(report: IncidentReport, rerun?: string): Document {
  const { day, version, faults, replay, scenario } = report;
  const assumed = faults.map(({ text, because, or }) => [
    strong(text),
    `: ${because}.${or === '' ? '' : ` Uncertain: ${or}.`}`,
  ]);
  return {
    title: `Incident ${day}`.trim(),
    subtitle: 'from the logs',
    rerun,
    footer: `Watership ${version}. This page quotes no message bodies and no crash reports.`,
    blocks: flatten(
      describeLogs(report, replay),
      only(
        'page',
        details(
          { title: 'Faults assumed for the replay', summary: formatCounted(faults.length, 'fault') },
          bullets(assumed),
        ),
        replay && compareEvents(replay),
        details(
          { title: 'Scenario', summary: 'replays one possibility with watership run' },
          code(scenario ?? ''),
        ),
      ),
    ),
  };
}

/** A diagnosis needs no simulation, so a terminal gets these blocks at once. Only pages have `replay` among them. */
export function describeLogs(report: LogReport, replay: ReplayReport | null = null): Blocks {
  const { leading, alsoHappened, remarks } = report;
  return [
    describeHeadline(report, replay),
    only(
      TERMINAL_AND_PAGE,
      leading && only(TERMINAL, describeDiagnoses(report)),
      alsoHappened && describePart('What happened to the nodes', describeEvent(alsoHappened)),
      only('page', section('Recovery', describeWayOut(replay))),
      describeTimeline(report),
      leading === null && only(TERMINAL, describeDiagnoses(report)),
      only('page', replay && describeReplayedImpact(replay, leading !== null), describeDiagnoses(report)),
      describeUnrecognized(report),
      describeOtherIncidents(report),
      topic(
        'Notes',
        remarks.map((text) => item(text)),
      ),
    ),
  ];
}

/** The terminal needs no title for these. */
function describePart(title: string, blocks: Blocks): Blocks {
  return [only(TERMINAL, group(blocks)), only('page', section(title, blocks))];
}

function describeHeadline(report: LogReport, replay: ReplayReport | null): Block {
  const { headline, leading, caveats } = report;
  const impacts = abridge(
    describeImpacts(report).map((sentence) => item(sentence)),
    BRIEF.listed,
  );
  const related = topic('Related', impacts);
  if (leading === null)
    return firstScreen(
      describeEvent(headline),
      aside(figure('worst moment'), only('page', remark('Replay', replay?.impact ?? '')), related),
      describeCaveats(caveats),
      figure('axis'),
    );
  return firstScreen(
    { kind: 'verdict', label: leading.label, tone: headline.gravity, text: leading.summary },
    only([...TERMINAL, 'markdown'], related),
    listExplanations(leading).map(([title, text]) => remark(title, text)),
    aside(
      only('page', related),
      remark('Prevent', leading.prevention),
      topic(
        'Log',
        abridge(
          leading.evidence.map((text) => item(text)),
          BRIEF.evidence,
        ),
      ),
    ),
    describeCaveats(caveats),
    figure('axis'),
  );
}

function describeEvent(headline: IncidentHeadline): Blocks {
  const { label, gravity: rating, sentence, status = '', why, doThis } = headline;
  return [
    { kind: 'verdict', label, tone: rating, text: toExcerpt(sentence, SENTENCE_CHARACTERS_MAX) },
    remark('Status', status),
    remark('Why', why),
    remark('Do this', [{ text: doThis, style: 'lead' }]),
  ];
}

type TitledSentence = readonly [title: string, text: string];

function listExplanations({ status, origin, cause, fix }: DiagnosisReport): readonly TitledSentence[] {
  return [
    ['Status', status],
    ['Why', `${origin} ${cause}`.trim()],
    ['Do this', fix],
  ];
}

/** A further diagnosis is an entry, like a finding of `audit`. */
function describeDiagnosis(diagnosis: DiagnosisReport): Block {
  const { label, severity, summary, prevention, evidence } = diagnosis;
  return section(
    { tag: { text: label, tone: TONES[severity] }, title: summary },
    listExplanations(diagnosis).map(([title, text]) => field(title, text)),
    field('Prevent', prevention),
    abridge(
      evidence.map((each) => field('Log', each)),
      BRIEF.evidence,
    ),
  );
}

/** Without `--details`, the first few are explained, and the rest are listed. */
function describeDiagnoses({ diagnoses, leading }: LogReport): Blocks {
  const rest = diagnoses.filter((each) => each !== leading);
  const explained = rest.filter(({ role }) => role === 'problem').slice(0, BRIEF.explained);
  const listed = rest.filter((each) => ['problem', 'minor'].includes(each.role) && !explained.includes(each));
  const hidden = listed.length > BRIEF.listed ? `, and ${listed.length - BRIEF.listed} more` : '';
  const major = rest.filter(({ role }) => role === 'problem' || role === 'impact');
  const lesser = rest.filter((each) => !major.includes(each));
  return [
    only(
      'brief',
      explained.map(describeDiagnosis),
      topic(
        'Also',
        listed
          .slice(0, BRIEF.listed)
          .map(({ role, summary }) => item(role === 'minor' ? `Minor: ${summary}` : summary)),
        listed.length > 0 && item(`--details explains ${listed.length === 1 ? 'this' : 'these'}${hidden}.`),
      ),
    ),
    only('full', rest.map(describeDiagnosis)),
    only(
      'page',
      section(leading === null ? 'Diagnoses' : 'Further diagnoses', major.map(describeDiagnosis)),
      details(
        { title: 'Other log messages', summary: formatCounted(lesser.length, 'kind') },
        lesser.map(describeDiagnosis),
      ),
    ),
  ];
}

function describeTimeline({ timeline }: LogReport): Blocks {
  const events = timeline.map(({ day, time, margin, source, isFault, text }): TimelineBlockEvent => {
    const tone = source === '' ? 'muted' : undefined;
    const span = {
      text: toExcerpt(text, SENTENCE_CHARACTERS_MAX),
      tone,
      style: isFault ? 'lead' : undefined,
    } as const;
    return { day, time, source, text: [span], remark: margin === '' ? '' : `at some time ${margin}` };
  });
  const isLong = events.length > PAGE_EVENTS_MAX;
  const first = events.slice(0, PAGE_EVENTS_MAX - 2);
  const gap = { time: '', text: [tint('muted', `and ${events.length - first.length - 1} more`)] };
  return [
    only(TERMINAL, group({ kind: 'timeline', events, limit: BRIEF.events })),
    only(
      'page',
      section(
        'Timeline',
        { kind: 'timeline', events: isLong ? [...first, gap, events.at(-1)!] : events },
        isLong &&
          details(
            { title: 'Full timeline', summary: formatCounted(events.length, 'event') },
            { kind: 'timeline', events },
          ),
      ),
    ),
  ];
}

function describeUnrecognized({ unrecognized }: LogReport): Blocks {
  const fields = unrecognized.map(({ level, shape, evidence }) =>
    field(level, [literal(shape)], paragraph([tint('muted', evidence)])),
  );
  return section('Errors and warnings that match no known problem', abridge(fields, BRIEF.unrecognized));
}

function describeOtherIncidents({ others }: LogReport): Blocks {
  const events = others.map(({ time, sentence }) => ({
    time,
    text: toExcerpt(sentence, SENTENCE_CHARACTERS_MAX),
  }));
  const latest = others.at(-1);
  return (
    latest &&
    section(
      'Other incidents in these logs',
      only('brief', { kind: 'timeline', events: events.slice(-BRIEF.others) }),
      only(IN_FULL, { kind: 'timeline', events }),
      paragraph(`Select the last incident before a time with --to "${latest.to}"`),
    )
  );
}

function describeReplayedImpact(
  { impact, why, remedy, likeness, readings }: ReplayReport,
  hasProblem: boolean,
): Blocks {
  return section(
    'Replay of one possibility',
    hasProblem && field('Messages', impact),
    field('Why', why),
    field('Tested', remedy),
    field('Match', likeness),
    details({ title: 'Other explanations' }, readings.map(paragraph)),
  );
}

function describeWayOut(replay: ReplayReport | null): Blocks {
  return (
    replay?.recovery && [
      remark(
        'Check',
        'The replay ends partitioned. Take these steps only if "rabbitmqctl cluster_status" shows the same sides.',
      ),
      describeRecovery(replay.recovery),
      describeRunbook(replay.recovery),
    ]
  );
}

function compareEvents({ events }: ReplayReport): Blocks {
  const format = (seconds: number | null) =>
    seconds === null ? [tint('unsure', '–')] : `${seconds.toFixed(1)} s`;
  return details(
    { title: 'Event by event', summary: 'your logs beside the simulated run' },
    table(
      [column('prose', 'event'), column('number', 'your logs'), column('number', 'simulated')],
      events.map(({ text, loggedS, simulatedS }) => [text, format(loggedS), format(simulatedS)]),
    ),
  );
}

/** What a terminal gets once the simulations have ended. `file` was to get the scenario; null if none was named. */
export function describeSimulation(
  { explained, report }: InternalIncidentResult['internal'],
  file: string | null,
): Blocks {
  const seed = explained === null ? '' : ` --seed ${explained.replay.best.seed}`;
  const replay = explained && report.replay && describeReplay(explained, report.replay, file !== null);
  if (report.scenario === null)
    return (
      file !== null &&
      remark('Replay', `${file} was not written, because no fault could be reconstructed from the logs.`)
    );
  return [
    replay,
    group(describeWayOut(report.replay)),
    file !== null && titledCommand('Next', `${formatCommandLine(['run', file])}${seed} --open`),
  ];
}

/**
 * Without traffic, a replay says something only if it reproduces a course of events. A saved one is always described,
 * because its reader has to know how well it matches.
 */
function describeReplay(
  { replay, only: reading }: ExplainedIncident,
  report: ReplayReport,
  isSaved: boolean,
): Block {
  const { onlyInLogs, onlyInRun, same } = replay.best.likeness;
  const state = (...texts: readonly string[]): Blocks =>
    texts.map((text) => item(toExcerpt(text, SENTENCE_CHARACTERS_MAX)));
  const differences = state(
    listDifferences('Only in the logs', onlyInLogs),
    listDifferences('Only simulated', onlyInRun),
  );
  const condition = reading ? `The simulation matches the logs only if ${reading.text}` : '';
  const rows = [
    topic('Replay', state(report.likeness), differences, state(...report.readings)),
    only(report.hasTraffic ? TERMINAL : 'full', topic('If so', state(report.impact, report.why))),
    topic('Tested', state(report.remedy)),
    { ...describeCaveats([...report.caveats, condition]), title: 'Caveats of the replay' },
  ];
  const isTelling =
    report.hasTraffic || report.recovery !== undefined || (replay.losses !== null && same.length > 1);
  return only(isTelling || isSaved ? TERMINAL : 'full', rows);
}

function listDifferences(where: string, events: readonly string[]): string {
  if (events.length === 0) return '';
  const more = events.length > DIFFERENCES_MAX ? `, and ${events.length - DIFFERENCES_MAX} more` : '';
  return `${where}: ${events.slice(0, DIFFERENCES_MAX).join('; ')}${more}.`;
}
