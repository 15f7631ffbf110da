/**
 * The steps of `chaos` as buttons on the time axis. The button of a fault lies over the fault's bar and reaches to
 * the step that ends the fault, for example from a `kill` to its `start`. A press or the focus selects the fault. A
 * drag or an arrow key moves both steps. A drag of the end, or Shift with an arrow key, changes the length. Delete
 * removes the fault.
 */
import { element } from '../../../../reports/script/dom.ts';
import type { DrawnAxis } from '../../../../reports/script/played-charts.ts';
import type { ChaosStep } from '../../adapters/playground/chaos-steps.ts';
import type { RunReply } from '../engine/engine.ts';
import type { DragAction, PlayAction } from '../state/actions.ts';
import {
  chooseGrid,
  findOutage,
  findOutageEndUs,
  floorToGrid,
  formatScenarioTime,
  type OutageSteps,
  roundToGrid,
} from '../text/steps.ts';
import { MomentSlider } from './moment.ts';

interface AxisActions {
  /** Selects a drawn step, and returns it as the latest text has it. Undefined if it is gone. */
  readonly select: (index: number) => OutageSteps | undefined;
  /** The index of the selected step among the drawn ones. */
  readonly findSelected: () => number | null;
  readonly act: (action: PlayAction) => void;
  /** The time that the step can reach. */
  readonly limit: (action: DragAction) => number;
  /** Called during a drag with all that it has changed so far. Null if that is nothing. */
  readonly drag: (action: DragAction | null) => void;
  /** Called at the end of a drag. The whole drag is one change. */
  readonly drop: () => void;
  /** True if no run is due, so that the drawn faults are where the text has them. */
  readonly isCurrent: () => boolean;
  readonly reveal: (line: number) => void;
  /** Called when the button that has the focus goes away. */
  readonly passFocus: () => void;
}

interface HeldFault {
  readonly step: ChaosStep;
  readonly fromUs: number;
  readonly toUs: number;
  readonly canStretch: boolean;
}

/** Where a fault has been moved to, before the outcome shows it there. */
interface MovedFault {
  readonly index: number;
  readonly fromUs: number;
  readonly toUs: number;
  /** The time that was changed. */
  readonly changedUs: number;
}

/** A shorter movement counts as a click. */
const DRAG_MIN_PX = 3;

export class FaultAxis {
  private ran: RunReply | null = null;
  private holds: HTMLElement = element('div');
  private isHeld = false;
  private axis: DrawnAxis | null = null;
  private moved: MovedFault | null = null;
  /** Where the reader has put the focus, if on the axis. A drawing removes the element that has it. */
  private focused: 'step' | 'moment' | null = null;
  private readonly next = new MomentSlider();

  constructor(private readonly actions: AxisActions) {
    addEventListener('pointerdown', () => (this.focused = null), { capture: true });
    addEventListener('focusin', ({ target }) => {
      const isStep = target instanceof Element && target.matches('.hold, .hold-end');
      const other = isStep ? 'step' : null;
      this.focused = target === this.next.handle ? 'moment' : other;
    });
  }

  get isDragging(): boolean {
    return this.isHeld;
  }

  get momentUs(): number {
    return this.next.us;
  }

  takeMoment(): number {
    return this.next.take();
  }

  /** Draws the charts of a run by `draw` and lays the buttons over them. */
  show(ran: RunReply, draw: () => DrawnAxis): void {
    this.ran = ran;
    if (!this.isHeld) this.moved = null;
    const axis = draw();
    // Zoomed charts already have their buttons.
    if (!axis.plot.contains(this.holds)) this.lay(axis);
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
    this.placeHandles();
    this.markSelected();
    this.keepFocus();
  }

  markSelected(): void {
    const selected = String(this.actions.findSelected());
    for (const hold of this.holds.querySelectorAll<HTMLElement>('.hold'))
      hold.setAttribute('aria-pressed', String(hold.dataset['step'] === selected));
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

  /** Puts each button on its fault. That of a moved fault goes ahead, because a run may take seconds. */
  private placeHandles(): void {
    const { fromUs: firstUs, endUs } = this.axis!;
    const percent = (us: number): string =>
      `${(100 * (Math.min(Math.max(us, firstUs), endUs) - firstUs)) / (endUs - firstUs)}%`;
    for (const held of listHeldFaults(this.ran!)) {
      const moved = this.moved?.index === held.step.index ? this.moved : null;
      const { fromUs, toUs } = moved ?? held;
      const [hold, end] = this.holds.querySelectorAll<HTMLElement>(`[data-step="${held.step.index}"]`);
      if (hold === undefined) continue;
      hold.style.left = percent(fromUs);
      hold.style.width = `calc(${percent(toUs)} - ${percent(fromUs)})`;
      if (moved === null) delete hold.dataset['moved'];
      else hold.dataset['moved'] = formatScenarioTime(moved.changedUs);
      if (end !== undefined) end.style.left = percent(toUs);
    }
  }

  /** Shows the fault of the drawn step `index` where `action` takes it. */
  private showMoved(index: number, outage: OutageSteps, action: DragAction | null): void {
    const { step, endedBy } = outage;
    const atUs = step.atUs ?? 0;
    const endUs = findOutageEndUs(outage, this.ran!.endUs);
    const hasEnd = step.takesFor || endedBy !== null;
    this.moved = null;
    if (action !== null && (action.kind === 'move' || hasEnd)) {
      const changedUs = this.actions.limit(action);
      // An ending that other faults share stays, and so does the end of the run.
      const keepsEnd = hasEnd && step.forUs === null && !outage.endings.some((each) => each === endedBy);
      const toUs = keepsEnd ? endUs : endUs + changedUs - atUs;
      this.moved = {
        index,
        changedUs,
        ...(action.kind === 'move' ? { fromUs: changedUs, toUs } : { fromUs: atUs, toUs: changedUs }),
      };
    }
    this.placeHandles();
  }

  /** A change that was refused, or that changed nothing, gets no outcome to put the fault back. */
  private forgetIdleMove(): void {
    if (!this.actions.isCurrent()) return;
    this.moved = null;
    this.placeHandles();
  }

  /** Gives the focus back to what had it before the drawing. It never takes the focus from another element. */
  private keepFocus(): void {
    const { focused } = this;
    if (focused === null || document.activeElement !== document.body) return;
    const successor =
      focused === 'moment' ? this.next.handle : this.holds.querySelector<HTMLElement>('[aria-pressed=true]');
    if (successor === null) this.actions.passFocus();
    else successor.focus({ preventScroll: true });
  }

  private createHandles(held: HeldFault, axis: DrawnAxis): readonly HTMLElement[] {
    const { step, fromUs, toUs, canStretch } = held;
    const place = findFault(step, axis.faults);
    if (place === undefined || step.atUs === null) return [];
    const box = `top:${place.topPx}px;height:${place.heightPx}px;`;
    const lengthUs = axis.endUs - axis.fromUs;
    const length = toUs > fromUs ? `, until ${formatScenarioTime(roundToGrid(toUs, 1_000))}` : '';
    const form = chooseHandleClass(held);
    // Shorter faults lie on top, so that they stay clickable over a long one.
    const layer = Math.round(100 - (99 * Math.min(toUs - fromUs, lengthUs)) / lengthUs);
    const hold = element('button', {
      type: 'button',
      class: `hold ${form}`,
      'data-step': step.index,
      style: `${box}z-index:${layer}`,
      title: `${step.words}\nDrag to move. Delete removes it.`,
      'aria-label': `${step.words}, at ${formatScenarioTime(step.atUs)}${length}. Arrow keys move it, ${canStretch ? 'Shift and arrow keys resize it, ' : ''}Delete removes it.`,
    });
    this.listen(hold, step.index, false);
    // A fault that another step ends needs no handle at its end, since that step has its own button.
    if (!step.takesFor) return [hold];
    const end = element('button', {
      type: 'button',
      class: 'hold-end',
      tabindex: -1,
      'data-step': step.index,
      style: `${box}z-index:${layer}`,
      title: 'Drag to resize',
      'aria-hidden': 'true',
    });
    this.listen(end, step.index, true);
    return [hold, end];
  }

  private listen(button: HTMLElement, index: number, isEnd: boolean): void {
    const { actions } = this;
    button.addEventListener('focus', () => actions.select(index));
    button.addEventListener('click', () => {
      const outage = actions.select(index);
      if (outage !== undefined) actions.reveal(outage.step.line);
    });
    button.addEventListener('keydown', (event) => this.press(event, index));
    button.addEventListener('pointerdown', (event) => {
      const outage = event.button === 0 ? actions.select(index) : undefined;
      if (outage === undefined) return;
      // The default would select text during the drag. It would also move the focus, but not in every browser.
      event.preventDefault();
      button.focus({ preventScroll: true });
      this.focused = 'step';
      this.hold(event.clientX, index, outage, isEnd);
    });
  }

  private press(event: KeyboardEvent, index: number): void {
    const { actions } = this;
    const gridSteps = { ArrowLeft: -1, ArrowRight: 1, PageDown: -10, PageUp: 10 }[event.key];
    if (gridSteps === undefined && event.key !== 'Delete' && event.key !== 'Backspace') return;
    event.preventDefault();
    const outage = actions.select(index);
    if (outage === undefined) return;
    if (gridSteps === undefined) {
      actions.act({ kind: 'remove' });
      return actions.passFocus();
    }
    const byUs = gridSteps * chooseGrid(this.ran!.endUs);
    // A fault without an end lasts until the end of the run, which is no round time.
    const action = this.toShift(outage, event.shiftKey, (us) => roundToGrid(us + byUs, 1_000));
    this.showMoved(index, outage, action);
    actions.act(action);
    this.forgetIdleMove();
  }

  /** The action that gives the beginning or the end of an outage another time. */
  private toShift(outage: OutageSteps, isEnd: boolean, shift: (us: number) => number): DragAction {
    const { index: step, atUs } = outage.step;
    return isEnd
      ? { kind: 'stretch', step, toUs: shift(findOutageEndUs(outage, this.ran!.endUs)) }
      : { kind: 'move', step, atUs: shift(atUs ?? 0) };
  }

  /** Follows a drag until the pointer is released, although the button is drawn again with each outcome. */
  private hold(startX: number, index: number, outage: OutageSteps, isEnd: boolean): void {
    const { fromUs, endUs } = this.axis!;
    const gridUs = chooseGrid(endUs - fromUs);
    const { width } = this.holds.getBoundingClientRect();
    const listening = new AbortController();
    const follow = ({ clientX }: PointerEvent): void => {
      const px = clientX - startX;
      const shift = (us: number): number =>
        Math.min(
          roundToGrid(us + (px / width) * (endUs - fromUs), gridUs),
          isEnd ? Infinity : floorToGrid(endUs, gridUs),
        );
      const action = Math.abs(px) < DRAG_MIN_PX ? null : this.toShift(outage, isEnd, shift);
      this.actions.drag(action);
      this.showMoved(index, outage, action);
    };
    const release = (): void => {
      listening.abort();
      this.isHeld = false;
      this.actions.drop();
      this.forgetIdleMove();
    };
    this.isHeld = true;
    addEventListener('pointermove', follow, { signal: listening.signal });
    addEventListener('pointerup', release, { signal: listening.signal });
    addEventListener('pointercancel', release, { signal: listening.signal });
  }
}

/** The steps on the axis, with the times that they lasted. */
export function listHeldFaults({ steps, endUs, data }: RunReply): readonly HeldFault[] {
  return steps.flatMap((step): HeldFault[] => {
    const place = findFault(step, data.faults);
    if (place === undefined || step.atUs === null) return [];
    const { endedBy } = findOutage(steps, step.index)!;
    return [
      {
        step,
        fromUs: place.fromUs,
        toUs: step.takesFor ? Math.min(place.toUs, endUs) : (endedBy?.atUs ?? place.toUs),
        canStretch: step.takesFor || endedBy !== null,
      },
    ];
  });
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
