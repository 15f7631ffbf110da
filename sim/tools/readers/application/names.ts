/** The names by which code refers to queues and other values. */
import type { QueueName } from '../application-facts.ts';
import type { Expression } from './expressions.ts';
import type { SourceFile } from './source-file.ts';

export function describeName(expression: Expression | undefined): string {
  if (expression?.kind === 'construction') return expression.name;
  return expression?.kind === 'name' ? expression.path : '';
}

/** Only the name of a variable is shown: other code may contain a secret. */
export function toQueueName(source: SourceFile, expression: Expression | undefined): QueueName {
  const name = describeName(expression).replace(/^this\./, '') || 'name';
  const text = `\${${name}${expression?.kind === 'construction' ? '()' : ''}}`;
  return {
    text,
    isLiteral: false,
    variable: expression ? source.identify(expression) : source.file,
    configured: expression && source.findConfigured(expression),
  };
}

export const toKey = ({ text, variable }: QueueName): string => variable ?? text;
