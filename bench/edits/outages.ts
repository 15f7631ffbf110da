/**
 * `npm run bench -- edits SEED COUNT outages` edits COUNT setups under `survives`. A baseline must fail every edit that
 * doubles an outage of 10 s or more, and at most 2 % of the harmless ones. Both are read from the clients' histories.
 */
import path from 'node:path';
import { stdout } from 'node:process';
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { SetupDice } from '../planted/dice.ts';
import { DEAD_LETTERS, drawServiceSetup, growingEdits, slowingEdits } from './service-setups.ts';
import { runCase, saveBaseline } from './trial.ts';

const FALSE_ALARM_SHARE_MAX = 0.02;
const OUTAGE_SECONDS_MIN = 10;
const SLOWING_EDITS_PER_SETUP = 2;

type TestedSetup = NonNullable<ReturnType<typeof runCase>>;

/** By kind of fault: the longest pause of these publishers and queues. The first run has no added fault. */
function measurePauses({ report, clients }: TestedSetup, flows: readonly string[]): readonly number[] {
  const cells = report.survival!.cells.map(({ fault }, nth) => ({ fault, pauses: clients[nth + 1]!.pauses }));
  return [...groupBy(cells, ({ fault }) => fault).values()].map((own) =>
    Math.max(...own.flatMap(({ pauses }) => flows.map((flow) => pauses[flow] ?? 0))),
  );
}

/** Chance decides who waits behind a proxy, and whether a dead letter meets a fault. */
function comparePauses(before: TestedSetup, after: TestedSetup, hasProxies: boolean) {
  const flows = [...new Set(before.clients.flatMap(({ pauses }) => Object.keys(pauses)))];
  const alone = flows.filter((flow) => !hasProxies && flow !== DEAD_LETTERS);
  return [flows, ...alone.map((flow) => [flow])].flatMap((group) => {
    const longest = measurePauses(after, group);
    return measurePauses(before, group).map((was, nth) => ({ was, is: longest[nth]! }));
  });
}

function classifyEdit(kind: string, pauses: ReturnType<typeof comparePauses>): string {
  if (pauses.some(({ was, is }) => was >= OUTAGE_SECONDS_MIN && is >= 2 * was)) return 'doubling';
  return kind in growingEdits && pauses.every(({ was, is }) => is <= 1.5 * was + 5)
    ? 'harmless'
    : 'debatable';
}

function editSetup(name: string, file: string) {
  const dice = new SetupDice(name);
  const sound = drawServiceSetup(dice);
  const before = runCase(file, sound)!;
  const judge = saveBaseline(file, 'outages.json', before.report);
  const slowing = dice.shuffle(Object.entries(slowingEdits)).slice(0, SLOWING_EDITS_PER_SETUP);
  return [...slowing, ...Object.entries(growingEdits)].flatMap(([kind, edit]) => {
    const edited = structuredClone(sound);
    edit(edited, dice);
    if (isDeepStrictEqual(edited, sound)) return [];
    const after = runCase(file, edited)!;
    const pauses = comparePauses(before, after, (sound['proxies'] as unknown[]).length > 0);
    const { status, comparison } = judge(after.report);
    const [truth, fails] = [classifyEdit(kind, pauses), status !== 'passed'];
    stdout.write(`${name}, ${truth}, ${status}: ${kind}. ${comparison?.shortfalls?.[0]?.text ?? ''}\n`);
    if (truth === (fails ? 'harmless' : 'doubling'))
      stdout.write(`WRONG ${JSON.stringify({ pauses, comparison, sound, edited })}\n`);
    return { truth, fails };
  });
}

/** True if the baseline is within both limits. */
export function checkOutageEdits(seed: number, setups: number, folder: string): boolean {
  const file = path.join(folder, 'setup.yaml');
  const all = Array.from({ length: setups }, (_, nth) => editSetup(`outages/${seed}/${nth}`, file)).flat();
  const [doubling, harmless] = ['doubling', 'harmless', 'debatable'].map((truth) => {
    const own = all.filter((each) => each.truth === truth);
    const failed = own.filter(({ fails }) => fails).length;
    stdout.write(`${truth}: the baseline fails ${failed} of ${own.length}\n`);
    return failed / own.length;
  });
  return doubling === 1 && harmless! <= FALSE_ALARM_SHARE_MAX;
}
