/** Reads the options of `watership find`. */
import type { Racks } from '../../../faults/racks.ts';
import type { SearchSettings } from '../../../commands/find/search-plan.ts';
import {
  readBudget,
  readSeed,
  readSetOptions,
  readTextOption,
  readListOption,
  parseTimeOption,
  type ParsedOptions,
} from '../options.ts';

export function readSearchSettings(options: ParsedOptions): SearchSettings {
  const maxOutage = readTextOption(options, 'max-outage');
  return {
    seed: readSeed(options) ?? undefined,
    budget: readBudget(options),
    maxOutageSeconds: maxOutage === null ? undefined : parseTimeOption('max-outage', maxOutage) / 1_000_000,
    duplicates: options.duplicates === true,
    grouping: options['no-grouping'] !== true,
    racks: readRacks(options),
    ...readSetOptions(options),
  };
}

function readRacks(options: ParsedOptions): Racks | undefined {
  const racks = readListOption(options, 'rack');
  return racks.length === 0 ? undefined : racks.map((names) => names.split(',').map((name) => name.trim()));
}
