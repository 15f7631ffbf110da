/** Which settings and faults of a chain belong to one of its links, if that link has to stand for the chain. */
import type { ChainLink, ChainSetting, LinkFacts } from '../result/chain.ts';
import type { DamageFault } from '../result/damage-shares.ts';

/** The settings that "Why" may show beside a key link. */
export function listShownSettings(link: LinkFacts, links: readonly LinkFacts[]): readonly ChainSetting[] {
  // The size of the cluster only decides how many replicas a queue has if none of its own settings does.
  // A refused promotion takes two defaults: one left the mirrors unsynchronised, and the other ruled them out.
  const own = link.settings.filter(
    ({ key, line }, index) =>
      index === 0 || key === 'ha-promote-on-shutdown' || (line !== null && key !== 'nodes'),
  );
  return [...own, ...chooseInherited(collectSettings(link, links))];
}

/** The written settings, or else the first default of a framework, which its users may not know. */
function chooseInherited(settings: readonly ChainSetting[]): readonly ChainSetting[] {
  const written = settings.filter(({ line }) => line !== null);
  return written.length > 0 ? written : settings.filter(({ key }) => key.startsWith('settings.')).slice(0, 1);
}

/** The settings of the causes of a link, back to the nearest key links. */
function collectSettings({ because }: LinkFacts, links: readonly LinkFacts[]): readonly ChainSetting[] {
  const causes = new Set(because);
  for (const index of causes)
    if (!links[index]!.key) for (const cause of links[index]!.because) causes.add(cause);
  return [...causes].flatMap((index) => (links[index]!.key ? [] : links[index]!.settings));
}

/** The steps of `chaos` among the key links. */
export function listKeyFaults<Text>(links: readonly ChainLink<Text>[]): readonly DamageFault<Text>[] {
  return links.flatMap(({ key, fault, text }) => (key && fault ? { ...fault, text } : []));
}
