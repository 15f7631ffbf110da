// Names say what things are: a function is named after what it does, and a type name has one meaning in the project.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

const NOT_A_VERB = /Of$|^(?:of|with|without)[A-Z]/;

/** Makes the lint rule. */
export function functionsAreVerbs() {
  return {
    meta: { type: 'suggestion', docs: { description: 'The name of a function begins with a verb' } },
    create(context) {
      const check = (node) => {
        if (!NOT_A_VERB.test(node?.name ?? '')) return;
        context.report({
          node,
          message: `name '${node.name}' after what it does, as in findLeader, formatDuration or toSeconds`,
        });
      };
      return {
        FunctionDeclaration: ({ id }) => check(id),
        VariableDeclarator({ id, init }) {
          if (init?.type.endsWith('FunctionExpression')) check(id);
        },
        MethodDefinition({ kind, key }) {
          if (kind === 'method') check(key);
        },
        TSMethodSignature: ({ key }) => check(key),
      };
    },
  };
}

const EXPORTED_TYPE = /^export (?:abstract )?(?:class|interface|type) (\w+)/gm;
const TOP_LEVEL_TYPE = /^(?:export )?(?:abstract )?(?:class|interface|type) (\w+)/gm;

/** The declarations that need a unique name. Tests and benchmarks may reuse a name that they do not export. */
const TYPES_BY_FOLDER = {
  sim: TOP_LEVEL_TYPE,
  reports: TOP_LEVEL_TYPE,
  bench: EXPORTED_TYPE,
  test: EXPORTED_TYPE,
};

/** Makes the lint rule. `relativePath` gives the path of a file relative to the repository. */
export function typeNamesAreUnique(relativePath) {
  let filesByType;
  return {
    meta: { type: 'suggestion', docs: { description: 'Only one file declares a type of each name' } },
    create(context) {
      filesByType ??= indexTypes(context.cwd);
      const file = relativePath(context);
      return {
        Program({ body }) {
          for (const statement of body) {
            const { id: node } = statement.declaration ?? statement;
            const files = filesByType.get(node?.name) ?? [];
            const other = files.find((each) => each !== file);
            if (other === undefined || !files.includes(file)) continue;
            context.report({
              node,
              message: `${other} also declares a type '${node.name}': share one declaration, or choose a more specific name`,
            });
          }
        },
      };
    },
  };
}

function indexTypes(root) {
  const filesByType = new Map();
  for (const [folder, pattern] of Object.entries(TYPES_BY_FOLDER))
    for (const file of listSources(root, folder))
      for (const [, name] of readFileSync(path.join(root, file), 'utf8').matchAll(pattern))
        filesByType.set(name, [...(filesByType.get(name) ?? []), file]);
  return filesByType;
}

function listSources(root, folder) {
  if (!existsSync(path.join(root, folder))) return [];
  return readdirSync(path.join(root, folder), { recursive: true })
    .filter((file) => file.endsWith('.ts') && !file.split(path.sep).includes('node_modules'))
    .map((file) => `${folder}/${file.split(path.sep).join('/')}`);
}
