/**
 * The steps of `chaos` as buttons on the time axis. The button of a fault lies over the fault's bar and reaches to
 * the step that ends the fault, for example from a `kill` to its `start`. A drag or an arrow key moves both steps. A
 * drag of the end, or Shift with an arrow key, changes the length. Delete removes the fault. `steps.ts` writes the
 * result into the text.
 */
import { element, type DrawnAxis } from '../../../../core/public/browser.ts';
import type { RunAnswer } from '../engine/engine.ts';
import { MomentSlider } from './moment.ts';
import {
  chooseGrid,
  moveOutage,
  type OutageSteps,
  removeOutage,
  roundToGrid,
  stretchOutage,
  formatScenarioTime,
} from '../text/steps.ts';
import type { ChaosStep } from '../../../../core/public/playground.ts';

export interface AxisActions {
  readonly text: () => string;
  /** Called during a drag with the text that it has produced so far. */
  readonly drag: (text: string) => void;
  /** Called at the end of a drag. The whole drag is one change. */
  readonly drop: () => void;
  readonly change: (text: string) => void;
  readonly reveal: (line: number) => void;
}

export interface HeldFault extends OutageSteps {
  readonly step: ChaosStep;
  readonly fromUs: number;
  readonly toUs: number;
  readonly canStretch: boolean;
}

/** The step, or the end of a step, that has the keyboard focus. */
interface Focus {
  readonly index: number;
  readonly isEnd: boolean;
  /**
   * The fault after the last key presses. The drawn fault may be older, since the drawing lags behind quick key
   * presses.
   */
  readonly pressed?: HeldFault;
}

export class FaultAxis {
  private ran: RunAnswer | null = null;
  private holds: HTMLElement = element('div');
  private isHeld = false;
  private axis: DrawnAxis | null = null;
  private focused: Focus | null = null;
  private readonly next = new MomentSlider();

  constructor(private readonly actions: AxisActions) {}

  get isDragging(): boolean {
    return this.isHeld;
  }

  get momentUs(): number {
    return this.next.us;
  }

  takeMoment(): number {
    return this.next.take();
  }

  /**
   * Draws the charts of a run by `draw` and lays the buttons over them. A button that had the keyboard focus gets it
   * back.
   */
  show(ran: RunAnswer, draw: () => DrawnAxis): void {
    this.ran = ran;
    // The focus is read before drawing, because the browser reports a lost focus when a button is removed.
    const { focused, next } = this;
    const isChoosing = document.activeElement === next.handle;
    const axis = draw();
    this.focused = focused;
    // Zoomed charts already have their buttons.
    if (!axis.plot.contains(this.holds)) this.lay(axis);
    if (isChoosing) next.handle.focus({ preventScroll: true });
    this.refocus();
  }

  /** Lays the buttons over the row of faults. */
  lay(axis: DrawnAxis): void {
    const { ran, next } = this;
    if (ran === null) return;
    const { plot } = axis;
    this.axis = axis;
    const holds = element('div', { class: 'holds' });
    // The role `group` makes the buttons visible to screen readers, since a picture has no parts for them.
    plot.setAttribute('role', 'group');
    plot.setAttribute('aria-label', 'Steps on the time axis');
    holds.append(next.handle);
    for (const held of listHeldFaults(ran)) holds.append(...this.createHandles(held, axis));
    plot.append(holds);
    plot.addEventListener('click', (event) => {
      if (event.target instanceof Element && event.target.closest('button, a, [role=slider]') !== null)
        return;
      const { left, width } = holds.getBoundingClientRect();
      const share = (event.clientX - left) / width;
      if (share >= 0 && share <= 1) next.choose(axis.fromUs + share * (axis.endUs - axis.fromUs));
    });
    this.holds = holds;
    next.show(ran.endUs, axis);
  }

  /** Moves the keyboard focus to a step, now or as soon as the step is drawn. */
  focus(index: number): void {
    this.focused = { index, isEnd: false };
    this.refocus();
  }

  /** Marks the moment from which ending the fault no longer helps, until the charts are drawn again. */
  markTooLate(us: number): void {
    const { axis } = this;
    if (axis === null || us < axis.fromUs || us > axis.endUs) return;
    const left = `left:${(100 * (us - axis.fromUs)) / (axis.endUs - axis.fromUs)}%`;
    this.holds.append(
      element(
        'div',
        { class: 'too-late', style: left },
        element('span', {}, 'messages are lost if it lasts this long'),
      ),
    );
  }

  private refocus(): void {
    const { focused } = this;
    if (focused === null) return;
    const kind = focused.isEnd ? '.hold-end' : '.hold';
    this.holds
      .querySelector<HTMLElement>(`${kind}[data-step="${focused.index}"]`)
      ?.focus({ preventScroll: true });
  }

  private createHandles(held: HeldFault, axis: DrawnAxis): readonly HTMLElement[] {
    const { step, fromUs, toUs, canStretch } = held;
    const place = findFault(step, axis.faults);
    if (place === undefined || step.atUs === null) return [];
    const box = `top:${place.topPx}px;height:${place.heightPx}px;`;
    const { endUs } = axis;
    const lengthUs = endUs - axis.fromUs;
    const percent = (us: number): string =>
      `${(100 * (Math.min(Math.max(us, axis.fromUs), endUs) - axis.fromUs)) / lengthUs}%`;
    const length = toUs > fromUs ? `, until ${formatScenarioTime(roundToGrid(toUs, 1_000))}` : '';
    const form = chooseHandleClass(held);
    // Shorter faults lie on top, so that they stay clickable over a long one.
    const layer = Math.round(100 - (99 * Math.min(toUs - fromUs, lengthUs)) / lengthUs);
    const hold = element('button', {
      type: 'button',
      class: `hold ${form}`,
      'data-step': step.index,
      style: `${box}left:${percent(fromUs)};width:calc(${percent(toUs)} - ${percent(fromUs)});z-index:${layer}`,
      title: `${step.words}\nDrag to move. Delete removes it.`,
      'aria-label': `${step.words}, at ${formatScenarioTime(step.atUs)}${length}. Arrow keys move it, ${canStretch ? 'Shift and arrow keys resize it, ' : ''}Delete removes it.`,
    });
    this.listen(hold, held, false);
    // A fault that another step ends needs no handle at its end, since that step has its own button.
    if (!step.takesFor) return [hold];
    const end = element('button', {
      type: 'button',
      class: 'hold-end',
      tabindex: -1,
      'data-step': step.index,
      style: `${box}left:${percent(toUs)};z-index:${layer}`,
      title: 'Drag to resize',
      'aria-hidden': 'true',
    });
    this.listen(end, held, true);
    return [hold, end];
  }

  private listen(button: HTMLElement, held: HeldFault, isEnd: boolean): void {
    const { step } = held;
    button.addEventListener('focus', () => {
      const { focused } = this;
      // A button that was drawn again keeps the state of the last key presses.
      if (focused?.index !== step.index || focused.isEnd !== isEnd)
        this.focused = { index: step.index, isEnd };
    });
    button.addEventListener('blur', () => {
      if (!this.isHeld) this.focused = null;
    });
    button.addEventListener('click', () => this.actions.reveal(step.line));
    button.addEventListener('keydown', (event) => this.press(event, held));
    button.addEventListener('pointerdown', (event) => {
      if (event.button === 0) this.hold(event, held, isEnd);
    });
  }

  private press(event: KeyboardEvent, held: HeldFault): void {
    const { step } = held;
    const text = this.actions.text();
    const steps = { ArrowLeft: -1, ArrowRight: 1, PageDown: -10, PageUp: 10 }[event.key];
    // Other keys may undo or remove the changes of earlier keys, so the earlier state is dropped.
    if (steps === undefined && event.key !== 'Shift' && this.focused !== null)
      this.focused = { index: step.index, isEnd: this.focused.isEnd };
    let changed: string | null = null;
    if (event.key === 'Delete' || event.key === 'Backspace') changed = removeOutage(text, held);
    else if (steps === undefined) return;
    else {
      const present = this.focused?.pressed ?? held;
      const fromUs = event.shiftKey ? present.toUs : (present.step.atUs ?? 0);
      const us = Math.max(0, fromUs + steps * chooseGrid(this.ran?.endUs ?? 0));
      changed = event.shiftKey ? stretchOutage(text, present, us) : moveOutage(text, present, us);
      if (changed !== null && this.focused !== null)
        this.focused = {
          ...this.focused,
          pressed: event.shiftKey ? moveEnd(present, us) : moveBeginning(present, us),
        };
    }
    event.preventDefault();
    if (changed !== null) this.actions.change(changed);
  }

  /** Follows a drag until the pointer is released, although the button is drawn again with each outcome. */
  private hold(event: PointerEvent, held: HeldFault, isEnd: boolean): void {
    event.preventDefault();
    const { fromUs: firstUs, endUs } = this.axis ?? { fromUs: 0, endUs: 1 };
    const before = this.actions.text();
    const startX = event.clientX;
    const gridUs = chooseGrid(endUs - firstUs);
    const { width } = this.holds.getBoundingClientRect();
    this.isHeld = true;
    this.focused = { index: held.step.index, isEnd };
    let text = before;
    let hasDragged = false;
    const draggedBy = (px: number): string | null => {
      if (Math.abs(px) < 3) return before;
      const byUs = (px / width) * (endUs - firstUs);
      if (isEnd) return stretchOutage(before, held, roundToGrid(held.toUs + byUs, gridUs));
      return moveOutage(before, held, Math.min(roundToGrid((held.step.atUs ?? 0) + byUs, gridUs), endUs));
    };
    const follow = ({ clientX }: PointerEvent): void => {
      const changed = draggedBy(clientX - startX);
      if (changed === null || changed === text) return;
      text = changed;
      hasDragged = true;
      this.actions.drag(text);
    };
    const release = (): void => {
      removeEventListener('pointermove', follow);
      removeEventListener('pointerup', release);
      removeEventListener('pointercancel', release);
      this.isHeld = false;
      if (hasDragged) this.actions.drop();
      if (text === before) this.actions.reveal(held.step.line);
    };
    addEventListener('pointermove', follow);
    addEventListener('pointerup', release);
    addEventListener('pointercancel', release);
  }
}

/** The steps on the axis, with the times that they lasted. */
export function listHeldFaults({ steps, endUs, data }: RunAnswer): readonly HeldFault[] {
  return steps.flatMap((step): HeldFault[] => {
    const place = findFault(step, data.faults);
    if (place === undefined || step.atUs === null) return [];
    const endings = step.endings.map((index) => steps[index]!);
    const endedBy = endings.at(-1) ?? null;
    const isShared = ({ index }: ChaosStep): boolean =>
      steps.some((other) => other !== step && other.endings.includes(index));
    return [
      {
        step,
        fromUs: place.fromUs,
        toUs: step.takesFor ? Math.min(place.toUs, endUs) : (endedBy?.atUs ?? place.toUs),
        endings: endings.filter((ending) => !isShared(ending)),
        endedBy,
        canStretch: step.takesFor || endedBy !== null,
      },
    ];
  });
}

/** The fault after a move to `atUs`, as it will be drawn. */
function moveBeginning(held: HeldFault, atUs: number): HeldFault {
  const byUs = atUs - (held.step.atUs ?? 0);
  const endings = held.endings.map((each) => ({ ...each, atUs: (each.atUs ?? 0) + byUs }));
  const endedBy = endings.find(({ index }) => index === held.endedBy?.index) ?? held.endedBy;
  const toUs = endedBy?.atUs ?? held.toUs + byUs;
  return { ...held, step: { ...held.step, atUs }, fromUs: atUs, toUs, endings, endedBy };
}

/** The fault with its end at `toUs`, as it will be drawn. */
function moveEnd(held: HeldFault, toUs: number): HeldFault {
  const endedBy = held.endedBy && { ...held.endedBy, atUs: toUs };
  const endings = held.endings.map((each) => (each.index === endedBy?.index ? endedBy : each));
  return { ...held, toUs, endings, endedBy };
}

/** The fault that belongs to a step. The line is not enough to find it, since several steps may stand on one line. */
function findFault<Fault extends { readonly line: number | null; readonly fromUs: number }>(
  { line, atUs }: ChaosStep,
  faults: readonly Fault[],
): Fault | undefined {
  return faults.find((fault) => fault.line === line && fault.fromUs === atUs);
}

/** The class of the handle of a fault; empty for a fault with `for`. */
function chooseHandleClass({ step, fromUs, toUs }: HeldFault): string {
  if (toUs === fromUs) return 'hold-moment';
  return step.takesFor ? '' : 'hold-outage';
}
