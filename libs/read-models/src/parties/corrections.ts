import type { SealedAt } from '@jointly/kernel';

/** An entry of the directory, such as a person or a supplier, for which corrections can be proposed. */
export interface WithCorrections {
  /** New values that wait for a second person. The API shows them in their proposals. */
  readonly corrections?: { readonly [Field in 'name' | 'phone' | 'email' | 'registrationNumber']?: SealedAt };
  /** The names that it had before, the oldest first. A bank may print one of them for years. The API doesn't show them. */
  readonly formerNames?: readonly SealedAt[];
}
