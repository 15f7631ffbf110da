/** Fixes as diffs of the team's own files. */
import { type DiffLine, diffLines, formatUnifiedDiff } from '../../../fixes/patch-file/diff.ts';
import type { Patch } from '../../../fixes/patch-file/patch.ts';
import type { AdviceDiff } from '../../../analysis/result/answer.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { AuditSources } from '../../readers/audit-sources.ts';
import { formatDeltaPatch } from '../../readers/delta-patch.ts';
import {
  BYTE_ORDER_MARK,
  readExactText,
  toPatchPath,
  toRepositoryPath,
} from '../../readers/patchable-files.ts';
import { runInTime, type ReadingLimit } from '../../readers/read-context.ts';
import type { Risk } from '../../rules/index.ts';
import { OUT_OF_TIME } from '../allowance.ts';
import type { ClusterAudit } from '../cluster-audit.ts';
import type { JudgedFinding } from '../gate/gate.ts';
import { survey, type Survey } from '../survey.ts';
import { draftEdits } from './drafts.ts';
import { applyEdits, type FileEdit, listAssignments, SharedValueError } from './file-edits.ts';
import { diffIndented, isOneLineExport } from './one-line-json.ts';
import { listEdits, RepairVerifier, type RiskRepair } from './verify.ts';

interface FileChange extends Patch {
  readonly original: string;
  readonly changed: string;
}

/** Diffs reach terminals, reports and CI logs. A long line may be a whole file. */
const MAY_BE_SECRET = /passw|pass\b|pwd|secret|token|cookie|credential|api_?key|:\/\/\S*@/i;
const LINE_CHARACTERS_MAX = 240;
const JSON_BYTES_MAX = 10_000_000;
/** Each edit of YAML parses its file again. */
const FILE_BYTES_MAX = 200_000;
const EDITS_MAX = 100;

class UnpatchableError extends Error {}

export class Repairs {
  private repairs: readonly RiskRepair[] = [];
  private readonly originals = new Map<string, string>();

  /** `readAgain` reads the same sources with these texts in place of their files. Out of time, no diff is kept. */
  async draft(
    surveys: readonly Survey[],
    readAgain: (texts: ReadonlyMap<string, string>) => Promise<AuditSources>,
    timeLimit: ReadingLimit | undefined,
  ): Promise<void> {
    try {
      const draftOriginal = (audit: ClusterAudit, risk: Risk) => this.draftOne(audit, risk, []) ?? [];
      const drafts = runInTime(timeLimit, () =>
        dropConflicts(
          surveys.flatMap(({ audit, risks }) => risks.flatMap((risk) => draftOriginal(audit, risk))),
        ),
      );
      const verifier = new RepairVerifier(surveys, {
        survey: async (edits) => {
          const { clusters } = await readAgain(runInTime(timeLimit, () => this.apply(edits)));
          return runInTime(timeLimit, () => clusters.map((source) => survey(source, () => undefined)));
        },
        draft: (audit, risk, earlier) => this.draftOne(audit, risk, earlier),
      });
      this.repairs = await verifier.verify(drafts);
    } catch (error) {
      if (error !== OUT_OF_TIME) throw error;
    }
  }

  /** The finding with the changed lines, if every deployment that has the mistake can be repaired. */
  addDiffs(finding: JudgedFinding): JudgedFinding {
    if (finding.fix === null) return finding;
    const diffs = this.compare(this.findEdits([finding])).map(({ file, lines }): AdviceDiff => ({
      file,
      lines: listChanged(lines),
    }));
    const own = this.findRepairs(finding);
    const further = own.flatMap(({ followUps }) => followUps).flatMap(({ risk }) => risk.fix ?? []);
    const obstacle = own.find((each) => each.obstacle)?.obstacle;
    const sentences = [
      finding.fix.summary,
      ...(further.length > 0 ? ['That is only safe together with the following.'] : []),
      ...new Set(further.map(({ summary }) => summary)),
      ...(obstacle
        ? [
            `No diff is offered, because this change alone brings a critical risk. ${obstacle.title}.`,
            obstacle.fix?.summary ?? '',
          ]
        : []),
    ];
    const lines = [finding.fix, ...new Map(further.map((fix) => [fix.summary, fix])).values()].flatMap(
      (fix) => fix.lines,
    );
    return { ...finding, fix: { ...finding.fix, summary: sentences.join(' ').trim(), lines, diffs } };
  }

  formatPatch(findings: readonly JudgedFinding[]): string {
    return this.compare(this.findEdits(findings)).map(formatChange).join('');
  }

  private findEdits(findings: readonly JudgedFinding[]): readonly FileEdit[] {
    const offered = new Set(
      findings
        .map((finding) => this.findRepairs(finding))
        .filter((own) => !own.some(({ obstacle }) => obstacle))
        .flat(),
    );
    return listEdits(this.repairs.filter((repair) => offered.has(repair)));
  }

  private findRepairs({ kind, key, clusters, locations }: JudgedFinding): readonly RiskRepair[] {
    const own = this.repairs.filter(
      ({ audit, risk }) =>
        clusters.includes(audit.name) &&
        risk.kind === kind &&
        (risk.key ?? null) === key &&
        locations.some(({ file, line }) => file === risk.location?.file && line === risk.location.line),
    );
    const isWhole = clusters.every((name) => own.some(({ audit }) => audit.name === name));
    return isWhole ? own : [];
  }

  /** `earlier` are the edits after which the files have this risk. */
  private draftOne(audit: ClusterAudit, risk: Risk, earlier: readonly FileEdit[]): RiskRepair | null {
    if (risk.fix?.lines.some((line) => line.needs_upgrade)) return null;
    const { cluster } = audit;
    return tryPatch(() => {
      const changed = this.apply(earlier);
      const readText = (file: string): string => {
        if (cluster.deployment?.wrappers?.includes(file) === true) throw new UnpatchableError();
        return changed.get(file) ?? this.readText(file);
      };
      const edits = cluster.source === 'files' ? draftEdits(risk, cluster, readText) : null;
      if (edits === null || edits.length > EDITS_MAX) return null;
      // An offset in a changed text means nothing in the original.
      if (edits.some((edit) => 'start' in edit && changed.has(edit.file))) return null;
      const patches = this.compare([...earlier, ...edits]);
      const isShowable = patches.every(({ lines }) =>
        lines.every((line) => !line.isNeeded || !isSuspicious(line)),
      );
      const hasChanges = patches.some(({ lines }) => listChanged(lines).length > 0);
      return hasChanges && isShowable ? { audit, risk, edits, followUps: [] } : null;
    });
  }

  private apply(edits: readonly FileEdit[]): ReadonlyMap<string, string> {
    const byFile = groupBy(edits, ({ file }) => file);
    return new Map([...byFile].map(([file, own]) => [file, applyEdits(this.readText(file), own)]));
  }

  private compare(edits: readonly FileEdit[]): readonly FileChange[] {
    return [...this.apply(edits)].flatMap(([file, text]) => {
      const original = this.originals.get(file)!;
      const changed = original.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK + text : text;
      if (changed === original) return [];
      const lines = (isOneLineExport(original) ? diffIndented : diffLines)(original, changed);
      return { file, original, changed, lines };
    });
  }

  /** The text as the readers saw it. Throws UnpatchableError unless that is the file's own, and no template. */
  private readText(file: string): string {
    const original = getOrInsert(this.originals, file, () => readPlainFile(file));
    return original.startsWith(BYTE_ORDER_MARK) ? original.slice(1) : original;
  }
}

function formatChange({ file, original, changed, lines }: FileChange): string {
  if (!isOneLineExport(original))
    return formatUnifiedDiff(toPatchPath(file), lines, (index) => mayHoldSecret(lines, index));
  return formatDeltaPatch(toRepositoryPath(file), Buffer.from(original), Buffer.from(changed));
}

/** Deployments that share a line may need different values there, and only the owner can choose. */
function dropConflicts(drafts: readonly RiskRepair[]): readonly RiskRepair[] {
  const list = ({ edits }: RiskRepair) => edits.flatMap(listAssignments);
  const byTarget = groupBy(drafts.flatMap(list), ([target]) => target);
  return drafts.filter((draft) =>
    list(draft).every(([target, value]) => byTarget.get(target)!.every(([, other]) => other === value)),
  );
}

function isSuspicious({ text }: DiffLine): boolean {
  return text.trimEnd().length > LINE_CHARACTERS_MAX || MAY_BE_SECRET.test(text);
}

/** A manifest has the name of a variable on one line, and its value on the next. */
function mayHoldSecret(lines: readonly DiffLine[], index: number): boolean {
  return lines.slice(Math.max(0, index - 1), index + 1).some(isSuspicious);
}

function readPlainFile(file: string): string {
  const text = readExactText(file, file.endsWith('.json') ? JSON_BYTES_MAX : FILE_BYTES_MAX);
  if (text === null || (/(?:^|[\\/])templates[\\/]/.test(file) && text.includes('{{')))
    throw new UnpatchableError();
  return text;
}

function tryPatch<Result>(make: () => Result): Result | null {
  try {
    return make();
  } catch (error) {
    if (error instanceof UnpatchableError || error instanceof SharedValueError) return null;
    throw error;
  }
}

/** A line that only gains a line break, at the end of a file, is left out. */
function listChanged(lines: readonly DiffLine[]): AdviceDiff['lines'] {
  const changed = lines.flatMap(({ sign, line, text }) =>
    sign === ' ' ? [] : { sign, line, text: text.replace(BYTE_ORDER_MARK, '').trimEnd() },
  );
  const last = changed.findLastIndex(({ sign }) => sign === '-');
  const isKept =
    last >= 0 &&
    changed[last + 1]?.line === changed[last]!.line &&
    changed[last + 1]!.text === changed[last]!.text;
  if (!isKept) return changed;
  const added = changed.slice(last + 2).map((each) => ({ ...each, line: each.line + 1 }));
  return [...changed.slice(0, last), ...added];
}
