/** The rules about zones, proxies, firewalls and the failover of clients. */
import { checkIdleTimeouts } from '../messaging/idle-timeouts.ts';
import { checkProxies } from '../messaging/proxies.ts';
import { checkPlacements } from '../messaging/zones.ts';
import { defineRules, detect } from './define.ts';
import { NODE_FAULTS } from './fault-groups.ts';
import { checkReconnect, checkSingleAddress } from '../messaging/client-failover.ts';

const NO_PROXIES = 'Only a scenario describes a proxy.';
const NO_LINKS = 'Only a scenario describes the network.';
const NO_ZONES = 'Only a scenario states the zone of every node.';

const OF_PROXIES = {
  since: 2,
  severity: 'warning',
  detectors: [detect('proxies', [], checkProxies)],
  exceptions: { files: NO_PROXIES, running: NO_PROXIES },
} as const;

const OF_CLIENTS = {
  since: 3,
  severity: 'warning',
  hasOwnGuess: true,
  bearsOn: NODE_FAULTS,
  exceptions: {
    scenario: 'The runs of a scenario show what its clients do.',
    running: 'The management API does not show it, so only an answer does.',
  },
} as const;

export const failoverRules = {
  ...defineRules(OF_CLIENTS, {
    single_address: {
      impact: 'outage',
      needsPeers: true,
      fix: 'Give each client the addresses of all nodes, or that of a load balancer in front of them.',
      detectors: [detect('client addresses', ['nodes'], checkSingleAddress)],
    },
    no_reconnect: {
      impact: 'outage',
      fix: 'Reconnect and subscribe again when the connection closes, or exit and let a supervisor restart the process.',
      detectors: [detect('reconnection', [], checkReconnect)],
    },
  }),
  ...defineRules(OF_PROXIES, {
    proxy_single_server: {
      impact: 'outage',
      needsPeers: true,
      damages: ['outage', 'stuck', 'not_recovered'],
      fix: 'Put every node behind the proxy.',
      bearsOn: NODE_FAULTS,
    },
    proxy_without_health_check: {
      impact: 'disruption',
      damages: ['outage'],
      fix: 'Add "check" to each "server" line.',
      bearsOn: NODE_FAULTS,
    },
    proxy_timeout: {
      impact: 'disruption',
      damages: ['outage', 'refused', 'unconfirmed', 'duplicates'],
      fix: 'Set "timeout client", "timeout server" and any "timeout tunnel" well above the heartbeat timeout, such as to 3h.',
    },
  }),
  idle_timeout: {
    impact: 'disruption',
    damages: ['outage', 'stuck', 'unconfirmed'],
    since: 2,
    severity: 'warning',
    label: 'a firewall may forget an idle connection',
    fix: 'Request a heartbeat timeout below the idle timeout.',
    detectors: [detect('idle timeouts', [], checkIdleTimeouts)],
    exceptions: { files: NO_LINKS, running: NO_LINKS },
  },
  replica_placement: {
    impact: 'outage',
    needsPeers: true,
    damages: ['outage'],
    since: 2,
    severity: 'warning',
    label: 'one zone may hold too many replicas',
    fix: 'Give the queue a replica on every node, with x-quorum-initial-group-size, x-initial-cluster-size or ha-mode, or run one node in each zone.',
    detectors: [detect('zones', [], checkPlacements)],
    exceptions: { files: NO_ZONES, running: NO_ZONES },
    bearsOn: ['zone_outage'],
  },
} as const;
