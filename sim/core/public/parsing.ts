/**
 * Reads a user's text, and says what is wrong with it. Throw `ScenarioError` for a place in a file, and `UsageError`
 * for a request. Redact whatever you quote.
 */

// YAML and JSON with the place of each value
export {
  createOrigin,
  type Data,
  type DataMap,
  isDataMap,
  locateOffset,
  type Origin,
  type Path,
  readField,
  toList,
  toMap,
  readYaml,
} from '../scenario/document.ts';
export { readForeignYaml } from '../scenario/foreign-yaml.ts';
export { tryParseJson } from '../scenario/json.ts';

// Errors
export { UsageError } from '../inputs/usage-error.ts';
export {
  createProblem,
  type Place,
  type Problem,
  problemLimit,
  ScenarioError,
  type Warning,
} from '../scenario/problem.ts';
export { didYouMean, findMisspelling } from '../scenario/suggest.ts';
export { countEdits } from '../../model/catalog/rules/suggestions.ts';

// Secrets
export { redactDefinitions } from '../scenario/definitions-text.ts';
export { isPlainValue, redactExcerpt, redactUri, WITHHELD } from '../scenario/redaction/values.ts';
export { redactStaticShovel } from '../scenario/redaction/definitions.ts';
