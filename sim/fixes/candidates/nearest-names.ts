/** Repairs a name that nothing declares with the nearest one that exists. Loading rejects most other misspellings. */
import { toPlainName } from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type Data, readField, toList, toMap } from '../../scenario/text/document.ts';
import { findMisspelling } from '../../scenario/text/suggest.ts';
import { createEdit, type Edit, type Edits } from '../edits/edit.ts';
import { listPathSteps, listSites, type SettingSite, toWrittenForm } from '../edits/sites.ts';
import { createSettingEdit } from './setting-edits.ts';
import { makeAction, makeLineSource } from '../edits/edit-kinds.ts';

interface ExistingNames {
  readonly queues: readonly string[];
  readonly exchanges: readonly string[];
}

const WORD = /\p{L}+|\d+/gu;

export function listNameRepairs(scenario: Scenario): Edits {
  const { queues, exchanges } = collectDeclarations(scenario);
  const declared = {
    queues: queues.map(({ name }) => toPlainName(name)),
    exchanges: exchanges.map(({ name }) => toPlainName(name)),
  };
  const ofSettings = listSites(scenario, []).flatMap((site) => {
    const nearest = findNearest(site.context.value, listValidNames(site, declared));
    return nearest === undefined ? [] : createSettingEdit(site, nearest);
  });
  // The purpose is cleared, because a route that leads nowhere is not a choice of the user.
  return [...ofSettings, ...repairPublishers(scenario, declared)].map((edit): Edit => ({
    ...edit,
    purpose: undefined,
    isWritten: true,
    isCited: true,
  }));
}

function findNearest(written: Data | undefined, names: readonly string[]): string | undefined {
  if (typeof written !== 'string' || names.includes(written)) return undefined;
  return findMisspelling(
    written,
    names.filter((name) => !differsInWord(written, name)),
  );
}

/** True for siblings such as `billing.us` and `billing.eu`, or `shard10` and `shard11`, which are not misspellings. */
function differsInWord(written: string, name: string): boolean {
  const [ofWritten, ofName] = [written, name].map((each): readonly string[] => each.match(WORD) ?? []);
  const [own, other] = [without(ofWritten!, ofName!), without(ofName!, ofWritten!)];
  const isTypo = (findMisspelling(own, [other]) ?? findMisspelling(other, [own])) !== undefined;
  return own !== other && (/\d/.test(own + other) || !isTypo);
}

function without(words: readonly string[], others: readonly string[]): string {
  return words.filter((word) => !others.includes(word)).join('');
}

/** The existing names that the setting could refer to. Empty for a setting that names no queue or exchange. */
function listValidNames({ context }: SettingSite, declared: ExistingNames): readonly string[] {
  const { key, siblings } = context;
  if (/(?:dead-letter|alternate)-exchange$/.test(key)) return declared.exchanges;
  const usesDefaultExchange =
    key.endsWith('dead-letter-routing-key') && siblings[key.replace('routing-key', 'exchange')] === '';
  return usesDefaultExchange ? declared.queues : [];
}

/** Corrects a misspelt routing key of a publisher on the default exchange, where the key is the name of a queue. */
function repairPublishers(scenario: Scenario, { queues }: ExistingNames): Edits {
  const workloads = toList(toWrittenForm(scenario)['workloads']);
  const steps = listPathSteps(workloads);
  return workloads.flatMap((workload, nth) => {
    const ofService = readField(readField(workload, 'service'), 'publish');
    const { exchange = '', routing_key: key } = toMap(ofService ?? readField(workload, 'publish'));
    const nearest = exchange === '' ? findNearest(key, queues) : undefined;
    if (nearest === undefined) return [];
    const target = `workloads.${steps[nth]}.${ofService === undefined ? '' : 'service.'}publish.routing_key`;
    const entryName = scenario.workloads[nth]!.name;
    const action = makeAction('routingKey', nearest);
    return createEdit({
      target,
      key: 'routing_key',
      entryName,
      action,
      changes: [{ path: target, value: nearest }],
      lines: [makeLineSource('instruction', action, entryName)],
      cost: 'low',
    });
  });
}
