import type { Outline } from '@jointly/audit';
import type { Translate } from '@jointly/languages';
import type { Records } from '../check';
import type { Address } from './address';

/**
 * What the offline verifier needs to write one view that the auditor has opened. `Records` adds the events and the
 * documents of the checked file.
 */
export interface Visit extends Records {
  readonly t: Translate;
  /** Which days, members and joint actions the checked file covers. */
  readonly outline: Outline;
  /** Which view the auditor asked for, about whom, and for which day. */
  readonly address: Address;
  /** Links to another view. What is not named stays as it is. */
  readonly linkTo: (changes: Partial<Address>) => string;
  /** Sends an image or a download along with the HTML. It returns the index by which `data-file` refers to it. */
  readonly attach: (file: Blob) => number;
}
