/**
 * Rolldown exports the names of a CommonJS chunk through getters, so each use in another chunk is a further call. V8
 * only removes that call from optimised code, and a short run has little of it. So constants become plain properties.
 */
import { type ESTree, parseSync, Visitor } from 'rolldown/utils';

const GETTER =
  /^Object\.defineProperty\(exports, ['"]([\w$]+)['"], \{\s*enumerable: true,\s*get: function ?\(\) \{\s*return ([\w$]+);\s*\}\s*\}\);/gm;

/** Rewrites the getters at the end of a chunk. A variable that is assigned anywhere keeps its getter. */
export function makeExportsPlain(chunk: string): string {
  let assigned: ReadonlySet<string> | undefined;
  return chunk.replaceAll(GETTER, (getter, exported: string, local: string) =>
    (assigned ??= listAssignedNames(chunk)).has(local) ? getter : `exports.${exported} = ${local};`,
  );
}

/** Ignores scopes, so a local variable of the same name counts too. */
function listAssignedNames(chunk: string): ReadonlySet<string> {
  const names = new Set<string>();
  const note = (target: ESTree.Node): void => {
    if (target.type === 'MemberExpression' || target.type === 'VariableDeclaration') return;
    for (const [name] of chunk.slice(target.start, target.end).matchAll(/[\w$]+/g)) names.add(name);
  };
  new Visitor({
    AssignmentExpression: ({ left }) => note(left),
    UpdateExpression: ({ argument }) => note(argument),
    ForInStatement: ({ left }) => note(left),
    ForOfStatement: ({ left }) => note(left),
  }).visit(parseSync('chunk.cjs', chunk).program);
  return names;
}
