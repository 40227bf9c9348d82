/** What a member has said about its part in a recorded action. */
export interface AnsweredPart {
  readonly answer: string;
  readonly confirmed?: object;
}

/** Whether the member's confirmation counts. It pauses during an objection, and counts again once the part is upheld. */
export const isPartConfirmed = (part: AnsweredPart | undefined): boolean =>
  part?.answer === 'CONFIRMED' || (part?.answer === 'UPHELD' && part.confirmed !== undefined);
