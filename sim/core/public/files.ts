/**
 * Loads a tool's input: scenarios and the user's other files. It hides pipes and standard input, encodings, limits of
 * size, imports and the wording of errors, and it keeps a command's outputs from overwriting what was read. Pages
 * cannot import this module.
 */

// Scenarios
export { type SetOptions, toReaderOptions } from '../inputs/load-options.ts';
export { type LoadedFile, loadFiles, readScenario } from '../inputs/scenario-files.ts';
export { SCENARIO_CHARACTERS_MAX } from '../scenario/text/document.ts';
export { inspectText, loadFile, loadText, type TextLoadOptions } from '../scenario/load.ts';

// The source of a loaded scenario
export {
  findLostDeadLetters,
  isEvident,
  listFileNotes,
  listUnusedBindings,
  nameBinding,
} from '../analysis/verdict/index.ts';
export { listScenarioWarnings } from '../engine/scenario-warnings.ts';
export { listHandlerModules } from '../scenario/files/handler-modules.ts';
export { readSourceData } from '../scenario/reading/source-data.ts';

// Files that the user names, which may be pipes
export { isClusterFile, isCompose } from '../inputs/cluster-file.ts';
export { findHeapShortage, MORE_HEAP } from '../inputs/heap-room.ts';
export { parseJsonFile } from '../inputs/json-file.ts';
export { isFolder, readText, tryReadText } from '../inputs/text-file.ts';
export { findLoadablePath, isStream, openNamedFile, readNamedBytes } from '../scenario/files/named-file.ts';
export { suggestPath } from '../scenario/files/near-path.ts';

// Bytes from archives and other programs
export { createDecoder, decodeLeniently } from '../scenario/files/decode-text.ts';

// Files that a tool finds in a folder, or in the package
export { findPackageRoot } from '../engine/package.ts';
export { describeFileError, tryReadOrdinaryFile } from '../scenario/files/ordinary-file.ts';
export { summariseNote } from '../output/index.ts';
