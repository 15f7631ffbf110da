/** What a proof shows. The judge of all commands says whether a run has that damage; this puts a figure on it. */
import { judgeDamage } from '../../../analysis/checks/judge-damage.ts';
import type { AnalysedResult } from '../../../analysis/result/result.ts';
import type { ScorecardColumn } from '../../../analysis/scorecard/scorecard.ts';
import { formatCounted, formatSeconds } from '../../../text/phrases.ts';

/** What a failure costs in one run. */
export interface Cost {
  /** A noun phrase with its unit, such as `500 confirmed messages lost`. It has no number if the load is unknown. */
  readonly text: string;
  readonly amount: number;
  readonly unit: 'confirmed_messages' | 'messages' | 'deliveries' | 'calls' | 'seconds';
  /** What happens to the messages, such as `lost`. */
  readonly fate?: string;
}

interface CostMeasure {
  /** Null for redeliveries, which are no damage. */
  readonly columns: readonly ScorecardColumn[] | null;
  readonly toCost: (result: AnalysedResult) => Cost;
}

function count(amount: number, unit: Cost['unit'], noun: string, fate: string, plural = `${noun}s`): Cost {
  return {
    text: `${amount === 0 ? `no ${plural}` : formatCounted(amount, noun, plural)} ${fate}`,
    amount,
    unit,
    fate,
  };
}

/** A wait up to this is an ordinary failover. */
const ALLOWED = { outage: 30 };

function sumColumns(
  columns: readonly ('lost' | 'dropped' | 'stuck')[],
  unit: Cost['unit'],
  noun: string,
): CostMeasure {
  const toCost = ({ scorecard }: AnalysedResult): Cost =>
    count(
      columns.reduce((sum, column) => sum + scorecard[column], 0),
      unit,
      noun,
      columns[0]!,
    );
  return { columns, toCost };
}

const measures = {
  confirmed_lost: {
    columns: ['lost', 'stuck'],
    toCost: ({ messages: { confirmed_lost: lost, unreachable } }) =>
      count(lost, 'confirmed_messages', 'confirmed message', unreachable > lost / 2 ? 'unreachable' : 'lost'),
  },
  lost: sumColumns(['lost'], 'messages', 'message'),
  dropped: sumColumns(['dropped', 'lost'], 'confirmed_messages', 'confirmed message'),
  dead_letters_lost: sumColumns(['lost', 'dropped'], 'messages', 'dead letter'),
  held: sumColumns(['stuck'], 'messages', 'message'),
  redelivered: {
    columns: null,
    toCost: ({ messages }) => count(messages.redelivered, 'deliveries', 'message', 'redelivered'),
  },
  outage: {
    columns: ['outage'],
    toCost: ({ scorecard: { outage } }) => ({
      text:
        outage.end === 'never' ? 'an outage without end' : `an outage of ${formatSeconds(outage.seconds)}`,
      amount: Math.round(outage.seconds * 10) / 10,
      unit: 'seconds',
    }),
  },
} as const satisfies Record<string, CostMeasure>;

export type TrialMeasure = keyof typeof measures;

export function measureCost(measure: TrialMeasure, result: AnalysedResult): Cost {
  return measures[measure].toCost(result);
}

export function showsCost(measure: TrialMeasure, result: AnalysedResult): boolean {
  const { columns, toCost }: CostMeasure = measures[measure];
  const isDamaged = columns === null || judgeDamage(result, ALLOWED).some((each) => columns.includes(each));
  return isDamaged && toCost(result).amount > 0;
}

/** A smaller gain could be an accident of timing. */
export function isFixed(cost: Cost, withFix: Cost): boolean {
  return withFix.amount <= cost.amount / 2;
}
