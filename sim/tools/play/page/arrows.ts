/**
 * Keyboard control for a group of buttons: the group is one stop for the Tab key, and arrow keys lead from button to
 * button.
 */
import { fill } from '../../../../reports/script/dom.ts';
import type { Html } from '../../../../reports/page/markup.ts';

/** Lets the arrow keys move between the buttons in `place`, which stand in this number of columns. */
export function arrowsWithin(place: HTMLElement, columns = (): number => 1): void {
  place.addEventListener('keydown', (event) => {
    const steps = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns(), ArrowDown: columns() }[event.key];
    if (steps === undefined) return;
    const stops = listFocusStops(place);
    const next = stops[stops.findIndex((each) => each === document.activeElement) + steps];
    if (next === undefined) return;
    event.preventDefault();
    stopAt(stops, next);
    next.focus();
  });
}

/** Replaces the buttons in `place`. The Tab key, and a focus that was there, go to the pressed one. */
export function refill(place: HTMLElement, ...children: readonly (Html | HTMLElement)[]): void {
  const hadFocus = place.contains(document.activeElement);
  fill(place, ...children);
  const stops = listFocusStops(place);
  const stop = stops.find((each) => each.getAttribute('aria-pressed') === 'true') ?? stops[0];
  if (stop === undefined) return;
  stopAt(stops, stop);
  if (hadFocus) stop.focus({ preventScroll: true });
}

function listFocusStops(place: HTMLElement): readonly (HTMLElement | SVGElement)[] {
  return [...place.querySelectorAll<HTMLElement | SVGElement>('button, [role=button]')];
}

function stopAt(stops: readonly (HTMLElement | SVGElement)[], stop: HTMLElement | SVGElement): void {
  for (const each of stops) each.setAttribute('tabindex', each === stop ? '0' : '-1');
}
