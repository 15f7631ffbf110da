/** The first series that writes a log line, for lines from which the release of a cluster can be narrowed down. */
export const FIRST_SERIES_TO_LOG = {
  startRequest: '3.8',
  maintenanceMode: '3.8',
  consumerTimeout: '3.8',
  partitionStrategy: '3.11',
  khepriElection: '3.13',
} as const;
