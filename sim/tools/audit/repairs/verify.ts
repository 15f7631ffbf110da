/**
 * Audits the repaired files in memory. A repair must remove its finding, and bring no critical one. For example, a
 * readiness probe takes the DNS records of booting pods away, so its repair also has to publish their addresses.
 */
import { ScenarioError } from '../../../scenario/problem.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Risk } from '../../rules/index.ts';
import type { ClusterAudit } from '../cluster-audit.ts';
import type { Survey } from '../survey.ts';
import { type FileEdit, SharedValueError } from './file-edits.ts';

export interface RiskRepair {
  readonly audit: ClusterAudit;
  readonly risk: Risk;
  readonly edits: readonly FileEdit[];
  /** The repairs of the critical risks that `edits` bring. */
  readonly followUps: readonly RiskRepair[];
  /** A critical risk that it brings, and that cannot be repaired. The diff is then withheld. */
  readonly obstacle?: Risk;
}

interface FileOverlay {
  survey(edits: readonly FileEdit[]): Promise<readonly Survey[]>;
  draft(audit: ClusterAudit, risk: Risk, earlier: readonly FileEdit[]): RiskRepair | null;
}

/** Follow-ups come last, so that no other repair overwrites their values. */
export function listEdits(repairs: readonly RiskRepair[]): readonly FileEdit[] {
  const offered = repairs.filter(({ obstacle }) => obstacle === undefined);
  return [...offered, ...offered.flatMap(({ followUps }) => followUps)].flatMap(({ edits }) => edits);
}

export class RepairVerifier {
  constructor(
    private readonly before: readonly Survey[],
    private readonly overlay: FileOverlay,
  ) {}

  /** Each kind is verified alone, because its diff may be applied alone, and then all of them together. */
  async verify(drafts: readonly RiskRepair[]): Promise<readonly RiskRepair[]> {
    const groups: (readonly RiskRepair[])[] = [];
    for (const group of groupBy(drafts, ({ risk }) => risk.kind).values())
      groups.push(await this.complete(group, []));
    if (groups.length < 2) return groups.flat();
    const after = await this.survey(groups.flat());
    if (after.length > 0 && this.listNewRisks(after).length === 0) return groups.flat();
    const kept: RiskRepair[] = [];
    for (const group of groups) kept.push(...(await this.complete(group, kept)));
    return kept;
  }

  /** Each round withholds a repair, or adds a follow-up that it does not have yet, so the rounds end. */
  private async complete(
    group: readonly RiskRepair[],
    base: readonly RiskRepair[],
  ): Promise<readonly RiskRepair[]> {
    const offered = group.filter(({ obstacle }) => obstacle === undefined);
    if (offered.length === 0) return group;
    const all = [...base, ...group];
    const after = await this.survey(all);
    const added = this.listNewRisks(after);
    if (added.length === 0)
      return group.filter((repair) => repair.obstacle ?? after.some((each) => isRepaired(repair, each)));
    const next = new Map(group.map((repair) => [repair, repair]));
    for (const { audit, risk } of added) {
      const followUp = this.overlay.draft(audit, risk, listEdits(all));
      for (const cause of findCauses(offered, audit)) {
        const repair = next.get(cause)!;
        const wasTried = cause.followUps.some(
          (each) => each.audit.name === audit.name && isSameMistake(each.risk, risk),
        );
        next.set(
          cause,
          followUp === null || wasTried
            ? { ...repair, obstacle: risk }
            : { ...repair, followUps: [...repair.followUps, followUp] },
        );
      }
    }
    return this.complete([...next.values()], base);
  }

  /** Empty if the edits make the files invalid. */
  private async survey(repairs: readonly RiskRepair[]): Promise<readonly Survey[]> {
    try {
      return await this.overlay.survey(listEdits(repairs));
    } catch (error) {
      if ([ScenarioError, UsageError, SharedValueError].some((type) => error instanceof type)) return [];
      throw error;
    }
  }

  private listNewRisks(after: readonly Survey[]): readonly Pick<RiskRepair, 'audit' | 'risk'>[] {
    const isCritical = ({ severity }: Risk): boolean => severity === 'critical';
    return after.flatMap(({ audit, risks }) => {
      const known =
        this.before.find((each) => each.audit.name === audit.name)?.risks.filter(isCritical) ?? [];
      return risks
        .filter((risk) => isCritical(risk) && !known.some((other) => isSameMistake(other, risk)))
        .map((risk) => ({ audit, risk }));
    });
  }
}

/** A deployment can also be hurt by the repair of another, through a file that they share. */
function findCauses(repairs: readonly RiskRepair[], { name }: ClusterAudit): readonly RiskRepair[] {
  const own = repairs.filter(({ audit }) => audit.name === name);
  return own.length > 0 ? own : repairs;
}

/** Lines move, so mistakes are compared by their queues. */
function isSameMistake({ kind, key, queues }: Risk, other: Risk): boolean {
  const sharesQueue =
    queues.length + other.queues.length === 0 || queues.some((name) => other.queues.includes(name));
  return kind === other.kind && key === other.key && sharesQueue;
}

function isRepaired({ audit: before, risk }: RiskRepair, { audit: after, risks }: Survey): boolean {
  // The changed files are audited without their next upgrade.
  const countGaps = ({ skipped }: ClusterAudit): number =>
    skipped.filter(({ kind }) => kind !== 'upgrade').length;
  // A finding also vanishes if a change makes a value unknown.
  const isAsClear = countGaps(after) <= countGaps(before);
  return after.name === before.name && isAsClear && !risks.some((other) => isSameMistake(other, risk));
}
