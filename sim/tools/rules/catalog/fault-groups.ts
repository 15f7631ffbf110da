/** The kinds of faults on which several rules bear. */

/** A pod or container is shut down and created again. */
export const REPLACEMENTS = ['rolling_restart', 'pod_deletion', 'drain'] as const;

export const NODE_STOPS = [...REPLACEMENTS, 'kill', 'power_off', 'lost_disk', 'cluster_restart'] as const;

/** A node keeps its state, but its peers cannot reach it. */
export const SPLITS = ['freeze', 'partition', 'partial_partition', 'zone_outage'] as const;

export const NODE_FAULTS = [...NODE_STOPS, ...SPLITS] as const;
