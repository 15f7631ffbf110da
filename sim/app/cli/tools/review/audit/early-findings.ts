/** Announces findings on stderr while a long audit is still running. */
import { paragraph, tint } from '../../../../../output/document/blocks.ts';
import type { AuditFinding } from '../../../../../tools/audit/audit-finding.ts';
import { printErr } from '../../../print-blocks.ts';
import type { Terminal } from '../../../terminal.ts';

/** An audit that ends sooner needs no preview of its answer. */
const DELAY_MS = 2_000;

export class EarlyFindings {
  private readonly waiting: AuditFinding[] = [];
  private readonly beganMs: number;

  constructor(private readonly terminal: Terminal) {
    this.beganMs = terminal.nowMs();
  }

  add(finding: AuditFinding): void {
    if (finding.severity !== 'info') this.waiting.push(finding);
    this.flush();
  }

  flush(): void {
    const { terminal } = this;
    if (terminal.nowMs() - this.beganMs < DELAY_MS) return;
    for (const { proven, title } of this.waiting.splice(0))
      printErr(terminal, paragraph([tint('muted', proven ? 'Proven  ' : 'Observed'), `  ${title}`]));
  }
}
