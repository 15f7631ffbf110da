// What lint cannot see in a single file: cycles between folders.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';

type Import = readonly [from: string, to: string];

describe('cycles between folders', () => {
  const sourceImports = ['sim', 'reports'].flatMap(listImports);

  test('no sibling folders import each other', () => {
    expect(findFoldersInCycles(sourceImports)).toEqual([]);
  });

  // To break a cycle, move the shared types to a file of their own, or let the user declare the interface it needs.
  test('no cycle of files leaves its folder', () => {
    expect(findCrossingsInCycles(sourceImports)).toEqual([]);
  });

  test('a cycle of siblings is found at any depth, and through any number of folders', () => {
    const imports: Import[] = [
      ['sim/x/a/1.ts', 'sim/x/b/deep/1.ts'],
      ['sim/x/b/2.ts', 'sim/x/c/1.ts'],
      ['sim/x/d/1.ts', 'sim/x/a/1.ts'],
    ];
    expect(findFoldersInCycles(imports)).toEqual([]);
    imports.push(['sim/x/c/2.ts', 'sim/x/a/2.ts']);
    expect(findFoldersInCycles(imports)).toEqual(['sim/x/a', 'sim/x/b', 'sim/x/c']);
  });

  test('a cycle of files is found between a folder and its subfolder, but not within a folder', () => {
    const imports: Import[] = [
      ['sim/x/1.ts', 'sim/x/2.ts'],
      ['sim/x/2.ts', 'sim/x/1.ts'],
      ['sim/x/2.ts', 'sim/x/a/1.ts'],
      ['sim/x/a/1.ts', 'sim/x/a/2.ts'],
      ['sim/x/a/2.ts', 'sim/x/3.ts'],
    ];
    expect(findCrossingsInCycles(imports)).toEqual([]);
    imports.push(['sim/x/3.ts', 'sim/x/1.ts']);
    expect(findCrossingsInCycles(imports)).toEqual([
      ['sim/x/2.ts', 'sim/x/a/1.ts'],
      ['sim/x/a/2.ts', 'sim/x/3.ts'],
    ]);
  });

  test.each([
    "import { a } from '../a.ts';",
    "import type { A } from '../a.ts';",
    "export type * from '../a.ts';",
    "import '../a.ts';",
    "await import('../a.ts');",
    "await import(\n  '../a.ts'\n);",
  ])('%j counts as an import', (source) => {
    expect(parseImports('sim/x/b/1.ts', source)).toEqual([['sim/x/b/1.ts', 'sim/x/a.ts']]);
  });
});

function listImports(top: string): Import[] {
  return readdirSync(top, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => `${top}/${file.replaceAll(path.sep, '/')}`)
    .flatMap((file) => parseImports(file, readFileSync(file, 'utf8')));
}

/** Includes imports of types, and `import()`. The folder reports/ counts as one of those in sim/. */
function parseImports(file: string, source: string): Import[] {
  const locate = (each: string): string => each.replace(/^reports\//, 'sim/reports/');
  return [...source.matchAll(/\b(?:from |import |import\(\s*)'(\.[^']+\.ts)'/g)].map(([, specifier = '']) => [
    locate(file),
    locate(path.posix.join(file, '..', specifier)),
  ]);
}

/** Compares sibling folders. The files at the top of a folder may both use its subfolders and serve them. */
function findFoldersInCycles(imports: readonly Import[]): string[] {
  const betweenSiblings = imports.flatMap((files): Import[] => {
    const [from = [], to = []] = files.map((file) => file.split('/').slice(0, -1));
    const fork = from.findIndex((name, depth) => name !== to[depth]);
    if (fork === -1 || fork === to.length) return [];
    const [user = '', used = ''] = [from, to].map((names) => names.slice(0, fork + 1).join('/'));
    return [[user, used]];
  });
  return [...new Set(findImportsInCycles(betweenSiblings).map(([user]) => user))].toSorted();
}

/** The imports by which a cycle of files passes from one folder to another, which may be its parent or its child. */
function findCrossingsInCycles(imports: readonly Import[]): Import[] {
  return findImportsInCycles(imports).filter(([from, to]) => path.dirname(from) !== path.dirname(to));
}

/** An import is part of a cycle if further imports lead back to the importer. */
function findImportsInCycles(imports: readonly Import[]): Import[] {
  const uses = new Map<string, Set<string>>();
  for (const [from, to] of imports) getOrInsert(uses, from, () => new Set<string>()).add(to);
  const findReachable = (start: string): Set<string> => {
    const reached = new Set([start]);
    for (const each of reached) for (const next of uses.get(each) ?? []) reached.add(next);
    return reached;
  };
  const reachable = new Map<string, Set<string>>();
  return imports.filter(([from, to]) => getOrInsert(reachable, to, () => findReachable(to)).has(from));
}
