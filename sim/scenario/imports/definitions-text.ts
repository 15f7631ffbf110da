/** Text of a definitions file, from any source. Its passwords are never shown, not even in errors. */
import { createOrigin, type Origin } from '../text/document.ts';
import { readJson } from '../text/json.ts';
import { ScenarioError, type Place } from '../problem.ts';
import { buildAllowList } from '../redaction/definitions.ts';
import { redactJson } from '../redaction/json.ts';
import { maskValues } from '../redaction/values.ts';

export interface DefinitionsFile {
  /** Text for messages. It has no secrets, and the same positions as the file. */
  readonly origin: Origin;
  readonly text: string;
}

/** Reads the file that `scenario` names as `written`, at `place`. Throws a ScenarioError for that place. */
export type ReadDefinitions = (scenario: string, written: string, place: Place) => DefinitionsFile;

/** Withholds every value that the model does not read. Invalid JSON is left for the reader to report. */
export function redactDefinitions(file: string, text: string): DefinitionsFile {
  try {
    const root = readJson(createOrigin(file, text), text);
    const redacted = redactJson(text, root, buildAllowList(root));
    return { origin: createOrigin(file, redacted), text: redacted };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { origin: createOrigin(file, maskValues(text)), text };
  }
}
