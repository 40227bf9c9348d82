/** Where a form is. With a path, a proposer can enter a waiting or rejected entry again, with corrections. */
export interface FormPlace {
  /** The path below the page of its joint action. An empty path means that page itself. */
  readonly pathInAction?: readonly string[];
  /** The path of one of the association's own forms. Bookkeeping forms have none, since each consortium has them too. */
  readonly path?: readonly string[];
}
