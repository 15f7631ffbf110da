// The modules of sim/ (docs/internals/architecture.md) and the imports that are allowed between them.

import { analysisLayerError } from './analysis-layers.js';

/**
 * From the bottom up. A module may import itself and those before it. A file belongs to the longest match.
 *
 * @public A test compares this list with the README of each part.
 */
export const MODULES = [
  'model/time.ts',
  'model/catalog/versions',
  'model/catalog/rules',
  'model/catalog/clients',
  'model/kernel',
  'model/world/records',
  'model/world/network',
  'model/world/erlang',
  'model/world/raft',
  'model/world/rabbitmq/metadata',
  'model/world/rabbitmq/broker',
  'model/world/rabbitmq/queues',
  'model/world/rabbitmq/protocols',
  'model/world/rabbitmq/node',
  'model/world/clients',
  'model/world/kubernetes',
  'core/scenario',
  'core/analysis/facts/cluster',
  'core/analysis',
  'core/output',
  'core/document',
  // The top-level folder reports/, which belongs to the core.
  'reports',
  'core/engine/run',
  'core/engine/metrics',
  'core/engine',
  'core/inputs',
  'core/faults',
  'core/experiments',
  'core/fixes',
  'core/features',
  'core/adapters',
  'core/public',
  'tools/review/readers',
  'tools/review',
  'tools/incident/logs',
  'tools/incident',
  'tools/conform',
  'tools/live',
  'app/shared',
  'app/api',
  'app/cli',
  'app/packaging',
];

/** Every module but the tools may import the unit of time and the table of versions. */
const EVERYWHERE = ['model/time.ts', 'model/catalog/versions'];

const CATALOG = 'model/catalog';
const PUBLIC = 'core/public';

/** Modules that may import only these paths, although more modules come before them. */
const ONLY = {
  'model/kernel': [CATALOG],
  'core/analysis/facts/cluster': [CATALOG, 'model/kernel', 'model/world/records'],
  'core/analysis': [
    CATALOG,
    'model/kernel',
    'model/world/records',
    'model/world/rabbitmq/broker/amqp',
    'core/scenario',
    'core/analysis',
  ],
  'core/output': [
    CATALOG,
    'model/kernel',
    'model/world/records',
    'model/world/rabbitmq/broker/amqp',
    'core/scenario',
    'core/analysis',
  ],
  'core/document': [CATALOG, 'core/scenario', 'core/analysis', 'core/output'],
  reports: [
    CATALOG,
    'model/kernel/get-or-insert.ts',
    'core/scenario',
    'core/analysis',
    'core/output',
    'core/document',
  ],
  'core/engine/run': ['model', 'core/scenario'],
  'core/engine/metrics': ['model', 'core/scenario', 'core/engine/run'],
  'tools/review/readers': [PUBLIC],
  'tools/review': [PUBLIC, 'tools/review/readers'],
  'tools/incident/logs': [PUBLIC],
  'tools/incident': [PUBLIC, 'tools/review/readers', 'tools/incident/logs'],
  'tools/conform': [PUBLIC, 'tools/incident/logs'],
  'tools/live': [PUBLIC],
};

/** The public modules that reach into the model, each with the only tool that may import it. */
const RESERVED = {
  'core/public/broker.ts': 'tools/live',
  'core/public/clients.ts': 'tools/conform',
};

/** The files that register the tools. The rest of the app knows them only in its `tools/` folders. */
const REGISTERS_TOOLS = [
  'app/api/commands.ts',
  'app/api/index.ts',
  'app/cli/commands.ts',
  'app/cli/program.ts',
  'app/packaging/write-grammars.ts',
  'app/shared/find-fix.ts',
  'app/shared/rules-hook.ts',
];

const QUEUES = 'model/world/rabbitmq/queues';

/**
 * Modules whose folders are independent of each other, apart from the imports listed here. Outside the model, such an
 * import goes through the folder's `index.ts`.
 */
const PARTS = {
  [QUEUES]: {
    classic: ['shared'],
    mirrored: ['classic', 'shared'],
    quorum: ['shared'],
    stream: ['shared'],
  },
  'core/features': {
    survival: ['find'],
    run: ['find', 'survival'],
    test: ['run', 'survival'],
    verify: ['run', 'survival'],
  },
  'tools/review': {
    upgrade: ['rules'],
    capacity: ['rules'],
    check: ['rules'],
    init: ['rules'],
    audit: ['alerts', 'capacity', 'check', 'rules'],
  },
  'tools/live': {
    drill: ['serve'],
  },
};

/** The folders of the analysis and the output that need no journal. Pages may run them, and not only take types. */
const RUN_BY_PAGES = [
  'core/analysis/result',
  'core/analysis/verdict/scorecard',
  'core/analysis/verdict/sweep',
  'core/output/words',
  'core/output/scorecard',
  'core/output/sweep',
  'core/output/report-data/format',
];

/**
 * Where a path of the repository belongs: `sim/model/world/rabbitmq/queues/mirrored/gm.ts` is in the module
 * `model/world/rabbitmq/queues`, part `mirrored`. `module` is undefined in an unknown folder of sim/. The result is
 * undefined for tests, benchmarks and tooling.
 */
export function locateModule(file) {
  if (file.startsWith('reports/')) return { path: file, module: 'reports', part: undefined };
  if (!file.startsWith('sim/')) return undefined;
  const path = file.slice('sim/'.length);
  const [module] = MODULES.filter((each) => isIn(path, each)).toSorted((a, b) => b.length - a.length);
  const [part, ...rest] = path.slice((module?.length ?? 0) + 1).split('/');
  return { path, module, part: rest.length === 0 ? undefined : part };
}

export function isPublicModule(file) {
  return locateModule(file)?.module === PUBLIC;
}

export function unknownFolder(file) {
  return `'${file}' is in no known module: move it, or add its folder to .oxlint/layers.js`;
}

/**
 * Why the file `from` may not import the file `to` (both relative to the repository); undefined if it may. `typeOnly`:
 * the import vanishes when types are erased.
 */
export function importError(from, to, typeOnly) {
  const user = locateModule(from);
  if (user?.module === undefined) return undefined;
  const used = locateModule(to);
  if (used === undefined) return `'${to}' is not shipped, so shipped code may not import it`;
  if (used.module === undefined) return unknownFolder(to);
  const crossing = boundaryError(user, used);
  if (crossing !== undefined) return crossing;
  if (EVERYWHERE.includes(used.module)) return undefined;
  if (user.module === 'core/analysis' && isIn(used.path, 'core/analysis'))
    return analysisLayerError(user.path, used.path);
  if (used.module === user.module) return partError(user, used);
  const only = ONLY[user.module];
  if (only !== undefined && !only.some((each) => isIn(used.path, each)))
    return `'${user.module}' may import ${only.join(', ')} and nothing else, so not '${used.module}'`;
  if (MODULES.indexOf(used.module) > MODULES.indexOf(user.module))
    return `'${user.module}' may not import '${used.module}', which is a higher layer`;
  const isRunByPage = user.module === 'reports' && isOfAccount(used) && !typeOnly;
  if (isRunByPage && !RUN_BY_PAGES.some((folder) => isIn(used.path, folder)))
    return `'reports' may import types of the analysis and the output, and values of ${RUN_BY_PAGES.join(', ')} only`;
  return undefined;
}

/** The boundary between the simulator and its tools. */
function boundaryError(user, used) {
  const owner = RESERVED[used.path];
  if (owner !== undefined && user.module !== owner) return `only '${owner}' may import '${used.path}'`;
  const isInternal =
    ['model', 'core', 'reports'].some((part) => isIn(used.path, part)) && used.module !== PUBLIC;
  if (isIn(user.path, 'tools') && isInternal)
    return `'${used.path}' is internal to the simulator: import a module of ${PUBLIC}, and export there what you need`;
  if (isIn(user.path, 'app') && isOfTools(used) && !isOfTools(user) && !REGISTERS_TOOLS.includes(user.path))
    return `'${used.path}' belongs to a tool: use it from app/cli/tools or app/api/tools`;
  return undefined;
}

function isOfAccount({ path }) {
  return isIn(path, 'core/analysis') || isIn(path, 'core/output');
}

function isOfTools({ path }) {
  return ['tools', 'app/api/tools', 'app/cli/tools'].some((folder) => isIn(path, folder));
}

function partError({ module, part: user }, { part: used, path }) {
  const parts = PARTS[module];
  if (parts === undefined || user === undefined || used === undefined || used === user) return undefined;
  if (parts[user]?.includes(used) !== true)
    return `part '${user}' of '${module}' may not import part '${used}'`;
  const index = `${module}/${used}/index.ts`;
  if (module === QUEUES || path === index) return undefined;
  return `'${path}' is internal to its feature: import ${index}, and export there what you need`;
}

function isIn(path, folder) {
  return path === folder || path.startsWith(`${folder}/`);
}
