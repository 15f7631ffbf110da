/**
 * `npm run bench -- agreement SEED COUNT [FAULTS]` draws setups, and compares the damage and the outage that `audit`
 * and `survives` report for the same fault. `FAULTS` limits the faults of each setup. Exits with 1 if any differ.
 */
import process, { argv, stderr, stdout } from 'node:process';
import { isDeepStrictEqual } from 'node:util';
import { compareFaults } from './same-fault.ts';

const [seed = Number.NaN, count = Number.NaN, faults = Number.MAX_SAFE_INTEGER] = argv.slice(2).map(Number);
if (![seed, count, faults].every((each) => Number.isSafeInteger(each) && each > 0)) {
  stderr.write('SEED, COUNT and FAULTS must be whole numbers above 0.\n');
  process.exit(2);
}

const tally = { faults: 0, damaging: 0, undecided: 0, different: 0 };
for (let index = 0; index < count; index += 1)
  for (const compared of await compareFaults(seed, index, faults)) {
    const { ofTest, ofAudit } = compared;
    tally.faults += 1;
    if (ofTest === null) tally.undecided += 1;
    else if (ofTest.damage!.length > 0) tally.damaging += 1;
    if (isDeepStrictEqual(ofTest, ofAudit)) continue;
    tally.different += 1;
    stdout.write(`setup ${index}: ${JSON.stringify(compared)}\n`);
  }
const counts = Object.entries(tally).map(([name, value]) => `${value} ${name}`);
stdout.write(`${count} setups of seed ${seed}: ${counts.join(', ')}\n`);
if (tally.different > 0) process.exitCode = 1;
