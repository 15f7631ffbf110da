/**
 * Runs the program from its sources with one mutant in it. Nothing on the disk changes:
 *
 *     node --import ./test/native/register.js test/mutants/mutated-program.ts MUTANT test FILE... --jobs 1
 */
import { readFileSync } from 'node:fs';
import { register } from 'node:module';
import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import { transform } from 'esbuild';
import { mutated, readMutants } from '../../bench/mutants/table.ts';

const [name] = argv.splice(2, 1);
const mutant = readMutants().find((each) => each.name === name);
if (mutant === undefined) throw new Error(`no mutant is called ${name}`);

const { code } = await transform(mutated(mutant, readFileSync(mutant.file, 'utf8')), { loader: 'ts' });
const loaded = JSON.stringify({ format: 'module', source: code, shortCircuit: true });
const hook = `export const load = (url, context, next) =>
  url === ${JSON.stringify(pathToFileURL(mutant.file).href)} ? ${loaded} : next(url, context);`;
register(`data:text/javascript,${encodeURIComponent(hook)}`);
await import('../../sim/app/cli/launch/main.ts');
