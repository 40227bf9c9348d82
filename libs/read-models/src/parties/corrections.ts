import type { SealedAt } from '@jointly/kernel';

/** An entry of the directory, such as a person or a supplier, for which corrections can be proposed. */
export interface WithCorrections {
  /** New values that wait for a second person. The API shows them in their proposals. */
  readonly corrections?: { readonly [Field in 'name' | 'phone' | 'email' | 'registrationNumber']?: SealedAt };
}
