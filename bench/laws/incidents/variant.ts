/** Draws variants of the bundled scenarios, which have what `setup.ts` does not draw: pods, RPC, MQTT and more. */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parse } from 'yaml';
import { SetupDice } from '../../../bench/planted/dice.ts';
import { crashConsumers } from '../../../sim/faults/catalog.ts';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { tryIfValid } from '../../../sim/fixes/edits/change.ts';
import { loadText } from '../../../sim/scenario/load.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { computePlannedEndUs, countPlannedMessages } from '../../../sim/scenario/queries/planned-size.ts';
import { formatTime } from '../../../sim/scenario/units.ts';
import { isSubscriber } from '../../../sim/scenario/workload-roles.ts';
import { groupBy } from '../../../sim/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../sim/time.ts';
import { bundledPaths } from '../../shared/bundled-file.ts';
import type { DrawnIncident } from './draw.ts';
import { formatIncident, type IncidentData, type IncidentKeys } from './incident.ts';

const RELEASES = ['3.8', '3.10', '3.12', '3.13', '4.0', '4.1', '4.2', '4.3'];
const LIFETIMES: readonly IncidentKeys[] = [
  { durable: true },
  { durable: false },
  { durable: true, auto_delete: true },
  { durable: false, auto_delete: true },
  { durable: false, exclusive: true },
  { durable: true, arguments: { 'x-expires': 8_000 } },
];
const MESSAGES_MAX = 1_500;
const LENGTH_MAX_US = 900 * SECOND_US;
const DRAWS_MAX = 50;

/** Changes the data in place. `scenario` is what it loaded as before. */
type Variation = (data: IncidentData, dice: SetupDice, scenario: Scenario) => void;

const VARIATIONS: Readonly<Record<string, Variation>> = {
  release(data, dice) {
    data['rabbitmq'] = dice.pick(RELEASES);
    dropAxes(data, /^rabbitmq$/);
  },
  type(data, dice) {
    const type = dice.pick(['classic', 'mirrored', 'quorum', 'stream']);
    for (const queue of listDeclarations(data)) {
      queue['type'] = type === 'mirrored' ? 'classic' : type;
      if (queue['type'] === 'classic') delete queue['members'];
    }
    const definition = { 'ha-mode': 'all', 'ha-sync-mode': dice.pick(['manual', 'automatic']) };
    if (type === 'mirrored')
      (data.policies ??= []).push({ name: 'mirror-the-rest', pattern: '.*', priority: -1, definition });
    dropAxes(data, /\.type$/);
  },
  lifetime(data, dice) {
    const declarations = listDeclarations(data);
    if (declarations.length === 0) return;
    const queue = dice.pick(declarations);
    for (const key of ['auto_delete', 'exclusive']) delete queue[key];
    Object.assign(queue, dice.pick(LIFETIMES));
  },
  fault(data, dice, scenario) {
    const consumers = scenario.workloads.filter(isSubscriber).map(({ name }) => name);
    const faults = [...selectSearchFaults(scenario), crashConsumers(consumers)];
    const { steps } = dice.pick(dice.pick([...groupBy(faults, ({ kind }) => kind).values()]));
    const atUs = dice.between(3_000, 20_000) * 1_000;
    if (dice.chance(0.6)) {
      delete data.chaos;
      dropAxes(data, /^chaos/);
    }
    (data.chaos ??= []).push(
      ...steps.map(({ afterUs, row }) => ({ at: formatTime(atUs + afterUs), ...row })),
    );
  },
};

/**
 * With the same bundled files, a seed and an index always give the same valid scenario. The first trait is its file.
 */
export function drawVariant(seed: number, index: number, paths?: readonly string[]): DrawnIncident {
  const name = `variant-${seed}-${index}`;
  const dice = new SetupDice(name);
  for (let draw = 0; draw < DRAWS_MAX; draw += 1) {
    const path = dice.pick(paths ?? (dice.chance(0.5) ? bundledPaths : dice.pick(listFamilies())));
    let data = readSetup(path, name, dice);
    let scenario = loadIfSmall(data);
    if (scenario === null) continue;
    const traits = [path];
    for (const [trait, vary] of Object.entries(VARIATIONS)) {
      if (!dice.chance(trait === 'fault' ? 0.8 : 0.5)) continue;
      const varied = structuredClone(data);
      vary(varied, dice, scenario);
      const loaded = JSON.stringify(varied) === JSON.stringify(data) ? null : loadIfSmall(varied);
      if (loaded === null) continue;
      data = varied;
      scenario = loaded;
      traits.push(trait);
    }
    if (traits.length > 1) return { name, data, text: formatIncident(data), traits };
  }
  throw new Error(`${name}: ${DRAWS_MAX} draws in a row were invalid`);
}

let families: readonly (readonly string[])[] | undefined;

/** The files by protocol or folder. Most are hazards, which would crowd out the others. */
function listFamilies(): readonly (readonly string[])[] {
  const nameFamily = (path: string): string =>
    /\brpc:|protocol: (?:mqtt|stomp|amqp)/.exec(readFileSync(path, 'utf8'))?.[0] ?? dirname(path);
  return (families ??= [...groupBy(bundledPaths, nameFamily).values()]);
}

/** One cell of the file, without its checks and with light traffic. */
function readSetup(path: string, name: string, dice: SetupDice): IncidentData {
  const data: IncidentData = {
    workloads: [],
    ...parse(readFileSync(path, 'utf8')),
    name,
    seed: dice.between(1, 99),
  };
  for (const key of ['description', 'expect', 'seeds']) delete data[key];
  const axes = Object.entries((data['matrix'] ?? {}) as Record<string, unknown[]>);
  data['matrix'] = Object.fromEntries(axes.map(([key, values]) => [key, [dice.pick(values)]]));
  dropAxes(data, /\.rate$/);
  for (const role of listRoles(data)) if (Number.parseFloat(String(role['rate'])) > 4) role['rate'] = '4/s';
  return data;
}

/** A matrix would overrule what a variation sets. */
function dropAxes(data: IncidentData, pattern: RegExp): void {
  const kept = Object.entries(data['matrix'] ?? {}).filter(([key]) => !pattern.test(key));
  data['matrix'] = kept.length === 0 ? undefined : Object.fromEntries(kept);
}

function listRoles({ workloads }: IncidentData): readonly IncidentKeys[] {
  return workloads.flatMap((workload) => Object.values(workload)).filter(isMap);
}

/** The queues of the topology, and those that clients declare. */
function listDeclarations(data: IncidentData): readonly IncidentKeys[] {
  return [...(data.queues ?? []), ...listRoles(data).map((role) => role['declare'])].filter(isMap);
}

function isMap(value: unknown): value is IncidentKeys {
  return typeof value === 'object' && value !== null;
}

/** Null if it is invalid, needs other files, or would take long to run. */
export function loadIfSmall(data: IncidentData): Scenario | null {
  const scenario = tryIfValid(() => loadText('incident.yaml', formatIncident(data))[0]!);
  if (scenario === null) return null;
  const isSmall =
    countPlannedMessages(scenario) <= MESSAGES_MAX && computePlannedEndUs(scenario) <= LENGTH_MAX_US;
  return isSmall ? scenario : null;
}
