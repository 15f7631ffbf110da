import path from 'node:path';
import { expect, test } from 'vitest';
import { makeImportsDirect } from '../../../sim/app/packaging/direct-imports.ts';

const file = path.resolve('sim/tools/live/a.ts');
const locate = (source: string): string => JSON.stringify(path.resolve(source));

test('names from a public module are imported from the files that declare them', () => {
  const source =
    "import {\n  type Problem,\n  ScenarioError as Refusal,\n  UsageError,\n} from '../../core/public/parsing.ts';";
  expect(makeImportsDirect(source, file).split('\n')).toEqual([
    `import { ScenarioError as Refusal } from ${locate('sim/core/scenario/problem.ts')};`,
    `import { UsageError } from ${locate('sim/core/inputs/usage-error.ts')};`,
  ]);
});

test.each(['output/index.ts', 'public/figures.ts'])('the exports of a stage are skipped in %s', (module) => {
  expect(makeImportsDirect(`import { LANE_TITLES } from '../../core/${module}';`, file)).toBe(
    `import { LANE_TITLES } from ${locate('sim/core/output/report-data/format/result-lanes.ts')};`,
  );
});

test('other imports stay as they are', () => {
  const source = "import { a } from './b.ts';\nimport * as records from '../../core/public/results.ts';";
  expect(makeImportsDirect(source, file)).toBe(source);
});

test('a name that the module does not export fails the build', () => {
  const source = "import { nothing } from '../../core/public/parsing.ts';";
  expect(() => makeImportsDirect(source, file)).toThrow('does not export nothing');
});
