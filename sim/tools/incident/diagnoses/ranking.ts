/** Orders diagnoses: the most pressing problem first, and each root cause before its consequences. */
import type { Severity } from '../../../analysis/result/finding.ts';
import { isOver } from '../faults/open-matters.ts';
import type { Reconstruction } from '../reconstruction.ts';
import type { InferredFault } from '../faults/fault.ts';
import type { IncidentKind } from '../faults/summary.ts';
import { isUnknownCrash } from './catalog/crashes.ts';
import type { Diagnosis, RankedDiagnosis } from './diagnosis.ts';

export interface Ranking {
  readonly diagnoses: readonly RankedDiagnosis[];
  /** The first diagnosis, if it is the headline rather than the reconstructed incident. */
  readonly leading: RankedDiagnosis | null;
  /** True if `leading` and its consequences account for the whole reconstructed incident. */
  readonly replacesIncident: boolean;
}

const MINUTE_MS = 60_000;
/** An effect can be logged this long before its cause, and this long after it. */
const effectBeforeMs = 5_000;
const effectAfterMs = 10 * MINUTE_MS;
const staleMs = 24 * 60 * MINUTE_MS;
/** A few warnings do not explain a flood of others. */
const effectsPerWarning = 20;

const weights: Readonly<Record<Severity, number>> = { critical: 6, warning: 3, info: -10 };
const resolvedPenalty = 2;
const stalePenalty = 3.5;

/** `endMs`: the end of the logs, or of the requested part. */
export function rank(found: readonly Diagnosis[], incident: Reconstruction | null, endMs: number): Ranking {
  const inTime = found
    .filter(({ signature }) => incident === null || signature.onlyWithoutOutage !== true)
    .toSorted((a, b) => (a.firstMs ?? 0) - (b.firstMs ?? 0));
  const all = inTime.map((diagnosis) => ({
    diagnosis,
    // The latest cause is the direct one.
    cause: inTime.findLast((other) => explains(other, diagnosis)) ?? null,
    toFault: incident === null ? null : relateToFaults(diagnosis, incident),
  }));
  const chainFrom = (root: (typeof all)[number]): readonly RankedDiagnosis[] => [
    { ...root.diagnosis, causedBy: root.cause, toFault: root.toFault },
    ...all.filter(({ cause }) => cause === root.diagnosis).flatMap(chainFrom),
  ];
  const chains = all
    .filter(({ cause }) => cause === null)
    .map(chainFrom)
    .map((chain) => ({
      chain,
      score: Math.max(...chain.map((each) => scoreDiagnosis(each, endMs))),
      isEffect: chain[0]!.toFault !== null,
      replaces: incident !== null && replaces(chain, incident),
    }))
    .toSorted(
      (a, b) =>
        Number(a.chain[0]!.severity === 'info') - Number(b.chain[0]!.severity === 'info') ||
        Number(a.isEffect && !a.replaces) - Number(b.isEffect && !b.replaces) ||
        b.score - a.score ||
        // A problem with advice of its own says more than a general message.
        Number(isGeneral(a.chain[0]!)) - Number(isGeneral(b.chain[0]!)) ||
        // The first critical problem is the likeliest root cause. Among warnings, the most frequent matters most.
        (a.chain[0]!.severity === 'critical' ? 0 : b.chain[0]!.count - a.chain[0]!.count),
    );
  const [top] = chains;
  const toBeat = incident === null ? weights.info : scoreIncident(incident, endMs);
  const isAllThereIs =
    incident === null && top?.chain[0]!.isProminent === true && top.chain[0].signature.isCommon === true;
  const leads = top !== undefined && (isAllThereIs || top.replaces || (!top.isEffect && top.score > toBeat));
  const diagnoses = chains.flatMap(({ chain }) => chain);
  return { diagnoses, leading: leads ? diagnoses[0]! : null, replacesIncident: leads && top.replaces };
}

const isGeneral = ({ signature }: Diagnosis): boolean =>
  isUnknownCrash(signature) ||
  (signature.variant !== undefined && signature.isCrash !== true && signature.isSuspicion !== true);

function scoreDiagnosis({ severity, status, lastMs }: Diagnosis, endMs: number): number {
  const isStale = lastMs !== null && endMs - lastMs > staleMs;
  return weights[severity] - (status === 'resolved' ? resolvedPenalty : 0) - (isStale ? stalePenalty : 0);
}

function scoreIncident({ summary, open, incident }: Reconstruction, endMs: number): number {
  const hasEnded = isOver(open);
  const isPlanned = incident.faults.every(({ kind }) => /^(?:stop|start|forget)/.test(kind));
  const weight = isPlanned && summary.hasLostQuorum !== true ? weights.warning + 1 : weights.critical;
  return (
    weight -
    (hasEnded ? resolvedPenalty : 0) -
    (hasEnded && endMs - incident.toMs > staleMs ? stalePenalty : 0)
  );
}

const listNodes = ({ nodes, subjects }: Diagnosis): readonly string[] => [
  ...nodes,
  ...(subjects.get('peer') ?? []),
];

/** Mnesia, for one, waits 10 s after a fatal error before its processes crash. */
const aftermathMs = 15_000;

/** Crashes and general messages accompany a known problem that is logged with them. */
function accompanies(effect: Diagnosis, cause: Diagnosis): boolean {
  if (effect.signature.variant === undefined || cause.signature.variant !== undefined) return false;
  const isSameEntry = cause.evidence.some(({ file, line }) =>
    effect.evidence.some((each) => each.file === file && each.line === line),
  );
  const beganMs = effect.firstMs ?? NaN;
  const isDuring = cause.periods.some(
    ([fromMs, toMs]) => beganMs >= fromMs - 1_000 && beganMs <= toMs + aftermathMs,
  );
  return isSameEntry || (cause.severity === 'critical' && effect.severity !== 'info' && isDuring);
}

function explains(cause: Diagnosis, effect: Diagnosis): boolean {
  if (cause.severity === 'info' || cause.signature.isLastResort === true) return false;
  // Only the problems with advice of their own are causes of each other, which keeps the relation free of cycles.
  const isListed =
    cause.signature.explains?.includes(effect.signature.kind) === true &&
    (cause.signature.variant === undefined ||
      cause.signature.reconstructed === true ||
      effect.signature.isCrash === true);
  if (!isListed && !accompanies(effect, cause)) return false;
  if (cause.severity === 'warning' && cause.count * effectsPerWarning < effect.count) return false;
  const isApart =
    cause.nodes.length > 0 &&
    effect.nodes.length > 0 &&
    !listNodes(cause).some((node) => listNodes(effect).includes(node));
  if (isApart) return false;
  const beganMs = effect.firstMs;
  if (beganMs === null || cause.firstMs === null || cause.lastMs === null) return true;
  const untilMs = cause.status === 'unresolved' ? Infinity : (cause.resolvedMs ?? cause.lastMs);
  return (
    (beganMs >= cause.lastMs && beganMs <= untilMs) ||
    cause.periods.some(
      ([fromMs, toMs]) => beganMs >= fromMs - effectBeforeMs && beganMs <= toMs + effectAfterMs,
    )
  );
}

const isOutage = ({ kind }: InferredFault): boolean => !/^(?:start|fill_|crash_queue)/.test(kind);

/** A critical problem that survives the recovery of the nodes needs attention of its own. */
function outlasts({ severity, status, lastMs }: Diagnosis, { incident, open }: Reconstruction): boolean {
  if (severity !== 'critical' || status === 'resolved' || !isOver(open) || lastMs === null) return false;
  const restartMs = incident.faults.findLast(({ kind }) => kind.startsWith('start'))?.earliestMs ?? Infinity;
  return lastMs > incident.toMs + MINUTE_MS || (status === 'unresolved' && lastMs >= restartMs);
}

function relateToFaults(diagnosis: Diagnosis, incident: Reconstruction): RankedDiagnosis['toFault'] {
  const { signature, isBootFailure, firstMs, lastMs } = diagnosis;
  if (firstMs === null || lastMs === null || isBootFailure) return null;
  const isDuringOutage = (ms: number): boolean =>
    incident.findings.faults.some(
      (fault) =>
        isOutage(fault) &&
        ms >= fault.earliestMs - effectBeforeMs &&
        ms <= (fault.untilMs ?? fault.latestMs) + effectAfterMs,
    );
  if (signature.reconstructed !== undefined && isDuringOutage(lastMs)) return 'restates';
  if (outlasts(diagnosis, incident)) return null;
  // What goes on long after the outage is a problem of its own.
  return signature.followsOutage === true && isDuringOutage(firstMs) && isDuringOutage(lastMs)
    ? 'follows'
    : null;
}

/** A node that cannot start was stopped or died first, but why it stays down matters more. */
const beforeBootFailure: readonly IncidentKind[] = ['restarted', 'stopped', 'died'];

function replaces(chain: readonly Diagnosis[], { summary, incident }: Reconstruction): boolean {
  const during = chain.filter(
    ({ firstMs, lastMs }) =>
      firstMs !== null &&
      lastMs !== null &&
      firstMs <= incident.toMs + effectAfterMs &&
      lastMs >= incident.fromMs - effectAfterMs,
  );
  const nodes = during.flatMap((each) => each.nodes);
  const kinds = during.flatMap(({ signature, isBootFailure, status }) =>
    isBootFailure && status !== 'resolved' ? beforeBootFailure : (signature.supersedes ?? []),
  );
  return (
    summary.hasLostQuorum !== true &&
    kinds.includes(summary.kind) &&
    incident.faults.every(({ node }) => node !== '' && (nodes.length === 0 || nodes.includes(node)))
  );
}
