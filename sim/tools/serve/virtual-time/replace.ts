/** Replaces functions of Node.js for a while. */
const restores: (() => void)[] = [];

/** Replaces a property of an object by what `make` returns for the present value. */
export function replace<Owner extends object, Key extends keyof Owner>(
  owner: Owner,
  key: Key,
  make: (real: Owner[Key]) => Owner[Key],
): void {
  const before = Object.getOwnPropertyDescriptor(owner, key);
  const value = make(owner[key]);
  Object.defineProperty(owner, key, {
    value,
    configurable: true,
    writable: true,
    enumerable: before?.enumerable ?? true,
  });
  restores.push(() => {
    if (before === undefined) Reflect.deleteProperty(owner, key);
    else Object.defineProperty(owner, key, before);
  });
}

export function restoreAll(): void {
  for (let restore = restores.pop(); restore !== undefined; restore = restores.pop()) restore();
}
