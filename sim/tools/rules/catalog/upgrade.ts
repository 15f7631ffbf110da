/** What is no mistake until the cluster is upgraded. */
import { detectOnUpgrade } from './define.ts';
import { checkChangedConsuming, checkChangedPublishing, checkConnectionLimits } from '../upgrade/clients.ts';
import { checkLinkOptions, checkShovelledQueues, checkUnverifiedLinks } from '../upgrade/links.ts';
import { checkFaultyPatch, checkMetadataStore, checkOwnPlan, checkUpdateStrategy } from '../upgrade/nodes.ts';
import { checkManualSync, checkOutdatedPolicyKeys } from '../upgrade/policies.ts';
import {
  checkDeliveryLimits,
  checkExchangeTypes,
  checkExclusiveNames,
  checkOldArguments,
  checkRefusedTimeouts,
  checkRetryQueues,
  checkSlowConsumers,
  checkStoredMessages,
} from '../upgrade/queues.ts';
import {
  checkAmqp10Clients,
  checkChangedLimits,
  checkForeignPlugins,
  checkIdleSettings,
  checkLoginPlugins,
  checkMqttPackets,
  checkOauthDiscovery,
  checkPartitionStrategies,
  checkRefusedSettings,
  checkSmallFrames,
  checkStompClients,
} from '../upgrade/settings.ts';

export const UPGRADE_DETECTORS = [
  detectOnUpgrade([], checkMetadataStore, checkFaultyPatch, checkOwnPlan, checkUpdateStrategy),
  detectOnUpgrade([], checkManualSync, checkOutdatedPolicyKeys, checkUnverifiedLinks, checkExchangeTypes),
  detectOnUpgrade(
    [],
    checkLinkOptions,
    checkShovelledQueues,
    checkStoredMessages,
    checkOauthDiscovery,
    checkStompClients,
  ),
  // A line that was read is an obstacle whatever else is set. Only a default needs all of the configuration.
  detectOnUpgrade(
    [],
    checkRefusedSettings,
    checkIdleSettings,
    checkSmallFrames,
    checkAmqp10Clients,
    checkLoginPlugins,
    checkForeignPlugins,
    checkChangedLimits,
    checkPartitionStrategies,
  ),
  detectOnUpgrade(['settings'], checkMqttPackets),
  detectOnUpgrade(['runtime'], checkConnectionLimits, checkChangedPublishing, checkChangedConsuming),
  detectOnUpgrade(
    ['queues'],
    checkOldArguments,
    checkDeliveryLimits,
    checkRefusedTimeouts,
    checkRetryQueues,
    checkSlowConsumers,
    checkExclusiveNames,
  ),
];
