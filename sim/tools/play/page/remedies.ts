/** Shows the fixes that were tested. The engine tries one at a time, so that other questions can come between. */
import { element } from '../../../../reports/script/dom.ts';
import type { EngineReply, NumberedExperiment, EngineRequest } from '../engine/engine.ts';

/** Fills the remedies into `reasons`. Ends early if `signal` is aborted, or if `ask` returns null. */
export async function showRemedies(
  reasons: HTMLElement,
  { number, experiment }: NumberedExperiment,
  ask: (question: EngineRequest) => Promise<EngineReply | null>,
  signal: AbortSignal,
): Promise<void> {
  // The remedies are already shown, or a search for them is in progress.
  if (reasons.querySelector('.remedies, [data-tried]') !== null) return;
  const trying = element('p', { class: 'remedies trying' }, 'Testing fixes …');
  reasons.querySelector('.say')?.append(trying);
  for (;;) {
    const answer = await ask({ ask: 'remedies', number, experiment });
    if (signal.aborted) return trying.remove();
    if (answer?.kind === 'trying') continue;
    if (answer?.kind === 'remedies') reasons.innerHTML = answer.reasons;
    return trying.remove();
  }
}
