/**
 * Says which page has a form. An entry that waits for approval or was rejected links to that page, so that its proposer
 * can enter it again with corrections.
 */
export interface FormPlace {
  /**
   * The path below the joint action's page. In a purchase, `['price']` means `/purchases/<id>/price`, and `[]` means
   * `/purchases/<id>`.
   */
  readonly pathInAction?: readonly string[];
  /**
   * The path of a form outside of joint actions, such as `['money', 'details']`. Forms that each consortium has too,
   * such as those for bookkeeping, have none.
   */
  readonly path?: readonly string[];
}
