import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generateDefinitionTypes } from '../../sim/scenario/generators/definition-types.ts';
import { generateJsonSchema } from '../../sim/scenario/generators/json-schema.ts';

test('the committed JSON Schema is up to date', () => {
  const committed = readFileSync(new URL('../../scenarios/scenario.schema.json', import.meta.url), 'utf8');
  expect(committed).toBe(generateJsonSchema());
});

test('the committed types of defineScenario are up to date', () => {
  const file = new URL('../../sim/scenario/scenario-definition.ts', import.meta.url);
  expect(readFileSync(file, 'utf8')).toBe(generateDefinitionTypes());
});

test('the JSON Schema describes the units of files, not those of the engine', () => {
  const schema = JSON.parse(generateJsonSchema()) as { readonly [key: string]: unknown };
  expect(schema).toMatchObject({
    $schema: 'http://json-schema.org/draft-07/schema#',
    required: ['name', 'nodes'],
    additionalProperties: false,
  });
  expect(generateJsonSchema()).not.toMatch(/60000000|"us"/);
});
