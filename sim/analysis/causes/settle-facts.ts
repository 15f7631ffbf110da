/** The second stage of the analysis: decides what became of each message, and how long each client waited. */
import type { Ledger, LedgerMetrics } from './ledger.ts';
import { type TracedCause, traceCauses } from './chain/cause-list.ts';
import { Explainer } from './chain/explainer.ts';
import type { RunFacts } from '../facts/gather-facts.ts';
import { weighLatenessByCause } from './chain/late-services.ts';
import type { RouteFindings } from '../facts/routes/judge-routes.ts';

export interface SettledFacts extends RunFacts {
  /** The settled accounts: each message with its outcome, and each wait with its reason. */
  readonly metrics: LedgerMetrics;
  readonly routes: RouteFindings;
  /** The causes that the records name, the worst first. */
  readonly causes: readonly TracedCause[];
  /** Builds causal chains on demand, because an answer shows only a few. */
  readonly explainer: Explainer;
}

export function settleFacts(
  facts: RunFacts,
  routes: RouteFindings,
  { ledger }: { readonly ledger: Ledger },
): SettledFacts {
  const { scenario, history, resources } = facts;
  const metrics = ledger.close({
    version: facts.model,
    endUs: facts.durationUs,
    observation: facts.atEnd,
    saturations: facts.saturations,
    brokenOff: facts.brokenOff !== null,
    pendingWork: facts.pendingWork,
    routes,
  });
  const explainer = new Explainer(
    history,
    ledger.waits.reasons,
    scenario,
    facts,
    resources,
    (publisher) => metrics.byWorkload.get(publisher)?.confirm_latency_p50,
    metrics.waitCauses,
  );
  return {
    ...facts,
    routes,
    metrics: { ...metrics, services: weighLatenessByCause(metrics, explainer) },
    causes: traceCauses(metrics.groups, metrics.waitCauses, metrics.work.groups),
    explainer,
  };
}
