/**
 * Adds an element to a list, or starts the list with it. For lists that are made for every message and usually have one
 * element: the first `push` to an empty array allocates room for 17.
 */
export function appendTo<T>(list: T[] | undefined, element: T): T[] {
  if (list === undefined) return [element];
  list.push(element);
  return list;
}
