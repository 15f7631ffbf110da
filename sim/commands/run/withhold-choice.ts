/** Takes the recommendation out of a matrix that has not made all the runs on which a choice depends. */
import type { Answer } from '../../analysis/result/answer.ts';
import type { SweepReport } from '../../analysis/sweep/sweep.ts';
import { variesFaultLength } from '../../runs/fault-lengths.ts';
import { listWrittenFaultCaveats } from '../../output/sweep/recommendation-words.ts';
import { nameFaultKind } from '../../output/words/fault-nouns.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import type { SeedSet } from './seed-set.ts';

/**
 * Withholds the choice if the fault only ran with one length, because another can reverse the ranking. `wasMapTried`
 * is true if the scenario allowed no map.
 */
export function requireOtherLengths(
  sweep: SweepReport,
  sets: readonly SeedSet[],
  wasMapTried: boolean,
): SweepReport {
  const nouns = new Set(sweep.cells.flatMap(({ fault }) => (fault ? nameFaultKind(fault.noun) : [])));
  const hasLengths =
    sweep.answer.length_map !== undefined || variesFaultLength(sets.map(({ plan }) => plan.scenario));
  if (sweep.recommendations.length === 0 || nouns.size === 0 || hasLengths) return sweep;
  const fault = nouns.size > 1 ? 'faults' : [...nouns][0];
  const wayOut = wasMapTried
    ? 'Add its length to the matrix.'
    : 'A plain run of the file, without options, tries other lengths.';
  return withholdChoice(
    sweep,
    `Only the written ${fault} ran, and another length can reverse the ranking, so nothing is recommended.`,
    wayOut,
  );
}

/** Says how far a matrix got before Ctrl-C. `sets` includes the configurations that never started. */
export function markInterrupted(sweep: SweepReport, sets: readonly SeedSet[]): SweepReport {
  if (sets.length === 1) return sweep;
  const finished = sets.filter(({ ended, size }) => ended >= size).length;
  const progress = `${formatNumber(finished)} of ${formatCounted(sets.length, 'configuration')} had run as written`;
  const reason = `The comparison was interrupted when ${progress}, so nothing is recommended.`;
  const { answer, recommendations } = sweep;
  return recommendations.length > 0
    ? withholdChoice(sweep, reason)
    : { ...sweep, answer: { ...answer, caveats: [reason, ...answer.caveats] } };
}

function withholdChoice(sweep: SweepReport, reason: string, ...remarks: readonly string[]): SweepReport {
  const { recommendations, cells } = sweep;
  const answer = unmarkRows(sweep.answer);
  const stated = listWrittenFaultCaveats(cells);
  return {
    ...sweep,
    written: { answer, recommendations },
    isWithheld: true,
    answer: {
      ...answer,
      label: 'Inconclusive',
      heading: reason,
      sentence: `${answer.sentence} ${reason}`,
      gravity: answer.gravity === 'good' ? 'unsure' : answer.gravity,
      do_this: null,
      remarks,
      caveats: answer.caveats.filter((caveat) => !stated.includes(caveat)),
    },
  };
}

function unmarkRows(answer: Answer): Answer {
  const { table } = answer;
  if (table === undefined) return answer;
  return { ...answer, table: { ...table, rows: table.rows.map((row) => ({ ...row, role: 'other' })) } };
}
