/** Warns of values that a field of an event never has. With such a value, `never: true` always holds. */
import { getHazard, getRule, toCauseHazardId, UnknownRuleError } from '../../catalog/rules/registry.ts';
import { joinAlternatives } from '../../catalog/versions/versions.ts';
import { omitCluster } from '../../world/records/queue-key.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { EventPattern } from '../chaos/row-model.ts';
import type { Checker } from '../checks/checker.ts';
import { isClient } from '../checks/names.ts';
import { type EventField, timelineEvents } from '../events/event-table.ts';
import type { Scenario } from '../model.ts';
import { didYouMean } from '../text/suggest.ts';
import { formatValue } from '../values/values.ts';

export function warnOfEventValues(at: Checker, { event, fields }: EventPattern, scenario: Scenario): void {
  for (const [name, given] of Object.entries(fields)) {
    const field = timelineEvents[event].fields[name]!;
    for (const value of Array.isArray(given) ? given : [given]) {
      const hint = typeof value === 'string' ? suggestValue(field, value, at, scenario) : null;
      if (hint !== null)
        at.in(name).warn(`no ${event} event can match: its ${name} is never ${formatValue(value)}`, hint);
    }
  }
}

/** What to write instead; null if the field can have this value. */
function suggestValue(field: EventField, value: string, at: Checker, scenario: Scenario): string | null {
  if (typeof field !== 'string') return field.includes(value) ? null : suggestChoice(value, field);
  switch (field) {
    case 'client':
      return suggestClient(value, at, scenario);
    case 'client_host':
      // Links connect through a proxy from the host of their node.
      return at.file.names.node.has(value) ? null : suggestClient(value, at, scenario, 'client-');
    case 'message':
      return suggestMessage(value, at, scenario);
    case 'link':
      return suggestLink(value, at, scenario);
    case 'hazard':
      return value === 'unexplained' ? null : suggestId(value, (id) => toCauseHazardId(getHazard(id).id));
    case 'rule':
      return suggestId(value, (id) => getRule(id).id);
    default:
      return null;
  }
}

function suggestChoice(value: string, known: readonly string[]): string {
  if (known.length === 0) return 'the scenario has none';
  return didYouMean(value, known) ?? `write ${joinAlternatives(known)}`;
}

function suggestClient(
  value: string,
  { file }: Checker,
  { workloads }: Scenario,
  prefix = '',
): string | null {
  const firsts = workloads.map(({ name, count }) => prefix + (count > 1 ? `${name}.1` : name));
  const isKnown =
    firsts.includes(value) || (value.startsWith(prefix) && isClient(file.names, value.slice(prefix.length)));
  return isKnown || file.realClients ? null : suggestChoice(value, firsts);
}

function suggestMessage(value: string, at: Checker, scenario: Scenario): string | null {
  const [, publisher] = /^(.+)-\d+$/s.exec(value) ?? [];
  // Steps and starting backlogs publish under names of their own.
  const hasOtherPublishers =
    scenario.chaos.some(({ action }) => action.verb === 'amqp') ||
    scenario.topology.queues.some(({ backlog }) => backlog !== undefined);
  if (publisher !== undefined && (hasOtherPublishers || suggestClient(publisher, at, scenario) === null))
    return null;
  return 'write the name of the publishing client and the number of the message, as in shop-17';
}

function suggestLink(value: string, { file }: Checker, { topology, chaos }: Scenario): string | null {
  const name = omitCluster(value);
  const { names, imports } = file;
  const [, kind, federated = ''] = / \((exchange|queue) (.+)\)$/s.exec(name) ?? [];
  if (
    names.federates &&
    [federated, federated.split(' from ')[0]!].some((each) =>
      (kind === 'queue' ? names.queue : names.exchange).has(each),
    ) &&
    kind !== undefined
  )
    return null;
  const shovels = [
    ...(topology.shovels ?? []).map((shovel) => shovel.name),
    ...topology.parameters
      .filter(({ component }) => component === 'shovel')
      .map((shovel) => formatDisplayName(shovel.vhost, shovel.name)),
  ];
  const isSetByStep = chaos.some(
    ({ action }) => 'words' in action && action.words.includes(name.split('/').at(-1)!),
  );
  if (shovels.includes(name) || shovels.includes(value) || isSetByStep || imports.size > 0) return null;
  const ofFederation = [
    '"federation-link-UPSTREAM (exchange NAME)"',
    '"federation-link-UPSTREAM (queue NAME)"',
  ];
  return suggestChoice(name, names.federates ? [...shovels, ...ofFederation] : shovels);
}

/** `resolve` returns the ID under which events cite a rule or hazard, and throws if it is unknown. */
function suggestId(id: string, resolve: (id: string) => string): string | null {
  try {
    const cited = resolve(id);
    return cited === id ? null : `events cite it as ${cited}`;
  } catch (error) {
    if (!(error instanceof UnknownRuleError)) throw error;
    const near = error.suggestions.slice(0, 3);
    return near.length > 0 ? `did you mean ${joinAlternatives(near)}?` : 'watership explain finds the IDs';
  }
}
