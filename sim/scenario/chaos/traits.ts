/** What code outside `chaos/` may ask about a verb. A new verb states each, or starts from a set below. */
export interface VerbTraits {
  /** `hosts` are nodes or proxies as a whole, `links` lie between them, and `clients` are applications. */
  readonly actsOn: 'hosts' | 'links' | 'clients' | 'other';
  /** Its kind in JSON. `nameFaultKind` has the word for people. */
  readonly noun: 'partition' | 'freeze' | 'outage' | 'downtime' | 'alarm' | 'fault';
  /** The failure that it can cause, against which fixes try the standard setup for failover. */
  readonly threat: 'partition' | 'node_failure' | null;
  /** True if running nodes lose contact without a notice, so that only net ticks detect it. */
  readonly silencesNodes: boolean;
  /** True if a host may lose its page cache, and leave its connections open. */
  readonly mayCutPower: boolean;
  /** True if the cluster or its clients differ afterwards, whatever the step's value. `survives` asks. */
  readonly changesSetup: boolean;
  /** Whether traffic may be fast-forwarded while it lasts, which needs nothing to be pending. `never` is safe. */
  readonly fastForward: 'always' | 'once_detected' | 'never';
  /** True if it hits all queues alike whatever their load, so that one can stand for many. False is safe. */
  readonly allowsGrouping: boolean;
}

/** A step that takes no node away and allows no shortcut, such as one on a disk or a queue. */
export const PLAIN_STEP: VerbTraits = {
  actsOn: 'other',
  noun: 'fault',
  threat: null,
  silencesNodes: false,
  mayCutPower: false,
  changesSetup: false,
  fastForward: 'never',
  allowsGrouping: false,
};

export const ON_CLIENTS: VerbTraits = { ...PLAIN_STEP, actsOn: 'clients' };
export const ON_HOSTS: VerbTraits = { ...PLAIN_STEP, actsOn: 'hosts', allowsGrouping: true };
export const ON_LINKS: VerbTraits = { ...PLAIN_STEP, actsOn: 'links', allowsGrouping: true };

export const STOPS_HOSTS: VerbTraits = {
  ...ON_HOSTS,
  noun: 'outage',
  threat: 'node_failure',
  fastForward: 'always',
};

export const CUTS_LINKS: VerbTraits = {
  ...ON_LINKS,
  noun: 'partition',
  threat: 'partition',
  silencesNodes: true,
};

/** True if only a failure detector notices the fault. */
export function isSilentFault({ silencesNodes, actsOn, mayCutPower }: VerbTraits): boolean {
  return silencesNodes || (actsOn === 'hosts' && mayCutPower);
}
