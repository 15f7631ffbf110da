/** Keeps the values of a user's files out of error messages. */
import { redactExcerpt } from '../../../scenario/redaction/values.ts';
import { ScenarioError } from '../../../scenario/problem.ts';

/** Runs a reader of a user's files. The errors that it throws quote keys, but no values. */
export function runQuotingKeysOnly<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof ScenarioError ? new ScenarioError(error.problems.map(redactExcerpt)) : error;
  }
}
