// `--help` answers at once, because large modules are only loaded when a command needs them.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

const cli = path.resolve(import.meta.dirname, '../../../sim/app/cli');

/** Matches `import … from`, `export … from` and `import 'for its effect'`, also over several lines. */
const importing = /^(?:import|export)\b((?:[^;'"]*?\bfrom)?)\s+['"]([^'"]+)['"]/gm;

/**
 * The packages and files that are loaded with a file. Static imports of values are followed; types and `import()` are
 * not.
 */
function loadedBy(entry: string): { readonly packages: Set<string>; readonly files: Set<string> } {
  const packages = new Set<string>();
  const files = new Set<string>([entry]);
  for (const file of files) {
    const source = readFileSync(file, 'utf8');
    for (const [, clause = '', from = ''] of source.matchAll(importing)) {
      if (/^\s+type\b/.test(clause)) continue;
      if (from.startsWith('.')) files.add(path.resolve(path.dirname(file), from));
      else packages.add(from);
    }
  }
  return { packages, files };
}

const heavy = ['zod', 'yaml', 'vega', 'vega-lite'];

test('--help and workers start without yargs and the engine', () => {
  const { packages, files } = loadedBy(path.join(cli, 'program.ts'));
  expect([...packages].filter((name) => !name.startsWith('node:'))).toEqual([
    '@exodus/bytes/encoding-lite.js',
  ]);
  expect(
    [...files].filter((file) =>
      /sim\/(engine\/run|analysis|kernel|catalog\/rules(?!\/suggestions)|rabbitmq\/node)\/|reports\//.test(
        file,
      ),
    ),
  ).toEqual([]);
});

test('a run without a report loads no charts', () => {
  for (const entry of ['run/run-command.ts', '../../runner/simulate.ts']) {
    const { files } = loadedBy(path.join(cli, entry));
    expect([...files].filter((file) => file.includes('reports/views/'))).toEqual([]);
  }
});

test('a run loads no module that starts programs', () => {
  for (const entry of ['program.ts', 'run/run-command.ts', '../../runner/simulate.ts'])
    expect([...loadedBy(path.join(cli, entry)).packages]).not.toContain('node:child_process');
});

test('a run or a test loads no file watcher', () => {
  for (const entry of ['run/run-command.ts', 'test/watch/watch-tests.ts'])
    expect([...loadedBy(path.join(cli, entry)).packages]).not.toContain('chokidar');
});

test('loadedBy finds the heavy packages of the scenario loader', () => {
  const { packages } = loadedBy(path.resolve(cli, '../../scenario/load.ts'));
  expect(heavy.filter((name) => packages.has(name))).toEqual(['zod', 'yaml']);
});
