/**
 * Starts a worker process, which runs scenarios for another process. With the word `application`, the process runs an
 * application of Node.js for a drill.
 */
import process from 'node:process';
// oxlint-disable-next-line import/no-unassigned-import
import './compile-cache.ts';
import { prepareForManyRuns } from './v8-options.ts';

prepareForManyRuns();
void import('../program.ts').then(({ hostApplication, work }) =>
  process.argv[2] === 'application' ? hostApplication() : work(),
);
