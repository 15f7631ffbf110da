/** The endpoints of a node's plugin for Prometheus. */
export const ENDPOINTS = ['aggregated', 'per-object', 'detailed'] as const;

/** The plugin of a real node that answers Prometheus. */
export const METRICS_PLUGIN = 'rabbitmq_prometheus';
/** The default port of that plugin. */
export const METRICS_PORT = 15_692;
