/** The scores of a long measurement as lines of JSON, so that processes can share it and a later one can resume it. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

/** Without a file, the scores are only kept in memory. */
export class StoredScores<Score extends { readonly name: string }> {
  private readonly unstored: Score[] = [];

  constructor(private readonly file: string | undefined) {}

  /** With those that other processes have added since. */
  list(): readonly Score[] {
    if (this.file === undefined || !existsSync(this.file)) return this.unstored;
    const lines = readFileSync(this.file, 'utf8').split('\n');
    const scores = lines.filter((line) => line !== '').map((line) => JSON.parse(line) as Score);
    return [...new Map(scores.map((score) => [score.name, score])).values()];
  }

  has(name: string): boolean {
    return this.list().some((score) => score.name === name);
  }

  add(score: Score): void {
    if (this.file === undefined) this.unstored.push(score);
    else appendFileSync(this.file, `${JSON.stringify(score)}\n`);
  }
}
