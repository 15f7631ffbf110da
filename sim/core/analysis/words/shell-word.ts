export { quoteShellWord } from '../../scenario/text/shell-words.ts';
