/**
 * Deprecated features that a node's configuration can permit or deny. A node refuses the use of a denied feature, each
 * feature in its own way (C4-21).
 */
import type { FieldTable } from '../amqp/basic-message.ts';
import type { ChannelError } from '../errors.ts';
import type { DeprecatedFeature } from '../../../catalog/versions/version.ts';

interface DeniedFeatures {
  /** The features that the configuration denies. Absent: none. */
  readonly deniedFeatures?: readonly DeprecatedFeature[];
}

interface ClassicDeclaration {
  readonly durable: boolean;
  readonly exclusive: boolean;
  readonly arguments: FieldTable;
}

export function isDenied({ deniedFeatures }: DeniedFeatures, feature: DeprecatedFeature): boolean {
  return deniedFeatures?.includes(feature) === true;
}

/** The denied features that the declaration of a classic queue uses. */
export function listDeniedFeatures(
  { durable, exclusive, arguments: table }: ClassicDeclaration,
  config: DeniedFeatures,
): readonly DeprecatedFeature[] {
  const used: readonly DeprecatedFeature[] = [
    ...(!durable && !exclusive ? (['transient_nonexcl_queues'] as const) : []),
    ...(table['x-queue-master-locator'] === undefined ? [] : (['queue_master_locator'] as const)),
  ];
  return used.filter((feature) => isDenied(config, feature));
}

/** The error for a client that uses a denied feature. The error closes the connection. */
export function featureDenied(feature: DeprecatedFeature): ChannelError {
  return {
    code: 541,
    text:
      `Feature \`${feature}\` is deprecated.\nBy default, this feature is not permitted anymore.\n` +
      `To continue using it, set "deprecated_features.permit.${feature} = true" in your configuration`,
  };
}
