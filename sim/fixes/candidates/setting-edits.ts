/** Derives the possible edits of a setting from its declaration, its type and its present value. */
import {
  findPurpose,
  HEADROOM,
  isDeadline,
  type SettingPurpose,
} from '../../catalog/rules/setting-purposes.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Data } from '../../scenario/text/document.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import { type Setting, UNSET, TO_QUORUM } from '../../scenario/settings/setting.ts';
import { formatTime, parseQuantity, time } from '../../scenario/units.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Change } from '../edits/change.ts';
import { completeArgument, listNamedQueues } from '../edits/declarations.ts';
import { type Edit, listChanges } from '../edits/edit.ts';
import { repeatAcrossFrameworks } from '../edits/framework-declarations.ts';
import { GROUP_SIZE, planGrowth } from './replica-count.ts';
import { listSites, type SettingSite } from '../edits/sites.ts';
import { completeConversion, isTypeWithheld, QUEUE_TYPE_KEYS } from './to-quorum.ts';
import { SETTINGS_PREFIX } from '../../scenario/frameworks/frameworks.ts';
import { acceptsKey } from '../../scenario/protocol-keys.ts';
import { findLacking } from '../../catalog/versions/old-releases/additions.ts';
import { findRelease } from '../../scenario/series.ts';
import { makeAction, makeDrawback, makeLineSource } from '../edits/edit-kinds.ts';

/** Factors by which a value is raised. The largest is tried first, to show whether the setting matters at all. */
const STEPS_UP = {
  usual: [1.5, 2, 3, 5, 10, 20, 50, 100],
  deadline: [2, 4, 10, 100],
  costly: [2, 4, 10],
  instances: [2, 3, 4, 5, 7, 10],
} as const;
const STEP_DOWN = 10;
/** A value above this multiple of its default is far outside the usual range. */
const DEFAULTS_MAX = 10;
/** For these settings, higher values are offered as milder forms of removing the limit. */
const BOUNDS: ReadonlySet<SettingPurpose | undefined> = new Set(['TTL', 'expiry', 'limit']);
/** The direction of an edit, by the sign of the difference between the two values. */
const DIRECTIONS: Readonly<Record<number, Edit['direction']>> = { 1: 'higher', [-1]: 'lower' };

export interface SiteEdits {
  /** The most promising first. */
  readonly edits: readonly Edit[];
  /** Other magnitudes of a default, which are never a first choice. */
  readonly rescaled: readonly Edit[];
}

const knownEdits = new WeakMap<SettingSite, SiteEdits>();

export function listEdits(site: SettingSite): SiteEdits {
  return getOrInsert(knownEdits, site, () => findEdits(site));
}

function findEdits(site: SettingSite): SiteEdits {
  if (isTypeWithheld(site) || needsLaterRelease(site)) return { edits: [], rescaled: [] };
  const { setting, context, typeValues, defaultValue } = site;
  const isWritten = context.value !== undefined;
  const present = isWritten ? context.value : defaultValue;
  const declared = typeof setting.values === 'function' ? setting.values(context) : setting.values;
  const direction = setting.scale ?? (declared === undefined && isWritten ? 'both' : undefined);
  const entersRange = present !== undefined && clamp(present, setting) !== present;
  const isSound = setting.recommended !== undefined && !entersRange;
  const needsHeadroom = setting.cost !== 'high';
  const ofCostly = present === 1 ? 'instances' : 'costly';
  const ofCheap = isDeadline([site.path, ...(setting.standsFor ?? [])]) ? 'deadline' : 'usual';
  const steps =
    direction === 'up' || direction === 'both' ? STEPS_UP[setting.cost === 'high' ? ofCostly : ofCheap] : [];
  // Zero cannot be multiplied, so the factors apply to a tenth instead.
  const from = present === 0 && isWritten && setting.cost !== 'high' ? 1 / STEP_DOWN : present;
  const scaleWithinRange = (value: Data | undefined, factor: number): readonly Data[] =>
    scale(value, (number) => number * factor).map((each) => clamp(each, setting));
  const purpose = findSitePurpose(site);
  // A value is raised to at most `DEFAULTS_MAX` times its default. Limits and capacity are exempt, because the workload
  // decides their size.
  const [usualMax] = purpose === undefined ? scale(defaultValue, (number) => number * DEFAULTS_MAX) : [];
  const ceiling =
    setting.ceiling?.(context) ?? (measureValue(usualMax) > measureValue(present) ? usualMax : undefined);
  const cap = (value: Data): readonly Data[] => {
    if (ceiling === undefined || measureValue(value) <= measureValue(ceiling)) return [value];
    return measureValue(ceiling) > measureValue(present) ? [ceiling] : [];
  };
  const larger = [...new Set(steps.flatMap((step) => scaleWithinRange(from, step)).flatMap(cap))];
  const smaller =
    direction === 'down' || direction === 'both' ? scaleWithinRange(present, 1 / STEP_DOWN) : [];
  const values = declared ?? [
    ...typeValues,
    ...(isWritten && typeValues.length === 0 ? [defaultValue ?? UNSET] : []),
  ];
  const removesLimit = isWritten && BOUNDS.has(purpose) && values.includes(UNSET);
  const createStep = (value: Data): Edit => {
    const change = measureValue(value === UNSET ? defaultValue : value) - measureValue(present);
    const edit: Edit = {
      ...createSettingEdit(site, value),
      direction: DIRECTIONS[Math.sign(change)],
      entersRange,
      isSound,
      isAdvised: isWritten && present === declared?.[0],
    };
    if (!(change > 0) || setting.drawbackIfRaised === undefined) return edit;
    // A raised timeout is a stopgap even inside its recommended range, if it only keeps a silent node unnoticed.
    if (entersRange)
      return {
        ...edit,
        isStopgap: context.scenario.chaos.some(({ action }) => getVerb(action).silencesNodes),
      };
    return {
      ...edit,
      drawback: makeDrawback('raisedSetting', setting),
      isStopgap: context.scenario.chaos.length > 0,
    };
  };
  const createMilder = (value: Data): Edit => {
    // An integer is lowered by at least 1, because rounding would leave a small count without headroom.
    const least = Number.isInteger(value) ? 1 : 0;
    const [tight] = needsHeadroom
      ? scale(value, (number) => number - Math.max(least, number * HEADROOM))
      : [];
    return { ...createStep(value), ...(tight !== undefined && { withoutHeadroom: createStep(tight) }) };
  };
  const create = (value: Data): Edit => {
    const isBoldest = value === UNSET ? removesLimit : value === larger.at(-1);
    const milder = isBoldest ? larger.filter((each) => each !== value) : [];
    return { ...createStep(value), milder: milder.map(createMilder) };
  };
  const presentValues = new Set(
    [site.readEffective(context.key) ?? null, ...(isWritten ? [] : [UNSET])].map(formatFlowValue),
  );
  if (site.readEffective(context.key) === undefined) presentValues.delete('null');
  const isNew = (value: Data): boolean =>
    !presentValues.has(formatFlowValue(value)) && Boolean(presentValues.add(formatFlowValue(value)));
  const listed = values.filter(isNew).map(create);
  const scaled = [...(removesLimit ? [] : larger.slice(-1)), ...smaller]
    .filter(isNew)
    .map((value) => ({ ...create(value), isScaled: true }));
  return isWritten || purpose === 'room'
    ? { edits: [...listed, ...scaled], rescaled: [] }
    : { edits: listed, rescaled: scaled };
}

function needsLaterRelease({ context: { scenario, key }, setting: { values } }: SettingSite): boolean {
  const parts =
    values === TO_QUORUM.values
      ? ['queue type quorum']
      : ['config', 'policy key', 'queue argument'].map((kind) => `${kind} ${key}`);
  return parts.some((part) => findLacking(findRelease(scenario), part));
}

/** Looks up the purpose by the path without the entry's name, which says nothing about the setting. */
function findSitePurpose({ path, entryName, setting, context }: SettingSite): SettingPurpose | undefined {
  // A retry setting that is not written has no purpose, because the user has not chosen its value.
  if (setting.standsFor?.includes('retry') && context.value === undefined) return undefined;
  const unnamed = entryName === '' ? path : path.replace(`.${entryName}`, '');
  return findPurpose([unnamed, ...(setting.standsFor ?? [])]);
}

/** A number or a time as a number; NaN for other values. */
export function measureValue(value: Data | undefined): number {
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? (parseQuantity(time, value) ?? Number.NaN) : Number.NaN;
}

/** The nearest value of the recommended range. */
function clamp(value: Data, { recommended: { min, max } = {} }: Setting): Data {
  if (min !== undefined && measureValue(value) < measureValue(min)) return min;
  return max !== undefined && measureValue(value) > measureValue(max) ? max : value;
}

/** A number, time, size or bandwidth at another magnitude; nothing for other values, and for zero. */
function scale(value: Data | undefined, change: (number: number) => number): readonly Data[] {
  if (typeof value === 'number') {
    const changed = Number.isInteger(value)
      ? Math.round(change(value))
      : Number(change(value).toPrecision(3));
    return changed > 0 ? [changed] : [];
  }
  if (typeof value !== 'string') return [];
  const us = parseQuantity(time, value);
  if (us !== undefined) return us > 0 ? [formatTime(Math.ceil(change(us)))] : [];
  const [, digits, unit = ''] = /^(\d+(?:\.\d+)?)([A-Za-z]{0,4})$/.exec(value) ?? [];
  return Number(digits) > 0 ? [`${Math.ceil(change(Number(digits)))}${unit}`] : [];
}

export function createSettingEdit(site: SettingSite, value: Data): Edit {
  const { setting, context, path, entryName } = site;
  const parent = path.slice(0, -context.key.length);
  const needed = Object.entries(
    typeof setting.needs === 'function' ? setting.needs(context) : (setting.needs ?? {}),
  )
    // In a declaration every key is kept. `acceptsKey` would take `durable` for the client key of some protocols.
    .filter(([key]) => parent.endsWith('.declare.') || acceptsKey(context.siblings, key))
    .filter(([key, each]) => formatFlowValue(site.readEffective(key) ?? UNSET) !== formatFlowValue(each));
  const edit: Edit = {
    target: path,
    key: context.key,
    standsFor: setting.standsFor,
    frameworkKey: setting.frameworkKey,
    changes: [{ path, value }, ...needed.map(([key, each]) => ({ path: parent + key, value: each }))],
    entryName,
    action: makeAction('setting', site, value),
    companions: needed
      .filter(([, each]) => each !== UNSET)
      .map(([key, each]) => [key.replace(SETTINGS_PREFIX, ''), each]),
    lines: [
      makeLineSource('setting', site, value),
      ...needed.map(([key, each]) => makeLineSource('companion', site, key, each)),
    ],
    cost: setting.cost,
    isCode: setting.isCode,
    // A switch, a map or an unlimited value has no purpose to protect, so the search may change it without asking.
    purpose:
      typeof value === 'object' || typeof value === 'boolean' || context.value === 'unlimited'
        ? undefined
        : findSitePurpose(site),
    isWritten: context.value !== undefined,
    replacesZero: measureValue(context.value ?? site.defaultValue) === 0,
    drawback: hasDrawback(site, value) ? makeDrawback('setting', site, value) : undefined,
  };
  if (QUEUE_TYPE_KEYS.includes(context.key)) return completeConversion(site, edit);
  const completed = repeatAcrossFrameworks(site, completeArgument(site, edit));
  const grows = context.key === GROUP_SIZE && Number(value) > Number(context.value);
  const queues = grows
    ? listNamedQueues(context.scenario).filter(({ name }) => name === completed.entryName)
    : [];
  return queues.length === 0
    ? completed
    : { ...completed, lines: queues.map((queue) => planGrowth(context.scenario, queue, Number(value))) };
}

/** True if the setting declares a drawback for this value. */
function hasDrawback({ setting: { drawback, drawbackApplies }, context }: SettingSite, value: Data): boolean {
  if (drawback === undefined || drawbackApplies?.(context) === false) return false;
  return typeof drawback === 'string' || formatPlain(value) in drawback || '*' in drawback;
}

/** A value without the quotes that YAML may need. A setting's texts for each value are listed under this form. */
export function formatPlain(value: Data): string {
  return typeof value === 'string' ? value : formatFlowValue(value);
}

/** The first choice of these keys, wherever the scenario can have them. */
export function listSettingChanges(scenario: Scenario, keys: readonly string[]): readonly Change[] {
  const sites = listSites(scenario, []);
  const keySites = keys.flatMap((key) => sites.filter(({ context }) => context.key === key));
  return listChanges(keySites.flatMap((site) => listEdits(site).edits.slice(0, 1)));
}
