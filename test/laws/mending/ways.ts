// The ways in which a person mends a command that was sent by mistake.

export interface Mending {
  /** The commands that edit, correct or withdraw it. `RecordSaleDelivery.corrects` also names the field that does so. */
  readonly commands?: readonly string[];
  readonly isSentAgain?: true;
  /** Why nobody may change it afterwards, or why there is nothing to change. */
  readonly finalBecause?: string;
}

/** Each command of an area, by its type. */
export type Area = Readonly<Record<string, Mending>>;

export const by = (...commands: [string, ...string[]]): Mending => ({ commands });

/** The same command with the right values replaces the wrong one. Further commands may mend it too. */
export const sentAgain = (...commands: string[]): Mending => ({ commands, isSentAgain: true });

/**
 * These verbs say that a command replaces a value, so it is mended by sending it again. An area lists such a command
 * only to name further ways.
 */
export const replacesValue = (type: string): boolean => /^(Set(?!Up)|Change|Correct|Edit|Move)[A-Z]/.test(type);

export const final = (finalBecause: string): Mending => ({ finalBecause });

/** For a command that ends a joint action. */
export const calledOff = final('Members are released and told. Only their new consent binds them again.');
