/** The notes on a check that passes, and that would fail if it were strict or had a further limit. */
import { isOmission } from '../../analysis/verdict/expectations/omissions.ts';
import type { Expectations } from '../../scenario/model.ts';
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import type { ProofGap } from '../../analysis/result/proof.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { formatScorecardCell, nameAmount } from '../scorecard/scorecard-table.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  hasImpact,
  mergeScorecards,
} from '../../analysis/verdict/scorecard/scorecard.ts';
import { formatCounted, list } from '../words/phrases.ts';
import { checkUnnamedColumns, listForbiddenGaps } from '../../analysis/verdict/expectations/strict.ts';

/** For each column, the older metrics that cover it. A check that names one has not overlooked it. */
const OLDER_NAMES: Readonly<Record<ScorecardColumn, readonly string[]>> = {
  lost: ['gone', 'confirmed_lost', 'lost_from_queue'],
  unconfirmed: ['refused', 'unconfirmed_lost'],
  dropped: ['gone', 'expired', 'rejected', 'purged', 'dropped_by_limit', 'dropped_by_delivery_limit'],
  unroutable: ['unroutable'],
  stuck: ['unfinished', 'waiting', 'unreachable', 'held_back'],
  parked: ['parked', 'parked_healthy'],
  refused: ['refused', 'nacked', 'returned', 'skipped_while_disconnected'],
  duplicates: ['processed_repeatedly', 'duplicated'],
  outage: ['longest_without_confirm', 'longest_without_delivery'],
  not_recovered: [],
  ends: [],
};

const GAPS_MAX = 2;

export class Overlooked {
  private worst: Scorecard | null = null;
  private gaps: readonly ProofGap[] = [];
  /** The older metrics that are checked, and may be above zero. */
  private readonly accepted = new Set<unknown>();
  private hasSafetyCheck = false;
  /** The notes on what the limits do not count, from the run that has most of them. */
  omissions: readonly string[] = [];

  constructor(private readonly expect: Expectations | null) {}

  add({ scorecard, proof, notes }: RunResult, checked: readonly CheckedExpectation[]): void {
    const omissions = notes.filter(isOmission);
    if (omissions.length > this.omissions.length) this.omissions = omissions.map(({ sentence }) => sentence);
    this.worst = mergeScorecards([this.worst ?? scorecard, scorecard]);
    if (proof.gaps.length > this.gaps.length) this.gaps = proof.gaps;
    for (const { path, column, observed } of checked) {
      const metric = String(path.at(-1));
      if (column === undefined && observed !== 0) this.accepted.add(metric);
      this.hasSafetyCheck ||=
        column !== undefined ||
        metric === 'guarantee' ||
        (observed === 0 && OLDER_NAMES.lost.includes(metric));
    }
  }

  /** False if the scenario demonstrates something instead of claiming that it is safe. */
  get claimsSafety(): boolean {
    const { expect } = this;
    return expect !== null && (expect.strictness !== undefined || (this.hasSafetyCheck && !expect.hazard));
  }

  /** Null if nothing is overlooked, or if the scenario demonstrates something instead of claiming that it is safe. */
  describe(): string | null {
    const { expect, worst } = this;
    if (expect === null || worst === null || expect.hazard || !(expect.strictness || this.claimsSafety))
      return null;
    const notes = [
      expect.strictness ? '' : this.describeImpacts(expect, worst),
      describeClients(expect, worst),
    ];
    return notes.join(' ').trim() || null;
  }

  /** The gaps that `describe` states. */
  listStatedGaps(): readonly ProofGap[] {
    const { expect } = this;
    if (expect === null || expect.strictness || !this.claimsSafety) return [];
    return listForbiddenGaps(expect, this.gaps).slice(0, GAPS_MAX);
  }

  private describeImpacts(expect: Expectations, worst: Scorecard): string {
    const impacts = checkUnnamedColumns(expect, worst)
      .flatMap(({ held, column }) => (held ? [] : column!))
      .filter((column) => !OLDER_NAMES[column].some((name) => this.accepted.has(name)))
      .map((column) => describeImpact(worst, column));
    const gaps = this.listStatedGaps();
    if (impacts.length + gaps.length === 0) return '';
    return [
      impacts.length > 0
        ? `The check overlooks ${list(impacts)}.`
        : 'The check proves less than it seems to.',
      ...gaps.map(({ sentence }) => sentence),
      'To fail on this, expect "strict: true".',
    ].join(' ');
  }
}

function describeClients({ scorecard = [], openColumns = [] }: Expectations, worst: Scorecard): string {
  const isNamed = [...openColumns, ...scorecard.map(({ column }) => column)].includes('not_recovered');
  if (isNamed || !hasImpact(worst, 'not_recovered')) return '';
  return `${formatCounted(worst.not_recovered, 'client')} did not recover. To fail on this, expect "not_recovered: 0".`;
}

function describeImpact(worst: Scorecard, column: ScorecardColumn): string {
  const { text, value } = formatScorecardCell([worst], column);
  if (column === 'ends') return `the final state (${text})`;
  if (column === 'outage') return value === null ? 'an outage without end' : `an outage of ${text}`;
  if (column === 'refused') return nameAmount(text, column, [worst]);
  return formatCounted(worst[column], column === 'duplicates' ? 'duplicate' : `${column} message`);
}
