/** Gives each statement of a run's diagnosis its sentence. */
import { describeExplanation, describeReason } from '../clauses/describe-reason.ts';
import { formatNounWithNames, formatSubject } from '../../text/phrases.ts';
import type { RunStatement } from '../../analysis/diagnosis/statements.ts';
import type { Symptom } from '../../analysis/diagnosis/symptoms.ts';
import { describeFactorStatement } from '../clauses/factor-texts.ts';
import { describeRecord } from '../clauses/record-clauses.ts';
import { describeShortage } from '../clauses/describe-shortage.ts';
import { describeStatedStep } from '../clauses/step-clauses.ts';
import { describeUnboundKey } from '../notes/unbound-key.ts';
import { describeWaitEnding } from '../clauses/wait-endings.ts';
import { findText } from './fill-in-texts.ts';
import { noteSentence } from '../notes/note-texts.ts';

/** Returns the sentences in the order of the statements. */
export function wordStatements(
  statements: readonly RunStatement[],
  wordSymptom: (symptom: Symptom) => string,
): readonly string[] {
  const texts: string[] = [];
  for (const statement of statements) texts.push(word(statement));
  return texts;

  function word(statement: RunStatement): string {
    switch (statement.type) {
      case 'step':
        return `${describeStatedStep(statement.step)}${statement.isStaging ? ', to let messages pile up for the test' : ''}.`;
      case 'record':
        return `${describeRecord(statement.reading)}.`;
      case 'shortage':
        return describeShortage(statement.shortage, statement.facts);
      case 'explanation':
        return `${describeExplanation(statement)}.`;
      case 'symptom':
        return wordSymptom(statement.symptom);
      case 'wait_ending':
        return describeWaitEnding(statement.ending, statement.clients);
      case 'factor':
        return describeFactorStatement(statement.factor);
      case 'note':
        return noteSentence(statement.note);
      case 'reason':
        return `${describeReason(statement.reason)}.`;
      case 'unbound_key':
        return describeUnboundKey(statement.key);
      case 'unrouted':
        return 'These messages reached no queue.';
      case 'no_connection':
        return `${formatSubject('publisher', [statement.publisher])} had no connection.`;
      case 'handler_interrupted':
        return `The work of ${formatNounWithNames('consumer', statement.consumers)} was cut short, and began again with the next delivery.`;
      case 'sequence':
        return statement.parts.map((part) => findText(texts, part)).join(' ');
    }
  }
}
