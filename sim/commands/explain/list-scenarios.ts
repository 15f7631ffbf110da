/** `watership explain --scenarios [WORD...]`: an overview of the built-in scenarios, or those with all the words. */
import path from 'node:path';
import { type Blocks, code, column, field, section, table, tint } from '../../output/document/blocks.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import {
  type BuiltInScenario,
  locateBuiltInScenario,
  readBuiltInScenarios,
  summarizeScenario,
} from './built-in-scenarios.ts';
import { FIRST_SCENARIOS, listScenarioFolders, SCENARIO_FOLDERS } from './scenario-overview.ts';
import { splitWords } from './search-words.ts';

export function describeScenarioOverview(): Blocks {
  const first = Object.entries(FIRST_SCENARIOS).map(([pathInPackage, lesson]) =>
    describeScenarioFile(locateBuiltInScenario(pathInPackage), lesson),
  );
  const rows = listScenarioFolders().map(({ folder, count, description }) => [
    folder,
    `${count}`,
    description,
  ]);
  return [
    section('Start with these', first),
    section('Folders', table([column('text'), column('number'), column('prose')], rows)),
    field('More', 'Add words to search, or --all to list every scenario'),
  ];
}

/**
 * The scenarios whose path, name, description or matrix contains each phrase, in the order of the folders.
 * Throws UsageError if there is none.
 */
export function findScenarios(phrases: readonly string[]): readonly BuiltInScenario[] {
  const wanted = phrases.map(splitWords);
  const found = readBuiltInScenarios((text) => wanted.flat().every((word) => text.includes(word))).filter(
    ({ pathInPackage, name, description, matrix }) => {
      const text = splitWords(`${pathInPackage} ${name} ${description} ${matrix}`).join(' ');
      return wanted.every((words) => words.length > 0 && text.includes(words.join(' ')));
    },
  );
  if (found.length === 0)
    throw new UsageError(`no scenario mentions ${phrases.map((phrase) => `"${phrase}"`).join(' and ')}`);
  const folders = Object.keys(SCENARIO_FOLDERS);
  const rank = ({ pathInPackage }: BuiltInScenario): number => folders.indexOf(pathInPackage.split('/')[0]!);
  return found.toSorted((a, b) => rank(a) - rank(b));
}

/** Without phrases, lists every scenario with one sentence. Throws UsageError if none has the phrases. */
export function describeScenarios(phrases: readonly string[]): Blocks {
  const scenarios = findScenarios(phrases);
  const folders = new Set(scenarios.map(({ pathInPackage }) => path.posix.dirname(pathInPackage)));
  return [...folders].map((folder) => {
    const own = scenarios.filter(({ pathInPackage }) => path.posix.dirname(pathInPackage) === folder);
    const entries = own.map((each) =>
      describeScenarioFile(each.file, (phrases.length > 0 && each.description) || summarizeScenario(each)),
    );
    return section(folder, entries);
  });
}

export function describeScenarioFile(file: string, summary: string): Blocks {
  return [code([`  ${file}`]), field('', [tint('muted', summary)])];
}
