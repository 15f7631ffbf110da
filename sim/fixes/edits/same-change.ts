/**
 * Decides whether two edits make the same change for different queues or clients. Confirms for "shop" and confirms for
 * "billing" are then one step of a fix, even if one is a Spring setting, and the search has found them at different
 * times.
 */
import { canFail, sendsNacks } from '../../scenario/settings/alternatives.ts';
import { hasNextNode } from '../../scenario/schema/workloads/client.ts';
import type { Data } from '../../scenario/text/document.ts';
import type { Edit } from './edit.ts';
import { type EditAction, makeAction } from './edit-kinds.ts';
import { FRAMEWORKS } from '../../scenario/frameworks/frameworks.ts';
import type { SettingSite } from './sites.ts';

/** The general keys that a framework's key simply switches on, with the value that they then have. */
const SWITCHED_ON: Readonly<Record<string, Data>> = { ack: 'manual', confirms: true, mandatory: true };

/** General keys that a framework's settings control together. */
const CONTROLLED_WITH: Readonly<Record<string, string>> = {
  refuse_with: 'requeue',
  republish_nacked: 'republish_unconfirmed',
};

/** True if the later edit repeats or replaces the earlier one. */
export function isSameChange(earlier: Edit, later: Edit): boolean {
  return identifyChange(earlier) === identifyChange(later) || isReplacedBy(earlier, later);
}

/** True if `outbox` replaces the edit that turns on republishing, because an outbox republishes by itself. */
export function isReplacedBy({ key, entryName }: Edit, outbox: Edit): boolean {
  return key === 'republish_unconfirmed' && outbox.key === 'buffer' && outbox.entryName === entryName;
}

/** True for a framework's key that does no more than the general key that it stands for. */
export function isGenericFrameworkEdit({ frameworkKey }: Edit): boolean {
  return (
    frameworkKey !== undefined &&
    Object.values(FRAMEWORKS).every(({ keys }) => keys[frameworkKey]?.fix?.advice === undefined)
  );
}

function identifyChange(edit: Edit): string {
  if (edit.action.kind === 'singlePrefetch') return JSON.stringify(['prefetch', 1]);
  if (edit.action.kind === 'deliveryLimitArgument')
    return JSON.stringify(makeAction('deliveryLimit', ...edit.action.subjects, false));
  const isSetting = (part: unknown): part is Extract<EditAction, { kind: 'setting' }> =>
    (part as EditAction | null | undefined)?.kind === 'setting';
  return JSON.stringify(
    isGenericFrameworkEdit(edit) ? identifyFrameworkChange(edit) : edit.action,
    (_, part: unknown) => (isSetting(part) ? identifySetting(...part.subjects) : part),
  );
}

/** Values are not compared, because each framework has its own units. */
function identifyFrameworkChange({
  standsFor: [general = ''] = [],
  direction,
  replacesZero,
}: Edit): readonly unknown[] {
  const key = CONTROLLED_WITH[general] ?? general;
  if (direction !== undefined && !replacesZero) return [key, direction];
  if (key in SWITCHED_ON) return [key, SWITCHED_ON[key]];
  return [key, key === 'prefetch' && replacesZero ? 'limit' : 'change'];
}

function identifySetting(site: SettingSite, value: Data): readonly unknown[] {
  const { path, context } = site;
  const key = path.startsWith('queues.') && context.key === 'x-queue-type' ? 'type' : context.key;
  // Each client has its own list of addresses, and its own map of retries.
  return [key, typeof value === 'object' ? null : value, ...listMeanings(site)];
}

/** What makes a key mean something else in this place. */
function listMeanings({ path, context }: SettingSite): readonly string[] {
  const { key } = context;
  const isOfPublisher = 'publish' in context.entry;
  const meanings = {
    declaration: path.includes('.declare.') && !path.includes('.arguments.'),
    reply: key === 'confirms' && 'rpc' in context.entry,
    output: key === 'confirms' && 'service' in context.entry,
    confirm: key === 'watchdog' && isOfPublisher,
    failover: key === 'watchdog' && hasNextNode(context),
    failingHandler: key === 'ack' && !('get' in context.entry) && canFail(context),
    insteadOfNack: key === 'refuse_with' && sendsNacks(context),
    afterReconnect: key === 'resubscribe' && context.value === 'never',
    supervisor: path.endsWith('.supervisor.delay'),
    batch: /\.batch\.(?:size|timeout)$/.test(path),
  };
  return Object.entries(meanings).flatMap(([name, applies]) => (applies ? name : []));
}
