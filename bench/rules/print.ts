/**
 * The last step of `npm run bench -- rules`: prints the evidence for the rules, the rules without evidence, and the
 * rules that are not modelled, with the reason. It reads the tables that bench/rules/main.ts has just written. It also
 * writes the counts for `explain --evidence`.
 *
 * Exits with 1 if a modelled rule has no evidence, or if code cites a rule that sim/catalog/rules/rule-status.ts
 * calls not modelled or built in.
 */
import { writeFileSync } from 'node:fs';
import process, { stdout } from 'node:process';
import { countEvidence, evidenceFor, hasEvidence, tables } from './evidence.ts';
import { hazards, rules } from '../../sim/catalog/rules/registry.ts';
import { builtIn, notModelled } from '../../sim/catalog/rules/rule-status.ts';
import { summaryText, unexercised } from './page.ts';

const counts = 'sim/catalog/rules/evidence-counts.json';

// Names of tests and files are left out: they mean something in the repository only.
const rows = [...rules, ...hazards]
  .filter(({ id }) => hasEvidence(evidenceFor(id)))
  .map(({ id }) => `"${id}": [${countEvidence(id).join(', ')}]`);
const filledLines = rows.join(', ').replaceAll(/(.{1,106}\],) /g, '$1\n  ');

writeFileSync(counts, `{\n  ${filledLines}\n}\n`);
stdout.write(`${summaryText()}\nWritten to ${counts}\n`);
const stale = [...notModelled.keys(), ...builtIn.keys()].filter((id) => tables.cites[id] !== undefined);
if (stale.length > 0)
  stdout.write(
    `Code cites these rules: take their lines out of sim/catalog/rules/rule-status.ts: ${stale.join(' ')}\n`,
  );
if (unexercised().length > 0 || stale.length > 0) process.exitCode = 1;
