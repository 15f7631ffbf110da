/**
 * `npm run bench -- incident-cuts [--cuts N] [--seed N] [--scenarios N]` cuts random excerpts from recorded and
 * simulated logs, and checks that `incident` states nothing about an excerpt that is not true of the whole log. It
 * prints each violation, and exits with 1 if there is any.
 */
import { readdirSync } from 'node:fs';
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { RandomStream } from '../../sim/kernel/random.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import { type LogSet, prepareCuts, readRecordedLogs } from './cuts.ts';
import { simulateLogs } from './read-back.ts';

const { values } = parseArgs({
  args: argv.slice(2),
  options: {
    cuts: { type: 'string', default: '1000' },
    seed: { type: 'string', default: '1' },
    scenarios: { type: 'string', default: '40' },
  },
});
const random = new RandomStream(values.seed);
const pick = <Item>(items: readonly Item[]): Item => items[random.integer(items.length)]!;

function simulate(file: string): LogSet {
  const logs = simulateLogs(loadFile(`scenarios/${file}`)[0]!);
  return { name: file, files: new Map([...logs].map(([node, lines]) => [`rabbit@${node}.log`, lines])) };
}

const scenarios = readdirSync('scenarios', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.yaml'))
  .toSorted();
const recorded = readRecordedLogs('.');
const simulated = Array.from({ length: Number(values.scenarios) }, () => simulate(pick(scenarios)));
const checks = new Map<LogSet, ReturnType<typeof prepareCuts>>();
const totals = { statements: 0, healthy: 0, failed: 0 };
for (let nth = 0; nth < Number(values.cuts); nth++) {
  const logs = pick(nth % 2 === 0 || simulated.length === 0 ? recorded : simulated);
  const { ranges, statements, isHealthy, violations } = getOrInsert(checks, logs, () => prepareCuts(logs))(
    random,
  );
  totals.statements += statements;
  totals.healthy += Number(isHealthy);
  totals.failed += Number(violations.length > 0);
  for (const violation of violations) stdout.write(`${logs.name} (${ranges.join(', ')})\n  ${violation}\n`);
}
stdout.write(
  `${values.cuts} cuts of ${checks.size} logs, ${totals.healthy} of them from healthy ones, with ${totals.statements} statements: ${totals.failed} with a violation\n`,
);
if (totals.failed > 0) process.exitCode = 1;
