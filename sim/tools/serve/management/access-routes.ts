/** Virtual hosts, users, permissions and limits. */
import type { PermissionSpec } from '../../../rabbitmq/broker/access/access.ts';
import type { TopicPermissionSpec } from '../../../rabbitmq/broker/access/topic-access.ts';
import type { UserSpec } from '../../../rabbitmq/broker/access/users.ts';
import { badRequest, noContent, notFound, ok, put, Refused } from './answers.ts';
import { respondWithList } from './listing.ts';
import type { Asked, Body } from './request.ts';
import type { RouteHandler, HttpRoute } from './routes.ts';
import type { ApiObject } from './rows.ts';

const NO_NOTES = { description: '', tags: [], tracing: false, default_queue_type: 'undefined' };

const EVERYTHING = { configure: '.*', write: '.*', read: '.*' };

// --- virtual hosts ------------------------------------------------------------------------------------------------

const getVhosts: RouteHandler = async (asked) => {
  const names = asked.is('monitoring') ? await asked.questions.vhosts() : await asked.visibleVhosts();
  const { vhosts: notes } = asked.cluster.notes;
  const running = asked.cluster.scenario.nodes.map(({ name }) => [`rabbit@${name}`, 'running'] as const);
  return asked.rows(
    'vhost',
    names.map((name) => ({
      name,
      ...(notes.get(name) ?? NO_NOTES),
      cluster_state: Object.fromEntries(running),
    })),
  );
};

async function hasVhost(asked: Asked): Promise<boolean> {
  return (await asked.questions.vhosts()).includes(asked.word('vhost'));
}

const putVhost: RouteHandler = async (asked) => {
  const body = asked.body();
  const vhost = asked.word('vhost');
  const wasThere = await hasVhost(asked);
  const type = body.text('default_queue_type', body.text('defaultqueuetype'));
  if (!wasThere) {
    await asked.questions.ask('addVhost', vhost);
    // The user who makes a virtual host may do everything in it.
    const user = asked.user.name;
    await asked.questions.ask('setPermission', vhost, { user, permission: { user, vhost, ...EVERYTHING } });
  }
  if (type !== '' && type !== 'undefined') await asked.questions.ask('setDefaultQueueType', vhost, { type });
  asked.cluster.notes.vhosts.set(vhost, {
    default_queue_type: type === '' ? 'undefined' : type,
    description: body.text('description'),
    tags: readTags(body),
    tracing: body.flag('tracing'),
  });
  return put(wasThere);
};

const deleteVhost: RouteHandler = async (asked) => {
  if (!(await hasVhost(asked))) return notFound;
  await asked.questions.ask('deleteVhost', asked.word('vhost'));
  asked.cluster.notes.vhosts.delete(asked.word('vhost'));
  return noContent;
};

// --- users --------------------------------------------------------------------------------------------------------

/** A user with the password's hash. Without a known password, the hash is empty. */
export function toUserRow({ cluster }: Pick<Asked, 'cluster'>, { name, tags }: UserSpec): ApiObject {
  return {
    name,
    password_hash: cluster.passwords.hashFor(name) ?? '',
    hashing_algorithm: 'rabbit_password_hashing_sha256',
    tags,
    limits: {},
  };
}

async function listUsers(asked: Asked): Promise<readonly ApiObject[]> {
  return (await asked.questions.ask('users', '/')).map((user) => toUserRow(asked, user));
}

const getUsers: RouteHandler = async (asked) => asked.rows('user', await listUsers(asked));

const getUsersWithoutPermissions: RouteHandler = async (asked) => {
  const permissions = await asked.questions.list('permissions', await asked.questions.vhosts());
  const rows = await listUsers(asked);
  return respondWithList(
    rows.filter(({ name }) => permissions.every(({ user }) => user !== name)),
    asked.query,
  );
};

async function hasUser({ questions, words }: Asked): Promise<boolean> {
  return (await questions.ask('users', '/')).some(({ name }) => name === words['user']);
}

/** Tags are a list, or a text with commas. */
function readTags(body: Body): readonly string[] {
  const { tags = '' } = body.values;
  const words = Array.isArray(tags) ? tags.map(String) : body.text('tags').split(',');
  return words.map((word) => word.trim()).filter((word) => word !== '');
}

const putUser: RouteHandler = async (asked) => {
  const body = asked.body();
  const name = asked.word('user');
  if (!body.has('tags')) return badRequest('tags_not_present');
  const wasThere = await hasUser(asked);
  await asked.questions.ask('putUser', '/', { name, tags: readTags(body) });
  const { passwords } = asked.cluster;
  if (body.has('password')) passwords.set(name, body.text('password'));
  else if (body.has('password_hash') || !wasThere) passwords.setHash(name, body.text('password_hash'));
  return put(wasThere);
};

const deleteUser: RouteHandler = async (asked) => {
  if (!(await hasUser(asked))) return notFound;
  await forgetUser(asked, asked.word('user'));
  return noContent;
};

const deleteUsers: RouteHandler = async (asked) => {
  const names = asked.body('users').values['users'];
  const known = new Set((await asked.questions.ask('users', '/')).map(({ name }) => name));
  for (const name of Array.isArray(names) ? names.map(String) : [])
    if (known.has(name)) await forgetUser(asked, name);
  return noContent;
};

async function forgetUser(asked: Asked, name: string): Promise<void> {
  await asked.questions.ask('deleteUser', '/', { name });
  asked.cluster.passwords.forget(name);
}

// --- permissions --------------------------------------------------------------------------------------------------

/** Permissions that fit the virtual host and the user in the path. */
async function listPermissions(
  asked: Asked,
  question: 'permissions' | 'topicPermissions',
): Promise<readonly (PermissionSpec | TopicPermissionSpec)[]> {
  const { vhost, user } = asked.words;
  const vhostsAsked = vhost === undefined ? await asked.questions.vhosts() : [vhost];
  const all: readonly (PermissionSpec | TopicPermissionSpec)[] = await asked.questions.list(
    question,
    vhostsAsked,
  );
  return all.filter((permission) => user === undefined || permission.user === user);
}

/** The fields of a permission. A row of the scenario has its line, too. */
export function toPermissionRow({ user, vhost, configure, write, read }: PermissionSpec): ApiObject {
  return { user, vhost, configure, write, read };
}

export function toTopicPermissionRow({ user, vhost, exchange, write, read }: TopicPermissionSpec): ApiObject {
  return { user, vhost, exchange, write, read };
}

const getPermissions: RouteHandler = async (asked) =>
  respondWithList(
    ((await listPermissions(asked, 'permissions')) as readonly PermissionSpec[]).map(toPermissionRow),
    asked.query,
  );

const getPermission: RouteHandler = async (asked) => {
  const [found] = (await listPermissions(asked, 'permissions')) as readonly PermissionSpec[];
  return found === undefined ? notFound : ok(toPermissionRow(found));
};

const getTopicPermissions: RouteHandler = async (asked) => {
  const rows = (await listPermissions(asked, 'topicPermissions')) as readonly TopicPermissionSpec[];
  return respondWithList(rows.map(toTopicPermissionRow), asked.query);
};

/** Throws Refused if the virtual host or the user in the path does not exist. */
async function needBoth(asked: Asked): Promise<void> {
  if ((await hasVhost(asked)) && (await hasUser(asked))) return;
  throw new Refused(badRequest('vhost_or_user_not_found'));
}

const putPermission: RouteHandler = async (asked) => {
  const body = asked.body('configure', 'write', 'read');
  await needBoth(asked);
  const vhost = asked.word('vhost');
  const user = asked.word('user');
  const wasThere = (await listPermissions(asked, 'permissions')).length > 0;
  const configure = body.pattern('configure');
  const write = body.pattern('write');
  const read = body.pattern('read');
  await asked.questions.ask('setPermission', vhost, {
    user,
    permission: { user, vhost, configure, write, read },
  });
  return put(wasThere);
};

const deletePermission: RouteHandler = async (asked) => {
  if ((await listPermissions(asked, 'permissions')).length === 0) return notFound;
  await asked.questions.ask('setPermission', asked.word('vhost'), {
    user: asked.word('user'),
    permission: null,
  });
  return noContent;
};

const putTopicPermission: RouteHandler = async (asked) => {
  const body = asked.body('exchange', 'write', 'read');
  await needBoth(asked);
  const vhost = asked.word('vhost');
  const exchange = body.text('exchange');
  const before = (await listPermissions(asked, 'topicPermissions')) as readonly TopicPermissionSpec[];
  const write = body.pattern('write');
  const read = body.pattern('read');
  await asked.questions.ask('setTopicPermission', vhost, {
    user: asked.word('user'),
    vhost,
    exchange,
    write,
    read,
  });
  return put(before.some((row) => row.exchange === exchange));
};

const deleteTopicPermissions: RouteHandler = async (asked) => {
  if ((await listPermissions(asked, 'topicPermissions')).length === 0) return notFound;
  await asked.questions.ask('clearTopicPermissions', asked.word('vhost'), { user: asked.word('user') });
  return noContent;
};

// --- limits -------------------------------------------------------------------------------------------------------

type Limited = 'vhost' | 'user';

async function listLimits(asked: Asked, kind: Limited): Promise<readonly (readonly [string, object])[]> {
  const all = await asked.questions.ask('limits', '/', { kind });
  const subject = asked.words[kind];
  return all.filter(
    ([name, limits]) => Object.keys(limits).length > 0 && (subject === undefined || name === subject),
  );
}

const getLimits =
  (kind: Limited): RouteHandler =>
  async (asked) =>
    ok((await listLimits(asked, kind)).map(([name, value]) => ({ [kind]: name, value })));

const changeLimit =
  (kind: Limited, getValue: (asked: Asked) => number | undefined): RouteHandler =>
  async (asked) => {
    const isKnown = kind === 'vhost' ? await hasVhost(asked) : await hasUser(asked);
    if (!isKnown) return notFound;
    const [[, before] = ['', {}]] = await listLimits(asked, kind);
    const { [asked.word('limit')]: _old, ...others } = before as Readonly<Record<string, number>>;
    const value = getValue(asked);
    await asked.questions.ask('setLimits', '/', {
      kind,
      subject: asked.word(kind),
      limits: value === undefined ? others : { ...others, [asked.word('limit')]: value },
    });
    return noContent;
  };

const LIMITS: Readonly<Record<Limited, readonly string[]>> = {
  vhost: ['max-connections', 'max-queues'],
  user: ['max-connections', 'max-channels'],
};

const setLimit = (kind: Limited): RouteHandler =>
  changeLimit(kind, (asked) => {
    const value = asked.body('value').number('value');
    const limit = asked.word('limit');
    if (LIMITS[kind].includes(limit)) return value;
    const unknown = `Unrecognised terms [{<<"${limit}">>,${value}}] in limits`;
    throw new Refused(badRequest(`Validation failed\n\n${unknown}\n`));
  });
const clearLimit = (kind: Limited): RouteHandler => changeLimit(kind, () => undefined);

export const accessRoutes: readonly HttpRoute[] = [
  ['GET', 'whoami', 'management', ({ user: { name, tags } }) => ok({ name, tags })],
  ['GET', 'vhosts/:vhost?', 'management', getVhosts],
  ['PUT', 'vhosts/:vhost', 'administrator', putVhost],
  ['DELETE', 'vhosts/:vhost', 'administrator', deleteVhost],
  ['GET', 'vhosts/:vhost/permissions', 'administrator', getPermissions],
  ['GET', 'vhosts/:vhost/topic-permissions', 'administrator', getTopicPermissions],
  ['GET', 'users/without-permissions', 'administrator', getUsersWithoutPermissions],
  ['POST', 'users/bulk-delete', 'administrator', deleteUsers],
  ['GET', 'users/:user?', 'administrator', getUsers],
  ['PUT', 'users/:user', 'administrator', putUser],
  ['DELETE', 'users/:user', 'administrator', deleteUser],
  ['GET', 'users/:user/permissions', 'administrator', getPermissions],
  ['GET', 'users/:user/topic-permissions', 'administrator', getTopicPermissions],
  ['GET', 'permissions', 'administrator', getPermissions],
  ['GET', 'permissions/:vhost/:user', 'administrator', getPermission],
  ['PUT', 'permissions/:vhost/:user', 'administrator', putPermission],
  ['DELETE', 'permissions/:vhost/:user', 'administrator', deletePermission],
  ['GET', 'topic-permissions', 'administrator', getTopicPermissions],
  ['GET', 'topic-permissions/:vhost/:user', 'administrator', getTopicPermissions],
  ['PUT', 'topic-permissions/:vhost/:user', 'administrator', putTopicPermission],
  ['DELETE', 'topic-permissions/:vhost/:user', 'administrator', deleteTopicPermissions],
  ['GET', 'vhost-limits/:vhost?', 'management', getLimits('vhost')],
  ['PUT', 'vhost-limits/:vhost/:limit', 'administrator', setLimit('vhost')],
  ['DELETE', 'vhost-limits/:vhost/:limit', 'administrator', clearLimit('vhost')],
  ['GET', 'user-limits/:user?', 'administrator', getLimits('user')],
  ['PUT', 'user-limits/:user/:limit', 'administrator', setLimit('user')],
  ['DELETE', 'user-limits/:user/:limit', 'administrator', clearLimit('user')],
];
