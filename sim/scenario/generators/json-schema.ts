/** JSON Schema of the scenario language. Editors use it to complete and check scenario files. */
import stringify from 'json-stringify-pretty-compact';
import * as z from 'zod';
import { buildSchemaRules } from './json-schema-rules.ts';
import { scenario } from '../schema/scenario.ts';
import { formatDefault } from './type-text.ts';
import { allowSpellings } from './spellings.ts';

/** Text of the JSON Schema (draft 7) for a scenario file, with a line feed at its end. */
export function generateJsonSchema(): string {
  const schema = z.toJSONSchema(scenario, {
    target: 'draft-7',
    io: 'input',
    unrepresentable: 'any',
    reused: 'ref',
    override: ({ zodSchema, jsonSchema: part }) => {
      allowSpellings(zodSchema, part);
      delete part.default;
      const value = formatDefault(zodSchema);
      if (value !== undefined) part.default = value;
    },
  });
  const rules = buildSchemaRules();
  const whole = {
    ...schema,
    allOf: rules.allOf,
    definitions: { ...(schema['definitions'] as object), ...rules.definitions },
    title: 'Watership scenario, version 1',
  };
  // A line for each value would bloat the package.
  const text = stringify(whole, { indent: 1, maxLength: 120 });
  return `${text}\n`;
}
