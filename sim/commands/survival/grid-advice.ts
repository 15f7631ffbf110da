/** Words the fix for the failed cells of `survives`, and which of them it makes pass. */
import type { Advice } from '../../analysis/result/answer.ts';
import type { GridCell } from './grid-cell.ts';
import type { GridFix, JudgedFix } from './grid-fix.ts';
import { adviseOnHazard } from '../../output/words/unavoidable-hazards.ts';
import { describePrevention } from '../../output/advice/describe-advice.ts';
import { formatCounted, list, listFew } from '../../text/phrases.ts';
import { formatFaultId } from '../../faults/selections/survives.ts';
import { unavoidableHazards } from '../../analysis/problems/unavoidable-hazards.ts';

/** `coverage` says how the failed cells fare with the change. With `isCoverageCaveat`, so does the first caveat. */
export function describeGridFix(fix: GridFix, { isCoverageCaveat = false } = {}): Advice {
  switch (fix.kind) {
    case 'found':
      return describePrevention(fix.advice, {
        coverage: describeJudgement(fix.judged),
        isCaveat: isCoverageCaveat,
      });
    case 'unavoidable':
      return adviseOnHazards(fix);
    case 'none':
      return toUntestedAdvice('No change was found with which a failed cell passes.');
  }
}

function adviseOnHazards({ hazards, release }: Extract<GridFix, { kind: 'unavoidable' }>): Advice {
  const sentences = hazards.map((name) => adviseOnHazard(name, release));
  const allowsLoss = hazards.some((name) => unavoidableHazards[name].lossCause !== undefined);
  const purpose = allowsLoss ? 'To allow these lost messages' : 'To live with it';
  return toUntestedAdvice(`${sentences.join(' ')} ${purpose}, expect "accept: [${hazards.join(', ')}]".`);
}

function toUntestedAdvice(sentence: string): Advice {
  return { sentence, gain: '', price: '', lines: [], command: '' };
}

export function describeJudgement({ failedCount, remaining, unavoidable, hazards }: JudgedFix): string {
  const cells = `the ${failedCount === 1 ? 'failed cell' : formatCounted(failedCount, 'failed cell')}`;
  const failing = [...remaining, ...unavoidable];
  if (failing.length === 0) return `This fixes ${cells}.`;
  const judgement =
    failing.length === failedCount
      ? `This does not fix ${cells}.`
      : `This fixes ${failedCount - failing.length} of ${cells}, but not ${nameCells(failing)}.`;
  if (hazards.length === 0) return judgement;
  const where = remaining.length === 0 || unavoidable.length === 0 ? '' : ` in ${nameCells(unavoidable)}`;
  return `${judgement} No setting prevents ${list(hazards)}${where}. To live with that, expect "accept: [${hazards.join(', ')}]".`;
}

function nameCells(cells: readonly GridCell[]): string {
  return listFew(
    cells.map(({ added }) => formatFaultId(added)),
    'cells',
  );
}
