/** Reads a definitions export with the place of each value, as manifests are read. */
import { isMap } from 'yaml';
import { normaliseExport } from '../../scenario/imports/definitions.ts';
import { redactDefinitions } from '../../scenario/imports/definitions-text.ts';
import { readJson } from '../../scenario/text/json.ts';
import { Part } from './part.ts';

/**
 * The export in one form for all versions of RabbitMQ. Neither its values nor the text of its origin have secrets.
 * Throws ScenarioError if the text is not JSON.
 */
export function readExportPart(file: string, text: string): Part {
  const redacted = redactDefinitions(file, text);
  const contents = readJson(redacted.origin, redacted.text);
  if (isMap(contents)) normaliseExport(contents);
  return Part.fromDocument(redacted.origin, { contents });
}
