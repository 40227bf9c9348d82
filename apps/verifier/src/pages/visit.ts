import type { Outline } from '@jointly/audit';
import type { Translate } from '@jointly/languages';
import type { Records } from '../check';
import type { Address } from './address';

/** What all parts of one view need. */
export interface Visit extends Records {
  readonly t: Translate;
  readonly outline: Outline;
  readonly address: Address;
  /** Links to another view. What is not named stays as it is. */
  readonly linkTo: (changes: Partial<Address>) => string;
  /** Sends a file along with the view, and returns the value for `data-file`. */
  readonly attach: (file: Blob) => number;
}
