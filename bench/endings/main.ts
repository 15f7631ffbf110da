/**
 * `npm run bench -- endings SEED COUNT` draws setups of which some end out of service, and compares each verdict with
 * a run whose traffic goes on for ten more minutes. It exits with 1 if more than one in 100 differs. `--keep FOLDER`
 * saves those setups.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { drawEndingsCase } from './draw.ts';
import { scoreEnding } from './score.ts';

const CASES_PER_DIFFERENCE = 100;

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: { keep: { type: 'string' } },
});
const [seed = 1, count = 200] = positionals.map(Number);
let [outOfService, differences] = [0, 0];
for (let index = 0; index < count; index++) {
  const drawn = drawEndingsCase(seed, index);
  const { isInService, passed } = scoreEnding(drawn);
  outOfService += Number(!isInService);
  if (passed === isInService) continue;
  differences += 1;
  stdout.write(`${drawn.name}: ${passed ? 'false pass' : 'false alarm'}\n`);
  if (values.keep === undefined) continue;
  mkdirSync(values.keep, { recursive: true });
  writeFileSync(path.join(values.keep, `${drawn.name}.yaml`), drawn.write());
}
stdout.write(
  `${count - differences} of ${count} verdicts agree. ${outOfService} setups end out of service.\n`,
);
process.exitCode = differences * CASES_PER_DIFFERENCE > count ? 1 : 0;
