/** `unready`: the container runs, and the Service sends nobody. `waiting`: the pod has no machine or volume yet. */
export const POD_STATES = [
  'waiting',
  'starting',
  'unready',
  'ready',
  'restarting',
  'terminating',
  'gone',
] as const;
