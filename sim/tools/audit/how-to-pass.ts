/** Tells the reader of a failed audit what to fix, answer or supply, and how to accept a risk. */
import { type Blocks, code, field } from '../../output/document/blocks.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import type { AuditData } from './audit-data.ts';
import type { JudgedFinding } from './gate/gate.ts';

/** An entry for a finding with more names than this accepts its whole kind. */
const ACCEPTED_NAMES_MAX = 8;

export function describeHowToPass({ passed, clusters, findings, questions, ...data }: AuditData): Blocks {
  if (passed || clusters.length === 0) return [];
  const failing = findings.filter(({ fails }) => fails);
  const steps = [
    failing.length > 0 &&
      `Fix ${failing.length === 1 ? 'the' : 'each'} risk, or list its "Accept" entry under "accepted:" in a file for --accept.`,
    failing.some((finding) => finding.newer_than_baseline) &&
      'The baseline predates some of these checks: review their findings, and add them with --update.',
    questions.length > 0 && `Answer the ${questions.length === 1 ? 'question' : 'questions'} below.`,
    data.incomplete &&
      (data.cut_short
        ? 'Let the audit finish, with a larger --budget or none.'
        : 'Supply what was not read or checked (see below), or audit only the sources that can be read.'),
  ];
  return field('To pass', steps.filter((step) => step !== false).join(' '));
}

/** The entry for the file of accepted risks. That file refuses the empty reason until the team has written one. */
export function describeAcceptance({ fails, kind, key, queues, clients, nodes }: JudgedFinding): Blocks {
  if (!fails) return [];
  const [list, names] = nodes.length === 0 && clients.length > 0 ? ['clients', clients] : ['queues', queues];
  const entry = {
    kind,
    ...(key !== null && { key }),
    ...(names.length > 0 && names.length <= ACCEPTED_NAMES_MAX && { [list]: [...names] }),
    reason: '',
  };
  return field('Accept', '', code(`- ${formatFlowValue(entry)}`));
}
