/** Completes a chain, or the cause of a column, with what reruns have shown about the steps of `chaos`. */
import type { Attribution, Chain, ChainLink } from '../../result/chain.ts';
import type { ExplainedColumn } from '../../result/column-cause.ts';
import { describeDependency } from '../../words/why-lines.ts';
import { findImpactLink, shortenChain } from './shorten.ts';

/** What is known without reruns. `faults` are the links of all steps. */
export function listSuspects(chain: Chain, faults: readonly ChainLink[]): Chain {
  if (chain.complete) return chain;
  return attribute(chain, faults.length === 0 ? 'setup' : 'unknown', faults);
}

/** `steps` are links of faults. Those that the impact needs join the chain, unless it has them already. */
export function attribute(chain: Chain, cause: Attribution['cause'], steps: readonly ChainLink[]): Chain {
  const firsts = steps.filter((step) => step === steps.find(({ fault }) => fault!.line === step.fault!.line));
  const isNew = ({ fault }: ChainLink): boolean =>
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

/** The column as due to the steps of these lines. A cause that followed only from other steps is refuted. */
export function attributeColumn(
  column: ExplainedColumn,
  lines: readonly number[],
  steps: readonly ChainLink[],
  chain: Chain | undefined,
): ExplainedColumn {
  const { cause } = column;
  const recorded = cause?.faults ?? [];
  const kept = recorded.filter(({ line }) => lines.includes(line));
  const added = lines
    .filter((line) => kept.every((each) => each.line !== line))
    .map((line) => steps.find(({ fault }) => fault!.line === line)!)
    .map(({ fault, text }) => ({ ...fault!, text }));
  const faults = [...kept, ...added].toSorted((a, b) => a.time - b.time);
  if (cause !== null && (kept.length > 0 || recorded.length === 0)) {
    const areInChain = added.every(({ line }) =>
      chain?.links.some(({ key, fault }) => key && fault?.line === line),
    );
    return { ...column, cause: { ...cause, faults, in_chain: cause.in_chain && areInChain } };
  }
  if (faults.length === 0) return { ...column, cause: null };
  const unknown = { actor: '', messages: null, settings: [], hazard: '', rule: '', in_chain: false };
  const { time } = faults.at(-1)!;
  return { ...column, cause: { kind: 'rerun', text: describeDependency(faults), time, faults, ...unknown } };
}

function insertSteps(links: readonly ChainLink[], steps: readonly ChainLink[]): readonly ChainLink[] {
  const added = steps.map((step): ChainLink => ({ ...step, basis: 'rerun' }));
  const sorted = [...added, ...links].toSorted((a, b) => a.time - b.time);
  const impact = findImpactLink(links);
  return shortenChain(
    sorted.map((link) => {
      const causes = [...link.because.map((index) => links[index]!), ...(link === impact ? added : [])];
      return { ...link, because: causes.map((cause) => sorted.indexOf(cause)) };
    }),
  );
}
