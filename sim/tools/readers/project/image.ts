/** What the name of a container image says about the broker in it. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { knownVersions } from '../../../catalog/versions/versions.ts';
import { type VersionNumber, parseVersion, parseImageVersion } from '../cluster/broker-version.ts';
import { isBrokerImage, namesTool } from '../kubernetes/manifests/broker-image.ts';
import type { BrokerImage } from './project.ts';
import { toLocation } from './project-files.ts';

const newest = parseVersion(knownVersions.at(-1)!)!;

const brokerTag = /^v?[34](?:[.-]|$)/;
/** Words in the names of images that add something to the broker. */
const variantWord =
  /^(?:rabbitmq\d*|docker|k8s|kubernetes|(?:auto)?cluster|ha|server|broker|management|custom|plugins?|delayed|message|exchange|mqtt|stomp|alpine)$/;

export function splitImage(image: string): { readonly repository: string; readonly tag: string } {
  const [, repository = '', tag = ''] = /^(.*?)(?::([^:/@]*))?(?:@.*)?$/s.exec(image) ?? [];
  return { repository, tag };
}

function detectFlavour(image: string): BrokerImage['flavour'] {
  const { repository, tag } = splitImage(image);
  if (/(?:^|\/)bitnami\w*\/rabbitmq$/.test(repository)) return 'bitnami';
  const isOfficial = /^(?:(?:docker\.io|arm\w+|amd64)\/|(?:.*\/)?library\/)?rabbitmq$/.test(repository);
  // Mirrors and images with added plugins keep the official tags.
  const isDerived = /^[34][\d.]*-management/.test(tag) && isBrokerImage(image);
  return isOfficial || isDerived ? 'official' : 'other';
}

/** `isConfirmed`: the container has a variable, port or volume that only a broker has. */
export function runsBroker(image: string, isConfirmed: boolean): boolean {
  if (detectFlavour(image) !== 'other') return true;
  const { repository, tag } = splitImage(image);
  if (image.includes('${') && /rabbit/i.test(repository) && isConfirmed) return true;
  // Applications are often named after the broker that they use.
  if (!isBrokerImage(image)) return false;
  const words = repository.replace(/^.*\//, '').split(/[-_.]/);
  const isVariant = words.every((word) => variantWord.test(word)) && brokerTag.test(tag);
  return isConfirmed || repository.endsWith('/rabbitmq') || isVariant;
}

/** True for `acme-rabbit-mq` or `rmq2`, but not for `rabbitmq-demo`: applications begin with the broker's name. */
export function isNamedLikeBroker(imageOrName: string): boolean {
  const name = splitImage(imageOrName).repository.replace(/^.*\//, '');
  return (
    !namesTool(name) &&
    /(?:^|[-_.])(?:rabbit(?:[-_]?mq)?|rmq)(?:[-_]?(?:server|broker|node|cluster|custom))?[-_]?\d*$/i.test(
      name,
    )
  );
}

export function describeUnsureBroker(subject: string): string {
  return `${subject} was not judged. It looks like a RabbitMQ broker, but Watership cannot tell what its image runs.`;
}

/** Without a tag that cannot be a version of RabbitMQ. */
export function stripForeignTag(image: string): string {
  const { repository, tag } = splitImage(image);
  return detectFlavour(image) === 'other' && !brokerTag.test(tag) ? repository : image;
}

export function parseBrokerImage(name: string, place: FindingLocation): BrokerImage {
  const flavour = detectFlavour(name);
  const { tag } = splitImage(name);
  const image = { name: name.replace(/@.*/s, ''), flavour, location: toLocation(place) };
  const unknown = { ...image, version: null, isFloating: false };
  if (flavour === 'other' || tag.includes('$')) return unknown;
  const version: VersionNumber | null = parseImageVersion(name);
  const isMajorOnly = /^\d(?:-|$)/.test(tag);
  if (version !== null && !isMajorOnly) return { ...image, version, isFloating: false };
  if (name.includes('@') || !(isMajorOnly || /^(?:latest|management|alpine|management-alpine|)$/.test(tag)))
    return unknown;
  // A finished major version gets no new series.
  const isFinished = version !== null && version < newest;
  return { ...image, version: version ?? newest, isFloating: !isFinished };
}
