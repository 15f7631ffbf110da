/**
 * The features of a version of RabbitMQ. Code asks for a feature, never for the name of a version, so a new version
 * with known features needs no new code. The versions are in `table.ts`, look-ups in `versions.ts`.
 */
import type { Behaviours } from './behaviours.ts';
import type { BrokerDefaults } from './defaults.ts';
import type { Footprint } from './footprint.ts';
import type { MetricsFeature } from './metrics-features.ts';
import type { BrokerVersion } from './names.ts';

export { names, type BrokerVersion } from './names.ts';

/** Features that RabbitMQ plans to remove or has removed. */
export type DeprecatedFeature =
  | 'transient_nonexcl_queues'
  | 'queue_master_locator'
  | 'global_qos'
  | 'classic_queue_mirroring'
  | 'ram_node_type';

/** A duration that varies: a lognormal distribution, given by its median and its 99th percentile. */
export interface Varying {
  readonly kind: 'lognormal';
  readonly medianUs: number;
  readonly p99Us: number;
}

/** The rules by which a version reads limits of memory and disk in `rabbitmq.conf`. */
export interface LimitReading {
  /** The factor of the unit in `2G`: powers of 1,000 or of 1,024. */
  readonly bareUnit: 1_000 | 1_024;
  /** The limit that counts if an absolute and a relative one are set. */
  readonly preferred: 'absolute' | 'relative';
}

export interface Version extends Behaviours {
  readonly name: BrokerVersion;
  /** The recorded releases. Simulated nodes report these numbers as their own. */
  readonly release: { readonly rabbitmq: string; readonly erlang: string };
  /** Other series that run as this version, because the simulator has no closer model for them. */
  readonly standsFor: readonly string[];

  // --- what a node is made of ---
  /** The metadata store of a new cluster. */
  readonly metadataStore: 'mnesia' | 'khepri';
  /** Default settings, for everything that the configuration files do not say. */
  readonly defaults: BrokerDefaults;
  /**
   * The differences while the cluster still has Mnesia (`onStore`): an upgraded cluster, or older nodes before the
   * first node of this version has moved their metadata to Khepri. Absent: there are none.
   */
  readonly onMnesia?: Partial<Omit<Version, 'metadataStore'>>;

  // --- what the version knows ---
  /** The major version that defines the keys of `rabbitmq.conf`. */
  readonly configKeys: 3 | 4;
  /** The key of `rabbitmq.conf` for the most channels of a connection. */
  readonly channelMaxKey: 'channel_max' | 'max_channels_per_connection';
  /**
   * The major version of `rabbitmqadmin` in the official management image. Up to 4.2, the management plugin also serves
   * version 1, but since December 2025 the images of 4.0 and later install only version 2.
   */
  readonly rabbitmqadmin: 1 | 2;
  /** The rules by which limits of memory and disk are read. */
  readonly limits: LimitReading;

  /** What nodes and messages need in memory and on disk. */
  readonly footprint: Footprint;
  /** The metrics that not every version has. */
  readonly metrics: readonly MetricsFeature[];

  // --- answers and timings ---
  /** The major version whose wording the command line tools use. */
  readonly toolWords: 3 | 4;
  /** The time that a user who tries out a single AMQP method waits for the answer. */
  readonly answerTimeoutUs: number;
  readonly timings: {
    readonly vmBoot: Varying;
    readonly appBoot: Varying;
    readonly appStop: Varying;
    readonly cli: Varying;
  };
  /** The share of `vmBoot` that passes until other nodes can reach the node. */
  readonly distributionShare: number;

  /** Rules and chapters that are new in this version and that no feature brings (`rulesOfFeatures`). Absent: none. */
  readonly rules?: readonly string[];
}
