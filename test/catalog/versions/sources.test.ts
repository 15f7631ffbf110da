// The differences between versions of RabbitMQ refer to existing rules and hazards, and each has a source. The rules
// in docs/reference/versions.md exist, too.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { explain } from '../../commands/explain/explained.ts';
import { differences } from '../../../sim/catalog/rules/other-versions.ts';

const ID = /\b(?:OVR|NET|CLU|PAR|MIR|BRK|QQ|CLI|HAZ|HAZ4|HAZ4-Q|K|C4|Q4|S4|B4)-[1-9]\d*\b/g;

test('docs/reference/versions.md and the list of differences only name existing rules and hazards', () => {
  const page = readFileSync(path.join(import.meta.dirname, '../../../docs/reference/versions.md'), 'utf8');
  const named = differences.flatMap(({ about, text }) => [...about, text]).join(' ');
  const ids = new Set(`${page} ${named}`.match(ID));
  expect(ids.size).toBeGreaterThan(50);
  for (const id of ids) expect(() => explain(id)).not.toThrow();
});

test('every difference between versions has a source', () => {
  expect(differences.length).toBeGreaterThan(35);
  for (const { source } of differences) expect(source).toMatch(/notes|#\d+|page|sources|observed|inferred/);
});
