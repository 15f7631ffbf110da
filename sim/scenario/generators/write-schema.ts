/** Part of the build: writes the JSON Schema, the types of `defineScenario` and the tables of the reference. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { generateDefinitionTypes } from './definition-types.ts';
import { generateJsonSchema } from './json-schema.ts';
import { fillTables, REFERENCE_PAGES } from './reference.ts';

// This program runs in dist/sim/scenario/, three levels below the repository.
const repository = path.join(import.meta.dirname, '../../../..');
mkdirSync(path.join(repository, 'scenarios'), { recursive: true });
writeFileSync(path.join(repository, 'scenarios/scenario.schema.json'), generateJsonSchema());

// This file is a source. Writing the same text again would make `is-built.js` call every build stale.
const typesFile = path.join(repository, 'sim/scenario/scenario-definition.ts');
const types = generateDefinitionTypes();
if (readFileSync(typesFile, 'utf8') !== types) writeFileSync(typesFile, types);

const pages = REFERENCE_PAGES.map((page) => path.join(repository, page));
const filled = fillTables(pages.map((page) => readFileSync(page, 'utf8')));
for (const [index, page] of pages.entries()) writeFileSync(page, filled[index]!);
