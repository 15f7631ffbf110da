/** Reads what a Compose service mounts, and whether that keeps a broker's data. */
import path from 'node:path';
import type { FindingLocation } from '../../../../analysis/result/finding.ts';
import { Part } from '../../../../inputs/manifests/part.ts';
import { dataFolders } from '../../kubernetes/manifests/pod-spec.ts';
import type { Variable } from '../../kubernetes/manifests/variables.ts';
import type { Mount } from '../container.ts';
import type { BrokerImage, Storage } from '../project.ts';
import { toLocation, type ProjectFiles } from '../project-files.ts';
import type { ComposeService } from './services.ts';

export interface Volume extends Mount {
  readonly kind: 'named' | 'bind' | 'anonymous' | 'tmpfs';
}

export function readVolumes(service: ComposeService, files: ProjectFiles): readonly Volume[] {
  const volumes = service.items('volumes').map(({ part, folder }): Volume => {
    const [, from = '', to = ''] =
      /^(?:((?:[A-Za-z]:[\\/])?[^:]*):(?=\/|\$))?([^:]*)/.exec(service.text(part)) ?? [];
    const source = part.isMap ? service.text(part.get('source')) : from;
    const target = path.posix
      .normalize(part.isMap ? service.text(part.get('target')) : to)
      .replace(/(?<=.)\/$/, '');
    const location = toLocation(part.place);
    if (part.textAt('type') === 'tmpfs') return { kind: 'tmpfs', target, source: null, location };
    if (source === '') return { kind: 'anonymous', target, source: null, location };
    if (!/[./\\$]/.test(source) && part.textAt('type') !== 'bind')
      return { kind: 'named', target, source: null, location };
    return {
      kind: 'bind',
      target,
      source: files.resolve(folder, source.replace(/^\$\{PWD\}/, '.')),
      location,
    };
  });
  const inMemory = service.items('tmpfs').map(({ part }): Volume => {
    const target = service.text(part).replace(/\/?(?::.*)?$/, '');
    return { kind: 'tmpfs', target, source: null, location: toLocation(part.place) };
  });
  return [...new Map([...volumes, ...inMemory].map((volume) => [volume.target, volume])).values()];
}

export function readConfigs(service: ComposeService, files: ProjectFiles): readonly Mount[] {
  return ['configs', 'secrets'].flatMap((key) =>
    service.items(key).map(({ part, folder }): Mount => {
      const name = part.text || part.textAt('source');
      const config = service.documents.map((document) => document.get(key, name)).findLast(Boolean) ?? null;
      const file = config?.get('file') ?? null;
      return {
        target: path.posix.resolve(
          key === 'configs' ? '/' : '/run/secrets',
          service.text(part.get('target')) || name,
        ),
        source:
          file === null
            ? fillIn(config?.get('content') ?? null, service)
            : files.resolve(folder, service.text(file)),
        location: toLocation(part.place),
      };
    }),
  );
}

/** Compose fills in its variables in the content of a config, as in any other value. */
function fillIn(content: Part | null, service: ComposeService): Part | null {
  const text = service.text(content);
  return content === null || text === content.text ? content : Part.made(text, content);
}

export function detectStorage(
  volumes: readonly Volume[],
  variables: ReadonlyMap<string, Variable>,
  { flavour }: BrokerImage,
  location: FindingLocation,
): Storage {
  const moved = variables.get('RABBITMQ_MNESIA_DIR') ?? variables.get('RABBITMQ_MNESIA_BASE');
  const usual = dataFolders.filter(
    (folder) => flavour === 'other' || folder.includes('bitnami') === (flavour === 'bitnami'),
  );
  const folders = moved?.value ? [moved.value] : usual;
  const directory =
    moved?.value ?? (flavour === 'bitnami' ? '/bitnami/rabbitmq/mnesia' : '/var/lib/rabbitmq');
  const holds = ({ target }: Volume): boolean =>
    folders.some((folder) => `${folder}/`.startsWith(`${target}/`) || target.startsWith(`${folder}/rabbit`));
  const [nearest] = volumes.filter(holds).toSorted((a, b) => b.target.length - a.target.length);
  if (nearest?.kind === 'named' || nearest?.kind === 'bind')
    return { kind: 'kept', directory, location: nearest.location };
  if (nearest?.kind === 'tmpfs') return { kind: 'tmpfs', directory, location: nearest.location };
  const others = volumes.filter(
    ({ kind, target }) => kind !== 'anonymous' && !/\.\w+$|^\/etc\/|\/log/.test(target),
  );
  const isUncertain =
    moved?.value === null || others.some(({ target }) => flavour === 'other' || target.includes('$'));
  if (isUncertain) return { kind: 'unknown', directory, location };
  const misplaced = others.find(({ target }) => /data|mnesia|rabbitmq$/.test(target));
  return {
    kind: 'none',
    directory,
    location: (nearest ?? misplaced)?.location ?? location,
    misplaced: misplaced?.target,
  };
}
