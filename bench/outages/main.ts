/**
 * `npm run bench -- outages SECONDS [PATTERN]` runs the experiments whose outage is known, with faults of that length.
 * It exits with 1 if any result is wrong. PATTERN selects them by name, and must match one.
 */
import process, { argv, stderr, stdout } from 'node:process';
import { checkOutage, listOutageExperiments } from './experiments.ts';

const [seconds = '30', pattern = ''] = argv.slice(2);
const experiments = listOutageExperiments(Number(seconds)).filter(({ name }) =>
  new RegExp(pattern).test(name),
);
if (experiments.length === 0) {
  stderr.write(`No experiment matches "${pattern}".\n`);
  process.exit(2);
}
let wrong = 0;
for (const experiment of experiments) {
  const problem = checkOutage(experiment);
  if (problem === null) continue;
  wrong += 1;
  stdout.write(`${experiment.name}: ${problem}\n`);
}
stdout.write(`${experiments.length - wrong} of ${experiments.length} outages are right.\n`);
process.exitCode = wrong === 0 ? 0 : 1;
