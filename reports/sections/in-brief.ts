/** The cause and the first step of the fix, in a line each. The picture below them pushes "Why" off the first screen. */
import type { Advice, Answer } from '../../sim/core/analysis/result/answer.ts';
import { findExplainedEffect } from '../../sim/core/analysis/result/stated-effect.ts';
import { omitRecovery } from '../../sim/core/document/advice-steps.ts';
import { type Blocks, field } from '../../sim/core/document/blocks.ts';

export function describeInBrief(answer: Answer): Blocks {
  return [field('Cause', describeCause(answer)), answer.do_this && describeFirstStep(answer.do_this)];
}

/** The fault, the state that it left, and the act that did the damage. Empty if no record shows it. */
function describeCause(answer: Answer): string {
  const explained = findExplainedEffect(answer)?.column;
  const cause = answer.columns?.find(({ column }) => column === explained)?.cause;
  if (!cause || answer.is_uneventful) return '';
  const links = cause.in_chain ? (answer.chain?.links ?? []) : [];
  const conditions = links.filter(({ role, key }) => key && role === 'condition');
  const steps = [...cause.faults.slice(0, 1), ...conditions.slice(-1), cause];
  return [...new Set(steps.map(({ text }) => text))].join(' ');
}

function describeFirstStep(advice: Advice): Blocks {
  if (advice.kind === 'no_change') return null;
  const [first, ...others] = advice.step_table?.rows ?? [];
  if (first === undefined) return field('Advice', omitRecovery(advice).sentence || advice.sentence);
  return field(others.length === 0 ? 'Advice' : `Advice, step 1 of ${others.length + 1}`, first.instruction);
}
