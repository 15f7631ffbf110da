/** Writes the `Remains` section: a sentence for each substantial problem that is left with the whole fix. */
import { capitalise, formatCounted, formatNumber, formatSeconds } from '../../text/phrases.ts';
import type { BadEnding } from '../../analysis/result/measured-run.ts';
import type { CheckedRuns, FoundAdvice, Remainder } from '../../fixes/found-fix.ts';
import type { Claim, ClaimedMeasure } from '../../analysis/result/claim.ts';
import type { TriedRun } from '../../fixes/trials/trials.ts';
import { createClaim, readMeasure } from '../../analysis/scorecard/claims.ts';
import { describeWayOut } from '../words/unavoidable-hazards.ts';
import { findColumnHazards } from '../../analysis/problems/unavoidable-hazards.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';
import { findText } from '../single-run/fill-in-texts.ts';
import { getKindColumn, isOnlyAtStake } from '../../fixes/measures/scored-kinds.ts';
import { getNarration } from './trial-narration.ts';
import { joinPresent } from '../words/prose.ts';
import { nameAmount } from '../scorecard/scorecard-table.ts';
import { nameCase } from './case-names.ts';
import { nameStillHit } from './still-hit.ts';
import { remainingCauses } from '../../catalog/rules/instructions.ts';

const ENDINGS: Readonly<Record<BadEnding, string>> = {
  cluster_down: 'the cluster down',
  queue_down: 'a queue unavailable',
  partitioned: 'the cluster partitioned',
  node_down: 'a node down',
};

/** Two lines of the screen. */
const CAUSE_CHARACTERS_MAX = 140;

export function claimRemainder(remainder: Remainder): Claim {
  const { kind, subject, origin, run, record } = remainder;
  const measure = isOnlyAtStake(run.result.scorecard, kind) ? 'at_stake' : getKindColumn(kind);
  const name = subject === null ? 'this run' : nameCase(subject);
  const outcome = describeOutcome(remainder, measure);
  const wayOut = findWayOut(run, measure);
  const text =
    origin === 'left' ? `${capitalise(name)} still ${outcome}.` : `With the fix, ${name} ${outcome}.`;
  return {
    ...createClaim('remains', joinPresent(text, wayOut || quoteCause(run, measure)), measure, [record]),
    ...(subject === null && { is_own: true }),
    ...(origin === 'added' ? { is_trade_off: true } : wayOut !== '' && { way_out: wayOut }),
  };
}

/** The JSON's claim of how many other runs are free of the main problem. */
export function claimChecked({ kind, held, total }: CheckedRuns): Claim {
  const column = getKindColumn(kind);
  const outcome = column === 'ends' ? 'a working cluster at the end' : nameAmount('no', column);
  const text = `${formatNumber(held.length)} of ${formatCounted(total, 'other run')} of the fix had ${outcome}.`;
  return createClaim('checked', text, column, held);
}

/** Writes `Remains` for a search that has found no fix. */
export function claimUnfixed({ run, unfixed }: FoundAdvice): readonly Claim[] {
  if (unfixed === null) return [];
  const { kind, record } = unfixed;
  const column = getKindColumn(kind);
  const text = joinPresent(
    'No tested change prevents this.',
    findWayOut(run, column) || quoteCause(run, column),
  );
  return [{ ...createClaim('remains', text, column, [record]), as_written: true }];
}

/** Returns the catalog's text on why the problem is left and what would help; empty if it has none. */
function findWayOut(run: TriedRun, measure: ClaimedMeasure): string {
  if (measure === 'at_stake') return '';
  const ofHazards = findColumnHazards(run, measure).map((name) =>
    describeWayOut(name, run.result.release ?? run.result.rabbitmq),
  );
  const kind = findMainCause(run.result.diagnosis, measure)?.kind;
  return ofHazards.join(' ') || (remainingCauses[kind ?? ''] ?? '');
}

/** The recorded cause, if it takes one short sentence. */
function quoteCause(run: TriedRun, measure: ClaimedMeasure): string {
  const cause = measure === 'at_stake' ? undefined : findMainCause(run.result.diagnosis, measure);
  const text = cause ? findText(getNarration(run).texts, cause.text) : '';
  return text.length <= CAUSE_CHARACTERS_MAX ? text : '';
}

/** Words the problem: `loses 3 messages`. Counts are omitted at another rate, where they would mislead. */
function describeOutcome({ run, hasOwnTraffic }: Remainder, measure: ClaimedMeasure): string {
  const { scorecard, services } = run.result;
  const value = readMeasure(scorecard, measure);
  const hit = nameStillHit(services, scorecard, measure);
  const affecting = hit && `, affecting ${hit}`;
  const messages = hasOwnTraffic ? formatCounted(value, 'message') : 'messages';
  switch (measure) {
    case 'ends':
      return `leaves ${ENDINGS[scorecard.ends[0]!]}`;
    case 'not_recovered':
      return `keeps ${value === 1 ? 'a client' : 'clients'} from recovering`;
    case 'outage':
      if (value === Infinity) return `causes an outage that never ends${affecting}`;
      return `makes ${hit || 'clients'} wait ${scorecard.outage.end === 'cut_short' ? 'at least ' : ''}${formatSeconds(value)}`;
    case 'lost':
      return `loses ${messages}${affecting}`;
    case 'dropped':
      return `makes a queue drop ${messages}${affecting}`;
    case 'at_stake':
      return `causes a split-brain that puts ${messages} at stake`;
    default:
      return `leaves ${nameAmount(hasOwnTraffic ? formatNumber(value) : 'some', measure, [scorecard])}${affecting}`;
  }
}
