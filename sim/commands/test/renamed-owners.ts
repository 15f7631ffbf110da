/**
 * Decides whether a queue or client with a new name can be one of the baseline's, whose name is gone. It must have the
 * same place in the system: a new queue that somebody else consumes is another queue, whatever was deleted meanwhile.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { RunFlows } from '../../analysis/result/flows.ts';
import { matchConsumers } from './flow-changes.ts';
import type { StoredSafeguards } from './report.ts';
import type { StoredSettings } from './settings.ts';
import { createRenameMask, toNamePattern } from './weakened-experiment.ts';

interface ComparedSetup {
  readonly flows?: RunFlows | undefined;
  readonly settings?: StoredSettings | undefined;
}

/** The digests that replace huge sections, in which the settings that lead to a queue would have been. */
const CONDENSED_ROUTING = ['bindings.*', 'queues.*', 'policies.*'];
/** The place of all queues without consumers, if the settings cannot tell them apart. */
const UNKNOWN_PLACE = '';

export type RenameTest = (owners: keyof StoredSafeguards, old: string, added: string) => boolean;

/** If a baseline is too old to have the flows and settings, any new name may be a former one. */
export function createRenameTest(before: ComparedSetup, after: ComparedSetup): RenameTest {
  if (!before.flows || !before.settings || !after.flows || !after.settings) return () => true;
  const successors = matchConsumers(before.flows, after.flows);
  const mask = createRenameMask(before.settings, after.settings);
  const isCondensed = [before.settings, after.settings].some((settings) =>
    CONDENSED_ROUTING.some((path) => path in settings),
  );
  // A former consumer counts by the queues that its successor has, since several on one queue may have been renamed.
  const findFormerPlaces = createPlaceFinder(
    before.flows,
    before.settings,
    { mask, isCondensed },
    (name) => successors.get(name)?.queues ?? [],
  );
  const queues = new Map(after.flows.consumers.map((each) => [each.name, each.queues]));
  const findPlaces = createPlaceFinder(
    after.flows,
    after.settings,
    { mask, isCondensed },
    (name) => queues.get(name) ?? [],
  );
  return (owners, old, added) =>
    findFormerPlaces(owners, old).some((place) => findPlaces(owners, added).includes(place));
}

function createPlaceFinder(
  { consumers }: RunFlows,
  settings: StoredSettings,
  { mask, isCondensed }: { readonly mask: (text: string) => string; readonly isCondensed: boolean },
  listQueuesToday: (consumer: string) => readonly string[],
): (owners: keyof StoredSafeguards, name: string) => readonly string[] {
  const listPlaces = (owners: keyof StoredSafeguards, name: string): readonly string[] => {
    if (owners === 'consumers') return listQueuesToday(name);
    if (owners === 'publishers') return [mask(findDestination(settings, name))];
    const readers = consumers.filter(({ queues }) => queues.includes(name));
    if (readers.length > 0) return readers.flatMap((reader) => listQueuesToday(reader.name));
    return isCondensed ? [UNKNOWN_PLACE] : listMentions(settings, name).map(mask);
  };
  const known = new Map<string, readonly string[]>();
  return (owners, name) => getOrInsert(known, `${owners} ${name}`, () => listPlaces(owners, name));
}

/** The exchange of a publisher, or its queue if it uses the default exchange. */
function findDestination(settings: StoredSettings, publisher: string): string {
  const prefix = `workloads.${publisher.includes('.') ? JSON.stringify(publisher) : publisher}.publish`;
  return settings[`${prefix}.exchange`] ?? settings[`${prefix}.routing_key`] ?? '';
}

/** The settings that lead messages to a queue, such as a binding or a dead-letter routing key. */
function listMentions(settings: StoredSettings, queue: string): readonly string[] {
  const mention = new RegExp(`(?<=[\\s[])${toNamePattern([queue])}(?![^\\s,\\]])`);
  return Object.entries(settings)
    .map(([path, value]) => (value === '' ? path : `${path.split('.').at(-1)}: ${value}`))
    .filter((text) => mention.test(text));
}
