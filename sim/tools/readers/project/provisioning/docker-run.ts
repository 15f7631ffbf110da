/** Reads the brokers that scripts start with `docker run`, as if they were Compose services. */
import path from 'node:path';
import { Document } from 'yaml';
import { Part } from '../../../../inputs/manifests/part.ts';
import { createOrigin } from '../../../../scenario/text/document.ts';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import type { FoundCluster } from '../assemble.ts';
import { groupServices } from '../compose/compose-clusters.ts';
import { readServiceBroker } from '../compose/service-broker.ts';
import { ComposeService } from '../compose/services.ts';
import type { MentionFinder } from '../project.ts';
import type { ProjectFiles } from '../project-files.ts';
import { extractCertainTexts } from './certain-text.ts';
import { parseArguments, type ShellCommand, parseCommands } from './shell-commands.ts';

const run = /\b(?:docker|podman) +(?:container +)?run\b(?<!(?:echo|printf|Write-Host) [^;&|\n]*)/g;
const flag = /^(?:-[ditP]+|--(?:detach|rm|interactive|tty|init|privileged|read-only|publish-all))$/;

export function findContainerClusters(
  scripts: readonly TextFile[],
  files: ProjectFiles,
  mentions: MentionFinder,
): readonly FoundCluster[] {
  return extractCertainTexts(scripts.filter(({ text }) => text.search(run) >= 0)).flatMap((script) => {
    const read = parseCommands(script.text, run)
      .filter(({ words }) => words.some((word) => /rabbit/i.test(word)))
      .filter(({ words }) => !/^(?:\/bin\/)?(?:ba)?sh$/.test(words.at(-1)!))
      .map((command) => toService(script, command));
    // One container that is not understood leaves the size of the cluster open.
    if (read.includes(null)) return [];
    const brokers = read.flatMap((service) => readServiceBroker(service!, files) ?? []);
    const distinct = [...new Map(brokers.map((each) => [each.broker.name, each])).values()];
    if (distinct.length > 0) files.claim(script.file);
    return groupServices(distinct, script.file, files, mentions(script.file)).map(
      (cluster): FoundCluster => ({
        ...cluster,
        platform: 'docker',
      }),
    );
  });
}

/** Null if a variable may hide an option or the number of containers. */
function toService({ file, text }: TextFile, { words, offset }: ShellCommand): ComposeService | null {
  const { options, operands } = parseArguments(words, flag);
  const [image = '', ...command] = operands;
  const all = (...names: readonly string[]): readonly string[] =>
    options.filter(([name]) => names.includes(name)).map(([, value]) => value);
  const [name = 'rabbitmq'] = all('--name');
  const isHidden =
    all('--volumes-from').length > 0 || all('-v', '--volume').some((each) => /^\$[^:]*$/.test(each));
  const before = text.slice(0, offset);
  const count = (pattern: RegExp): number => before.match(pattern)?.length ?? 0;
  const isInLoop = count(/^\s*@?(?:for|while)\s/gm) > count(/\bdone\b/g);
  if (isHidden || isInLoop || !/^\w/.test(image) || name.includes('$')) return null;
  const mounts = all('--mount').map((mount) => {
    const value = (keys: string): string => new RegExp(`(?:^|,)(?:${keys})=([^,]*)`).exec(mount)?.[1] ?? '';
    return { type: value('type'), source: value('source|src'), target: value('target|dst|destination') };
  });
  const fields = {
    image,
    command,
    entrypoint: all('--entrypoint')[0],
    hostname: all('-h', '--hostname')[0],
    network_mode: all('--net', '--network')[0],
    mem_limit: all('-m', '--memory')[0],
    environment: all('-e', '--env'),
    env_file: all('--env-file'),
    ports: all('-p', '--publish'),
    tmpfs: all('--tmpfs'),
    volumes: [...all('-v', '--volume'), ...mounts],
  };
  const part = Part.fromDocument(createOrigin(file, text), new Document(fields), offset);
  return new ComposeService(name, [{ part, folder: path.dirname(file) }], [], () => undefined);
}
