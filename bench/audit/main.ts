/**
 * Checks the invariants of `audit` on the repositories in the given folders. `--static` simulates nothing, and
 * `--bitnami FOLDER` renders values files with that chart. It uses `docker-compose`, `helm` and `kustomize` if present.
 */
import process from 'node:process';
import { parseArgs } from 'node:util';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { checkInvariants } from './invariants.ts';

const { values, positionals } = parseArgs({
  options: { static: { type: 'boolean' }, bitnami: { type: 'string' } },
  allowPositionals: true,
});
const options = { simulatesRenaming: values.static !== true, usesRealTools: true, bitnami: values.bitnami };
const tally: string[] = [];
let failed = 0;
for (const folder of positionals) {
  const report = await checkInvariants(folder, options);
  tally.push(...report.tally);
  if (report.violations.length === 0) continue;
  failed += 1;
  console.log([folder, ...report.violations].join('\n  '));
}
for (const [what, same] of groupBy(tally.toSorted(), (each) => each))
  console.log(`${String(same.length).padStart(5)}  ${what}`);
console.log(`${failed} of ${positionals.length} repositories violate an invariant.`);
process.exitCode = failed === 0 ? 0 : 1;
