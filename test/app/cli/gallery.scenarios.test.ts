// Promise: `explain --gallery` tells for each hazard whether it showed and what prevented it. Its exit code tells
// whether all hazards behaved as expected.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { hazards } from '../../../sim/catalog/rules/registry.ts';
import { notShown } from '../../../sim/catalog/rules/rule-status.ts';
import { InvariantError } from '../../../sim/kernel/invariant.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { engine, inFolder, perform } from './captured.ts';

const judged = (hazard: boolean) => ({
  judgement: { checked: [], failures: [], anyOf: [], sometimes: null, hazard },
});
const here = (scenario: Scenario): boolean => scenario.expect?.hazard?.here === true;
const asItShould = engine((scenario) => ({ run: judged(here(scenario)) }));
const everywhere = engine((scenario) =>
  here(scenario)
    ? { run: judged(true) }
    : {
        verdict: 'failed',
        failures: [{ line: 9, expected: 'HAZ-3 does not show', observed: '7 lost by MIR-18' }],
        run: judged(true),
      },
);

describe('gallery', () => {
  test('`gallery` ends with 0 if each hazard shows exactly where it is expected', async () => {
    const { code, out } = await perform(['explain', '--gallery', 'haz3', 'HAZ-41', '--seeds', '2'], {
      runner: asItShould,
    });
    expect(code).toBe(0);
    const text = out.replaceAll(/\s+/g, ' ');
    expect(text).toMatch(
      /✓ HAZ-3 .*Occurred in 2 of 2 runs.*Prevented by ha-sync-mode: automatic; a quorum queue; ha-promote-on-failure: when-synced/,
    );
    expect(text).toMatch(/✓ HAZ-41 .*No setting prevents it\./);
    expect(out).toContain('2 hazards demonstrated in a simulated cluster');
  });

  test('`gallery` fits a terminal of 80 columns', async () => {
    const { out } = await perform(['gallery', 'HAZ-3', '--seeds', '1'], {
      runner: everywhere,
      outColumns: 80,
    });
    // A command stays on one line, as it is there to be copied.
    const lines = out.split('\n').filter((line) => !line.includes('npx watership'));
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  });

  test('`gallery` ends with 1 if a hazard shows in spite of its remedy, and gives the command', async () => {
    const { code, out } = await perform(['gallery', 'HAZ-3', '--seeds', '1'], { runner: everywhere });
    expect(code).toBe(1);
    expect(out).toMatch(/✗ HAZ-3 .*\n.* Not always prevented by/);
    expect(out).toContain('line 9: expected HAZ-3 does not show, observed 7 lost by MIR-18');
    expect(out).toMatch(/Rerun {3}npx watership run \S*HAZ-03\S* --seed 1 --set/);
  });

  test('`gallery` ends with 1 if an expected hazard does not show', async () => {
    const never = engine(() => ({ run: judged(false) }));
    expect((await perform(['gallery', 'HAZ-3', '--seeds', '1'], { runner: never })).code).toBe(1);
  });

  test('`gallery` ends with 3 on an internal error, and goes on with the other hazards', async () => {
    const breaks = engine((scenario) => {
      if (scenario.name.startsWith('HAZ-03')) throw new InvariantError('a copy ended twice');
      return { run: judged(here(scenario)) };
    });
    const { code, out, err } = await perform(['gallery', 'HAZ-3', 'HAZ-5', '--seeds', '1'], {
      runner: breaks,
    });
    expect(code).toBe(3);
    expect(err).toContain('a copy ended twice');
    expect(err).toMatch(/watership run --debug \S*HAZ-03\S* --seed 1 /);
    expect(out).toMatch(/✓ +HAZ-5 /);
  });

  test('`gallery --json` prints one line for each hazard', async () => {
    const { code, out, err } = await perform(['gallery', '--json', '--seeds', '1'], { runner: asItShould });
    expect(err).toBe('');
    expect(code).toBe(0);
    const lines = out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as { readonly hazard: string });
    const ids = hazards.map(({ id }) => id).filter((id) => !notShown.has(id));
    expect(lines.map(({ hazard }) => hazard).toSorted()).toEqual(ids.toSorted());
  });

  test('`gallery --report` writes a page with the hazard', async () => {
    const file = inFolder('gallery.html');
    const { out } = await perform(['gallery', 'HAZ-3', '--seeds', '1', '--report', file], {
      runner: asItShould,
    });
    expect(out).toContain(`Report  ${file}`);
    expect(readFileSync(file, 'utf8')).toContain('id="HAZ-3"');
  });

  test.each([
    { args: ['HAZ-300'], message: 'unknown hazard "HAZ-300"' },
    { args: ['MIR-16'], message: 'MIR-16 is a rule' },
    { args: ['--seeds', '0'], message: '--seeds must be a whole number' },
    { args: ['--sedes', '3'], message: 'no option --sedes' },
  ])('`gallery` ends with 2 for $args', async ({ args, message }) => {
    const { code, err, out } = await perform(['gallery', ...args], { runner: asItShould });
    expect(code).toBe(2);
    expect(err).toContain(message);
    expect(out).toBe('');
  });
});
