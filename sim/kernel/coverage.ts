/** The numbered things (mostly rules) that a run has used. The caller decides what the numbers mean. */
export class Coverage {
  private readonly marked: boolean[] = [];

  mark(id: number): void {
    this.marked[id] = true;
  }

  /** The ids marked at least once, ascending. */
  exercised(): number[] {
    return [...this.marked.keys()].filter((id) => this.marked[id]);
  }
}
