// The messages between the offline verifier's page and its web worker. The worker checks the file that an auditor
// chose, and writes each view of the result as HTML. The page only shows it.

/** The page asks once for a check, and then for each view that the auditor opens. */
export type Request =
  | {
      readonly is: 'check';
      readonly language: string;
      readonly textsByLanguage: Readonly<Record<string, Readonly<Record<string, string>>>>;
      readonly chosen: Chosen;
    }
  | { readonly is: 'view'; readonly address: string };

/** What the auditor chose and typed. */
export interface Chosen {
  /** An export, an archive or a payment record. */
  readonly log: File;
  readonly passphrase?: string;
  /** Files with the log's public key and with signed checkpoints, which the auditor has kept from an earlier day. */
  readonly kept: readonly File[];
  /** A key or checkpoints that the auditor typed or pasted. */
  readonly typed: string;
  /** The documents that events name as evidence, such as receipts and invoices. */
  readonly papers: readonly File[];
}

export interface View {
  /** The result of the check, which is the same for all views of one file. */
  readonly outcome: string;
  readonly isVerdict: boolean;
  readonly html: string;
  /** What the view's links and images lead to. Each names its file's index in `data-file`. */
  readonly files: readonly Blob[];
}

/** A number is the progress of a check, from 0 to 1. */
export type Answer = number | View;
