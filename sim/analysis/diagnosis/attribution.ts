/** Completes a chain with what reruns have shown about the steps of `chaos`. */
import type { Attribution } from '../result/chain.ts';
import { findProblemLink, shortenChain } from '../causes/chain/shorten.ts';
import type { FoundChain, FoundLink } from '../result/diagnosis.ts';

/** What is known without reruns. `faults` are the links of all steps. */
export function listSuspects(chain: FoundChain, faults: readonly FoundLink[]): FoundChain {
  if (chain.complete) return chain;
  return attribute(chain, faults.length === 0 ? 'setup' : 'unknown', faults);
}

/** `steps` are links of faults. Those that the problem needs join the chain, unless it has them already. */
export function attribute(
  chain: FoundChain,
  cause: Attribution['cause'],
  steps: readonly FoundLink[],
): FoundChain {
  const firsts = steps.filter((step) => step === steps.find(({ fault }) => fault!.line === step.fault!.line));
  const isNew = ({ fault }: FoundLink): boolean =>
    !chain.links.some((link) => link.key && (link.repeated_at ?? [link.fault?.line]).includes(fault!.line));
  const example = cause === 'several_steps' && firsts.every(isNew) && firsts[0];
  return {
    ...chain,
    links: cause === 'step' ? insertSteps(chain.links, firsts.filter(isNew)) : chain.links,
    attribution: {
      cause,
      steps: firsts.map(({ fault }) => fault!),
      ...(example && { example: example.text }),
    },
  };
}

function insertSteps(links: readonly FoundLink[], steps: readonly FoundLink[]): readonly FoundLink[] {
  const added = steps.map((step): FoundLink => ({ ...step, basis: 'rerun' }));
  const sorted = [...added, ...links].toSorted((a, b) => a.time - b.time);
  const problem = findProblemLink(links);
  return shortenChain(
    sorted.map((link) => {
      const causes = [...link.because.map((index) => links[index]!), ...(link === problem ? added : [])];
      return { ...link, because: causes.map((cause) => sorted.indexOf(cause)) };
    }),
  );
}
