/** The scenarios whose answers `main.ts` checks. */
import { readdirSync } from 'node:fs';
import { stringify } from 'yaml';
import { SurvivalGrid } from '../../sim/commands/survival/grid.ts';
import { loadFile, loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { drawPairCases } from '../pairs/cases.ts';
import { SetupDice } from '../planted/dice.ts';
import { drawSystem } from '../systems/draw-system.ts';
import { drawTextbookCase, type TextbookCase } from '../textbook/draw.ts';

export interface AnswerCase {
  readonly name: string;
  readonly load: () => Scenario;
  readonly textbook?: TextbookCase;
}

/** Each cell of these files, or else of all bundled scenarios. */
export function loadAnswerCases(files: readonly string[]): readonly AnswerCase[] {
  return (files.length > 0 ? files : listBundledFiles()).flatMap((file) =>
    loadFile(file).map((scenario) => ({
      name: Object.keys(scenario.matrix).length === 0 ? file : `${file} ${JSON.stringify(scenario.matrix)}`,
      load: () => scenario,
    })),
  );
}

function listBundledFiles(): readonly string[] {
  return readdirSync('scenarios', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => `scenarios/${file}`)
    .toSorted();
}

/** In turn a textbook case, and a sound or a broken pair of features with one fault of `survives`. */
export function drawAnswerCases(seed: number, count: number): readonly AnswerCase[] {
  return drawPairCases(seed, Math.ceil(count / 2))
    .flatMap((pair, nth): readonly AnswerCase[] => {
      const textbook = drawTextbookCase(seed, nth);
      const setup = nth % 2 === 0 ? 'broken' : 'sound';
      const name = `${pair.name}-${setup}`;
      return [
        { name: textbook.name, load: () => loadText('textbook.yaml', textbook.text)[0]!, textbook },
        { name, load: () => addFault(name, pair[setup]) },
      ];
    })
    .slice(0, count);
}

/** The systems of `count` seeds, from `firstSeed` on. */
export function drawSystemCases(firstSeed: number, count: number): readonly AnswerCase[] {
  return Array.from({ length: count }, (_, nth) => ({
    name: `system-${firstSeed + nth}`,
    load: () =>
      loadText(
        'system.yaml',
        stringify(drawSystem(firstSeed + nth).scenario, { aliasDuplicateObjects: false }),
      )[0]!,
  }));
}

function addFault(name: string, text: string): Scenario {
  const grid = new SurvivalGrid(loadText(`${name}.yaml`, text)[0]!);
  return grid.stageFault(new SetupDice(`${name}/fault`).shuffle([...grid.faults])[0]!);
}
