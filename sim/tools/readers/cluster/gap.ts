/** Declares what a reader did not find, or could not follow. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';

export interface ProjectGap {
  /** A noun phrase, such as `the source of /etc/rabbitmq/rabbitmq.conf`. */
  readonly what: string;
  readonly location: FindingLocation;
  /**
   * What it may hide: the broker's settings (the default), its definitions, settings of its pods, Kubernetes objects
   * around them, only environment variables and credentials, or the value of one setting.
   */
  readonly hides?: 'settings' | 'variables' | 'definitions' | 'pods' | 'resources' | 'value';
  /** The setting whose value it hides. */
  readonly key?: string;
  /** True if the node reads it as settings, so that it may override those that were read. */
  readonly mayOverride?: true;
  /** Set for definitions that are imported on boot, but are not JSON. */
  readonly syntaxError?: FindingLocation;
}
