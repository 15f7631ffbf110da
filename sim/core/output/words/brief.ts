/** What the default answer in a terminal leaves to `--details`: minor figures, and whatever it would say twice. */
import type { ChainLink } from '../../analysis/result/chain.ts';

/** True if the neighbouring links imply this one: a repeated error, a node's stop or a failed handler. */
export function isImplied(link: ChainLink, nth: number, shown: readonly ChainLink[]): boolean {
  const [before, after] = [shown[nth - 1], shown[nth + 1]];
  if (link.kind === 'channel_closed' && before?.kind === 'found_channel_closed')
    return link.actor === before.actor && link.time === before.time && link.settings.length === 0;
  // A fault only makes a handler fail by taking its dependency down.
  if (link.kind === 'handler_failed' && link.role === undefined)
    return (
      before?.fault !== undefined &&
      after !== undefined &&
      link.because.length > 0 &&
      link.settings.length === 0
    );
  const isPlain = link.kind === 'outage_began' && link.role === undefined && link.settings.length === 0;
  return (
    isPlain && before?.fault !== undefined && after?.kind === 'connection_lost' && after.actor === link.actor
  );
}
