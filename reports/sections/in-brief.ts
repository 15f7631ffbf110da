/** The causes and the fix's first step, a line each, because the picture pushes "Why" off the first screen. */
import type { Advice, RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { DamageFault } from '../../sim/analysis/result/damage-shares.ts';
import type { ProblemKind } from '../../sim/analysis/result/problem-order.ts';
import { needsAttention } from '../../sim/analysis/result/problems.ts';
import { omitRecovery } from '../../sim/output/document/advice-steps.ts';
import { formatMoment } from '../../sim/text/phrases.ts';
import { type Blocks, countRest, field } from '../../sim/output/document/blocks.ts';
import { findMainCause } from '../../sim/analysis/diagnosis/main-cause.ts';

/** More would push the picture off the first screen. */
const FAULTS_MAX = 4;
const DESTROYED: ReadonlySet<ProblemKind> = new Set(['lost', 'dropped', 'unconfirmed']);

interface CauseLine {
  readonly fault: DamageFault | undefined;
  readonly text: string;
}

export function describeInBrief(answer: RunAnswer): Blocks {
  return [describeCauses(answer), answer.do_this && describeFirstStep(answer.do_this)];
}

/** The cause of the headline, and a line for each other fault that destroyed messages. */
function describeCauses(answer: RunAnswer): Blocks {
  const lines = [findLeadingCause(answer) ?? []].flat();
  const destroyed = answer.problems.filter((each) => needsAttention(each) && DESTROYED.has(each.kind));
  for (const { faults, text } of destroyed.flatMap(({ causes }) => causes))
    for (const fault of faults)
      if (!lines.some((line) => isSameStep(line.fault, fault)))
        lines.push({ fault, text: [...new Set([fault.text, text])].join(' ') });
  if (lines.length < 2) return field('Cause', lines[0]?.text ?? '');
  const events = lines
    .slice(0, FAULTS_MAX)
    .toSorted((a, b) => (a.fault?.time ?? 0) - (b.fault?.time ?? 0))
    .map(({ fault, text }) => ({ time: fault ? formatMoment(fault.time) : '', text }));
  return field('Cause', '', { kind: 'timeline', events }, countRest(lines.length - FAULTS_MAX));
}

/** Several steps can share a line of the file, and one step can strike repeatedly. */
function isSameStep(a: DamageFault | undefined, b: DamageFault): boolean {
  return a?.line === b.line && (a.time === b.time || a.text === b.text);
}

/** The fault, the state that it left, and the act that did the damage. Null if no record shows it. */
function findLeadingCause(answer: RunAnswer): CauseLine | null {
  const column = answer.lead?.column;
  const cause = column && findMainCause(answer, column);
  if (!cause || answer.is_uneventful) return null;
  const links = cause.in_chain ? (answer.chain?.links ?? []) : [];
  const conditions = links.filter(({ role, key }) => key && role === 'condition');
  const steps = [...cause.faults.slice(0, 1), ...conditions.slice(-1), cause];
  return { fault: cause.faults[0], text: [...new Set(steps.map(({ text }) => text))].join(' ') };
}

function describeFirstStep(advice: Advice): Blocks {
  if (advice.kind === 'no_change') return null;
  const [first, ...others] = advice.step_table?.rows ?? [];
  if (first === undefined) return field('Advice', omitRecovery(advice).sentence || advice.sentence);
  return field(others.length === 0 ? 'Advice' : `Advice, step 1 of ${others.length + 1}`, first.instruction);
}
