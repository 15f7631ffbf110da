// The models of client libraries recover as the real ones did. `npm run bench -- libraries` prints the times.
import { expect, test } from 'vitest';
import { compareLibraries } from '../../bench/libraries/compare.ts';
import { LIBRARY_FAULTS } from '../../bench/libraries/faults.ts';

test.each(LIBRARY_FAULTS)(
  '$name: each library notices, reconnects and consumes again as recorded',
  (fault) => {
    expect(compareLibraries(fault).filter(({ agrees }) => !agrees)).toEqual([]);
  },
);
