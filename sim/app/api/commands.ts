/** The commands of the command line as functions. They print nothing and write no files. */
import type { CommandOptions } from '../../runner/runner.ts';
import { find, type FindResult } from '../../commands/find/find.ts';
import type { SearchRequest } from '../../commands/find/search-plan.ts';
import { gallery, type GalleryRequest, type GalleryResult } from '../../commands/gallery/gallery.ts';
import type { RunRequest, SweepRequest } from '../../commands/run/plan.ts';
import { matrix, run, seeds } from '../../commands/run/run.ts';
import { test, type TestRequest, type TestResult } from '../../commands/test/test.ts';
import {
  allowFields,
  type LibraryCommand,
  requireFields,
  SEARCH_FIELDS,
  SET_FIELDS,
} from './require-fields.ts';
import { toolCommands } from './tools/commands.ts';
import { compareRuns, publishRuns } from './run-commands.ts';

const SWEEP_FIELDS = {
  ...SET_FIELDS,
  ...allowFields('seed', 'seeds', 'remedies', 'harden', 'cache', 'onResult'),
};

const simulatorCommands = {
  compare: requireFields('compare', compareRuns, {
    a: 'value',
    b: 'value',
    ...SET_FIELDS,
    ...allowFields('setA', 'setB', 'seed', 'seeds', 'onComparison'),
  }),
  find: requireFields<LibraryCommand<SearchRequest, FindResult>>('find', find, {
    cluster: 'value',
    ...SET_FIELDS,
    ...SEARCH_FIELDS,
  }),
  gallery: requireFields<(request?: GalleryRequest, options?: CommandOptions) => Promise<GalleryResult>>(
    'gallery',
    gallery,
    { ...allowFields('hazards', 'seeds') },
  ),
  matrix: requireFields('matrix', publishRuns<SweepRequest>(matrix), {
    files: 'list',
    ...SWEEP_FIELDS,
  }),
  run: requireFields('run', publishRuns<RunRequest>(run), {
    files: 'list',
    ...SWEEP_FIELDS,
    ...allowFields('runbook', 'fault', 'onTraceLine', 'forReport'),
  }),
  sweep: requireFields('sweep', publishRuns<SweepRequest>(seeds), {
    files: 'list',
    ...SWEEP_FIELDS,
  }),
  test: requireFields<(request?: TestRequest, options?: CommandOptions) => Promise<TestResult>>(
    'test',
    test,
    {
      ...SET_FIELDS,
      ...allowFields(
        'files',
        'grep',
        'seeds',
        'varyFaults',
        'strict',

        'survives',
        'remedies',
        'bail',
        'shard',
        'baseline',
      ),
    },
  ),
} as const;

export const commands = {
  ...simulatorCommands,
  // The tools replace `find` with one that also reads real clusters.
  ...toolCommands,
} as const;
