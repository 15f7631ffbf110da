/**
 * Faults of applications: a connection is reset, a process is killed, restarted or frozen, one of its handlers dies,
 * its dependency goes down, or it gets the addresses of another cluster.
 */
import * as z from 'zod';
import { NO_RECORD } from '../../kernel/record-values.ts';
import { name, oneOrMore, toShortNodeName } from '../values/values.ts';
import { didYouMean } from '../text/suggest.ts';
import { chooseVerb, NAMES_MAX } from '../../text/phrases.ts';
import { joinNames, joinWithCommas } from './phrases.ts';
import { defineVerb, type VerbPlace } from './verb.ts';
import { toNoEffect } from '../../world/records/step-report.ts';
import type { RunningStep } from './target.ts';
import type { ChaosAction } from './actions.ts';
import { isClient } from '../checks/names.ts';
import type { ChaosRow } from '../model.ts';
import { getWorkloadClients } from '../workload-clients.ts';
import type { Workload } from '../workload-model.ts';
import { isSubscriber } from '../workload-roles.ts';
import { ON_CLIENTS } from './traits.ts';

/** Workloads (all their clients), or single clients such as `shop.2`. */
const names = oneOrMore(name);

function check(workloads: readonly string[], { at }: VerbPlace) {
  at.eachKnown(workloads, 'workload', 'client');
  return { workloads };
}

/** A step's sentence is truncated, and longer lists would push out its verb. */
const NAMES_CHARACTERS_MAX = 60;

/** The subject of a sentence: `Client "shop"`, `Clients "shop" and "till"` or `5 clients`. */
function nameClients(workloads: readonly string[]): string {
  const subject = joinNames(
    workloads.map((workload) => `"${workload}"`),
    'clients',
  );
  if (workloads.length > 1 && subject.length > NAMES_CHARACTERS_MAX) return `${workloads.length} clients`;
  return workloads.length > NAMES_MAX ? subject : `${chooseVerb(workloads, 'Client', 'Clients')} ${subject}`;
}

function formatClientsWere(workloads: readonly string[]): string {
  return `${nameClients(workloads)} ${chooseVerb(workloads, 'was', 'were')}`;
}

/** `hits` says for each client whether the step found something to act on. */
function reportHits(step: RunningStep, hits: readonly boolean[], miss = 'the client was not running'): void {
  if (!hits.includes(true)) step.report(toNoEffect(miss));
}

const resetClient = defineVerb('reset_client', {
  traits: ON_CLIENTS,
  example: { value: 'CLIENT', words: 'disconnect drop close connection' },
  schema: names.describe(
    'resets the connections of a workload, or of one of its clients; its process and its handlers go on',
  ),
  notOnRealCluster: null,
  check: (workloads, place): Omit<ChaosAction<'reset_client'>, 'verb'> => check(workloads, place),
  describe: ({ workloads }) => ({
    began: `reset the connection of ${joinWithCommas(workloads)}`,
    lane: `reset ${joinWithCommas(workloads)}`,
    past: `${nameClients(workloads)} had ${formatOwnConnections(workloads)} reset`,
  }),
  begin({ workloads, peers }, target, step) {
    const hits = target.clients(workloads).map((client) => client.reset(peers));
    reportHits(step, hits, `the client was not connected${peers ? ` to ${peers.join(' or ')}` : ''}`);
  },
});

const halfOpen = defineVerb('half_open', {
  traits: ON_CLIENTS,
  example: { value: 'CLIENT', words: 'ghost zombie stale nat connection' },
  schema: names.describe(
    'resets the connections of a workload, or of one of its clients, for the client only; the broker keeps them and their consumers until it misses the heartbeats',
  ),
  notOnRealCluster: null,
  check,
  describe: ({ workloads }) => ({
    began: `leave the connection of ${joinWithCommas(workloads)} half-open`,
    lane: `half-open ${joinWithCommas(workloads)}`,
    past: `${nameClients(workloads)} lost ${formatOwnConnections(workloads)} without the broker noticing`,
  }),
  begin({ workloads }, target, step) {
    const hits = target.clients(workloads).map((client) => client.resetOwnEnd());
    reportHits(step, hits, 'the client was not connected');
  },
});

function formatOwnConnections(workloads: readonly string[]): string {
  return chooseVerb(workloads, 'its connection', 'their connections');
}

/** What `reset` means if it names a client. A name that a host has too stands for the host. */
export function findClientReset(
  ends: readonly unknown[],
  { at }: VerbPlace,
): ChaosAction<'reset_client'> | undefined {
  const { names: known } = at.file;
  if (!ends.every((end) => typeof end === 'string')) return undefined;
  const peers = ends.filter((end) => known.node.has(end) || known.proxy.has(end));
  const workloads = ends.filter((end) => !peers.includes(end));
  if (!workloads.some((end) => known.workload.has(end) || isClient(known, end))) return undefined;
  at.eachKnown(ends, 'node', 'proxy', 'workload', 'client');
  return { verb: 'reset_client', workloads, ...(peers.length > 0 && { peers }) };
}

const killClient = defineVerb('kill_client', {
  traits: ON_CLIENTS,
  example: { value: 'CLIENT', words: 'crash sigkill' },
  schema: names.describe(
    'kills the process of a workload, or of one of its clients; it comes back unless it has `reconnect: never` and no `supervisor`. With `acks_on_new_channel` and neither a supervisor nor a framework, it only loses its connection',
  ),
  notOnRealCluster: null,
  check: (workloads, place): Omit<ChaosAction<'kill_client'>, 'verb'> => check(workloads, place),
  describe: ({ workloads, keepsHandlers }) => ({
    began: `kill client ${joinWithCommas(workloads)}`,
    past: `${formatClientsWere(workloads)} killed`,
    ...(keepsHandlers && {
      shown: { began: `disconnect ${joinWithCommas(workloads)}`, ended: '' },
      past: `${nameClients(workloads)} lost ${formatOwnConnections(workloads)}`,
    }),
  }),
  begin({ workloads }, target, step) {
    const hits = target.clients(workloads).map((client) => client.kill());
    reportHits(step, hits);
  },
});

/** Marks each `kill_client` whose client acknowledges old deliveries afterwards, as no killed process could. */
export function markKeptHandlers(
  rows: readonly ChaosRow[],
  workloads: readonly Workload[],
): readonly ChaosRow[] {
  const survivors = new Set(
    workloads
      .filter(isSubscriber)
      .filter(
        ({ acksOnNewChannel, ack, supervisor, restartUs }) =>
          acksOnNewChannel && ack === 'manual' && (supervisor ?? restartUs) === undefined,
      )
      .flatMap((workload) => [workload, ...getWorkloadClients(workload)].map((each) => each.name)),
  );
  return rows.map((row) =>
    row.action.verb === 'kill_client' && row.action.workloads.some((each) => survivors.has(each))
      ? { ...row, action: { ...row.action, keepsHandlers: true } }
      : row,
  );
}

const killHandler = defineVerb('kill_handler', {
  traits: ON_CLIENTS,
  example: { value: 'CLIENT' },
  schema: names.describe(
    'kills the pool process of the handler that has run longest, as the OOM killer does to a Celery task; without a pool, the whole client',
  ),
  notOnRealCluster: null,
  check,
  describe: ({ workloads }) => ({
    began: `kill a handler of ${joinWithCommas(workloads)}`,
    past: `${nameClients(workloads)} had a running handler killed`,
  }),
  begin({ workloads }, target, step) {
    const hits = target.clients(workloads).map((client) => client.killHandler());
    reportHits(step, hits, 'no handler was running');
  },
});

/** Kubernetes' default for `terminationGracePeriodSeconds`. */
const GRACE_US = 30_000_000;
const DOWNTIME_US = 5_000_000;

const restartClient = defineVerb('restart_client', {
  traits: ON_CLIENTS,
  example: { value: 'CLIENT', beside: 'downtime: 10s', words: 'deploy redeploy offline disconnect' },
  schema: names.describe(
    'sends SIGTERM to a workload or one of its clients, kills it after `grace`, and starts it again `downtime` after it has ended',
  ),
  takes: ['grace', 'downtime'],
  notOnRealCluster: null,
  check: (workloads, place) => ({
    ...check(workloads, place),
    graceUs: place.beside.grace ?? GRACE_US,
    downtimeUs: place.beside.downtime ?? DOWNTIME_US,
  }),
  durationUs: ({ graceUs, downtimeUs }) => graceUs + downtimeUs,
  describe: ({ workloads, graceUs }) =>
    // The step `crash` is a restart without a grace period.
    graceUs === 0
      ? { began: `crash ${joinWithCommas(workloads)}`, past: `${nameClients(workloads)} crashed` }
      : {
          began: `restart client ${joinWithCommas(workloads)}`,
          past: `${formatClientsWere(workloads)} restarted`,
        },
  begin({ workloads, graceUs, downtimeUs }, target, step) {
    const hits = target.clients(workloads).map((client) => client.restart(graceUs, downtimeUs));
    reportHits(step, hits);
  },
});

const dependencyDown = defineVerb('dependency_down', {
  traits: ON_CLIENTS,
  example: { value: 'CLIENT', words: 'database db downstream outage failure' },
  schema: names.describe(
    'makes every attempt fail that a workload, or one of its clients, begins meanwhile, as an unavailable database does',
  ),
  takesFor: true,
  notOnRealCluster: 'recordings do not account for failed attempts',
  check,
  describe({ workloads }) {
    const subject = `A dependency of ${joinNames(
      workloads.map((workload) => `"${workload}"`),
      'clients',
    )}`;
    return {
      began: `a dependency of ${joinWithCommas(workloads)} goes down`,
      lane: workloads.length > 1 ? 'shared dependency' : `dependency of ${joinWithCommas(workloads)}`,
      ended: `the dependency of ${joinWithCommas(workloads)} is back`,
      past: `${subject} was down`,
      now: `${subject} is down`,
    };
  },
  begin({ workloads }, target, step) {
    const hits = target.clients(workloads).map((client) => client.setDependencyDown(step.because));
    reportHits(step, hits);
    const restore = (workload: string): void => {
      for (const client of target.clients([workload])) client.setDependencyDown(NO_RECORD);
    };
    return target.inForce.begin('dependency_down', workloads, restore, step);
  },
});

const freezeClient = defineVerb('freeze_client', {
  traits: { ...ON_CLIENTS, noun: 'freeze' },
  example: { value: 'CLIENT', words: 'pause gc hang stall suspend' },
  schema: names.describe(
    'freezes the whole process of a workload, or of one of its clients; the connections stay open, but heartbeats stop',
  ),
  takesFor: true,
  notOnRealCluster: 'all clients run in one process, so they cannot be frozen individually',
  takes: ['staging'],
  check: (workloads, place) => ({
    ...check(workloads, place),
    ...(place.beside.staging === true && { isStaging: true as const }),
  }),
  describe({ workloads }) {
    const clients = joinWithCommas(workloads);
    return {
      began: `freeze client ${clients}`,
      ended: `client ${clients} ${chooseVerb(workloads, 'wakes', 'wake')} up`,
      shown: { ended: `the freeze of client ${clients} ends` },
      past: `${formatClientsWere(workloads)} frozen`,
      now: `${nameClients(workloads)} ${chooseVerb(workloads, 'is', 'are')} frozen`,
    };
  },
  begin({ workloads }, target, step) {
    const hits = target.clients(workloads).map((client) => !client.hasEnded);
    reportHits(step, hits);
    for (const client of target.clients(workloads)) client.freeze(true);
    const unfreeze = (workload: string): void => {
      for (const client of target.clients([workload])) client.freeze(false);
    };
    return target.inForce.begin('freeze_client', workloads, unfreeze, step);
  },
});

export function isStaging(
  action: ChaosAction,
): action is ChaosAction & { readonly verb: 'freeze_client'; readonly isStaging: true } {
  return action.verb === 'freeze_client' && action.isStaging === true;
}

const moveClients = defineVerb('move_clients', {
  traits: { ...ON_CLIENTS, changesSetup: true },
  example: { value: '{ to: PEER }', words: 'migrate switch cutover' },
  schema: z
    .strictObject({
      to: oneOrMore(name).describe('the target cluster, or some of its nodes and proxies, as in `via`'),
      clients: names
        .optional()
        .describe('the workloads or individual clients to move; all clients by default'),
    })
    .describe('restarts applications with the addresses of another cluster'),
  kind: 'planned',
  notOnRealCluster: null,
  check({ to, clients }, { at }) {
    const { clusters, workload, node, proxy, service } = at.file.names;
    if (clients !== undefined) at.in('clients').eachKnown(clients, 'workload', 'client');
    const workloads = clients ?? [...workload];
    const [only = ''] = to;
    // Clients of pods go through the Service, which has the name of the set.
    const nodes = to.length === 1 && only !== service ? clusters.get(only) : undefined;
    if (nodes !== undefined) return { workloads, target: to, via: nodes };
    const hosts = to.map(toShortNodeName);
    hosts.forEach((host, index) => {
      if (node.has(host) || proxy.has(host) || host === service) return;
      const known = [...clusters.keys(), ...node, ...proxy];
      const place = to.length > 1 ? at.in('to', index) : at.in('to');
      place.problem(`unknown cluster, node or proxy "${host}"`, didYouMean(host, known));
    });
    return { workloads, target: to, via: hosts };
  },
  describe: ({ workloads, target }) => ({
    began: `move ${workloads.length === 0 ? 'clients' : joinWithCommas(workloads)} to ${joinWithCommas(target)}`,
    past: `${workloads.length === 0 ? 'No client was' : formatClientsWere(workloads)} moved to ${joinWithCommas(target)}`,
  }),
  begin({ workloads, via }, target, step) {
    const hits = target.clients(workloads).map((client) => !client.hasEnded);
    reportHits(step, hits);
    for (const client of target.clients(workloads)) client.move(via);
  },
});

export const clientVerbs = {
  reset_client: resetClient,
  half_open: halfOpen,
  kill_client: killClient,
  kill_handler: killHandler,
  restart_client: restartClient,
  dependency_down: dependencyDown,
  freeze_client: freezeClient,
  move_clients: moveClients,
};
