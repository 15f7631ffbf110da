/** Work on several items that ends with a callback, because processes of the simulation cannot wait. */

type ItemCallback<Item> = (item: Item, over: () => void) => void;

/** Works on one item after the other, in a loop, because thousands of works may be over at once. Then calls `done`. */
export function inTurn<Item>(items: readonly Item[], work: ItemCallback<Item>, done: () => void): void {
  let at = 0;
  let isOver = false;
  let isLooping = false;
  const goOn = (): void => {
    isOver = true;
    if (isLooping) return;
    isLooping = true;
    while (isOver && at < items.length) {
      isOver = false;
      at += 1;
      work(items[at - 1]!, goOn);
    }
    isLooping = false;
    if (isOver) done();
  };
  goOn();
}

/** Works on all items at the same time. Calls `done` when the last work is over. */
export function allAtOnce<Item>(items: readonly Item[], work: ItemCallback<Item>, done: () => void): void {
  let open = items.length;
  if (open === 0) done();
  for (const item of items)
    work(item, () => {
      open -= 1;
      if (open === 0) done();
    });
}
