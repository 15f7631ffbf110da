/** The menu of all steps, with a button that removes the selected one. It also has the steps that have no bar. */
import { element, fill } from '../../../../reports/script/dom.ts';
import type { ChaosStep } from '../../adapters/playground/chaos-steps.ts';
import { formatStepTitle } from '../text/steps.ts';
import { enable, type PageParts } from './parts.ts';

interface FaultBarActions {
  /** Called with an index into the steps that are shown, or with null for none. */
  readonly select: (index: number | null) => void;
  readonly remove: () => void;
}

export class FaultBar {
  constructor(
    private readonly parts: Pick<PageParts, 'fault' | 'removeFault'>,
    actions: FaultBarActions,
  ) {
    const { fault, removeFault } = parts;
    fault.addEventListener('change', () => actions.select(fault.value === '' ? null : Number(fault.value)));
    removeFault.addEventListener('click', actions.remove);
  }

  show(steps: readonly ChaosStep[]): void {
    fill(
      this.parts.fault,
      element('option', { value: '' }, 'none'),
      ...steps.map((step) => element('option', { value: step.index }, formatStepTitle(step))),
    );
  }

  /** A fault that was just added can be removed before it has an `index` among the steps that are shown. */
  markSelected(index: number | null, canRemove: boolean): void {
    this.parts.fault.value = String(index ?? '');
    enable(this.parts.removeFault, canRemove);
  }
}
