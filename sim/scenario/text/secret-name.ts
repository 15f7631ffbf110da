/** Recognises the names of variables, options and fields whose values are secret. */

const SECRET_NAME =
  /pass(?:word|wd|phrase)?(?![a-z])|pwd|secret|token|cookie|credential|(?:api|access|private)[-_]?key/i;

export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name);
}
