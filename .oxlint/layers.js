// The modules of sim/ (sim/README.md) and the imports that are allowed between them.

import { analysisLayerError } from './analysis-layers.js';

/**
 * From the bottom up. A module may import itself and those before it. A file belongs to the longest match.
 *
 * @public A test compares this list with sim/README.md.
 */
export const MODULES = [
  'time.ts',
  'text',
  'catalog/versions',
  'catalog/rules',
  'catalog/clients',
  'kernel',
  'world/records',
  'world/network',
  'world/erlang',
  'world/raft',
  'rabbitmq/metadata',
  'rabbitmq/partitions',
  'rabbitmq/broker',
  'rabbitmq/queues',
  'rabbitmq/protocols',
  'rabbitmq/node',
  'clients',
  'kubernetes',
  'scenario',
  'analysis/facts/cluster',
  'analysis',
  'engine/run',
  'engine/metrics',
  'engine',
  'inputs',
  'faults',
  'runs',
  'fixes',
  'output',
  'output/document',
  // The top-level folder reports/.
  'reports',
  'runner',
  'commands',
  'tools/adapters',
  'tools/readers',
  'tools/rules',
  'tools/review',
  'tools/incident/logs',
  'tools',
  'app/shared',
  'app/api',
  'app/cli',
  'app/packaging',
];

/** Every module may import the unit of time, the formatters and the table of versions. */
const EVERYWHERE = ['time.ts', 'text', 'catalog/versions'];

const CATALOG = 'catalog';
const MODEL = ['kernel', 'world', 'rabbitmq', 'clients', 'kubernetes'];
const DECISIONS = ['analysis', 'engine', 'faults', 'runs', 'fixes'];

/** Modules that may import only these paths, although more modules come before them. */
const ONLY = {
  kernel: [CATALOG],
  'analysis/facts/cluster': [CATALOG, 'kernel', 'world/records'],
  analysis: [CATALOG, 'kernel', 'world/records', 'rabbitmq/broker/amqp', 'scenario', 'analysis'],
  output: [CATALOG, 'kernel', 'world/records', 'rabbitmq/broker/amqp', 'scenario', ...DECISIONS],
  'output/document': [CATALOG, 'scenario', 'analysis', 'output'],
  reports: [CATALOG, 'kernel/get-or-insert.ts', 'scenario', 'analysis', 'output', 'output/document'],
  'engine/run': [CATALOG, ...MODEL, 'scenario'],
  'engine/metrics': [CATALOG, ...MODEL, 'scenario', 'engine/run'],
};

const ADAPTERS = 'tools/adapters';

/** The code of a running simulation. Tools may import its types, and reach the rest through the adapters. */
const SIMULATION = [...MODEL, 'engine/run'];

/** The parts of that code which have no state of a run, so that tools may call them. */
const STATELESS = [
  'kernel/arithmetic.ts',
  'kernel/digest.ts',
  'kernel/get-or-insert.ts',
  'kernel/invariant.ts',
  'kernel/record-values.ts',
  'kernel/ring-queue.ts',
  'world/records',
  'rabbitmq/broker/amqp',
  'rabbitmq/broker/routing/delayed-exchange.ts',
  'rabbitmq/broker/routing/exchange.ts',
  'rabbitmq/node/links/parameter-values.ts',
  'rabbitmq/node/links/parameters.ts',
  'rabbitmq/node/links/shovel-definition.ts',
  'rabbitmq/protocols/mqtt/packets.ts',
  'kubernetes/version-order.ts',
  'engine/run/schedule.ts',
  'engine/run/topology.ts',
  'engine/run/workloads.ts',
];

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

const QUEUES = 'rabbitmq/queues';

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
  commands: {
    survival: ['find'],
    run: ['find', 'survival'],
    test: ['run', 'survival'],
    verify: ['run', 'survival'],
  },
  tools: {
    audit: ['alerts', 'capacity', 'check'],
    drill: ['serve'],
  },
};

/** The folders of the analysis and the output that need no journal. Pages may run them, and not only take types. */
const RUN_BY_PAGES = [
  'analysis/diagnosis/main-cause.ts',
  'analysis/result',
  'analysis/scorecard',
  'analysis/sweep',
  'output/words',
  'output/fix-text',
  'output/scorecard',
  'output/sweep',
  'output/report-data/format',
];

/**
 * Where a path of the repository belongs: `sim/rabbitmq/queues/mirrored/gm.ts` is in the module
 * `rabbitmq/queues`, part `mirrored`. `module` is undefined in an unknown folder of sim/. The result is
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
  const crossing = boundaryError(user, used, typeOnly);
  if (crossing !== undefined) return crossing;
  if (EVERYWHERE.includes(used.module)) return undefined;
  if (user.module === 'analysis' && isIn(used.path, 'analysis'))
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
function boundaryError(user, used, typeOnly) {
  const isUsedIn = (paths) => paths.some((each) => isIn(used.path, each));
  const isTool = isIn(user.path, 'tools') && user.module !== ADAPTERS;
  if (isTool && !typeOnly && isUsedIn(SIMULATION) && !isUsedIn(STATELESS))
    return `'${used.path}' is internal to the simulation: use an operation of ${ADAPTERS}, or add one`;
  if (isIn(user.path, 'app') && isOfTools(used) && !isOfTools(user) && !REGISTERS_TOOLS.includes(user.path))
    return `'${used.path}' belongs to a tool: use it from app/cli/tools or app/api/tools`;
  return undefined;
}

function isOfAccount({ path }) {
  return isIn(path, 'analysis') || (isIn(path, 'output') && !isIn(path, 'output/document'));
}

function isOfTools({ path }) {
  if (isIn(path, ADAPTERS)) return false;
  return ['tools', 'app/api/tools', 'app/cli/tools'].some((folder) => isIn(path, folder));
}

function partError({ module, part: user }, { part: used, path }) {
  const parts = PARTS[module];
  if (parts === undefined || user === undefined || used === undefined || used === user) return undefined;
  if (parts[user]?.includes(used) !== true)
    return `part '${user}' of '${module}' may not import part '${used}'`;
  const index = `${module}/${used}/index.ts`;
  if (module === QUEUES || path === index) return undefined;
  return `'${path}' is internal to its command: import ${index}, and export there what you need`;
}

function isIn(path, folder) {
  return path === folder || path.startsWith(`${folder}/`);
}
