/** Policies, operator policies, and the parameters of shovels and federation. */
import { isComponent } from '../../../rabbitmq/node/links/parameters.ts';
import { readParameterValue } from '../../../rabbitmq/node/links/parameter-values.ts';
import type { PolicyRecord } from '../../../rabbitmq/broker/policies/policies.ts';
import { badRequest, noContent, notFound, put } from './answers.ts';
import { respondWithList, respondWithRow } from './listing.ts';
import type { Asked } from './request.ts';
import type { RouteHandler, HttpRoute } from './routes.ts';
import { toPolicyRow, type ApiObject } from './rows.ts';

const APPLIES_TO: readonly string[] = [
  'all',
  'queues',
  'exchanges',
  'classic_queues',
  'quorum_queues',
  'streams',
] satisfies readonly PolicyRecord['applyTo'][];

/** The routes for the policies of users, or of operators. */
function definePolicyRoutes(path: string, operator: boolean): readonly HttpRoute[] {
  const question = operator ? 'operatorPolicies' : 'policies';
  const needs = operator ? 'administrator' : 'policymaker';
  const listPolicyRows = async (asked: Asked): Promise<readonly ApiObject[]> =>
    (await asked.questions.list(question, await asked.vhosts())).map(toPolicyRow);
  const has = async (asked: Asked): Promise<boolean> =>
    (await listPolicyRows(asked)).some(({ name }) => name === asked.word('policy'));
  const list: RouteHandler = async (asked) => asked.rows('policy', await listPolicyRows(asked));
  const set: RouteHandler = async (asked) => {
    const body = asked.body('pattern', 'definition');
    const applyTo = body.text('apply-to', 'all');
    if (!APPLIES_TO.includes(applyTo))
      return badRequest(`apply-to should be one of ${APPLIES_TO.join(', ')}`);
    const wasThere = await has(asked);
    const vhost = asked.word('vhost');
    await asked.questions.ask('setPolicy', vhost, {
      ...(operator && { operator }),
      name: asked.word('policy'),
      vhost,
      pattern: body.text('pattern'),
      definition: body.table('definition'),
      priority: body.number('priority'),
      applyTo: applyTo as PolicyRecord['applyTo'],
    });
    return put(wasThere);
  };
  const clear: RouteHandler = async (asked) => {
    if (!(await has(asked))) return notFound;
    const name = asked.word('policy');
    await asked.questions.ask('clearPolicy', asked.word('vhost'), { name, ...(operator && { operator }) });
    return noContent;
  };
  return [
    ['GET', `${path}/:vhost?/:policy?`, 'management', list],
    ['PUT', `${path}/:vhost/:policy`, needs, set],
    ['DELETE', `${path}/:vhost/:policy`, needs, clear],
  ];
}

// --- parameters ---------------------------------------------------------------------------------------------------

async function listParameters(asked: Asked): Promise<readonly ApiObject[]> {
  const { component, name } = asked.words;
  const all = await asked.questions.list('parameters', await asked.vhosts());
  return all
    .filter((row) => component === undefined || row.component === component)
    .filter((row) => name === undefined || row.name === name)
    .map((row) => ({ value: row.value, vhost: row.vhost, component: row.component, name: row.name }));
}

const getParameters: RouteHandler = async (asked) =>
  respondWithList(await listParameters(asked), asked.query);

const getParameter: RouteHandler = async (asked) => {
  const [found] = await listParameters(asked);
  return found === undefined ? notFound : respondWithRow(found, asked.query);
};

const setParameter: RouteHandler = async (asked) => {
  const { value = null } = asked.body('value').values;
  const component = asked.word('component');
  if (!isComponent(component)) return badRequest(`Validation failed\n\ncomponent ${component} not found\n`);
  const complaints = readParameterValue(component, value).problems.map(({ message }) => message);
  if (complaints.length > 0) return badRequest(`Validation failed\n\n${complaints.join('\n')}\n`);
  const wasThere = (await listParameters(asked)).length > 0;
  const vhost = asked.word('vhost');
  await asked.questions.ask('setParameter', vhost, { vhost, component, name: asked.word('name'), value });
  return put(wasThere);
};

const clearParameter: RouteHandler = async (asked) => {
  const component = asked.word('component');
  if (!isComponent(component) || (await listParameters(asked)).length === 0) return notFound;
  const vhost = asked.word('vhost');
  await asked.questions.ask('clearParameter', vhost, { vhost, component, name: asked.word('name') });
  return noContent;
};

// Global parameters have no effect in the simulator, so the node does not know them.

const getGlobalParameters: RouteHandler = (asked) => {
  return asked.rows('name', listGlobalParameters(asked));
};

/** The parameters that somebody has set. An import of them elsewhere must not rename a cluster by the way. */
export function listGlobalParameters({ cluster }: Pick<Asked, 'cluster'>): readonly ApiObject[] {
  return [...cluster.notes.globalParameters].map(([name, value]) => ({ name, value }));
}

const setGlobalParameter: RouteHandler = (asked) => {
  const { globalParameters: all } = asked.cluster.notes;
  const name = asked.word('name');
  const wasThere = all.has(name);
  all.set(name, asked.body('value').values['value'] ?? null);
  return put(wasThere);
};

const clearGlobalParameter: RouteHandler = (asked) =>
  asked.cluster.notes.globalParameters.delete(asked.word('name')) ? noContent : notFound;

export const policyRoutes: readonly HttpRoute[] = [
  ...definePolicyRoutes('policies', false),
  ...definePolicyRoutes('operator-policies', true),
  ['GET', 'parameters/:component?/:vhost?', 'policymaker', getParameters],
  ['GET', 'parameters/:component/:vhost/:name', 'policymaker', getParameter],
  ['PUT', 'parameters/:component/:vhost/:name', 'policymaker', setParameter],
  ['DELETE', 'parameters/:component/:vhost/:name', 'policymaker', clearParameter],
  ['GET', 'global-parameters/:name?', 'policymaker', getGlobalParameters],
  ['PUT', 'global-parameters/:name', 'policymaker', setGlobalParameter],
  ['DELETE', 'global-parameters/:name', 'policymaker', clearGlobalParameter],
];
