/** The line that follows the headline of every verdict on a scenario with guesses. */
import { formatAssumed, type WithGuesses } from '../words/assumed.ts';
import { type Blocks, field } from './blocks.ts';

export function describeAssumed(source: WithGuesses): Blocks {
  const text = formatAssumed(source);
  return text !== '' && { ...field('Assumed', text), tone: 'unsure' };
}
