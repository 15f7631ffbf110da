/**
 * The courses of a run's messages. A course is the list of the kinds of one message's steps. Many messages have the
 * same course.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { PackedBytes } from '../format/packed-bytes.ts';

/** A node in the tree of courses. The kinds on the way from the root to the node are the beginning of a course. */
interface CourseTreeNode {
  /** The number of the course that ends here; null if no course ends here. */
  number: number | null;
  readonly byNextKind: Map<number, CourseTreeNode>;
}

const createBranch = (): CourseTreeNode => ({ number: null, byNextKind: new Map() });

export class Courses {
  count = 0;
  /** The length and the kinds of each course, in the order of the courses' numbers. */
  readonly bytes = new PackedBytes();
  private readonly root = createBranch();

  /** The number of the course with these kinds. A new course gets the next number. */
  internCourse(kinds: readonly number[]): number {
    let branch = this.root;
    for (const kind of kinds) branch = getOrInsert(branch.byNextKind, kind, createBranch);
    branch.number ??= this.add(kinds);
    return branch.number;
  }

  private add(kinds: readonly number[]): number {
    this.bytes.push(kinds.length);
    for (const kind of kinds) this.bytes.push(kind);
    this.count += 1;
    return this.count - 1;
  }
}
