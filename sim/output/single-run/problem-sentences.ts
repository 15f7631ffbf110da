/** Words the symptoms of a run: one sentence for a wait, or for all messages that ended alike. */
import type { ProblemSymptom, Symptom, SymptomFacts } from '../../analysis/diagnosis/symptoms.ts';
import { describeBacklog, describeMessageSymptom } from './message-sentences.ts';
import { formatCounted, formatNounWithNames, formatNumber } from '../../text/phrases.ts';
import { toClause } from '../words/prose.ts';
import { describeStop } from '../words/early-end.ts';
import { describeWaitCause } from '../clauses/wait-texts.ts';
import { listUnbound } from '../../analysis/problems/evidence.ts';

export interface DamageSentence {
  readonly sentence: string;
  /** `sentence` is one sentence. This is what follows it. */
  readonly detail?: string;
}

export interface StatedProblem extends ProblemSymptom, DamageSentence {}

export function describeSymptom(symptom: Symptom, facts: SymptomFacts): DamageSentence {
  const { count = 0 } = symptom;
  switch (symptom.topic) {
    case 'messages':
      return describeMessageSymptom(symptom, facts);
    case 'wait': {
      const { sentence, detail = '' } = describeWaitCause(symptom.waitCause!.statement);
      return { sentence, detail };
    }
    case 'backlog':
      return { sentence: describeBacklog(symptom, facts) };
    case 'unbound': {
      const exchanges = formatNounWithNames('exchange', [
        ...new Set(listUnbound(facts).map(({ exchange }) => exchange)),
      ]);
      return {
        sentence: `${formatNumber(count)} of ${formatCounted(symptom.of!, 'message')} matched no binding of ${exchanges}, and ${count === 1 ? 'was' : 'were'} discarded.`,
      };
    }
    case 'queued_twice':
      return {
        sentence: `${formatCounted(count, 'message')} ${count === 1 ? 'is' : 'are'} queued more than once, so the next consumer will receive duplicates.`,
      };
    case 'early_end': {
      const { soFar } = symptom;
      return {
        sentence: `The run ${describeStop(facts.brokenOff!)}, so the result is inconclusive.`,
        detail: `Up to that point, ${soFar ? toClause(describeSymptom(soFar, facts).sentence) : 'nothing was lost.'}`,
      };
    }
  }
}

export function joinSentence({ sentence, detail = '' }: DamageSentence): string {
  return `${sentence} ${detail}`.trimEnd();
}
