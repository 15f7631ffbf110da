/**
 * Says what an edit is, as a kind with its subjects. `makeAction('binding', 'events', 'order.paid')` stands for "bind
 * the queue to "events" with the key "order.paid"". sim/output/fix-text has the words, and writes the lines to copy.
 */
import { type Statement, defineStatements } from '../../analysis/result/statement.ts';
import type { Setting } from '../../scenario/settings/setting.ts';
import type { Data } from '../../scenario/text/document.ts';
import type { Change } from './change.ts';
import type { NamedQueue } from './declarations.ts';
import type { SettingSite } from './sites.ts';

/** What a person does. The queue or client is not among the subjects, so that alike edits have equal actions. */
export interface ActionSubjects {
  setting: [site: SettingSite, value: Data];
  /** `isOfClient`: it is for the queues that a client declares. `isRepeated`: their other declarations change too. */
  declarations: [action: EditAction, scope: { readonly isOfClient: boolean; readonly isRepeated: boolean }];
  /** Changes that the caller has supplied. */
  given: [];
  restore: [addition: Change];

  // Queues and exchanges.
  conversion: [action: EditAction, details: ConversionDetails];
  atLeastOnceConversion: [action: EditAction];
  atLeastOnce: [];
  mirrors: [];
  replicas: [count: number];
  deadLetterQueue: [];
  deliveryLimit: [limit: number, addsDeadLetterQueue: boolean];
  deliveryLimitArgument: [limit: number];
  delayQueues: [];
  binding: [exchange: string, key: string];
  predeclaredQueue: [];
  alternateExchange: [];

  // Clients.
  consumer: [];
  secondInstance: [place: { readonly zone: string } | { readonly node: string } | { readonly proxy: string }];
  subscription: [];
  rollingDeployment: [isInBatches: boolean];
  routingKey: [key: string];
  noConfirmTimeout: [];
  singlePrefetch: [];
  prefetchPerConsumer: [];

  // Shovels and federation links.
  shovelSource: [];
  noDeliveryLimit: [];
  quorumUpstream: [];
  mirroredUpstream: [pattern: string];

  // The cluster.
  threeNodes: [hasOwnZones: boolean];
  /** `replicas` is null if no quorum queue gets more. */
  moreNodes: [size: number, replicas: number | null, changesAddresses: boolean];
  oneNodeAtATime: [];
  upgrade: [series: string, route?: UpgradeRoute];
  patchUpgrade: [release: string];
}

/** What changes together with the type of a queue. */
export interface ConversionDetails {
  /** Null if the queue keeps the default. */
  readonly replicas: number | null;
  readonly becomesDurable: boolean;
  readonly refusedArguments: readonly string[];
  readonly isRepeated: boolean;
  /** The policies that keep some keys for the queue, each with the keys that it loses. */
  readonly policies: readonly {
    readonly name: string;
    readonly keys: readonly string[];
    readonly isShared: boolean;
  }[];
}

export interface UpgradeRoute {
  /** The mirrored queues that become quorum queues first. */
  readonly migrated: readonly string[];
  /** The series that cannot be skipped. */
  readonly between: readonly string[];
  readonly renamedKeys: readonly (readonly [from: string, to: string])[];
}

/** Where the lines for the real cluster come from. */
export interface LineSubjects {
  changes: [changes: readonly Change[], rabbitmq?: string | undefined];
  setting: [site: SettingSite, value: Data];
  /** Another key that the setting needs. */
  companion: [site: SettingSite, key: string, value: Data];
  /** For a change that only the developers of a client can make. */
  instruction: [action: EditAction, client: string];
  frameworkAddresses: [framework: string | undefined, nodes: readonly string[]];

  /** If `awaitsConversion`, the change has to wait until the classic queues of the policy are gone. */
  policy: [change: Change, awaitsConversion: boolean];
  clearPolicy: [vhost: string, name: string];
  queueKey: [key: string, value: Data];

  // The steps of a migration, whose order matters.
  copyOwnBindings: [client: string, from: string, to: string];
  movePublisher: [client: string, exchange: string];
  awaitDelays: [exchange: string, longestMs: number];
  deleteExchange: [vhost: string, name: string, rabbitmq: string | undefined];

  join: [node: string, seed: string];
  growQueue: [queue: NamedQueue, hosts: readonly string[], replicas: number];
  growAllQueues: [node: string];
}

/** A cost that no run shows, and that counts against a change in the search. */
export interface DrawbackSubjects {
  setting: [site: SettingSite, value: Data];
  raisedSetting: [setting: Setting];
  mirrors: [];
  lostMirrors: [queues: readonly string[]];
  longUpgrade: [needsFullStop: boolean];
  endlessRetries: [];
  redeclaredLinkQueue: [];
}

export type EditAction = Statement<ActionSubjects>;
export type LineSource = Statement<LineSubjects>;
export type EditDrawback = Statement<DrawbackSubjects>;

export const makeAction = defineStatements<ActionSubjects>();
export const makeLineSource = defineStatements<LineSubjects>();
export const makeDrawback = defineStatements<DrawbackSubjects>();
