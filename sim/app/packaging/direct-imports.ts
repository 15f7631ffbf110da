/**
 * Bundlers load all that a module of sim/core/public, a stage of the analysis or the output exports, although a file
 * imports a few names. Pages would be seven times as large, and commands would start later. So the build skips them.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';

const NAMED = /^(import|export) \{([^}]*)\} from ['"](.+)['"];$/gm;
const ONLY_EXPORTS = /[/\\]core[/\\](?:public[/\\][\w-]+|(?:analysis[/\\]\w+|output)[/\\]index)\.[jt]s$/;

/** Rewrites the imports of such modules in `source`, the text of `file`, to name the files that declare them. */
export function makeImportsDirect(source: string, file: string): string {
  return source.replaceAll(NAMED, (statement, keyword: string, names: string, specifier: string) => {
    const module = path.resolve(path.dirname(file), specifier);
    if (!ONLY_EXPORTS.test(module)) return statement;
    return listValues(names)
      .map(
        (name) =>
          `${keyword} { ${name} } from ${JSON.stringify(findOrigin(module, name.replace(/ as .*/, '')))};`,
      )
      .join('\n');
  });
}

function findOrigin(module: string, name: string): string {
  if (!ONLY_EXPORTS.test(module)) return module;
  for (const [, , names = '', specifier = ''] of readFileSync(module, 'utf8').matchAll(NAMED))
    if (listValues(names).includes(name))
      return findOrigin(path.resolve(path.dirname(module), specifier), name);
  throw new Error(`${module} does not export ${name}`);
}

function listValues(names: string): string[] {
  return names
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '' && !name.startsWith('type '));
}
