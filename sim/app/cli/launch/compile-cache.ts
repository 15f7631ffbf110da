/** Lets Node.js 22.8 and later keep the compiled program. A starter has to import this before the program. */
import module from 'node:module';
import process from 'node:process';
import { openCachePart } from '../../../runner/cache-folder.ts';

const { enableCompileCache } = module as { readonly enableCompileCache?: (folder: string) => unknown };

// Workers do not get the command line, but inherit the environment.
if (process.argv.includes('--no-cache')) process.env['WATERSHIP_CACHE'] = 'off';
if (enableCompileCache !== undefined) {
  const folder = openCachePart('code');
  if (folder !== null) enableCompileCache(folder);
}
