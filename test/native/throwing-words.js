// Module hooks that replace each export of sim/output and reports with a function that throws. The rules of `audit` keep
// theirs: the search asks them for the kinds of their findings, which come with a title.
import { readFileSync } from 'node:fs';

const root = new URL('../../', import.meta.url).href;
const MARK = '?throwing';

/** @param {string | undefined} url @param {readonly string[]} folders */
const isIn = (url, ...folders) => folders.some((folder) => url?.startsWith(root + folder));

/** @type {import('node:module').ResolveHook} */
export async function resolve(specifier, context, nextResolve) {
  const resolved = await nextResolve(specifier, context);
  const isWording = isIn(resolved.url, 'sim/output/', 'reports/');
  const isKept = isIn(context.parentURL, 'sim/tools/', 'sim/output/', 'reports/');
  return isWording && !isKept ? { ...resolved, url: resolved.url + MARK } : resolved;
}

/** @type {import('node:module').LoadHook} */
export function load(url, context, nextLoad) {
  if (!url.endsWith(MARK)) return nextLoad(url, context);
  const names = readFileSync(new URL(url), 'utf8').matchAll(
    /^export (?:async )?(?:function\*?|const|class) (\w+)/gm,
  );
  const exports = [...names].map(
    ([, name]) => `export function ${name}() { throw new Error('${name} words a result'); }`,
  );
  return { format: 'module', source: exports.join('\n'), shortCircuit: true };
}
