/** Reads the options of `watership find`. */
import type { Racks } from '../../features/find/racks.ts';
import type { FindRequest } from '../../features/find/search-plan.ts';
import { readClusterSource } from '../cluster-options.ts';
import type { ParsedArguments } from '../command.ts';
import {
  readBudget,
  readSeed,
  readSetOptions,
  readTextOption,
  readListOption,
  parseTimeOption,
  type ParsedOptions,
} from '../options.ts';
import type { Terminal } from '../terminal.ts';

export function readFindRequest(given: ParsedArguments, terminal: Terminal): FindRequest {
  const { options } = given;
  const maxOutage = readTextOption(options, 'max-outage');
  return {
    cluster: readClusterSource(given, terminal),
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
