import { type Published, publishAnswers } from '../../../output/document/json/write-answer.ts';
import type { DrillResult } from '../../../tools/drill/drill.ts';
import { drill as runDrill } from '../../../tools/drill/library.ts';

export type PublicDrillResult = Published<DrillResult>;

/**
 * Puts an application through all failovers. A function starts the application in this process, on virtual time. A
 * command, such as `['python3', 'service.py']`, starts it as a process.
 */
export async function drill(...request: Parameters<typeof runDrill>): Promise<PublicDrillResult> {
  return publishAnswers(await runDrill(...request));
}
