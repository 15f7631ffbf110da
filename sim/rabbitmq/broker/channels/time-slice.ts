/** How much a busy channel does before other processes have their turn. */

/** Processor time for a publish. An estimate: a channel handles about 12,500 publishes a second. */
export const PUBLISH_COST_US = 80;
/** Publishes in one time slice, by `t22-frozen-destination`. */
export const SLICE_PUBLISHES = 20;
export const SLICE_US = SLICE_PUBLISHES * PUBLISH_COST_US;
