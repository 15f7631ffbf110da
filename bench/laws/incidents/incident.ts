/** A scenario as plain data, for the generator to draw and for laws to edit. */
import { stringify } from 'yaml';

export type IncidentKeys = Record<string, unknown>;

export interface IncidentWorkload extends IncidentKeys {
  name: string;
  count?: number;
  publish?: IncidentKeys;
  consume?: IncidentKeys;
  service?: IncidentKeys;
}

export interface IncidentData extends IncidentKeys {
  name: string;
  queues?: IncidentKeys[];
  policies?: IncidentKeys[];
  proxies?: IncidentKeys[];
  workloads: IncidentWorkload[];
  chaos?: IncidentKeys[];
}

/** YAML with one line for each entry of a list, since answers tell steps apart by their lines. */
export function formatIncident(data: IncidentData): string {
  const lines = Object.entries(data).flatMap(([key, value]) => {
    if (value === undefined) return [];
    if (!Array.isArray(value) || typeof value[0] === 'string') return `${key}: ${formatFlow(value)}`;
    return value.length === 0 ? [] : [`${key}:\n`, ...value.map((each) => `  - ${formatFlow(each)}`)];
  });
  return lines.join('');
}

function formatFlow(value: unknown): string {
  return stringify(value, {
    collectionStyle: 'flow',
    lineWidth: 0,
    blockQuote: false,
    aliasDuplicateObjects: false,
  });
}
