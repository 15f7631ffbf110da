/** Turns what a reader found into a cluster of the project, with its declarations and its scenario. */
import { redactDefinitions } from '../../../scenario/imports/definitions-text.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { assembleScenario } from '../cluster-scenario.ts';
import { type VersionNumber, parseVersion, formatVersion } from '../cluster/broker-version.ts';
import { type DefinitionRow, type DefinitionsSource, readRows } from '../cluster/definition-sources.ts';
import { readTextField, readVhost } from '../cluster/definitions.ts';
import type { FlagStatement } from '../cluster/feature-flags.ts';
import { joinSettings, type SettingsFiles, listUnreadSettings } from './settings-file.ts';
import { listSettingGaps } from '../cluster/unread-settings.ts';
import { isNodeSetting } from '../cluster/yaml-settings.ts';
import type { ProjectDeclarations, DeclaredEntry, Mentions, ProjectCluster } from './project.ts';
import { toLocation, type ProjectFiles } from './project-files.ts';
import type { ScenarioAdditions } from '../cluster/scenario-of-cluster.ts';
import { resizeCluster } from './node-count.ts';

export interface FoundCluster
  extends
    SettingsFiles,
    Pick<
      ProjectCluster,
      | 'name'
      | 'platform'
      | 'location'
      | 'files'
      | 'wrappers'
      | 'overriddenValues'
      | 'brokers'
      | 'joining'
      | 'lateJoin'
      | 'strangers'
      | 'clusterHint'
      | 'peers'
      | 'routes'
      | 'clientServices'
      | 'gaps'
      | 'mountsDefinitions'
    > {
  /** The file that one would deploy: a Compose file, a kustomization, a values file or a manifest. */
  readonly entry: string;
  readonly definitions: DefinitionsSource | null;
  readonly ownName?: string;
  readonly flags?: readonly FlagStatement[];
  readonly literals?: ProjectCluster['literals'];
  readonly unreadParts?: ProjectCluster['unreadParts'];
}

/** A cluster of which nothing is known yet but its files. */
export function createLooseCluster(
  name: string,
  location: FindingLocation,
  files: readonly string[],
): FoundCluster {
  return {
    name,
    platform: 'files',
    entry: location.file,
    location,
    files,
    brokers: [],
    joining: 'configured',
    strangers: [],
    gaps: [],
    kubernetes: null,
    settings: [],
    definitions: null,
    mountsDefinitions: false,
  };
}

const developmentPath =
  /(?:^|[/._-])(?:tests?|testing|e2e|ci|dev|development|devcontainer|local|examples?|samples?|demos?|fixtures?)(?=[/._-]|$)/i;

/** True for a file that only serves the project's tests. */
export function isFixture(file: string, files: ProjectFiles): boolean {
  return /(?:^|\/)(?:tests?|__tests__|testdata|fixtures?|e2e|molecule)\//i.test(files.shortName(file));
}

export function guessPurpose({ entry }: FoundCluster, files: ProjectFiles): ProjectCluster['purpose'] {
  return developmentPath.test(files.shortName(entry)) ? 'development' : 'deployment';
}

export function assembleCluster(
  found: FoundCluster,
  files: ProjectFiles,
  mentions: Mentions,
): ProjectCluster {
  const { name, platform, location, brokers, joining, strangers, definitions } = found;
  const rows = definitions === null ? [] : files.attempt(() => readRows(definitions));
  const settings = joinSettings(found.settings);
  const images = brokers.flatMap(({ image }) => (image?.version ? [image] : []));
  const [oldest] = images.toSorted((a, b) => a.version! - b.version!);
  const exported = parseVersion(
    /"rabbit(?:mq)?_version"\s*:\s*"([^"]*)"/.exec(definitions?.text ?? '')?.[1] ?? '',
  );
  const pinned = oldest?.isFloating === false ? oldest.version : null;
  const { literals = [], ownName = name } = found;
  const pins = new Set(literals.flatMap((each) => (each.kind === 'version' ? each.version : [])));
  const onlyPin = platform === 'provisioned' && pins.size === 1 ? [...pins][0]! : null;
  const stated = brokers.length === 0 ? (exported ?? onlyPin) : pinned;
  const allFiles = [...new Set([...found.files, ...(rows ?? []).map(({ place }) => place.file)])];
  const usable = {
    ...found,
    files: allFiles,
    definitions: rows === null ? null : redactSecrets(definitions),
  };
  const simulated =
    platform === 'provisioned'
      ? { scenario: null, failure: null }
      : loadScenario(usable, oldest?.isFloating === true ? oldest.version : null);
  return {
    name,
    ownName,
    platform,
    purpose: guessPurpose(found, files),
    entry: found.entry,
    location,
    files: allFiles,
    wrappers: found.wrappers,
    overriddenValues: found.overriddenValues,
    version: stated === null ? null : formatVersion(stated),
    nodes: settings.filter(isNodeSetting).map(({ value }) => value.replace(/^.*@/, '')),
    declared: sortDeclarations(rows ?? []),
    settings,
    unreadSettings: listUnreadSettings(found.settings),
    brokers,
    joining,
    lateJoin: found.lateJoin,
    strangers,
    clusterHint: found.clusterHint,
    peers: found.peers,
    gaps: [...found.gaps, ...listSettingGaps(settings)],
    mountsDefinitions: found.mountsDefinitions,
    mentions,
    literals,
    unreadParts: found.unreadParts ?? [],
    routes: found.routes,
    clientServices: found.clientServices,
    resize: (count) =>
      assembleCluster(
        {
          ...found,
          ...resizeCluster(found, count),
          clusterHint: undefined,
          joining: 'configured',
          strangers: [],
        },
        files,
        mentions,
      ),
    ...simulated,
  };
}

function redactSecrets(source: DefinitionsSource | null): DefinitionsSource | null {
  return (
    source && {
      file: source.file,
      text: redactDefinitions(source.file, source.text).text,
      places: source.places,
    }
  );
}

export function sortDeclarations(rows: readonly DefinitionRow[]): ProjectDeclarations {
  const select = (list: string): readonly DeclaredEntry[] =>
    rows.filter((row) => row.list === list).map(toDeclared);
  return {
    vhosts: select('vhosts'),
    users: select('users'),
    queues: select('queues'),
    exchanges: select('exchanges'),
    bindings: select('bindings'),
    policies: [...select('policies'), ...select('operator_policies')],
    parameters: select('parameters'),
  };
}

function toDeclared({ list, fields, place, locateKey }: DefinitionRow): DeclaredEntry {
  return {
    name: readTextField(fields, 'name'),
    vhost: readVhost(fields),
    fields,
    location: toLocation(place),
    locateKey: (...keys) => toLocation(locateKey?.(...keys) ?? place),
    ...(list === 'operator_policies' && { isOperatorPolicy: true }),
  };
}

function loadScenario(
  found: FoundCluster,
  floating: VersionNumber | null,
  additions: ScenarioAdditions = {},
): Pick<ProjectCluster, 'scenario' | 'failure' | 'buildScenarioWith'> {
  const assumed = { node: 'assumed-node', queue: 'assumed-queue', version: floating };
  const parts = { ...found, ...additions, nodes: [], queues: null, assumed };
  try {
    return {
      scenario: assembleScenario(parts),
      failure: null,
      buildScenarioWith: (more) => loadScenario(found, floating, more),
    };
  } catch (error) {
    if (error instanceof UsageError) return { scenario: null, failure: error.message };
    if (error instanceof ScenarioError) return { scenario: null, failure: error.problems[0]!.message };
    throw error;
  }
}
