/** Checks the invariants of `audit` on one repository. */
import path from 'node:path';
import type { FindingLocation } from '../../sim/analysis/result/finding.ts';
import { audit } from '../../sim/tools/audit/audit.ts';
import type { AuditData } from '../../sim/tools/audit/audit-data.ts';
import type { JudgedFinding } from '../../sim/tools/audit/gate/gate.ts';
import { UsageError } from '../../sim/inputs/usage-error.ts';
import { Checkout } from './checkout.ts';
import { supports } from './citations.ts';
import { editCode } from './code-edits.ts';
import { editDeployment } from './deployment-edits.ts';
import {
  addCluster,
  addComments,
  addDeployment,
  addNeighbour,
  addSecrets,
  addUnrelatedFiles,
  reformat,
  renameClusters,
} from './harmless-changes.ts';
import { render } from './real-tools.ts';

export interface InvariantOptions {
  /** Names seed the random streams, so renaming is the one change that can reach a simulation. */
  readonly simulatesRenaming?: boolean;
  /** Compares what Compose, Helm or Kustomize render before and after each fix. */
  readonly usesRealTools?: boolean;
  /** Only adds comments, Secrets and deployments. */
  readonly onlyAdds?: boolean;
  /** The folder of Bitnami's chart, for values files. */
  readonly bitnami?: string | undefined;
}

export interface InvariantReport {
  readonly violations: string[];
  /** One entry for each thing that was checked, or that could not be. */
  readonly tally: string[];
}

type Audited = Pick<AuditData, 'findings' | 'clusters' | 'skipped' | 'cut_short'> & {
  readonly baseline: string;
};

async function auditFolder(
  folder: string,
  {
    simulates = false,
    diffs = false,
    baseline,
  }: { simulates?: boolean; diffs?: boolean; baseline?: string } = {},
): Promise<Audited> {
  try {
    const budget = simulates ? undefined : { experiments: 0 };
    const result = await audit({ sources: folder, diffs, budget, baseline }, { jobs: 1 });
    return { ...result.data, baseline: result.baseline };
  } catch (error) {
    if (error instanceof UsageError)
      return { findings: [], clusters: [], skipped: [], cut_short: false, baseline: '' };
    throw error;
  }
}

export async function checkInvariants(
  folder: string,
  options: InvariantOptions = {},
): Promise<InvariantReport> {
  const checkout = new Checkout(folder);
  try {
    const check = new InvariantCheck(checkout, await auditFolder(checkout.root, { diffs: true }), options);
    await check.checkAdditions();
    if (options.onlyAdds !== true) {
      check.checkCitations();
      await check.checkHarmlessChanges();
      await check.checkFixes();
    }
    return { violations: check.violations, tally: check.tally };
  } finally {
    checkout.remove();
  }
}

class InvariantCheck implements InvariantReport {
  readonly violations: string[] = [];
  readonly tally: string[] = [];

  constructor(
    private readonly checkout: Checkout,
    private readonly original: Audited,
    private readonly options: InvariantOptions,
  ) {
    this.tally.push(
      original.findings.length > 0 ? 'repositories with findings' : 'repositories without findings',
    );
  }

  checkCitations(): void {
    for (const finding of this.original.findings)
      for (const { file, line } of finding.locations) {
        const text = this.checkout.read(file).split(/\r?\n/)[line - 1] ?? '';
        this.tally.push('citations');
        if (!supports(text.replace(/^\uFEFF/, ''), finding))
          this.violations.push(
            `${finding.kind} cites ${this.shorten(file)}:${line}: ${text.trim().slice(0, 80)}`,
          );
      }
  }

  async checkHarmlessChanges(): Promise<void> {
    const { checkout, original, options } = this;
    const compare = async (what: string, change: () => void, folder = checkout.root, before = original) => {
      change();
      if (!checkout.isChanged) return;
      this.compare(what, before, await auditFolder(folder, { simulates: before !== original }));
      checkout.restore();
    };
    const rename = (): void => renameClusters(checkout, original.clusters);
    await compare('renaming', rename);
    if (options.simulatesRenaming === true && original.cut_short)
      await compare(
        'renaming, simulated',
        rename,
        checkout.root,
        await auditFolder(checkout.root, { simulates: true }),
      );
    await compare('adding files', () => addUnrelatedFiles(checkout));
    await compare('reformatting', () => reformat(checkout));
    await compare('the parent folder', () => addNeighbour(checkout), checkout.parent);
  }

  /** These leave the findings as they are, and the baseline that was written before them covers them all. */
  async checkAdditions(): Promise<void> {
    const { checkout, original } = this;
    if (original.baseline === '') return;
    const baseline = path.join(checkout.parent, 'baseline.json');
    for (const add of [addComments, addSecrets, addDeployment, addCluster]) {
      checkout.write(baseline, original.baseline);
      add(checkout, original.clusters);
      const after = await auditFolder(checkout.root, { baseline });
      checkout.restore();
      // A new deployment has a note of its own if it is a single node, and a cluster makes mistakes in code graver.
      const level = (audited: Audited): Audited => ({
        ...audited,
        findings: audited.findings.flatMap((each) => {
          if (add === addCluster && each.in_code) return { ...each, severity: 'warning' };
          if (each.kind !== 'single_node') return each;
          const locations = each.locations.filter(({ file }) => checkout.files.includes(file));
          return locations.length > 0 ? { ...each, locations } : [];
        }),
      });
      this.compare(add.name, level(original), level(after));
      for (const { kind } of after.findings.filter(
        (each) => each.state === 'open' && each.kind !== 'single_node',
      ))
        this.violations.push(`${add.name} makes ${kind} new to the baseline`);
      if (after.baseline !== original.baseline) this.violations.push(`${add.name} changes the baseline`);
    }
  }

  private compare(what: string, before: Audited, after: Audited): void {
    const expected = this.describePlaces(before);
    const actual = this.describePlaces(after);
    this.tally.push(what);
    const differences = [
      ...expected.filter((each) => !actual.includes(each)).map((each) => `- ${each}`),
      ...actual.filter((each) => !expected.includes(each)).map((each) => `+ ${each}`),
    ];
    if (differences.length > 0)
      this.violations.push([`${what} changes findings`, ...differences].join('\n    '));
  }

  async checkFixes(): Promise<void> {
    for (const finding of this.original.findings.filter(({ fix }) => fix !== null)) {
      await this.checkFix(finding);
      this.checkout.restore();
    }
  }

  /** Applies the diff, or else follows the advice at each place, from the bottom of a file up. */
  private async checkFix(finding: JudgedFinding): Promise<void> {
    const { checkout, original, options } = this;
    const { kind, key, fix, locations } = finding;
    const cluster = original.clusters.find(({ name }) => name === finding.cluster)!;
    const advice = fix!.lines.filter(({ place }) => place === 'clients').map(({ text }) => text);
    const { diffs = [] } = fix!;
    // Writing YAML back moves its lines, so a deployment is fixed at its first place only.
    const places = advice.length > 0 ? locations.toSorted((a, b) => b.line - a.line) : locations.slice(0, 1);
    const apply = (place: FindingLocation): boolean =>
      advice.length === 0
        ? editDeployment(checkout, finding, cluster, place)
        : advice.length === 1 && editCode(checkout, advice[0]!, place);
    for (const diff of diffs) checkout.applyDiff(diff);
    const fixed = diffs.length > 0 ? locations.length : places.filter(apply).length;
    if (fixed === 0) {
      this.tally.push(`fixes not applied: ${kind}`);
      return;
    }
    this.tally.push('fixes applied', ...(diffs.length > 0 ? ['fixes applied as their printed diff'] : []));
    const count = ({ findings }: Audited): number =>
      findings.filter((each) => each.kind === kind && each.key === key).flatMap((each) => each.locations)
        .length;
    const countInvalid = ({ skipped }: Audited): number =>
      skipped.filter((each) => each.kind === 'invalid_file').length;
    const after = await auditFolder(checkout.root);
    const where = `the fix of ${kind} at ${this.shorten(places[0]!.file)}:${places[0]!.line}`;
    if (count(after) > count(original) - fixed) this.violations.push(`${where} leaves the finding`);
    if (after.clusters.length < original.clusters.length || countInvalid(after) > countInvalid(original))
      this.violations.push(`${where} makes a deployment unreadable`);
    // A tool renders the name of a mounted or built file, and not its content.
    const isRendered =
      /\.ya?ml$/.test(places[0]!.file) && fix!.lines.every(({ place }) => place !== 'rabbitmq.conf');
    if (options.usesRealTools !== true || advice.length > 0 || !isRendered) return;
    const changed = render(cluster, options.bitnami);
    checkout.restore();
    const unchanged = render(cluster, options.bitnami);
    if (unchanged === null) return;
    this.tally.push('fixes rendered by the real tool');
    if (changed === null) this.violations.push(`${where} is rejected by the real tool`);
    if (changed === unchanged) this.violations.push(`${where} does not change the rendering`);
  }

  /** Without what a harmless change may alter: the lines, the names of nodes, and which findings are merged. */
  private describePlaces({ findings }: Audited): readonly string[] {
    const places = findings.flatMap(({ kind, severity, proven, queues, clients, locations }) => {
      const names = JSON.stringify([queues.toSorted(), clients.toSorted()]);
      const files = locations.length === 0 ? [this.checkout.root] : locations.map(({ file }) => file);
      return files
        .filter((file) => file.startsWith(this.checkout.root))
        .map((file) => `${kind} ${severity}${proven ? ' proven' : ''} ${this.shorten(file)} ${names}`);
    });
    return [...new Set(places)];
  }

  private shorten(file: string): string {
    return path.relative(this.checkout.root, file);
  }
}
