/** Collects what the audit of one cluster has found so far, so that an interruption loses nothing. */
import type { AuditedRun } from '../adapters/audit/cell-damage.ts';
import { pickLongerOutage } from '../../analysis/result/key-metrics.ts';
import type { Scenario } from '../../scenario/model.ts';
import {
  type Cluster,
  type Cut,
  describeDoubted,
  isInCode,
  isInvented,
  type Risk,
  type TrialFailure,
} from '../rules/index.ts';
import type {
  AuditedCluster,
  AuditFinding,
  ExaminedFinding,
  Proof,
  Remark,
  TriedFailure,
} from './audit-finding.ts';
import { redactScenarioText } from '../../scenario/redaction/scenario-text.ts';

/** What a proof ran: the cut of a rule, or a cell of the general sweep. */
export type ProofRun =
  | Cut
  | { readonly failure: TrialFailure; readonly scenario: Scenario; readonly queues: readonly string[] };

type MeasuredCell = Pick<AuditedRun, 'columns' | 'outage'> & { readonly confirmWaitS: number | null };

export class ClusterAudit {
  readonly findings: ExaminedFinding[] = [];
  readonly assumed: Remark[] = [];
  readonly skipped: Remark[] = [];
  /** The run behind each proven finding. */
  readonly cuts = new Map<AuditFinding, ProofRun>();
  private readonly failures = new Map<string, TriedFailure>();

  constructor(
    private readonly facts: Omit<AuditedCluster, 'tried'>,
    readonly cluster: Cluster,
    private readonly onFinding: (finding: AuditFinding) => void,
  ) {}

  get name(): string {
    return this.facts.name;
  }

  summary(): AuditedCluster {
    return { ...this.facts, tried: [...this.failures.values()] };
  }

  /** Keeps the worst result of each kind of failure. */
  tried({ label }: TrialFailure, isHarmful: boolean, cell?: MeasuredCell): void {
    const earlier = this.failures.get(label);
    const invented = this.cluster.queues.find(isInvented);
    this.failures.set(label, {
      ...earlier,
      failure: label,
      harmful: isHarmful || earlier?.harmful === true,
      ...(cell && mergeMeasurements(earlier, cell)),
      ...(invented && { assumed_queue: invented.type }),
    });
  }

  /** Records the known risks that bear on a failure that was tried. */
  expose({ label }: TrialFailure, risks: readonly string[]): void {
    const tried = this.failures.get(label);
    if (tried === undefined || risks.length === 0) return;
    this.failures.set(label, { ...tried, risks: [...new Set([...(tried.risks ?? []), ...risks])] });
  }

  /** A failure that was not tried on every node cannot count as survived. */
  withdrawSurvival({ label }: TrialFailure): void {
    const { harmful, damage = [] } = this.failures.get(label) ?? {};
    if (!harmful && damage.length === 0) this.failures.delete(label);
  }

  add(finding: ExaminedFinding): void {
    this.findings.push(finding);
    const { traits: _traits, ...published } = finding;
    this.onFinding(published);
  }

  observe(risk: Risk): void {
    if (risk.doubt === undefined) return this.add(this.toFinding(risk, null));
    const { kind, message, location } = describeDoubted(risk);
    this.skip(kind, message, { location });
  }

  prove(risk: Risk, proof: Proof, cut: ProofRun): void {
    const finding = this.toFinding(risk, { ...proof, scenario: redactScenarioText(proof.scenario) });
    this.cuts.set(finding, cut);
    this.expose(cut.failure, [risk.kind]);
    this.add(finding);
  }

  replace(finding: AuditFinding, by: ExaminedFinding): void {
    this.findings[this.findings.indexOf(finding)] = by;
  }

  assume(kind: string, message: string): void {
    this.assumed.push({ cluster: this.name, kind, message, location: null });
  }

  skip(kind: string, message: string, more: Partial<Pick<Remark, 'essential' | 'location'>> = {}): void {
    this.skipped.push({
      cluster: this.name,
      kind,
      message,
      location: null,
      ...more,
    });
  }

  private toFinding(whole: Risk, proof: Proof | null): ExaminedFinding {
    const {
      trials: _trials,
      explains: _explains,
      exposes: _exposes,
      isHappening: _isHappening,
      detail: _detail,
      needsJudgement: _needsJudgement,
      fix,
      feature,
      key,
      locations,
      ...risk
    } = whole;
    return {
      feature: feature ?? 'audit',
      status: 'failed',
      cluster: this.name,
      ...risk,
      key: key ?? null,
      ...(isInCode(this.cluster, risk) && { in_code: true }),
      locations: [risk.location ?? [], locations?.slice(1) ?? []].flat(),
      proven: proof !== null,
      proof,
      fix: fix && {
        ...fix,
        tested: (proof?.cost_with_fix ?? null) !== null,
      },
    };
  }
}

function mergeMeasurements(
  earlier: TriedFailure | undefined,
  { columns, outage, confirmWaitS }: MeasuredCell,
): Partial<TriedFailure> {
  return {
    ...(confirmWaitS !== null && { outage_s: Math.max(confirmWaitS, earlier?.outage_s ?? 0) }),
    outage: pickLongerOutage(earlier?.outage ?? outage, outage),
    damage: [...new Set([...(earlier?.damage ?? []), ...columns])],
    ...(columns.includes('outage') && { no_failover: true }),
  };
}
