/** The verdict of an audit. It is green only if the audit saw enough of the cluster to vouch for it. */
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import { createAnswer } from '../../output/words/create-answer.ts';
import { formatCounted, formatNumber, list } from '../../text/phrases.ts';
import type { AuditedCluster, AuditExamination, TriedFailure } from './audit-finding.ts';
import { describeOutcome } from './failure-table.ts';
import type { JudgedFinding } from './gate/gate.ts';
import {
  describeCost,
  describeGain,
  formatRemarks,
  type AuditSection,
  chooseSectionKey,
  formatTitle,
} from './words.ts';
import { DECISIVE_PARTS } from '../readers/project/unread-parts.ts';
import { type FactQuestion, nameTopic } from '../review/questions.ts';
import { nameVerdict } from '../review/verdict-kind.ts';

interface AuditVerdict {
  readonly kind:
    | 'at_risk'
    | 'needs_attention'
    | 'undecided'
    | 'no_risk_found'
    | 'no_new_risk'
    | 'incomplete'
    | 'not_checked';
  readonly gravity: ToolAnswer['gravity'];
  readonly headline: string;
}

/** Until the questions are answered, the simulations that they would allow do not count as missing. */
export function isIncomplete(examination: AuditExamination, questions: readonly FactQuestion[]): boolean {
  return (
    hasEssentialGap(examination) ||
    listUnreadPlaces(examination).length > 0 ||
    (questions.length === 0 && describeSimulationGap(examination) !== null)
  );
}

/** Why the simulated failures do not vouch for the cluster, as a clause; null if they do. */
function describeSimulationGap({ runs, assumed, skipped }: AuditExamination): string | null {
  if (runs === 0) return 'no failure could be simulated';
  if (assumed.some(({ kind }) => kind === 'queues')) return 'failures were simulated with an assumed queue';
  return skipped.some(({ kind }) => kind === 'failed_run')
    ? 'some of the failure tests proved nothing'
    : null;
}

export function hasEssentialGap({ cut_short: cutShort, skipped }: AuditExamination): boolean {
  return cutShort || skipped.some(({ essential }) => essential === true);
}

/** The remarks about a deployment that was not read, or of which a decisive setting is unknown. */
const UNREAD_KINDS: ReadonlySet<string> = new Set([
  'template_file',
  'invalid_file',
  'unjudged_broker',
  ...DECISIVE_PARTS.map((kind) => `unread_${kind}`),
]);

function listUnreadPlaces({ skipped }: AuditExamination): readonly string[] {
  return [
    ...new Set(
      skipped.flatMap(({ kind, location }) => (UNREAD_KINDS.has(kind) ? (location?.file ?? []) : [])),
    ),
  ];
}

function describeUnread(examination: AuditExamination): string {
  const [first, ...others] = listUnreadPlaces(examination);
  if (first === undefined || examination.clusters.length === 0) return '';
  const files = others.length === 0 ? first : `${first} and ${formatCounted(others.length, 'other file')}`;
  return `The audit is incomplete: ${files} could not be read in full.`;
}

function isCertainRisk(finding: JudgedFinding): boolean {
  return chooseSectionKey(finding) === 'risks' && finding.depends_on === undefined;
}

/** No answer can clear a setup that has a proven or critical risk of its own. */
export function isUndecided(
  { clusters }: AuditExamination,
  findings: readonly JudgedFinding[],
  questions: readonly FactQuestion[],
): boolean {
  const decides = ({ proven, severity, assumes, clusters: affected }: JudgedFinding): boolean =>
    (proven || (severity === 'critical' && assumes === undefined)) &&
    clusters.some(({ name, production }) => production !== false && affected.includes(name));
  return questions.length > 0 && !findings.filter(isCertainRisk).some(decides);
}

export function buildAuditAnswer(
  examination: AuditExamination,
  findings: readonly JudgedFinding[],
  questions: readonly FactQuestion[] = [],
): ToolAnswer {
  const inSection = (key: AuditSection['key']) =>
    findings.filter((finding) => chooseSectionKey(finding) === key);
  const risks = inSection('risks');
  const certain = questions.length === 0 ? risks : risks.filter(isCertainRisk);
  const hasKnown = inSection('known').length > 0;
  const shown = isUndecided(examination, findings, questions)
    ? describeUndecided(certain, questions)
    : decideVerdict(examination, certain, hasKnown);
  const sentences = [
    describeUnread(examination),
    shown.headline + describeDependent(risks.length - certain.length),
    ...(examination.assumed.some(({ kind }) => kind === 'env_example')
      ? ['The values in .env.example are assumed: copy it to .env to confirm them.']
      : []),
    setAsideSentence(inSection('known').length, inSection('accepted').length),
  ];
  const text = sentences.join(' ').trim();
  const [worst] = certain;
  const essential = examination.skipped.filter((remark) => remark.essential === true);
  return createAnswer({
    ...nameVerdict(shown.kind),
    gravity: shown.gravity,
    sentence: text,
    caveats: [
      ...(examination.cut_short ? ['The audit was cut short, so further risks may exist.'] : []),
      ...formatRemarks(examination, essential),
    ],
    ...(worst !== undefined && describeWorst(examination, worst)),
  });
}

function describeUndecided(
  certain: readonly JudgedFinding[],
  questions: readonly FactQuestion[],
): AuditVerdict {
  const found =
    certain.length === 0
      ? ''
      : ` Whatever the answers, ${were(certain, 'risk')} found${countCritical(certain)}.`;
  return {
    kind: 'undecided',
    gravity: 'unsure',
    headline: `The verdict depends on ${list(questions.map(({ fact }) => nameTopic(fact)))}.${found}`,
  };
}

function describeDependent(count: number): string {
  return count === 0
    ? ''
    : ` ${formatCounted(count, 'possible risk rests', 'possible risks rest')} on a guess.`;
}

function decideVerdict(
  examination: AuditExamination,
  risks: readonly JudgedFinding[],
  hasKnown: boolean,
): AuditVerdict {
  const risk = hasKnown ? 'new risk' : 'risk';
  if (risks.length > 0) {
    const proven = risks.filter((each) => each.proven).length;
    const isBad = proven > 0 || risks.some(({ severity }) => severity === 'critical');
    const proofs =
      proven === 0
        ? ''
        : ` Simulations proved ${risks.length === 1 ? 'it' : `${formatNumber(proven)} of them`}.`;
    return {
      kind: proven > 0 ? 'at_risk' : 'needs_attention',
      gravity: isBad ? 'bad' : 'unsure',
      headline: `${were(risks, risk)} found${countCritical(risks)}.${proofs}`,
    };
  }
  if (examination.clusters.length === 0)
    return { kind: 'not_checked', gravity: 'unsure', headline: 'No cluster could be read.' };
  if (hasEssentialGap(examination) || listUnreadPlaces(examination).length > 0)
    return {
      kind: 'incomplete',
      gravity: 'unsure',
      headline: `No ${risk} was found in the part that was checked.`,
    };

  const harmful = examination.clusters.flatMap(({ tried }) => tried).find((each) => each.harmful);
  const hasOnlyNotes = examination.findings.every(({ severity }) => severity === 'info');
  if (harmful !== undefined && hasOnlyNotes)
    return {
      kind: 'needs_attention',
      gravity: 'unsure',
      headline: `No mistake was found, but the setup is at risk when ${harmful.failure}${harmful.assumed_queue === undefined ? '' : `, if it has ${harmful.assumed_queue} queues`}.`,
    };
  const gap = describeSimulationGap(examination);
  if (gap !== null)
    return { kind: 'incomplete', gravity: 'unsure', headline: `No ${risk} was found, but ${gap}.` };
  const damaged = examination.clusters.flatMap(listDamaged)[0];
  if (damaged !== undefined && hasOnlyNotes)
    return {
      kind: 'needs_attention',
      gravity: 'unsure',
      headline: `No mistake was found, but the test "${damaged.failure}" showed damage: ${describeOutcome(damaged, [])}.`,
    };

  const headline = `No ${risk} was found${describeScope(examination)}.`;
  return hasKnown
    ? { kind: 'no_new_risk', gravity: 'unsure', headline }
    : { kind: 'no_risk_found', gravity: 'good', headline };
}

/** The note on a single node already says that it has no failover. */
function listDamaged({ nodes, tried }: AuditedCluster): readonly TriedFailure[] {
  return tried.filter(({ damage = [] }) => damage.some((column) => column !== 'outage' || nodes.length > 1));
}

function were(findings: readonly JudgedFinding[], one: string, many = `${one}s`): string {
  return formatCounted(findings.length, `${one} was`, `${many} were`);
}

function countCritical(findings: readonly JudgedFinding[]): string {
  const count = findings.filter(({ severity }) => severity === 'critical').length;
  if (count === 0) return '';
  if (findings.length === 1) return ', and it is critical';
  return count === findings.length ? ', all critical' : `, ${formatNumber(count)} of them critical`;
}

function describeScope({ clusters, runs }: AuditExamination): string {
  const simulated = runs === 0 ? '' : ` in ${formatCounted(runs, 'simulation')}`;
  if (clusters.some(({ clients }) => clients === null))
    return `${simulated}, but no client was found in the files`;
  return clusters.some(({ clients }) => clients === 0)
    ? `${simulated}, but there were no clients to check`
    : simulated;
}

function setAsideSentence(known: number, accepted: number): string {
  const parts = [
    known === 0 ? '' : `${formatCounted(known, 'finding is', 'findings are')} in the baseline`,
    accepted === 0 ? '' : `${formatCounted(accepted, 'finding is', 'findings are')} accepted`,
  ];
  return known + accepted === 0 ? '' : `${list(parts)}.`;
}

function describeWorst(examination: AuditExamination, worst: JudgedFinding): Partial<ToolAnswer> {
  const { proof, message, fix } = worst;
  return {
    why: `${formatTitle(examination, worst).replace(/\.$/, '')}. ${proof === null ? message : describeCost(proof)}`,
    do_this: fix && {
      sentence: fix.summary,
      gain: describeGain(worst),
      price: '',
      lines: fix.lines,
      command: '',
    },
  };
}
