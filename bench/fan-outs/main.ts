/** `npm run bench -- fan-outs SEED COUNT` prints each "Why", and exits with 1 if any blames the wrong queue. */
import process, { argv, stdout } from 'node:process';
import { checkFanOut } from './check-fan-out.ts';

const [first = 1, count = 30] = argv.slice(2).map(Number);
let right = 0;
for (let seed = first; seed < first + count; seed += 1) {
  const { why, problems } = checkFanOut(seed);
  if (problems.length === 0) right += 1;
  stdout.write(`${[`seed ${seed}: ${problems.join(', ') || 'right'}`, ...why].join('\n  ')}\n`);
}
stdout.write(`${right} of ${count} answers name the right queue, and no other.\n`);
process.exitCode = right === count ? 0 : 1;
