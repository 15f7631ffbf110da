/**
 * The values of the scenario language, read and written. It hides their syntax and quoting: what these functions write,
 * a scenario reads back unchanged.
 */

// Quantities, such as `250ms` or `2GiB`
export { capacity, formatTime, parseQuantity, type Quantity, rate, time } from '../scenario/units.ts';

// Overrides, as `--set` takes them
export { confSettings } from '../scenario/settings/conf-keys.ts';
export { type Override, parseOverride } from '../scenario/settings/overrides.ts';

// Keys and values as one line of YAML
export { formatFlowValue, formatKey } from '../scenario/text/flow-text.ts';
export { workloadKinds } from '../scenario/schema/workloads/workload.ts';
export { suggestQuantity } from '../scenario/values/quantity-spellings.ts';
export { readScenarioYaml } from '../scenario/spelling/normalise.ts';
