/** Steps on the process of a node or proxy, or on its host. A frozen process keeps its connections open. */
import * as z from 'zod';
import { parseRole, stepNodes } from '../values/roles.ts';
import { chooseVerb } from '../../text/phrases.ts';
import { joinNames, joinWithCommas, were } from './phrases.ts';
import {
  checkHosts,
  checkNodes,
  EVERY_HOST,
  toHostKeys,
  toProcessKeys,
  defineVerb,
  type VerbPlace,
} from './verb.ts';
import { zoneReference } from '../values/values.ts';
import type { HostFields } from './actions.ts';
import { type StepReport, TOOK_EFFECT, toNoEffect, toUnfinished } from '../../world/records/step-report.ts';
import { ALREADY_RUNNING } from '../../world/network/fault-target.ts';
import { mergeReports, toBootReport } from './reports.ts';
import type { ChaosTarget, RunningStep } from './target.ts';
import { ON_HOSTS, STOPS_HOSTS } from './traits.ts';

const hostsOrZone = z.union([stepNodes, zoneReference]).meta({ title: 'nodes, or a zone' });

function checkHostsOrZone(written: z.output<typeof hostsOrZone>, place: VerbPlace): HostFields | undefined {
  if (!('zone' in written)) return { nodes: checkHosts(written, place) };
  const zone = place.at.findZone(written);
  return zone && { nodes: zone.hosts, zone };
}

const down = {
  check: (nodes: readonly string[], place: VerbPlace) => ({ nodes: checkHosts(nodes, place) }),
  breaks: ({ nodes }: HostFields) => toHostKeys(nodes),
};

/** Acts on each host, and reports a step that left all of them in their state. */
function changeHosts(
  nodes: readonly string[],
  method: 'kill' | 'powerOff' | 'freeze' | 'unfreeze',
  target: ChaosTarget,
  step: RunningStep,
): void {
  const reports = nodes.map((node) => {
    const host = target.host(node);
    const before = host.state;
    host[method]();
    return before === undefined || host.state !== before
      ? TOOK_EFFECT
      : toNoEffect(`${node} was ${before} at that time`);
  });
  step.report(mergeReports(reports));
}

/** With `for`, the node is started again. */
const restarted = {
  takesFor: true,
  endWith: ({ nodes, zone }: HostFields) => ({ verb: 'start', nodes, ...(zone && { zone }) }) as const,
};

const kill = defineVerb('kill', {
  traits: STOPS_HOSTS,
  example: { value: 'NODE', words: 'crash oom sigkill' },
  ...down,
  ...restarted,
  notOnRealCluster: null,
  schema: stepNodes.describe('kills the process (`kill -9`); peers see its connections close immediately'),
  describe: ({ nodes }) => ({
    began: `kill ${joinWithCommas(nodes)}`,
    past: `${were(nodes)} killed`,
    subjects: nodes,
    outage: { nodes, how: 'killed' },
  }),
  begin({ nodes }, target, step) {
    changeHosts(nodes, 'kill', target, step);
    target.inForce.release('freeze', nodes);
  },
});

const powerOff = defineVerb('power_off', {
  traits: { ...STOPS_HOSTS, mayCutPower: true },
  example: { value: 'NODE', words: 'host vm loss failure outage' },
  ...down,
  ...restarted,
  schema: hostsOrZone.describe(
    'powers off the host, or `{ zone: a }` with its nodes, proxies and clients; connections are not closed, so peers have to time out',
  ),
  notOnRealCluster: null,
  check(written, place) {
    const hosts = checkHostsOrZone(written, place);
    const { machine, node } = place.at.file.names;
    if (machine.size > 0 && hosts?.nodes.some((host) => node.has(host) || parseRole(host) !== null))
      place.at.warn(
        'power_off of a pod only ends its container, which Kubernetes restarts at once',
        `for a power failure, name a worker node, such as ${[...machine][0]}`,
      );
    return hosts;
  },
  describe: ({ nodes, zone }) => ({
    began: `power off ${zone ? `zone ${zone.name}` : joinWithCommas(nodes)}`,
    past: `${zone ? `Zone ${zone.name}` : joinNames(nodes)} lost power`,
    subjects: zone ? [] : nodes,
    outage: { nodes: zone?.nodes ?? nodes, how: 'powered_off' },
  }),
  begin({ nodes, zone }, target, step) {
    changeHosts(nodes, 'powerOff', target, step);
    for (const client of target.clients(zone?.workloads ?? [])) client.powerOff();
    target.inForce.release('freeze', nodes);
  },
});

const wipeDisk = defineVerb('wipe_disk', {
  traits: { ...STOPS_HOSTS, changesSetup: true },
  example: { value: 'NODE', words: 'lose loss replace data volume' },
  ...down,
  schema: stepNodes.describe(
    'kills the node and erases its data, as when a volume is lost; the next `start` finds an empty disk',
  ),
  notOnRealCluster: 'real nodes share the disk of this machine',
  check: (nodes, place) => ({ nodes: checkNodes(nodes, place) }),
  describe: ({ nodes }) => ({
    began: `wipe the disk of ${joinWithCommas(nodes)}`,
    past: `${joinNames(nodes)} lost ${chooseVerb(nodes, 'its disk', 'their disks')}`,
    subjects: nodes,
    outage: { nodes, how: 'disk_lost' },
  }),
  begin({ nodes }, target) {
    for (const node of nodes) target.simulatedNode(node).wipeDisk();
    target.inForce.release('freeze', nodes);
  },
});

const start = defineVerb('start', {
  traits: ON_HOSTS,
  example: { value: 'NODE', words: 'recover boot' },
  schema: hostsOrZone.describe('starts nodes, proxies or zones that are down; accepts `to`'),
  takes: ['to'],
  kind: 'harmless',
  purpose: () => 'repair',
  notOnRealCluster: null,
  check(written, place) {
    const { to } = place.beside;
    const hosts = checkHostsOrZone(written, place);
    if (hosts?.zone && to !== undefined)
      place.row.in('to').key.problem('a zone does not accept "to"', 'name the nodes');
    return hosts && { ...hosts, ...(to !== undefined && { to }) };
  },
  repairs: ({ nodes }) => toHostKeys(nodes),
  misses: ({ nodes }, broken) =>
    broken.has(EVERY_HOST)
      ? []
      : nodes
          .filter((name) => !toHostKeys([name]).some((host) => broken.has(host)))
          .map((name) => `no earlier step stops ${name}`),
  describe: ({ nodes, zone, to }) => ({
    began: `start ${zone ? `zone ${zone.name}` : joinWithCommas(nodes)}${to === undefined ? '' : ` as ${to}`}`,
    past: `${zone ? `Zone ${zone.name} was` : were(nodes)} started${to === undefined ? '' : ` as RabbitMQ ${to}`}`,
    subjects: zone ? [] : nodes,
  }),
  begin({ nodes, zone, to }, target, step) {
    const reports = new Map<string, StepReport>();
    for (const node of nodes) {
      const report = (latest: StepReport): void => {
        reports.set(node, latest);
        step.report(mergeReports([...reports.values()]));
      };
      const host = target.host(node);
      const wasDown = (host.state ?? 'down') === 'down';
      report(toBootReport(node, wasDown ? null : ALREADY_RUNNING));
      if (to === undefined) host.start((error) => report(toBootReport(node, error)));
      else target.simulatedNode(node).startAs(to, report);
      if (wasDown && host.state === 'booting') report(toUnfinished(`${node} did not finish booting`));
    }
    for (const client of target.clients(zone?.workloads ?? [])) client.powerOn();
  },
});

const freeze = defineVerb('freeze', {
  traits: { ...ON_HOSTS, noun: 'freeze', threat: 'partition', silencesNodes: true },
  example: { value: 'NODE', words: 'pause gc hang stall suspend' },
  schema: stepNodes.describe('freezes the process (`SIGSTOP`); its connections stay open'),
  takesFor: true,
  onNode: {
    likelihoods: [6, 2],
    value: (node) => node,
    words: (node) => `${node} stands still`,
    label: (node) => `${node} freezes`,
  },
  notOnRealCluster: null,
  check: down.check,
  breaks: ({ nodes }) => toProcessKeys(nodes),
  describe: ({ nodes }) => ({
    began: `freeze ${joinWithCommas(nodes)}`,
    ended: `${joinWithCommas(nodes)} ${chooseVerb(nodes, 'wakes', 'wake')} up`,
    // A kill ends a freeze, too.
    shown: { ended: `the freeze of ${joinWithCommas(nodes)} ends` },
    past: `${were(nodes)} frozen`,
    subjects: nodes,
    now: `${joinNames(nodes)} ${chooseVerb(nodes, 'is', 'are')} frozen`,
    outage: { nodes, how: 'frozen' },
  }),
  begin({ nodes }, target, step) {
    changeHosts(nodes, 'freeze', target, step);
    return target.inForce.begin('freeze', nodes, (node) => target.host(node).unfreeze(), step);
  },
});

const unfreeze = defineVerb('unfreeze', {
  traits: ON_HOSTS,
  example: { value: 'NODE', words: 'resume thaw' },
  schema: stepNodes.describe('resumes a frozen process (`SIGCONT`)'),
  kind: 'harmless',
  purpose: () => 'repair',
  notOnRealCluster: null,
  check: down.check,
  repairs: ({ nodes }) => toProcessKeys(nodes),
  misses: ({ nodes }, broken) =>
    nodes
      .filter((name) => !toProcessKeys([name]).some((process) => broken.has(process)))
      .map((name) => `no earlier step freezes ${name}`),
  describe: ({ nodes }) => ({
    began: `unfreeze ${joinWithCommas(nodes)}`,
    past: `${joinNames(nodes)} resumed`,
    subjects: nodes,
  }),
  begin({ nodes }, target, step) {
    changeHosts(nodes, 'unfreeze', target, step);
    target.inForce.release('freeze', nodes);
  },
});

export const hostVerbs = { kill, power_off: powerOff, wipe_disk: wipeDisk, freeze, unfreeze, start };
