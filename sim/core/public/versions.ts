/**
 * What each RabbitMQ version has, and what an upgrade to another one changes. It hides the catalog's tables and the
 * release in which a feature arrived: ask for the feature, and a new version needs no change to a tool.
 */

// The versions that a scenario can ask for
export type { DeprecatedFeature } from '../../model/catalog/versions/version.ts';
export {
  compareReleases,
  compareVersions,
  DEFAULT_VERSION,
  getVersion,
  knownVersions,
  parseMinorVersion,
  type Version,
  versions,
} from '../../model/catalog/versions/versions.ts';

// Any real release
export { findApplyToRelease } from '../../model/catalog/versions/cli-commands.ts';
export { FIRST_SERIES_TO_LOG } from '../../model/catalog/versions/log-lines.ts';
export { lacksPage, listDetectedFeatures } from '../../model/catalog/versions/probe-effects.ts';
export { ADVISED_SERIES, describeRelease } from '../../model/catalog/versions/releases.ts';

// Feature flags and metadata stores
export {
  getFlagStability,
  KHEPRI,
  listFeatureFlags,
  listInitialFlags,
  listOptionalPluginFlags,
  requiresFlag,
  supportsStore,
} from '../../model/catalog/versions/feature-flags.ts';

// Upgrades
export { brings, findSettingChange, isShippedPlugin } from '../../model/catalog/versions/changes.ts';
export { findNextSeries, findUpgradePath } from '../../model/catalog/versions/upgrade-path.ts';
export { findPodRelease, findRelease, listSeries, listSeriesCaveats } from '../scenario/series.ts';
export { describeSettingFix, findBootRefusals } from '../../model/catalog/versions/boot-refusals.ts';
export {
  DELAY_PLUGIN,
  hasDelayPlugin,
  findPluginsInName,
  MESSAGE_PLUGINS,
} from '../../model/catalog/versions/plugins.ts';
export { confRows } from '../../model/catalog/versions/settings/rows.ts';

// Releases that are older than any model
export {
  CONF_FILE,
  describeAddition,
  findLacking,
  lacks,
  PROMETHEUS,
  QUORUM_QUEUES,
  ROLLING_UPGRADES,
  TICKTIME_IN_CONF,
} from '../../model/catalog/versions/old-releases/additions.ts';
export { formatErlangTerms } from '../../model/catalog/versions/old-releases/erlang-terms.ts';
export { chooseTerm, describeLacking, noteLacking } from '../../model/catalog/versions/old-releases/needs.ts';
export { listNeeds, translateLines } from '../../model/catalog/versions/old-releases/translate-lines.ts';
export {
  isOldRelease,
  isUncompared,
  toLastRelease,
  applyFormerDefaults,
} from '../../model/catalog/versions/old-releases/releases.ts';
