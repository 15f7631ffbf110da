/**
 * Makes elements. Texts are never read as markup. Only `Html` becomes elements, and its texts were escaped when it was
 * written.
 */
import { Html, toPrintableLabel } from '../page/markup.ts';

const SVG = 'http://www.w3.org/2000/svg';

export type Child = Node | Html | string | number | null | undefined | false;
type Attributes = Readonly<Record<string, string | number | boolean | null | undefined>>;

/** An HTML element. Attributes that are false, null or undefined are left out, and true becomes an empty attribute. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] {
  return fillElement(document.createElement(tag), attributes, children);
}

/** An SVG element, made like an HTML element by `element`. */
export function shape<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: readonly Child[]
): SVGElementTagNameMap[Tag] {
  return fillElement(document.createElementNS(SVG, tag), attributes, children);
}

/** A button that calls `act` when it is clicked. */
export function button(
  act: () => void,
  attributes: Attributes,
  ...children: readonly Child[]
): HTMLButtonElement {
  const made = element('button', { type: 'button', ...attributes }, ...children);
  made.addEventListener('click', act);
  return made;
}

/** Replaces the content of `parent`. Children that are null, undefined or false are left out. */
export function fill(parent: Element, ...children: readonly Child[]): void {
  parent.replaceChildren(...children.filter(isShown).map(asNode));
}

/** Calls `act` with the value of a `data-` attribute when a button with this attribute is clicked in `place`. */
export function whenClicked(place: HTMLElement, attribute: string, act: (value: string) => void): void {
  place.addEventListener('click', ({ target }) => {
    const clicked = target instanceof Element ? target.closest(`[data-${attribute}]`) : null;
    if (clicked !== null) act(clicked.getAttribute(`data-${attribute}`)!);
  });
}

/** The element with this id. Throws if the page does not have it. */
export function getById(id: string): HTMLElement {
  const found = document.getElementById(id);
  if (found === null) throw new Error(`the page has no #${id}`);
  return found;
}

export function readJson(id: string): unknown {
  return JSON.parse(getById(id).textContent);
}

function fillElement<E extends Element>(made: E, attributes: Attributes, children: readonly Child[]): E {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === false || value === null || value === undefined) continue;
    made.setAttribute(name, value === true ? '' : toPrintableLabel(String(value)));
  }
  made.append(...children.filter(isShown).map(asNode));
  return made;
}

function isShown(child: Child): child is Exclude<Child, null | undefined | false> {
  return child !== null && child !== undefined && child !== false;
}

function asNode(child: Node | Html | string | number): Node | string {
  if (child instanceof Node) return child;
  if (!(child instanceof Html)) return toPrintableLabel(String(child));
  // A template may hold any part of a table, too.
  const parsed = new DOMParser().parseFromString(`<template>${child.text}</template>`, 'text/html');
  return parsed.querySelector('template')!.content;
}
