import type { SealedAt } from '@jointly/kernel';

export interface WithCorrections {
  /** New values that wait for a second person. The API shows them in their proposals. */
  readonly corrections?: { readonly [Field in 'name' | 'phone' | 'email' | 'registrationNumber']?: SealedAt };
}
