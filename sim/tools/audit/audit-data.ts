/** The result of an audit, as `audit --json` prints it. Types only. */
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import type { AuditExamination } from './audit-finding.ts';
import type { JudgedFinding } from './gate/gate.ts';
import type { FactQuestion } from '../review/questions.ts';

export interface AuditData extends AuditExamination {
  /** The version of Watership. */
  readonly version: string;
  /** False if a finding fails the audit, if it is incomplete, or if a question is open. */
  readonly passed: boolean;
  readonly answer: ToolAnswer;
  /** True if the verdict depends on the answers to `questions`. */
  readonly undecided: boolean;
  /** True if a deployment was not read, or only in part, or if too little was checked or simulated to vouch for it. */
  readonly incomplete: boolean;
  readonly questions: readonly FactQuestion[];
  /** Ranked, the most urgent first. */
  readonly findings: readonly JudgedFinding[];
}
