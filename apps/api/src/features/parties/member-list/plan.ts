import type { Differences } from './differences';
import type { KnownMember } from './register';

/** Why a row is unclear: it has the name of another member, or a number that belongs to another member. */
export type Doubt = 'SAME_NAME' | 'NUMBER_OF_ANOTHER';

/** The most members that an unclear row names. */
export const maxSuggestions = 5;

export type Plan =
  /** The row is a new member. `identity` is the text under which it is registered: its number, or else its name. */
  | {
      readonly is: 'NEW';
      readonly identity: string;
      readonly number: string | undefined;
      readonly differences: Omit<Differences, 'entry'>;
    }
  /** The row is a member in the register. `number` is set if the member gets its registration number from this row. */
  | {
      readonly is: 'KNOWN';
      readonly known: KnownMember;
      readonly differences: Differences;
      readonly number?: string | undefined;
      /** Set if an import that was cut off has entered the new person already. */
      readonly personId?: string | undefined;
    }
  /** The row is a former or erased member, which is not entered again. */
  | { readonly is: 'LEFT'; readonly known: KnownMember }
  /** The coordinator has to say whether the row is one of the members in `like`. */
  | { readonly is: 'UNCLEAR'; readonly why: Doubt; readonly like: readonly KnownMember[] };
