// Files for the user are written by `output-file.ts` alone, because it refuses to overwrite inputs.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

const top = path.join(import.meta.dirname, '../..');

/** Other code that may write or delete, by path prefix. None of it may touch a path that a user chose. */
const exempt = [
  'sim/app/shared/output-file.ts',
  // Build steps.
  'sim/app/packaging/bundle-page-scripts.ts',
  'sim/scenario/generators/write-schema.ts',
  'sim/app/packaging/',
  // These open files for reading only.
  'sim/app/shared/existing-file.ts',
  'sim/scenario/files/named-file.ts',
  'sim/scenario/files/ordinary-file.ts',
  'sim/tools/readers/file-sample.ts',
  // These keep working files in folders of their own.
  'sim/runner/answer-cache.ts',
  'sim/runner/cache-folder.ts',
  'sim/tools/conform/',
  'sim/tools/alerts/promtool.ts',
  'sim/app/cli/run/picture.ts',
  'sim/tools/drill/',
  'sim/tools/serve/',
  // This removes only the lock that it has created, and creates none over an existing file.
  'sim/app/shared/file-lock.ts',
  // The one exception: the library saves snapshots too. It refuses every folder that is not empty.
  'sim/tools/readers/management/snapshot-folder.ts',
];

const readOnly =
  /^(?:type .*|constants|createReadStream|watch|(?:access|close|exists|[fl]?stat|read|readdir|readFile|readlink|realpath)(?:Sync)?)$/;

/** What a source takes from `node:fs` besides functions that only read. */
function writersIn(source: string): readonly string[] {
  const uses = source.matchAll(/(?:import (type )?\{([^}]*)\} from )?'(?:node:)?fs(?:\/promises)?'/g);
  return [...uses].flatMap(([, isType, names = 'the whole module']) =>
    isType === undefined
      ? names
          .split(',')
          .flatMap((name) => (name.trim() === '' || readOnly.test(name.trim()) ? [] : [name.trim()]))
      : [],
  );
}

test('the check notices each way to import a function that writes', () => {
  expect(writersIn("import { readFileSync, rmSync, type Stats } from 'node:fs';")).toEqual(['rmSync']);
  expect(writersIn("const fs = await import('node:fs/promises');")).toEqual(['the whole module']);
});

test('only output-file.ts writes files for the user', () => {
  const sources = ['sim', 'reports']
    .flatMap((folder) =>
      readdirSync(path.join(top, folder), { recursive: true, encoding: 'utf8' }).map((file) =>
        path.join(folder, file).replaceAll(path.sep, '/'),
      ),
    )
    .filter((file) => file.endsWith('.ts') && !exempt.some((prefix) => file.startsWith(prefix)));
  expect(sources.length).toBeGreaterThan(100);
  const found = sources.flatMap((file) =>
    writersIn(readFileSync(path.join(top, file), 'utf8')).map((name) => `${file}: ${name}`),
  );
  expect(found).toEqual([]);
});
