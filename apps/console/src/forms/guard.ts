// Every form is guarded against concurrent edits, unless it states why it needs no guard. changed-meanwhile.ts does
// the merging.

/** Why a form needs no guard. */
export type Unguarded =
  /** It adds an entry beside the others. Its first values are only suggestions, and must be saved as they were seen. */
  | 'addsEntry'
  /** It takes a step, such as closing or withdrawing, and sends no saved values back. The API refuses a late step. */
  | 'takesStep'
  /** The person agrees to what the page shows. A merge would make them agree to something that they have not seen. */
  | 'confirmsShown'
  /** All that it sends is one answer, such as a vote, which is meant to replace the earlier answer. */
  | 'statesChoice';

export interface Guard {
  readonly unguarded?: Unguarded | undefined;
  /** Set if the form has a merge of its own. */
  readonly merge?: unknown;
}

/**
 * Whether a form carries its first values, which the general merge needs. Many mutations both add and correct entries.
 * Their forms that correct one are guarded.
 */
export function carriesFirstValues({ unguarded, merge }: Guard, values: Readonly<Record<string, unknown>>): boolean {
  if (unguarded === 'addsEntry') return Boolean(values['corrects'] || values['isCorrection']);
  return !unguarded && !merge;
}
