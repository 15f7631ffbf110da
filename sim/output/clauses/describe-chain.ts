/** Gives each link of a traced chain its sentence. */
import type { TracedProblem } from '../../analysis/causes/chain/problem-tracer.ts';
import type { Chain, ChainLink } from '../../analysis/result/chain.ts';
import type { TracedChain, TracedLink, LinkStatement } from '../../analysis/causes/chain/traced-chain.ts';
import { describeStatedStep } from './step-clauses.ts';
import { describeRecord } from './record-clauses.ts';
import { describeShortage } from './describe-shortage.ts';
import { describeExplanation } from './describe-reason.ts';

export interface DescribedProblem extends Omit<TracedProblem, 'chain'> {
  readonly chain: Chain | undefined;
}

export function describeTracedProblem(traced: TracedProblem): DescribedProblem {
  return { ...traced, chain: traced.chain && describeChain(traced.chain) };
}

export function describeChain(chain: TracedChain): Chain {
  return { ...chain, links: chain.links.map(describeLink) };
}

export function describeLink({ statement, ...link }: TracedLink): ChainLink {
  return { ...link, text: describeLinkStatement(statement) };
}

function describeLinkStatement(statement: LinkStatement): string {
  switch (statement.type) {
    case 'step':
      return `${describeStatedStep(statement.step)}${statement.isStaging ? ', to let messages pile up for the test' : ''}.`;
    case 'record':
      return `${describeRecord(statement.reading)}.`;
    case 'shortage':
      return describeShortage(statement.shortage, statement.facts);
    case 'explanation':
      return `${describeExplanation(statement)}.`;
  }
}
