/** Finds a setting that a record has cited: its path for `--set`, and the line on which the file has it. */
import { toQueueKey } from '../../world/records/queue-key.ts';
import type { SubjectKind } from '../../world/records/reasons.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import {
  type Data,
  readField,
  toList,
  type Path,
  locatePath,
  readSourceText,
  toData,
} from '../text/document.ts';
import type { Scenario, ScenarioSource, Workload } from '../model.ts';
import { applyOverride } from '../settings/overrides.ts';
import { ScenarioError } from '../problem.ts';
import { isSecretPath, maskSetting, type SecretTest } from '../redaction/passwords.ts';
import { ReadHeaders } from '../redaction/read-headers.ts';
import { findHeaderName } from '../redaction/table-entries.ts';
import { formatFlowValue } from '../text/flow-text.ts';
import { findDefault, type SettingDefault } from './setting-defaults.ts';
import { ScenarioQueueSettings } from './queue-settings.ts';
import { getWorkloadClients, getWorkloadQueues } from '../workload-clients.ts';
import { readScenarioDocument } from '../spelling/normalise.ts';

interface CitedSetting {
  readonly scope: SubjectKind;
  readonly subject: string;
  readonly key: string;
  /** Empty for whatever the file has. */
  readonly value: string;
}

export type LocateSetting = (cited: CitedSetting) => {
  readonly key: string;
  readonly path: string | null;
  readonly value: string;
  readonly file: string | null;
  readonly line: number | null;
  readonly default?: SettingDefault;
};

/** Keys about nodes that a scenario has at its top level. */
const TOP_LEVEL: ReadonlySet<string> = new Set(['nodes', 'net_ticktime', 'cluster_partition_handling']);

/** The file is only read when the first setting is looked up. */
export function createSettingLocator(scenario: Scenario): LocateSetting {
  let places: SettingPlaces | undefined;
  return (cited) => (places ??= new SettingPlaces(scenario)).locate(cited);
}

interface ReadSource {
  readonly document: ReturnType<typeof readScenarioDocument>;
  readonly data: Data;
}

const readSources = new WeakMap<ScenarioSource, ReadSource>();

function readSource({ file, text, overrides = [] }: ScenarioSource): ReadSource {
  const document = readScenarioDocument(file, text);
  for (const override of overrides) {
    try {
      applyOverride(document, override);
    } catch (error) {
      // It changes an imported definition, which this text does not have.
      if (!(error instanceof ScenarioError)) throw error;
    }
  }
  return { document, data: toData(document) };
}

/** A framework's keys may be nested or joined with dots, at any level. The fully nested form comes first. */
function listSpellings(parts: readonly string[]): readonly (readonly string[])[] {
  if (parts.length === 0) return [[]];
  return parts.flatMap((_, last) =>
    listSpellings(parts.slice(last + 1)).map((rest) => [parts.slice(0, last + 1).join('.'), ...rest]),
  );
}

class SettingPlaces {
  private readonly source: ReadSource;
  private knownHeaders: ReadHeaders | undefined;
  private knownQueueSettings: ScenarioQueueSettings | undefined;

  constructor(private readonly scenario: Scenario) {
    const known = readSources.get(scenario.source) ?? readSource(scenario.source);
    readSources.set(scenario.source, known);
    this.source = known;
  }

  locate(cited: CitedSetting): ReturnType<LocateSetting> {
    const { document } = this.source;
    const paths = this.listPaths(cited);
    // Of an argument and a policy, one is in force. A command may have replaced both.
    const isInForce = (value: Data | undefined): boolean =>
      value !== undefined &&
      (cited.scope !== 'queue' ||
        cited.value === '' ||
        (typeof value !== 'object' && String(value) === cited.value));
    const written = paths.find((path) => isInForce(this.read(path)));
    const path = written ?? paths[0];
    const key = written === undefined || cited.key.includes('.') ? cited.key : String(written.at(-1));
    const unwritten = {
      key,
      path: path ? this.format(path) : null,
      value: maskSetting(cited.key, cited.value),
      file: null,
      line: null,
    };
    const isVaried = Object.keys(this.scenario.matrix).some((varied) => varied.endsWith(key));
    if (written === undefined) {
      const workload = path?.[0] === 'workloads' ? this.read(path.slice(0, 3)) : undefined;
      const byDefault =
        isVaried || cited.value === '' ? undefined : findDefault(this.scenario, cited, workload);
      return { ...unwritten, ...this.findInCommands(cited), ...(byDefault && { default: byDefault }) };
    }
    if (isVaried) return unwritten;
    const { file, line } = locatePath(document, written, 'value');
    if (file !== document.file) return unwritten;
    return { ...unwritten, value: this.quote(written) ?? unwritten.value, file, line };
  }

  /** The value without its secrets. Null for a block list or a pasted text, which are too long to quote. */
  private quote(path: Path): string | null {
    const value = this.read(path) ?? null;
    const shown = maskSetting(path.join('.'), value, this.isSecret);
    if (typeof shown !== 'object' || shown === null) return String(shown);
    const text = readSourceText(this.source.document, path);
    if (/^(?:- |[|>])/.test(text)) return null;
    return /^[[{]/.test(text) && JSON.stringify(shown) === JSON.stringify(value)
      ? text
      : formatFlowValue(shown);
  }

  private readonly isSecret: SecretTest = (path, value) =>
    findHeaderName(path) === undefined
      ? isSecretPath(path)
      : (this.knownHeaders ??= new ReadHeaders(this.scenario.source)).isSecret(path, value);

  /** A queue cites its arguments, but a step may have set the value as a key of a policy. */
  private findInCommands({ scope, key, value }: CitedSetting): { readonly key: string } | undefined {
    const policyKey = key.replace(/^x-/, '');
    const isSet = toList(readField(this.source.data, 'chaos')).some((row) => {
      const command = readField(row, 'rabbitmqctl');
      const pairs = typeof command === 'string' ? command.replaceAll(/["\s\\]/g, '').split(/[{,}]/) : [];
      return pairs.includes(`${policyKey}:${value}`);
    });
    return scope === 'queue' && isSet ? { key: policyKey } : undefined;
  }

  /** The places where the setting can be written. The first is the one to use if it is written nowhere. */
  private listPaths({ scope, subject, key }: CitedSetting): readonly Path[] {
    switch (scope) {
      case 'workload':
      case 'client':
      case 'host': {
        const client = scope === 'host' ? subject.replace(/^client-/, '') : subject;
        const workload = this.scenario.workloads.find(
          (each) => each.name === client || getWorkloadClients(each).some(({ name }) => name === client),
        );
        return listSpellings(key.split('.')).flatMap((path) => this.listWorkloadPaths(workload, path));
      }
      case 'queue':
        return this.listQueuePaths(subject, key);
      case 'exchange':
        return this.findRows('exchanges', subject).map((row) => [...row, key]);
      case 'node':
        return [
          ...this.listOwnPaths(subject, key),
          [...(TOP_LEVEL.has(key) ? [] : ['config']), key],
          ['nodes', subject, 'config', key],
          ['config', key],
        ].toSorted((a, b) => Number(this.isNodeSetting(b)) - Number(this.isNodeSetting(a)));
      case 'network_link':
        return this.listLinkPaths(subject.split(' '), key);
      case 'proxy':
        return this.findRows('proxies', subject).map((row) => [...row, ...key.split('.')]);
      case 'link': {
        const name =
          /^federation-link-(\S+) /.exec(subject)?.[1] ??
          subject
            .replace(/@[^@]*$/, '')
            .split('/')
            .at(-1)!;
        return [
          ...this.findRows('parameters', name).map((row) => [...row, 'value', key]),
          ...this.findRows('shovels', name).map((row) => [...row, key.replaceAll('-', '_')]),
        ];
      }
    }
  }

  /** Where a node has this key among its own, in a map or a list of nodes. */
  private listOwnPaths(node: string, key: string): readonly Path[] {
    const { cluster = '' } = this.scenario.nodes.find(({ name }) => name === node) ?? {};
    return [['nodes', node], ...this.findRows('nodes', node), ['other_clusters', cluster, node]]
      .map((row) => [...row, key])
      .filter((path) => TOP_LEVEL.has(key) && this.read(path) !== undefined);
  }

  /** A node's own setting overrides that of the cluster. */
  private isNodeSetting(path: Path): boolean {
    return path[0] === 'nodes' && this.read(path) !== undefined;
  }

  /** The rows of `links` that apply from one host to the other. A later row overrides an earlier one. */
  private listLinkPaths([from = '', to = '']: readonly string[], key: string): readonly Path[] {
    const nodes = [from, to].filter((host) => this.scenario.nodes.some(({ name }) => name === host));
    const covers = (row: Data, hosts: readonly string[]): boolean => {
      const between = readField(row, 'between');
      const ends = { from: readField(row, 'from'), to: readField(row, 'to') };
      if (Array.isArray(between)) {
        const groups = hosts.map((host) => between.findIndex((group) => this.isInGroup(host, group)));
        // Such a row says nothing about the hosts within one of its groups.
        return !groups.includes(-1) && new Set(groups).size === hosts.length;
      }
      if (ends.from === undefined && ends.to === undefined)
        return hosts.every((host) => nodes.includes(host));
      return hosts.every((host) => (host === from ? ends.from : ends.to) === host);
    };
    const listRows = (hosts: readonly string[], ...below: Path): readonly Path[] =>
      toList(readField(this.source.data, 'links'))
        .flatMap((row, index) => (covers(row, hosts) ? [['links', index, ...below]] : []))
        .toReversed();
    // To a node, a proxy is a client, unless a row names both.
    return [...listRows([from, to], key), ...(nodes.length === 1 ? listRows(nodes, 'clients', key) : [])];
  }

  /** `group` is an entry of a link's `between`: a host, a list of hosts, or a zone. */
  private isInGroup(host: string, group: Data): boolean {
    const zone = readField(group, 'zone');
    if (zone === undefined) return [group].flat().includes(host);
    const { nodes, proxies, workloads } = this.scenario;
    const clients = workloads
      .filter((workload) => workload.zone === zone)
      .flatMap(getWorkloadClients)
      .map(({ name }) => `client-${name}`);
    return (
      clients.includes(host) ||
      [...nodes, ...proxies].some((each) => each.name === host && each.zone === zone)
    );
  }

  private listWorkloadPaths(workload: Workload | undefined, below: Path): readonly Path[] {
    if (workload === undefined) return [];
    return this.findRows('workloads', workload.name).map((row) => [...row, workload.kind, ...below]);
  }

  /** Where a client has a part of its queue's declaration: in its framework's settings, or else under `declare`. */
  private listDeclarationPaths(workload: Workload, below: readonly string[]): readonly Path[] {
    const general = ['declare', ...below];
    const part = general.join('.').replace(/arguments\.x-queue-type$/, 'type');
    const ofFramework = Object.keys(workload.citedAs?.[part] ?? {}).flatMap((key) =>
      listSpellings(key.split('.')),
    );
    return [...ofFramework, general].flatMap((path) => this.listWorkloadPaths(workload, path));
  }

  private listQueuePaths(queue: string, key: string): readonly Path[] {
    const { topology, workloads } = this.scenario;
    const isPolicyKey = key.startsWith('ha-');
    const below = key.startsWith('x-') ? ['arguments', key] : [key];
    const declared = topology.queues.find(
      ({ cluster = '', vhost, name }) => toQueueKey(cluster, formatDisplayName(vhost, name)) === queue,
    );
    const rows = declared === undefined ? [] : this.findRows('queues', declared.name, declared.line);
    const declarers = workloads.filter(
      (each) => 'declare' in each && each.declare && getWorkloadQueues(each).includes(queue),
    );
    const own = [
      ...rows.map((row) => [...row, ...below]),
      ...(key === 'type' ? rows.map((row) => [...row, 'arguments', 'x-queue-type']) : []),
      ...declarers.flatMap((each) => this.listDeclarationPaths(each, below)),
    ];
    const policyKey = key.replace(/^x-/, '');
    const name = declared === undefined ? queue : formatDisplayName(declared.vhost, declared.name);
    // A policy that mirrors the queue is the place for its other mirroring keys.
    const lines = [policyKey, ...(isPolicyKey ? ['ha-mode'] : [])].flatMap((each) =>
      this.queueSettings.of(name, each).map(({ line }) => line),
    );
    const policies = topology.policies
      .filter(({ line }) => lines.includes(line))
      .flatMap((policy) => this.findRows('policies', policy.name, policy.line))
      .map((row) => [...row, 'definition', policyKey]);
    const ofOperators = (topology.operatorPolicies ?? [])
      .flatMap((policy) => this.findRows('operator_policies', policy.name, policy.line))
      .map((row) => [...row, 'definition', policyKey]);
    return isPolicyKey ? policies : [...own, ...policies, ...ofOperators];
  }

  private get queueSettings(): ScenarioQueueSettings {
    return (this.knownQueueSettings ??= new ScenarioQueueSettings(this.scenario));
  }

  /** The rows of a list with this name. If there are several, `line` tells them apart. */
  private findRows(list: string, name: string, line?: number): readonly Path[] {
    const rows = toList(readField(this.source.data, list)).flatMap((row, index) =>
      readField(row, 'name') === name ? [[list, index]] : [],
    );
    if (rows.length < 2 || line === undefined) return rows;
    return rows.filter((row) => locatePath(this.source.document, row, 'key').line === line);
  }

  private read(path: Path): Data | undefined {
    return path.reduce<Data | undefined>(
      (data, step) => (typeof step === 'number' ? toList(data)[step] : readField(data, step)),
      this.source.data,
    );
  }

  /** Names an entry of a list by its name, unless that is ambiguous. */
  private format(path: Path): string {
    const [list, index, ...below] = path;
    const name = typeof index === 'number' ? this.read([list!, index, 'name']) : undefined;
    const isUnique = typeof name === 'string' && this.findRows(String(list), name).length === 1;
    return (isUnique ? [list, name, ...below] : path).join('.');
  }
}
