/**
 * `npm run bench -- deliveries FOLDER` compares each `NAME.yaml` with the `NAME.json` that `conform --out` wrote, by
 * the deliveries to each subscriber. Exits with 1 if a real run is unlikely.
 */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import process, { argv, stdout } from 'node:process';
import { loadFile } from '../../sim/scenario/load.ts';
import { endAsPlanned } from '../../sim/tools/conform/simulate-seeds.ts';
import { readRecording } from '../../sim/tools/conform/stored-recording.ts';
import { compareDeliveries } from './deliveries.ts';

const [folder = 'test/recordings/systems'] = argv.slice(2);
const print = (line: string): void => void stdout.write(`${line}\n`);

const verdicts: boolean[] = [];
for (const name of readdirSync(folder).filter((file) => file.endsWith('.yaml'))) {
  const scenario = endAsPlanned(loadFile(path.join(folder, name))[0]!);
  const file = path.join(folder, name.replace(/yaml$/, 'json'));
  if (!existsSync(file)) {
    print(`${name}: not recorded`);
    continue;
  }
  for (const { isLikely, differences } of compareDeliveries(scenario, readRecording(file, scenario, print))) {
    verdicts.push(isLikely);
    print(`${name}: ${isLikely ? 'likely' : 'UNLIKELY'}`);
    for (const { workload, real, simulated } of differences)
      print(`  "${workload}" had ${real} deliveries, and ${simulated} in the nearest seed`);
  }
}
print(`Real runs likely: ${verdicts.filter(Boolean).length} of ${verdicts.length}`);
if (verdicts.length === 0 || verdicts.includes(false)) process.exitCode = 1;
