#!/usr/bin/env node
/** Starts the program `watership`. */
import path from 'node:path';
// oxlint-disable-next-line import/no-unassigned-import
import './compile-cache.ts';

// The import is dynamic, so that the bundle turns on the cache before it loads the program.
void import('../program.ts').then(({ main }) => main(path.join(import.meta.dirname, 'worker.cjs')));
