/** `npm run bench -- systems SEED COUNT` checks the service graphs of the systems with the seeds from SEED on. */
import process, { argv, stdout } from 'node:process';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { checkDue } from './check-due.ts';
import { drawSystem } from './draw-system.ts';

prepareForManyRuns();
const [first = 1, count = 200] = argv.slice(2).map(Number);
let [wrong, short] = [0, 0];
for (let seed = first; seed < first + count; seed += 1) {
  const system = drawSystem(seed);
  const checked = checkDue(system);
  for (const problem of checked.problems) stdout.write(`${seed} (${system.fault}): ${problem}\n`);
  wrong += Number(checked.problems.length > 0);
  short += checked.short;
}
stdout.write(`${count - wrong} of ${count} systems hold; ${short} subscribers had a shortfall\n`);
process.exitCode = wrong === 0 && count > 0 ? 0 : 1;
