/**
 * Everything that the diagnosis of a run has to say, before anybody words it. A statement refers to records of the
 * journal, and so stays in the process that made the run. The diagnosis only has its index.
 */
import type { FoundChain, FoundLink } from '../result/diagnosis.ts';
import type { LinkStatement, TracedChain, TracedLink } from '../causes/chain/traced-chain.ts';
import type { ChainFactor } from '../result/chain.ts';
import type { DamageFacts } from '../causes/chain/damage-parts.ts';
import type { FactorStatement } from '../causes/factors/factor-statement.ts';
import type { FoundDivision } from '../result/wait-parts.ts';
import type { FoundFactor } from '../causes/factors/factor.ts';
import type { Note } from '../notes/note.ts';
import type { Reason } from '../causes/evidence/explanation.ts';
import type { Symptom } from './symptoms.ts';
import type { TracedDivision } from '../causes/chain/divided-waits.ts';
import type { TracedProblem } from '../causes/chain/problem-tracer.ts';
import type { TracedWaitPart } from '../causes/chain/wait-parts.ts';
import type { Unworded } from '../result/unworded.ts';
import type { findUnboundKey } from '../setup-notes/of-file.ts';

export type RunStatement =
  | LinkStatement
  | { readonly type: 'symptom'; readonly symptom: Symptom }
  | {
      readonly type: 'wait_ending';
      readonly ending: TracedWaitPart['ending'];
      readonly clients: ReadonlySet<string>;
    }
  | { readonly type: 'factor'; readonly factor: FactorStatement }
  | { readonly type: 'note'; readonly note: Note }
  | { readonly type: 'reason'; readonly reason: Reason }
  | { readonly type: 'unbound_key'; readonly key: NonNullable<ReturnType<typeof findUnboundKey>> }
  /** Messages reached no queue, and nothing shows why. */
  | { readonly type: 'unrouted' }
  | { readonly type: 'no_connection'; readonly publisher: string }
  | { readonly type: 'handler_interrupted'; readonly consumers: readonly string[] }
  /** Earlier statements that are read one after the other. */
  | { readonly type: 'sequence'; readonly parts: readonly Unworded[] };

/** A problem whose chain has left its statements in the list. */
export interface ListedProblem extends Omit<TracedProblem, 'chain'> {
  readonly chain: FoundChain | undefined;
}

export class StatementList {
  readonly all: RunStatement[] = [];

  add(statement: RunStatement): Unworded {
    return { statement: this.all.push(statement) - 1 };
  }

  join(...parts: readonly Unworded[]): Unworded {
    return this.add({ type: 'sequence', parts });
  }

  readonly addLink = ({ statement, ...link }: TracedLink): FoundLink => ({
    ...link,
    text: this.add(statement),
  });

  readonly addFactor = ({
    kind,
    statement,
    settings,
  }: FoundFactor & { readonly kind: string }): ChainFactor<Unworded> => ({
    kind,
    text: this.add({ type: 'factor', factor: statement }),
    settings,
  });

  addChain(chain: TracedChain): FoundChain {
    return { ...chain, links: chain.links.map(this.addLink) };
  }

  addProblem(traced: TracedProblem): ListedProblem {
    return { ...traced, chain: traced.chain && this.addChain(traced.chain) };
  }

  addDivision({ parts, clients, ...division }: TracedDivision): FoundDivision {
    return {
      ...division,
      parts: parts.map(({ ending, ...part }) => ({
        ...part,
        text: this.add({ type: 'wait_ending', ending, clients }),
      })),
    };
  }
}

export interface StatingFacts extends DamageFacts {
  readonly statements: StatementList;
}
