// The lint rules of this project. A module imports only lower layers. Code that decides a run uses no clock, no
// chance, no locale and no platform-dependent arithmetic. Code asks for features of RabbitMQ, not for versions. A
// finished run leaves no function in V8's old space. "Why" has one name, functions are verbs, and type names are
// unique. Paths are relative to the working directory, so start `oxlint` at the top of the repository.

import path from 'node:path';
import { oneNameForWhy } from './because.js';
import { leadersComeFromStates } from './claimants.js';
import { determinism } from './determinism.js';
import { runsAreForgotten } from './memory.js';
import { importError, locateModule, unknownFolder } from './layers.js';
import { functionsAreVerbs, typeNamesAreUnique } from './names.js';
import { featuresNotNames } from './versions.js';

const importsFollowLayers = {
  meta: { type: 'problem', docs: { description: 'A module imports only lower layers' } },
  create(context) {
    const from = relativePath(context);
    const place = locateModule(from);
    if (place === undefined && !from.startsWith('bench/')) return {};
    if (place !== undefined && place.module === undefined)
      return { Program: (node) => context.report({ node, message: unknownFolder(from) }) };

    function check(node, source, typeOnly) {
      const specifier = source?.value;
      if (typeof specifier !== 'string' || !specifier.startsWith('.')) return;
      const to = path.posix.join(path.posix.dirname(from), specifier);
      if (place === undefined) {
        if (to.startsWith('test/'))
          context.report({ node, message: 'bench/ may not import test/: move what both need to bench/' });
        return;
      }
      const message = importError(from, to, typeOnly);
      if (message !== undefined) context.report({ node, message });
    }

    return {
      // The library's options carry the host, and with it the engine.
      'Identifier[name="loadEngine"]'(node) {
        if (from.startsWith('sim/tools/') && place.module !== 'tools/adapters')
          context.report({
            node,
            message: 'a tool does not load the engine: yield a round, or define a probe',
          });
      },
      ImportDeclaration(node) {
        check(node, node.source, node.importKind === 'type' || allTypes(node.specifiers, 'importKind'));
      },
      ExportNamedDeclaration(node) {
        check(node, node.source, node.exportKind === 'type' || allTypes(node.specifiers, 'exportKind'));
      },
      ExportAllDeclaration(node) {
        check(node, node.source, node.exportKind === 'type');
      },
      ImportExpression(node) {
        check(node, node.source, false);
      },
      TSImportType(node) {
        check(node, node.source, true);
      },
    };
  },
};

function allTypes(specifiers, kind) {
  return specifiers.length > 0 && specifiers.every((specifier) => specifier[kind] === 'type');
}

function relativePath(context) {
  return path.relative(context.cwd, context.filename).split(path.sep).join('/');
}

export default {
  meta: { name: 'house' },
  rules: {
    'imports-follow-layers': importsFollowLayers,
    determinism: determinism(relativePath),
    'features-not-names': featuresNotNames(relativePath),
    'functions-are-verbs': functionsAreVerbs(),
    'type-names-are-unique': typeNamesAreUnique(relativePath),
    'leaders-come-from-states': leadersComeFromStates(relativePath),
    'one-name-for-why': oneNameForWhy(relativePath),
    'runs-are-forgotten': runsAreForgotten(relativePath),
  },
};
