/**
 * The scenario language, for tools that write or edit scenarios: its schema, units and frameworks, and the
 * `rabbitmq.conf` keys and definitions that it accepts.
 */

// Loading from text, with overrides
export { type SetOptions, toReaderOptions } from '../inputs/load-options.ts';
export { type Override, parseOverride } from '../scenario/overrides.ts';

// The schema
export { workloadKinds } from '../scenario/schema/workloads/workload.ts';

// Units
export { isBareUnit, parseInformationUnit } from '../scenario/build/rabbitmq-sizes.ts';
export {
  capacity,
  formatTime,
  parseQuantity,
  type Quantity,
  rate,
  suggestQuantity,
  time,
} from '../scenario/units.ts';

// Writing YAML
export { formatDraft, setKeys } from '../fixes/draft.ts';
export { YamlWriter } from '../fixes/yaml-writer.ts';
export { formatFlowValue, formatKey } from '../scenario/flow-text.ts';

// rabbitmq.conf
export { formatConfLines } from '../scenario/format-conf.ts';

// Definitions
export { isEssentialEntry } from '../scenario/left-out.ts';

// Frameworks
export { classifySetting } from '../scenario/classify-setting.ts';
export { selectsKubernetesDiscovery } from '../scenario/build/config.ts';
export { readExport } from '../scenario/export-contents.ts';
export { type FrameworkSettings, getFrameworkSettings } from '../scenario/frameworks/framework-settings.ts';
export { SCENARIO_CHARACTERS_MAX } from '../scenario/document.ts';
