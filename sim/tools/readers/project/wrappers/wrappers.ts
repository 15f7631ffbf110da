/**
 * A wrapper is a script, Terraform code or an Ansible task that hands values to Helm or a manifest to Kubernetes. This
 * finds them, so that the readers of values and manifests can judge what they hand over.
 */
import type { Part } from '../../../../inputs/manifests/part.ts';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import { listResources } from '../../kubernetes/manifests/resources.ts';
import type { FoundCluster } from '../assemble.ts';
import type { ProjectGap } from '../../cluster/gap.ts';
import { type ProjectFiles, toLocation } from '../project-files.ts';
import { selectProvisioningFiles } from '../provisioning/provisioning.ts';
import { hasKubernetesTasks, readAnsible } from './ansible.ts';
import { readHelmCommands } from './helm-commands.ts';
import {
  type HelmInstall,
  isLocalChart,
  joinRelease,
  setsDecisiveValue,
  type WrappedRelease,
} from './helm-install.ts';
import { readTerraform } from './terraform.ts';
import { blank, removeUnknown, UNKNOWN, type UnknownTopic, type UnknownValue } from './unknown-values.ts';

interface WrappedManifest {
  readonly known: Part;
  readonly unknown: readonly UnknownValue[];
}

/** What a gap of each topic hides from the checks. */
const HIDDEN: Readonly<Record<UnknownTopic, readonly NonNullable<ProjectGap['hides']>[]>> = {
  nodes: [],
  version: [],
  storage: [],
  pods: ['pods'],
  budget: ['resources'],
  settings: ['settings'],
  anything: ['pods', 'resources', 'settings'],
};

const WORKLOAD = /^(?:RabbitmqCluster|StatefulSet|Deployment)$/;

/** Terraform code is recognised as a template. */
export function isWrapper(source: TextFile): boolean {
  return (
    hasKubernetesTasks(source) ||
    (/\.(?:sh|bash|ps1|bat)$|Makefile$/.test(source.file) && /\bhelm\b/.test(source.text))
  );
}

export class Wrappers {
  readonly releases: WrappedRelease[] = [];
  /** Those that were read, including repetitions. */
  private readonly installs: HelmInstall[] = [];
  private readonly manifests: WrappedManifest[] = [];
  /** The starts of the installations and brokers that were seen, but not read. */
  private readonly unread: Part[] = [];
  /** The texts of Terraform files, without the resources that were read in full. */
  private readonly remainders = new Map<string, string>();

  constructor(
    sources: readonly TextFile[],
    private readonly files: ProjectFiles,
  ) {
    const deploying = new Set(selectProvisioningFiles(sources, files).map(({ file }) => file));
    for (const source of sources.filter(({ file }) => deploying.has(file))) {
      if (source.file.endsWith('.tf')) this.addTerraform(source);
      else if (hasKubernetesTasks(source)) {
        const { installs, manifests, unread } = readAnsible(
          { ...source, text: files.text(source.file)! },
          files,
        );
        for (const install of installs) this.addInstall(install);
        this.addManifests(manifests);
        this.unread.push(...unread);
      }
    }
    const commands = sources.flatMap((source) => readHelmCommands(source, files));
    const isDeploying = ({ at }: HelmInstall): boolean => deploying.has(at.origin.file);
    this.addCommands(commands.filter(isDeploying));
    // A README or a pipeline only counts if it is all that says how a values file is installed.
    const installed = new Set(commands.filter(isDeploying).flatMap(listValuesFiles));
    const isSoleUse = (each: HelmInstall): boolean =>
      listValuesFiles(each).some(
        (file) => !installed.has(file) && !this.releases.some((one) => one.files.includes(file)),
      );
    this.addCommands(commands.filter((each) => !isDeploying(each) && isSoleUse(each)));
    for (const file of this.installs.flatMap(listValuesFiles)) files.claim(file);
  }

  get resources(): readonly Part[] {
    return this.manifests.map(({ known }) => known);
  }

  /** The file without what has been read of it. */
  omitRead(source: TextFile): TextFile {
    return { ...source, text: this.remainders.get(source.file) ?? source.text };
  }

  /** The file without the word `helm` of each command that has been read. */
  omitCommands({ file, text }: TextFile): TextFile {
    const read = new Set(this.installs.flatMap(({ at }) => (at.origin.file === file ? at.place.line : [])));
    const lines = text
      .split('\n')
      .map((line, nth) => (read.has(nth + 1) ? line.replaceAll('helm', '') : line));
    return { file, text: lines.join('\n') };
  }

  /** Adds what is unknown about a cluster, and which of its files are wrappers or templates. */
  complete(cluster: FoundCluster, release?: WrappedRelease): FoundCluster {
    const { file, line } = cluster.location;
    const own = this.manifests.filter(({ known }) => {
      const kind = known.get('kind')!;
      if (WORKLOAD.test(kind.text)) return kind.origin.file === file && kind.place.line === line;
      return cluster.files.includes(known.origin.file);
    });
    const computed = (release?.install.layers ?? []).filter(
      ({ origin }) => origin.text !== this.files.textIfReadable(origin.file),
    );
    const wrappers = [release?.install.at ?? [], computed, own.map(({ known }) => known)].flat();
    if (wrappers.length === 0) return cluster;
    const unknown = [
      ...(release?.unknown ?? []),
      ...own.filter(concernsBroker).flatMap((each) => each.unknown),
    ];
    const setsReplicas = release?.install.assignments.some(({ path }) => path[0] === 'replicaCount') === true;
    const scaling = unknown.find(({ topic }) => topic === 'nodes' || (topic === 'anything' && !setsReplicas));
    return {
      ...cluster,
      wrappers: [...new Set(wrappers.map(({ origin }) => origin.file))],
      overriddenValues: release?.install.assignments.map(({ path, value }) => ({
        keys: path.filter((step) => typeof step === 'string'),
        location: toLocation(value.place),
      })),
      gaps: [
        ...cluster.gaps,
        ...unknown.flatMap(({ topic, what, location }) =>
          HIDDEN[topic].map((hides) => ({ what, location, hides })),
        ),
      ],
      unreadParts: unknown.map(({ topic, what, location }) => ({
        kind: topic === 'nodes' ? 'replica_count' : 'computed_value',
        what,
        location,
      })),
      ...(scaling && { clusterHint: `The replica count may be computed in ${scaling.location.file}.` }),
    };
  }

  /** Lists what no reader has taken or listed. */
  listUnread(clusters: readonly FoundCluster[]): void {
    const listed = new Set(this.files.unread.map(({ location }) => location.file));
    const isRead = ({ origin }: Part): boolean => clusters.some(({ entry }) => entry === origin.file);
    for (const each of this.unread.filter((one) => !listed.has(one.origin.file) && !isRead(one)))
      this.files.skipPart(
        toLocation(each.place),
        'This deploys RabbitMQ with a chart or with values that Watership cannot determine.',
        { isDoubtful: true },
      );
  }

  private addTerraform({ file, text }: TextFile): void {
    let remainder = text;
    for (const { start, end, install, isTool, manifests } of readTerraform(
      { file, text: this.files.text(file)! },
      this.files,
    )) {
      const read = install === null ? this.addManifests(manifests) : [this.addInstall(install)];
      if (isTool || (read.length > 0 && read.every((each) => each?.unknown.length === 0)))
        remainder = remainder.slice(0, start) + blank(remainder.slice(start, end)) + remainder.slice(end);
    }
    this.remainders.set(file, remainder);
  }

  /**
   * A command without options is left to the reader of values files, unless another command uses its file too, or the
   * project has no such file.
   */
  private addCommands(commands: readonly HelmInstall[]): void {
    const hasValues = this.files.found.some(({ file }) =>
      /(?:values|rabbit).*\.ya?ml$/i.test(this.files.shortName(file)),
    );
    const adding = commands.filter(
      (each) =>
        each.assignments.length > 0 ||
        each.layers.length > 1 ||
        (!hasValues && listValuesFiles(each).length === 0),
    );
    const shared = new Set(adding.flatMap(listValuesFiles));
    for (const each of commands)
      if (adding.includes(each) || listValuesFiles(each).some((file) => shared.has(file)))
        this.addInstall(each);
  }

  private addInstall(install: HelmInstall): WrappedRelease | null {
    const release = joinRelease(install, this.files);
    if (release === null) {
      // A chart in the repository is read with its values files anyway.
      if (!isLocalChart(install, this.files) || setsDecisiveValue(install)) this.unread.push(install.at);
      return null;
    }
    this.installs.push(install);
    if (!this.releases.some((each) => identify(each) === identify(release))) this.releases.push(release);
    return release;
  }

  /** Returns null for each one that is too incomplete to be judged. */
  private addManifests(documents: readonly Part[]): readonly (WrappedManifest | null)[] {
    return (this.files.attempt(() => listResources(documents)) ?? []).map((resource) => {
      const kind = resource.textAt('kind');
      const isOperated = kind === 'RabbitmqCluster';
      const isUnnamed = isOperated && resource.textAt('metadata', 'name').includes(UNKNOWN);
      const manifest = removeUnknown(
        isUnnamed
          ? resource.replaceField('metadata', resource.get('metadata')!.replaceField('name', null))
          : resource,
      );
      // A queue or a policy with computed fields would be judged by the wrong name or arguments.
      const isTopology = !isOperated && resource.textAt('apiVersion').startsWith('rabbitmq.com/');
      const isOpaque = isTopology
        ? JSON.stringify(resource.get('spec')?.data ?? null).includes(UNKNOWN)
        : manifest.unknown.some(({ topic }) => !isOperated && (topic === 'anything' || topic === 'storage'));
      if (kind === '' || isOpaque) {
        if (WORKLOAD.test(kind) && /rabbit/i.test(resource.textAt('metadata', 'name')))
          this.unread.push(resource);
        return null;
      }
      this.manifests.push(manifest);
      return manifest;
    });
  }
}

/** A playbook may also hold the ConfigMaps of other programs. */
function concernsBroker({ known }: WrappedManifest): boolean {
  return (
    !/^(?:ConfigMap|Secret)$/.test(known.textAt('kind')) ||
    /rabbit/i.test(JSON.stringify(known.data)) ||
    known.get('data')?.entries.length === 0
  );
}

function listValuesFiles({ at, layers }: HelmInstall): readonly string[] {
  return layers.map(({ origin }) => origin.file).filter((file) => file !== at.origin.file);
}

/** A script may install a release in one branch, and upgrade it with the same values in another. */
function identify({ entry, chart: { maker, version, values }, unknown }: WrappedRelease): string {
  return JSON.stringify([entry, maker, version?.text, values.data, unknown.map(({ what }) => what)]);
}
