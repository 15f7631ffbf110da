/**
 * Declares the contributing factor: a setting, or the lack of one, that let a fault do its damage, such as publishing
 * without confirms. No record cites it, so the analysis infers it.
 */
import { SECOND_US } from '../../../time.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import type { LocateSetting } from '../../../scenario/queries/setting-places.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { ChainSetting, LinkFacts } from '../../result/chain.ts';
import type { JobGroup } from '../../result/work.ts';
import type { FactorStatement } from './factor-statement.ts';

export interface FactorCase {
  readonly scenario: Scenario;
  readonly history: History;
  readonly locate: LocateSetting;
  readonly links: readonly LinkFacts[];
  readonly problem: LinkFacts;
  /** The jobs that the chain explains. A wait and redeliveries have none. */
  readonly groups: readonly JobGroup[];
  readonly queues: readonly string[];
  readonly isLoop: boolean;
  /** True if one of the queues never accepts a message again. */
  readonly staysUnavailable?: boolean;
  /** For a chain that ends with the cause of a disconnection: the client. */
  readonly disconnected?: string;
  /** The workloads that sent these jobs, and those that consume these queues. Only clients of AMQP 0-9-1. */
  readonly senders: readonly Extract<Workload, { readonly kind: 'publish' | 'service' }>[];
  readonly consumers: readonly Extract<Workload, { readonly kind: 'consume' | 'service' }>[];
}

export interface FoundFactor {
  readonly statement: FactorStatement;
  readonly settings: readonly ChainSetting[];
}

/** Looks for one factor. Returns null if it played no part in this case. */
export type FactorFinder = (facts: FactorCase) => FoundFactor | null;

export function hasLink({ links }: FactorCase, ...kinds: readonly string[]): boolean {
  return links.some(({ kind }) => kinds.includes(kind.replace(/^found_/, '')));
}

export function isCited({ links }: FactorCase, key: string): boolean {
  return links.some(({ settings }) => settings.some((setting) => setting.key === key));
}

/** The key as the file has it, or else as the client's framework calls it, or else with its default `value`. */
export function citeKey(
  { locate }: FactorCase,
  workload: Workload,
  key: string,
  value = '',
): readonly ChainSetting[] {
  const cited = { scope: 'workload', subject: workload.name } as const;
  const citedSetting = locate({ ...cited, key, value });
  const [alias] = Object.entries(workload.citedAs?.[key] ?? {});
  if (citedSetting.line === null && alias !== undefined)
    return [locate({ ...cited, key: alias[0], value: alias[1] })];
  return citedSetting.value === '' ? [] : [citedSetting];
}

/** Cites the client's heartbeat, or the broker's if the client accepts that and the scenario sets it. */
export function citeHeartbeat(facts: FactorCase, workload: Workload): readonly ChainSetting[] {
  const { heartbeatUs, acceptsServerHeartbeat } = workload;
  const ofBroker = facts.locate({
    scope: 'node',
    subject: facts.scenario.nodes[0]!.name,
    key: 'heartbeat',
    value: '',
  });
  if (acceptsServerHeartbeat && ofBroker.line !== null) return [ofBroker];
  return citeKey(
    facts,
    workload,
    'heartbeat',
    typeof heartbeatUs === 'number' ? `${heartbeatUs / SECOND_US}s` : '',
  );
}
