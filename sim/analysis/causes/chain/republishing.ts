/** The record of a nack cites that its publisher does not republish. That is only a cause if a repeat could succeed. */
import type { ChainSetting } from '../../result/chain.ts';
import type { TracedChain } from './traced-chain.ts';

export function omitRepublishing(chain: TracedChain): TracedChain {
  const links = chain.links.map((link) =>
    link.settings.some(forgoesRepublishing)
      ? { ...link, settings: link.settings.filter((each) => !forgoesRepublishing(each)) }
      : link,
  );
  return { ...chain, links };
}

function forgoesRepublishing({ key, value }: ChainSetting): boolean {
  return (key === 'republish_unconfirmed' || key === 'republish_nacked') && value === 'false';
}
