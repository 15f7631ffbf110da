/** Times and durations are whole microseconds. */
export const SECOND_US = 1_000_000;
