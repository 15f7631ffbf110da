/**
 * Writes the table of Bitnami's chart from real renderings. The operand is a folder with one unpacked chart for each
 * version, named after that version and with its dependencies. It needs `helm`.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { parseAllDocuments } from 'yaml';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { type Data, readField, toList } from '../../sim/scenario/text/document.ts';
import { isFrom } from '../../sim/kubernetes/version-order.ts';
import { runProgram } from '../shared/run-program.ts';

const TARGET = 'sim/scenario/kubernetes/chart-table.ts';
const PROBE = { tcpSocket: { port: 1 } };
/** Without these, each rendering has other random values. */
const FIXED = {
  replicaCount: 3,
  auth: { password: 'a', erlangCookie: 'b' },
  resources: { limits: { memory: '1Gi' } },
};
/** For each key that advice can name, a value that differs from its default. */
const CHANGES: Readonly<Record<string, Data>> = {
  clustering: { addressType: 'ip' },
  customReadinessProbe: PROBE,
  customStartupProbe: PROBE,
  lifecycleHooks: { preStop: { exec: { command: ['true'] } } },
  livenessProbe: { enabled: false },
  memoryHighWatermark: { enabled: true },
  pdb: { create: true, minAvailable: '', maxUnavailable: 2 },
  persistence: { enabled: false },
  podManagementPolicy: 'Parallel',
  publishNotReadyAddresses: true,
  replicaCount: 5,
  resources: { limits: { memory: '2Gi' } },
  terminationGracePeriodSeconds: 601,
  topologySpreadConstraints: [{ maxSkew: 1 }],
};

const [folder = '.'] = process.argv.slice(2);
const versions = readdirSync(folder).toSorted((a, b) => (isFrom(a, b) ? 1 : -1));
const renderings = new Map<string, string>();

function render(version: string, values: object = {}): string {
  const input = JSON.stringify({ ...FIXED, ...values });
  const words = ['template', 'mq', path.join(folder, version), '--values', '-'];
  return getOrInsert(renderings, version + input, () =>
    execFileSync('helm', words, { input, encoding: 'utf8', stdio: 'pipe' }),
  );
}

function findValue(version: string, kind: string, ...keys: readonly string[]): Data {
  const objects = parseAllDocuments(render(version), { uniqueKeys: false }).map(
    (document) => document.toJS() as Data,
  );
  const values = objects
    .filter((object) => readField(object, 'kind') === kind)
    .map((object) => keys.reduce<Data | undefined>((data, key) => readField(data, key), object));
  return values.find((value) => value !== undefined) ?? null;
}

/** The versions at which the result changes, by bisection. A change that was later undone exactly goes unnoticed. */
function listChanges(measure: (version: string) => Data): readonly (readonly [from: string, value: Data])[] {
  const search = (low: number, high: number): readonly number[] => {
    if (measure(versions[low]!) === measure(versions[high]!)) return [];
    const middle = Math.floor((low + high) / 2);
    return middle === low ? [high] : [...search(low, middle), ...search(middle, high)];
  };
  return [0, ...search(0, versions.length - 1)].map((nth) => [
    nth === 0 ? '0' : versions[nth]!,
    measure(versions[nth]!),
  ]);
}

/**
 * What a probe runs: a path of the management API, or a command. Probes were changed back and forth, so every version
 * is rendered whose template has other lines about them than the one before.
 */
function listChecks(probe: string): readonly (readonly [from: string, check: string])[] {
  const dropRepeats = (entries: readonly (readonly [string, string])[]) =>
    entries.filter(([, value], nth) => value !== entries[nth - 1]?.[1]);
  const templates = versions.map((version) => {
    const lines = readFileSync(path.join(folder, version, 'templates/statefulset.yaml'), 'utf8').split('\n');
    return [version, lines.filter((line) => /probe|curl|diagnostics|health/i.test(line)).join()] as const;
  });
  return dropRepeats(
    dropRepeats(templates).map(([version], nth) => {
      const [broker] = toList(findValue(version, 'StatefulSet', 'spec', 'template', 'spec', 'containers'));
      const command = toList(readField(readField(readField(broker, probe), 'exec'), 'command')).at(
        -1,
      ) as string;
      return [nth === 0 ? '0' : version, /:15672(\/api\/[\w/-]+)/.exec(command)?.[1] ?? command];
    }),
  );
}

const keys = Object.entries(CHANGES).map(([key, value]) => {
  const changes = listChanges((version) => render(version) !== render(version, { [key]: value }));
  return [key, changes.find(([, isRead]) => isRead === true)?.[0] ?? null] as const;
});
const defaults = {
  graceSeconds: listChanges(
    (version) =>
      findValue(version, 'StatefulSet', 'spec', 'template', 'spec', 'terminationGracePeriodSeconds') ?? 30,
  ),
  publishNotReadyAddresses: listChanges(
    (version) => findValue(version, 'Service', 'spec', 'publishNotReadyAddresses') ?? false,
  ),
  hasBudget: listChanges((version) => findValue(version, 'PodDisruptionBudget', 'spec') !== null),
  readinessCheck: listChecks('readinessProbe'),
  livenessCheck: listChecks('livenessProbe'),
};
writeFileSync(
  TARGET,
  `/** Generated by \`npm run bench -- charts\` from renderings of Bitnami's chart, ${versions[0]} to ${versions.at(-1)}. */

/** The first version in which each key changes the rendering; null if it never does. */
export const FIRST_WITH_KEY: Readonly<Record<string, string | null>> = ${JSON.stringify(Object.fromEntries(keys), null, 2)};

/** Each value with the first version that renders it. */
export const CHART_DEFAULTS = ${JSON.stringify(defaults)} as const;
`,
);
runProgram('npx', ['oxfmt', TARGET]);
