/** Splits the bundled scenarios among the test files of this folder, so that several workers can check them. */
import { afterAll, describe } from 'vitest';
import { testAdvice, testBlame, testPublicResult } from './answers.ts';
import { BundledFile, bundledPaths } from '../../bench/shared/bundled-file.ts';
import { testCauses, testDecoys } from './causes.ts';
import { testExpectations } from './expectations.ts';
import { testHazard, testSeeds } from './seeds.ts';

/** A file belongs to the first shard that matches its path. */
export const SHARDS = [
  { name: 'hazards-3', pattern: /\/HAZ-/ },
  { name: 'hazards-4', pattern: /\/HAZ4-/ },
  { name: 'incidents', pattern: /\/incidents\// },
  { name: 'networks', pattern: /\/(?:ha-semantics|partitions|wan)\// },
  { name: 'operations', pattern: /\/(?:clusters|hazards|kubernetes)\// },
  { name: 'other-chapters', pattern: /./ },
] as const;

export function describeShard(name: (typeof SHARDS)[number]['name']): void {
  const paths = bundledPaths.filter(
    (path) => SHARDS.find(({ pattern }) => pattern.test(path))?.name === name,
  );
  describe.each(paths)('%s', (path) => {
    const file = new BundledFile(path);
    afterAll(() => file.release());
    testExpectations(file);
    testPublicResult(file);
    testBlame(file);
    testAdvice(file);
    testCauses(file);
    testDecoys(file);
    testSeeds(file);
    testHazard(file);
  });
}
