/** Files of RabbitMQ inside ConfigMaps and Secrets, such as `rabbitmq.conf` and definitions. */
import { decodeLeniently } from '../../../../scenario/files/decode-text.ts';
import { selectByKind } from './related-resources.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';

export interface EmbeddedFile {
  readonly name: string;
  /** The text in the manifest. In a Secret it can be in Base64: then `decoded` has the file. */
  readonly part: Part;
  readonly decoded: string | null;
}

export function listEmbeddedFiles(resources: readonly Part[]): readonly EmbeddedFile[] {
  return [...selectByKind(resources, 'ConfigMap'), ...selectByKind(resources, 'Secret')].flatMap(listFiles);
}

/** The entries of a ConfigMap or a Secret. */
export function listFiles(holder: Part): readonly EmbeddedFile[] {
  const isSecret = holder.textAt('kind') === 'Secret';
  const entries = (key: string, isCoded: boolean): readonly EmbeddedFile[] =>
    (holder.get(key)?.entries ?? []).map(([name, part]) => ({
      name,
      part,
      decoded: isCoded ? decodeBase64(part.text) : null,
    }));
  return [...entries('data', isSecret), ...entries('stringData', false)];
}

/** A ConfigMap or Secret that a pod mounts. */
export interface MountedHolder {
  readonly kind: 'ConfigMap' | 'Secret';
  /** The name, where the pod refers to it. */
  readonly reference: Part;
  readonly volume: string;
}

export function listMountedHolders(pod: Part | null): readonly MountedHolder[] {
  return (pod?.itemsAt('volumes') ?? []).flatMap((volume) =>
    [volume, ...volume.itemsAt('projected', 'sources')].flatMap((source): MountedHolder[] => {
      const configMap = source.get('configMap', 'name');
      const reference = configMap ?? source.get('secret', 'secretName') ?? source.get('secret', 'name');
      if (reference === null) return [];
      return [
        { kind: configMap === null ? 'Secret' : 'ConfigMap', reference, volume: volume.textAt('name') },
      ];
    }),
  );
}

function decodeBase64(text: string): string {
  const bytes = Uint8Array.from(tryAtob(text.replaceAll(/\s/g, '')), (letter) => letter.codePointAt(0) ?? 0);
  return decodeLeniently(bytes);
}

/** A value that is not base64 was not written by Kubernetes, and holds no file. */
function tryAtob(text: string): string {
  try {
    return atob(text);
  } catch {
    return '';
  }
}
