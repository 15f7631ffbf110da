/** Files that install, run or configure a broker in a language that Watership cannot evaluate. */
import path from 'node:path';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import { type FoundCluster, isFixture, createLooseCluster } from '../assemble.ts';
import { isDockerfile } from '../dockerfile.ts';
import type { Literal } from '../project.ts';
import { measureDistance, type ProjectFiles } from '../project-files.ts';
import { extractCertainTexts, findLineNumber } from './certain-text.ts';
import { findLiterals } from './literals.ts';

const installs =
  /^[^#\n]*(?:\b(?:apt(?:-get)?|yum|dnf|zypper|apk|dpkg|rpm|choco|brew)\b.*(?:\binstall|\badd| -[iU]\w*)\b.* \S*rabbitmq(?:-server|(?=\s|$))|\b(?:pkg|name|package) *[:=] *["']?rabbitmq-server(?:["'=\s]|-\d|$)(?![^]*^(?:kind|spec):)|^ *- rabbitmq-server *$)/m;
const runs =
  /^[^#\n]*(?:\b(?:docker|podman) +(?:run|service create)\b(?:.|\\\r?\n)*(?<!--(?:link|name|hostname|network))\s(?:\S*\/)?rabbitmq(?::\S+|\s*$)|\bimage"? *[:=] *["']?(?:\S*\/)?rabbitmq(?:[:"']|\s*$)|AWS::AmazonMQ::Broker|(?:class *\{ *'|^ *include +)(?:::)?rabbitmq\b(?![./-]))/im;
/** These only call what other files define, so they matter if nothing else was found. */
const delegates =
  /^[^#\n]*(?:\bhelm +(?:install|upgrade)\b(?:.|\\\r?\n)*\/rabbitmq(?:-ha)?(?:\s|$)|\brole: *["']?[\w.-]*rabbitmq|roles:\s+- +[\w.-]*rabbitmq|\b(?:systemctl|service)\b.*\brabbitmq-server\b)/im;
const configures =
  /^[^#\n]*(?:\brabbitmqctl\b.*\b(?:join_cluster|set_policy|import_definitions)\b|(?:>|\btee\b).*\/rabbitmq\.conf)/m;

/** Ansible, Puppet and Chef render these on a host, and not for a container of the repository. */
const HOST_TEMPLATE = /\.(?:j2|erb)$/;
const managed = /^resource +"aws_mq_broker"/m;
const execs = /\b(?:docker|podman)(?:[ -]compose\b.*| +container)? +exec\b/;

const notDeployed = /\.(?:md|txt)$|(?:^|\/)\.(?:git|circleci|travis)|Jenkinsfile|pipelines?\.ya?ml$/i;
/** Longer lines are generated data, and would make the patterns slow. */
const lineLengthMax = 2_000;

/** Documentation shows what could be run, and tests and pipelines start brokers that nobody depends on. */
export function selectProvisioningFiles(
  sources: readonly TextFile[],
  files: ProjectFiles,
): readonly TextFile[] {
  const isRelevant = ({ file }: TextFile): boolean =>
    files.isNamed(file) || !(notDeployed.test(files.shortName(file)) || isFixture(file, files));
  return sources.filter(isRelevant).map(({ file, text }) => ({
    file,
    text: text
      .split('\n')
      .map((line) => (line.length > lineLengthMax ? '' : line))
      .join('\n'),
  }));
}

/** Lists the files that no reader took, although they evidently concern a broker. One for each folder is enough. */
export function skipUnevaluated(files: ProjectFiles, clusters: readonly FoundCluster[]): void {
  const folders = new Set(files.unread.map(({ location }) => findUnit(location.file)));
  const read = new Set(clusters.flatMap((cluster) => cluster.files));
  const patterns = [installs, runs, configures, ...(clusters.length + folders.size === 0 ? [delegates] : [])];
  for (const { file, text } of selectProvisioningFiles(files.unclaimed, files)) {
    const offset = patterns.map((pattern) => text.search(pattern)).find((each) => each >= 0);
    if (offset === undefined || read.has(file) || folders.has(findUnit(file))) continue;
    folders.add(findUnit(file));
    files.skipCode(
      { file, line: findLineNumber(text, offset) },
      'This file sets up RabbitMQ, but Watership cannot evaluate it.',
    );
  }
}

/** The folder of a file, or its Ansible role. */
function findUnit(file: string): string {
  return path.dirname(file).replace(/(?:^|[\\/])(?:tasks|handlers|defaults|vars|meta|templates)$/, '') || '.';
}

/**
 * Policies and queues belong to the nearest cluster, unless the files also set up a broker in another way. Everything
 * else only counts for such a broker, because the readers of the other clusters know more.
 */
export function assignLiterals(
  clusters: readonly FoundCluster[],
  sources: readonly TextFile[],
  files: ProjectFiles,
): readonly FoundCluster[] {
  // Of a script, only its containers have been read.
  const read = new Set(clusters.flatMap((cluster) => (cluster.platform === 'docker' ? [] : cluster.files)));
  const unread = new Set(files.unread.map(({ location }) => findUnit(location.file)));
  const certain = extractCertainTexts(selectProvisioningFiles(sources, files));
  const templates = files.unread.filter(({ kind }) => kind === 'template');
  const pinsVersion = (source: TextFile): boolean =>
    templates.some(({ location }) => findUnit(location.file) === findUnit(source.file)) &&
    findLiterals(source).some(({ kind }) => kind === 'version');
  const isOwnBroker = ({ file, text }: TextFile): boolean =>
    !read.has(file) &&
    !isDockerfile(file) &&
    unread.has(findUnit(file)) &&
    (installs.test(text) || managed.test(text) || HOST_TEMPLATE.test(file) || pinsVersion({ file, text }));
  const containers = clusters.filter(({ platform }) => platform === 'compose' || platform === 'docker');
  const stated = certain.flatMap((source) => {
    const lines = source.text.split('\n');
    return findLiterals(source)
      .filter((each) => isDeclaration(each) || !read.has(each.location.file))
      .map((literal) => ({
        literal,
        // A command that runs inside a container is not about a broker that another script installs.
        isExec: containers.length > 0 && execs.test(lines[literal.location.line - 1] ?? ''),
      }));
  });
  const literalsWhere = (isExec: boolean): readonly Literal[] =>
    stated.filter((each) => each.isExec === isExec).map(({ literal }) => literal);
  const literals = literalsWhere(false);
  const completed = assignToNearest(clusters, containers, literalsWhere(true));
  const hosts = certain.some(isOwnBroker)
    ? completed.filter(({ platform }) => platform === 'files')
    : completed;
  const [first] = literals;
  if (first === undefined) return completed;
  if (hosts.length === 0) {
    const sourceFiles = literals.map(({ location }) => location.file);
    const cluster = createLooseCluster('rabbitmq', first.location, sourceFiles);
    return unread.size === 0 ? completed : [...completed, { ...cluster, platform: 'provisioned', literals }];
  }
  return assignToNearest(completed, hosts, literals);
}

function isDeclaration({ kind }: Literal): boolean {
  return kind === 'mirroring' || kind === 'non_durable_queue';
}

/** Gives each literal to the nearest of `hosts`, which are among `clusters`. */
function assignToNearest(
  clusters: readonly FoundCluster[],
  hosts: readonly FoundCluster[],
  literals: readonly Literal[],
): readonly FoundCluster[] {
  const nearest = ({ location: { file } }: Literal): FoundCluster =>
    hosts.find((host) => host.files.includes(file)) ??
    hosts.toSorted((a, b) => measureDistance(file, a.entry) - measureDistance(file, b.entry))[0]!;
  return clusters.map((cluster) => {
    const own = literals.filter(
      (each) => nearest(each) === cluster && (cluster.platform === 'files' || isDeclaration(each)),
    );
    return { ...cluster, literals: [...(cluster.literals ?? []), ...own] };
  });
}
