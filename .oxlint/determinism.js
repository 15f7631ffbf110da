// Bans everything that can differ between two machines, locales, moments or versions of Node. The rule covers code
// that decides a run (sim/, except the command line and the parts with a real clock, real sockets and real processes:
// the laboratory, the live cluster and the drill) and code that draws a run (reports/). Node 20 and 24 disagree in the
// last bit of `**` and Math.pow. log, exp and sqrt agree; only one module uses them, so that a test can watch them.
// The other modules do not touch the host at all: no process, no console, no module of Node.

const ARITHMETIC = 'sim/kernel/arithmetic.ts';
/** The only module that may use `Date`, to convert the timestamps of logs. */
const CALENDAR = 'sim/tools/incident/logs/calendar.ts';

/** Functions and constants of Math that are exact, hence the same everywhere. */
const EXACT_MATH = new Set(
  'abs ceil clz32 floor fround imul max min round sign trunc E LN10 LN2 LOG10E LOG2E PI SQRT1_2 SQRT2'.split(
    ' ',
  ),
);
/** Functions of Math that agreed on all supported versions of Node. Only the arithmetic module may use them. */
const MEASURED_MATH = new Set(['exp', 'log', 'sqrt']);

const BANNED_GLOBALS = new Map([
  ['Date', 'there is no clock but the virtual one'],
  ['Temporal', 'there is no clock but the virtual one'],
  ['performance', 'there is no clock but the virtual one'],
  ['setTimeout', 'schedule an event of the kernel'],
  ['setInterval', 'schedule an event of the kernel'],
  ['setImmediate', 'schedule an event of the kernel'],
  ['queueMicrotask', 'schedule an event of the kernel'],
  ['crypto', 'draw from a named random stream'],
  ['Intl', 'nothing may depend on a locale'],
  ['WeakRef', 'nothing may depend on garbage collection'],
  ['FinalizationRegistry', 'nothing may depend on garbage collection'],
  ['globalThis', 'it hides what this rule looks for'],
]);
const HOST_GLOBALS = new Set(['process', 'console', 'fetch', 'require']);
/** Code that reads files or starts other programs. It still may not use clocks or chance. */
const READERS = [
  'sim/scenario/',
  'sim/inputs/',
  'sim/tools/readers/',
  'sim/tools/incident/logs/',
  'sim/output/document/terminal/width.ts',
  'sim/engine/heap-check.ts',
  'sim/engine/heap-watch.ts',
  'sim/engine/package.ts',
  'sim/engine/run/handler-module.ts',
  'sim/tools/alerts/alerts.ts',
  'sim/tools/alerts/promtool.ts',
  'sim/commands/explain/',
  'sim/commands/gallery/hazard-demos.ts',
  'sim/commands/run/set-names.ts',
  'sim/commands/test/baseline-file.ts',
  'sim/commands/test/find-files.ts',
  'sim/commands/verify/subject.ts',
  'sim/app/api/vitest.ts',
];

/** Makes the lint rule. `relativePath` gives the path of a file relative to the repository. */
export function determinism(relativePath) {
  return {
    meta: { type: 'problem', docs: { description: 'Nothing that differs between machines or moments' } },
    create(context) {
      const file = relativePath(context);
      const ofTheHost = [
        'sim/app/cli/',
        'sim/app/shared/',
        'sim/app/packaging/',
        'sim/tools/serve/',
        'sim/tools/drill/',
        'sim/tools/conform/',
        'sim/runner/',
        'sim/tools/play/page/',
      ].some((folder) => file.startsWith(folder));
      const inEngine = file.startsWith('sim/') && !ofTheHost;
      if (!inEngine && !file.startsWith('reports/')) return {};
      const hostBanned = inEngine && !READERS.some((reader) => file.startsWith(reader));

      function report(node, what, why) {
        context.report({ node, message: `${what} is banned here: ${why}` });
      }

      function checkModule(node) {
        const specifier = node.source?.value;
        if (hostBanned && typeof specifier === 'string' && specifier.startsWith('node:')) {
          report(node, specifier, 'the engine does not touch the host');
        }
      }

      return {
        'Program:exit'() {
          for (const identifier of globalNames(context)) {
            const why = BANNED_GLOBALS.get(identifier.name);
            if (why !== undefined && !(file === CALENDAR && isUtcConversion(identifier)))
              report(identifier, identifier.name, why);
            if (hostBanned && HOST_GLOBALS.has(identifier.name)) {
              report(identifier, identifier.name, 'the engine does not touch the host');
            }
            if (identifier.name === 'Math') checkMath(identifier, file, report);
          }
        },
        BinaryExpression(node) {
          if (node.operator === '**') report(node, '**', 'its last bit depends on the version of Node');
        },
        AssignmentExpression(node) {
          if (node.operator === '**=') report(node, '**=', 'its last bit depends on the version of Node');
        },
        ForInStatement(node) {
          report(node, 'for-in', 'iterate an array, a Map or Object.keys');
        },
        MemberExpression(node) {
          const name = node.computed ? node.property.value : node.property.name;
          if (typeof name === 'string' && (name === 'localeCompare' || name.startsWith('toLocale'))) {
            report(node.property, name, 'nothing may depend on a locale');
          }
        },
        MetaProperty(node) {
          if (hostBanned && node.meta.name === 'import') {
            report(node, 'import.meta', 'the engine does not touch the host');
          }
        },
        ImportDeclaration: checkModule,
        ImportExpression: checkModule,
        ExportNamedDeclaration: checkModule,
        ExportAllDeclaration: checkModule,
      };
    },
  };
}

/** Every use of a name that the file does not declare, whether or not oxlint's environments know the name. */
function globalNames(context) {
  const scope = context.sourceCode.scopeManager.globalScope;
  const known = scope.variables.filter((variable) => variable.defs.length === 0);
  const references = [...scope.through, ...known.flatMap((variable) => variable.references)];
  return new Set(references.map((reference) => reference.identifier));
}

/** True for `Date.UTC` and `new Date(ms).toISOString`, which read neither the clock nor the time zone. */
function isUtcConversion({ name, parent }) {
  if (name !== 'Date') return false;
  const isMember = (node, member) =>
    node.type === 'MemberExpression' && !node.computed && node.property.name === member;
  if (parent.type !== 'NewExpression') return isMember(parent, 'UTC');
  return parent.arguments.length === 1 && isMember(parent.parent, 'toISOString');
}

function checkMath(identifier, file, report) {
  const member = identifier.parent;
  if (member?.type !== 'MemberExpression' || member.object !== identifier || member.computed) {
    report(identifier, 'Math as a value', 'name the function that is used');
    return;
  }
  const name = member.property.name;
  if (EXACT_MATH.has(name)) return;
  if (MEASURED_MATH.has(name)) {
    if (file !== ARITHMETIC) report(member, `Math.${name}`, `use ${ARITHMETIC}`);
    return;
  }
  const why = name === 'random' ? 'draw from a named random stream' : 'its result depends on the platform';
  report(member, `Math.${name}`, why);
}
