/** The first lines of the answer, and the limits of the logs that qualify them. */
import { noteLacking } from '../../../catalog/versions/old-releases/needs.ts';
import type { IncidentHeadline } from './report-data.ts';
import { formatCounted, formatSeconds } from '../../../text/phrases.ts';
import { suggestFollowUp, advise } from './advice.ts';
import { isOver } from '../faults/open-matters.ts';
import type { Reconstruction } from '../reconstruction.ts';
import type { LogExamination } from '../examination.ts';
import { formatCause } from '../diagnoses/diagnosis.ts';

export function buildIncidentHeadline(
  { observed, facts, summary, why, open }: Reconstruction,
  release: string | undefined,
): IncidentHeadline {
  const { label, sentence, status } = observed;
  return {
    kind: summary.kind,
    label,
    gravity: 'bad',
    sentence,
    ...(status !== '' && { status }),
    why,
    doThis: isOver(open) ? suggestFollowUp(facts) : advise(open, release),
  };
}

export function chooseHeadline(examination: LogExamination): IncidentHeadline {
  const { leading, reconstruction } = examination;
  if (leading === null)
    return reconstruction.incident === null
      ? buildQuietHeadline(examination)
      : buildIncidentHeadline(reconstruction, examination.release);
  return {
    kind: reconstruction.incident === null ? 'diagnosed' : reconstruction.summary.kind,
    label: leading.label,
    gravity: examination.diagnoses.some(({ severity }) => severity === 'critical') ? 'bad' : 'unsure',
    sentence: leading.summary,
    why: formatCause(leading),
    doThis: leading.fix,
  };
}

function buildQuietHeadline({ unrecognized, coverage, release }: LogExamination): IncidentHeadline {
  const countEntries = (level: string): number =>
    unrecognized.reduce((sum, group) => sum + (group.level === level ? group.count : 0), 0);
  const logs = coverage.nodes === 1 && !coverage.mayHaveMoreNodes ? 'this log' : 'these logs';
  const where = coverage.isWhole ? `in ${logs}` : 'at this time';
  const unexplained = { kind: 'unexplained', label: 'Unexplained', gravity: 'unsure', why: '' } as const;
  const errors = countEntries('error');
  const warnings = countEntries('warning');
  const unknown = [
    ...(errors > 0 ? [formatCounted(errors, 'error')] : []),
    ...(warnings > 0 ? [formatCounted(warnings, 'warning')] : []),
  ];
  if (unknown.length > 0)
    return {
      ...unexplained,
      sentence: `${unknown.join(' and ')} ${where} ${errors + warnings === 1 ? 'matches' : 'match'} no known problem.`,
      doThis: `Read the log at the lines below, beginning with the earliest, and check the node with "rabbitmq-diagnostics status"${noteLacking(release, 'rabbitmq-diagnostics')}.`,
    };
  if (coverage.understood === 0)
    return {
      ...unexplained,
      sentence: `No line of ${logs} was recognised as harmless or as a problem, so nothing can be concluded.`,
      doThis: 'Pass the complete log of each node, at level info.',
    };
  if (coverage.firstUnknown !== null)
    return {
      ...unexplained,
      sentence: `No known problem stands out ${where}, but ${coverage.unknown} of ${coverage.understood + coverage.unknown} entries ${coverage.unknown === 1 ? 'is' : 'are'} not known to be harmless.`,
      doThis: `Read the log at ${coverage.firstUnknown}, which is the first such entry.`,
    };
  return {
    kind: 'nothing',
    label: 'No findings',
    gravity: 'good',
    sentence: `No failure and no known problem stands out ${where}.`,
    why: '',
    doThis: '',
  };
}

const briefMs = 60_000;

/** A reconstructed incident has remarks of its own on missing logs. */
export function listCoverageCaveats(examination: LogExamination): readonly string[] {
  return examination.reconstruction.incident === null ? describeExtent(examination) : [];
}

function describeExtent({ coverage, leading }: LogExamination): readonly string[] {
  const { nodes, mayHaveMoreNodes, durationMs } = coverage;
  if (durationMs === null)
    return [
      'No date was recognised in these lines, so they cannot show when this happened or how long it lasted.',
    ];
  const isBrief = durationMs < briefMs;
  if (leading !== null && (!isBrief || leading.isBootFailure)) return [];
  const length = durationMs < 1_000 ? 'less than a second' : formatSeconds(Math.round(durationMs / 1_000));
  const unknown = [
    ...(nodes === 1 ? ['what other nodes saw'] : []),
    ...(isBrief ? ['what happened before or after'] : []),
    ...(leading === null ? ['whether messages were lost or delayed'] : []),
  ];
  const last = unknown.pop()!;
  const covered =
    nodes === 1 && !mayHaveMoreNodes
      ? `This log covers ${length} on one node. It`
      : `These logs cover ${length} on ${mayHaveMoreNodes ? 'at least ' : ''}${nodes === 1 ? 'one node' : `${nodes} nodes`}. They`;
  return [`${covered} cannot show ${unknown.length === 0 ? last : `${unknown.join(', ')}, or ${last}`}.`];
}
