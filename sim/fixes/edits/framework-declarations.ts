/** Keeps the declarations of a queue equal where a framework makes one of them. Otherwise a client would get a 406. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { DECLARED_TYPE } from '../../scenario/frameworks/framework.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type Data, readField } from '../../scenario/text/document.ts';
import {
  findDeclarations,
  groupDeclarations,
  listOwnQueues,
  type NamedQueue,
  toQueueId,
} from './declarations.ts';
import type { Edit } from './edit.ts';
import { makeAction } from './edit-kinds.ts';
import { listSites, type SettingSite } from './sites.ts';

const DECLARED_PART = /\.(durable|auto_delete|arguments\.x-[\w-]+)$/;

const frameworkSites = new WeakMap<Scenario, readonly SettingSite[]>();

/** Repeats the edit of a queue's flag or limit between a framework's settings and the queue's other declarations. */
export function repeatAcrossFrameworks(site: SettingSite, edit: Edit): Edit {
  const { scenario, value: present } = site.context;
  const isOfFramework = site.setting.frameworkKey !== undefined;
  const part = isOfFramework ? findDeclaredPart(site) : DECLARED_PART.exec(site.path)?.[1];
  if (part === undefined || present === undefined) return edit;
  const ofFrameworks = getOrInsert(frameworkSites, scenario, () =>
    listSites(scenario, []).filter((each) => findDeclaredPart(each) !== undefined),
  );
  if (ofFrameworks.length === 0) return edit;
  const queues = isOfFramework
    ? listDeclaredQueues(site)
    : (groupDeclarations(scenario).get(site.path.slice(0, -part.length - 1)) ?? []).flatMap(
        (each) => each.queues,
      );
  const ids = new Set(queues.map(toQueueId));
  const inSettings = ofFrameworks
    .filter(
      (each) => each.path !== site.path && findDeclaredPart(each) === part && each.context.value === present,
    )
    .filter((each) => listDeclaredQueues(each).some((queue) => ids.has(toQueueId(queue))))
    .map(({ path }) => path);
  const inDeclarations = (isOfFramework ? queues : [])
    .flatMap((queue) => findDeclarations(scenario, queue))
    .filter(({ fields }) => part.split('.').reduce<Data | undefined>(readField, fields) === present)
    .map(({ path }) => `${path}.${part}`);
  const paths = [...inSettings, ...inDeclarations];
  if (paths.length === 0) return edit;
  const { action, changes } = edit;
  const [inner, scope] = action.kind === 'declarations' ? action.subjects : [action, { isOfClient: false }];
  return {
    ...edit,
    action: makeAction('declarations', inner, { ...scope, isRepeated: true }),
    changes: [...changes, ...paths.map((path) => ({ path, value: changes[0]!.value }))],
  };
}

/** The queues that the client with this setting declares. */
function listDeclaredQueues({ context: { scenario }, entryName }: SettingSite): readonly NamedQueue[] {
  return listOwnQueues(
    scenario,
    scenario.workloads.filter(({ name }) => name === entryName),
  );
}

/** What a framework's key decides in a declaration, such as `durable`. All type edits are made together anyway. */
function findDeclaredPart({ setting: { standsFor = [] } }: SettingSite): string | undefined {
  return standsFor
    .find((key) => key.startsWith('declare.') && key !== DECLARED_TYPE)
    ?.slice('declare.'.length);
}
