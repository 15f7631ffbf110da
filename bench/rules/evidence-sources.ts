/** Reads from the sources which files of the engine cite a rule, and which tests name a rule in their titles. */
import { readdirSync, readFileSync } from 'node:fs';
import { type EvidenceTables, idsIn } from './evidence.ts';
import { rules } from '../../sim/catalog/rules/registry.ts';
import { readCorpus } from '../differential/corpus.ts';

/** Folders whose tests use rule ids as sample data. Their titles are no evidence. */
const otherwiseEngaged = /^test\/(?:catalog\/rules|app\/cli|reports)\//;

/** The files that cite each rule, by the rule's id. Rules without a citing file are absent. */
export function citesByRule(): EvidenceTables['cites'] {
  const files = new Map<string, string[]>();
  for (const file of sources('sim')) {
    if (file.startsWith('sim/catalog/rules/')) continue;
    const source = readFileSync(file, 'utf8');
    const named = [...source.matchAll(/^const \{([^}]*)\} =\s+rulesByName;$/gm)].flatMap(([, names = '']) =>
      names.split(',').map((name) => name.trim().replace('_', '-')),
    );
    const asked = [...source.matchAll(/\bgetRule\('([^']+)'\)/g)].map(([, id = '']) => id);
    for (const id of [...named, ...asked]) files.set(id, [...(files.get(id) ?? []), file]);
  }
  return Object.fromEntries(
    rules.flatMap(({ id }) => {
      const found = files.get(id);
      return found === undefined ? [] : [[id, found] as const];
    }),
  );
}

/** Its titles are the names of the programs that it replays. */
const CORPUS_TEST = 'test/recordings/differential/corpus.recorded.push.test.ts';

/** Titles of tests that name a rule or a hazard, by file. Files without such titles are absent. */
export function testsByFile(): EvidenceTables['tests'] {
  const titles: [string, readonly string[]][] = [];
  for (const file of sources('test')) {
    if (!file.endsWith('.test.ts') || otherwiseEngaged.test(file)) continue;
    const all =
      file === CORPUS_TEST ? readCorpus().map(({ name }) => name) : titlesIn(readFileSync(file, 'utf8'));
    const naming = all.filter((title) => idsIn(title).length > 0);
    if (naming.length > 0) titles.push([file, naming]);
  }
  return Object.fromEntries(titles);
}

/** The first argument of each `test`, `it` and `describe`, also after a table of `each`. */
export function titlesIn(source: string): readonly string[] {
  const opening =
    /^ *(?:(?:test|it|describe)(?:\.\w+)*(?:\.each\(.*\))?|\](?: as [^(]*)?\))\(\s*(['"`])(.*?)\1(?=[,)])/gm;
  return [...source.matchAll(opening)].map(([, , title = '']) => title);
}

function sources(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => `${folder}/${file.replaceAll('\\', '/')}`)
    .toSorted();
}
