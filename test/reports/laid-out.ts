/** Checks of a page's layout, which run in the browser. */

/** Boxes that a reader would have to scroll sideways. */
export const SIDEWAYS = `[...document.querySelectorAll('body *')]
  .filter((box) => box.checkVisibility() && box.scrollWidth > box.clientWidth + 1 && ['auto', 'scroll'].includes(getComputedStyle(box).overflowX))
  .map((box) => box.tagName + ' ' + (box.id || box.className) + ' ' + box.scrollWidth + ' > ' + box.clientWidth + ' ' + box.textContent.replace(/\\s+/g, ' ').slice(0, 60))`;

/** Pairs of words in a chart that overlap. */
export const OVERLAPPING = `[...document.querySelectorAll('.plot svg')].flatMap((chart) => {
  const words = [...chart.querySelectorAll('text')].filter((text) => text.checkVisibility())
    .map((text) => ({ text: text.textContent, box: text.getBoundingClientRect() }));
  return words.flatMap((one, nth) => words.slice(nth + 1)
    .filter((other) => Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left) > 1
      && Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top) > 4)
    .map((other) => one.text + ' / ' + other.text));
})`;

/** The levels of the visible headings, in order. */
export const HEADINGS = `[...document.querySelectorAll('h1,h2,h3,h4,h5,h6')]
  .filter((heading) => heading.checkVisibility()).map((heading) => Number(heading.tagName[1]))`;

/** Opens every folded part, and lists the tables that are wider than their box or than the window. */
export const CLIPPED_TABLES = `(() => {
  for (const details of document.querySelectorAll('details')) details.open = true;
  return [...document.querySelectorAll('table')]
    .filter((table) => table.checkVisibility() && table.getBoundingClientRect().left + table.scrollWidth
      > Math.min(innerWidth, table.parentElement.getBoundingClientRect().right) + 1)
    .map((table) => table.textContent.replace(/\\s+/g, ' ').slice(0, 80));
})()`;
