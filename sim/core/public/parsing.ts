/**
 * Reads a user's YAML or JSON with the place of each value, and says what is wrong with it. It hides the parsers'
 * limits and the rules for secrets: throw `ScenarioError` for a place in a file and `UsageError` for a request, and
 * redact whatever you quote.
 */

// Plain data, and places in a text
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
} from '../scenario/text/document.ts';
export { tryParseJson } from '../scenario/text/json.ts';

// Documents whose values keep their places. `Part.node` and `readForeignYaml` give nodes of the `yaml` package
export { Part } from '../inputs/manifests/part.ts';
export { readDocuments, readParts } from '../inputs/manifests/documents.ts';
export { readExportPart } from '../inputs/manifests/export-part.ts';
export { readForeignYaml } from '../scenario/text/foreign-yaml.ts';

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

// Misspelt names
export { didYouMean, findMisspelling } from '../scenario/text/suggest.ts';
export { countEdits } from '../../model/catalog/rules/suggestions.ts';

// Secrets
export { redactScenarioText } from '../scenario/redaction/scenario-text.ts';
export { maskSetting } from '../scenario/redaction/passwords.ts';
export { createSecretMask, maskUrlPasswords } from '../scenario/redaction/secret-mask.ts';
export { redactDefinitions } from '../scenario/imports/definitions-text.ts';
export {
  isPlainInAnyCase,
  isPlainValue,
  redactExcerpt,
  redactUri,
  WITHHELD,
} from '../scenario/redaction/values.ts';
export { redactStaticShovel } from '../scenario/redaction/definitions.ts';
export { warnOfUnknownOptions } from '../inputs/check-arguments.ts';
