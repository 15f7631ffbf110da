/** The texts of `connection_lost` if a step ended the connection itself. They count towards the trace hash. */
export const SCRIPTED_LOSSES = {
  killed: 'killed by the scenario',
  poweredOff: 'powered off by the scenario',
  stopped: 'stopped by the scenario',
  moved: 'moved by the scenario',
} as const;
