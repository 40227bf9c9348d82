// What all ways to send a message have in common.

/** A message as it is written. */
export interface Letter {
  /** The kind of message, by which a gateway chooses its approved template. */
  readonly type: string;
  readonly language: string;
  readonly subject: string;
  /** The body of a mail. */
  readonly text: string;
  /** The short form for an SMS, of at most two segments. */
  readonly short: string;
  /** The parts of the text, to fill a template with. */
  readonly parts: Readonly<Record<string, string>>;
}

/** The address of a letter does not exist, or takes no messages. */
export class AddressRefused extends Error {}

/** A letter was handed over, and must not be sent again. */
export interface Receipt {
  /** Set if it is unknown whether the provider accepted the letter, and says why. A retry could deliver it twice. */
  readonly doubt?: string;
  /** The id under which the provider reports whether the letter has arrived. */
  readonly reportId?: string | undefined;
}

/** A provider's report on a letter. If it is empty, the letter has arrived. */
export interface Report {
  /** The network keeps the letter until it can reach the telephone. Another report will follow. */
  readonly isDelayed?: true;
  readonly loss?: {
    /** Sentences for the operator, without contacts or secrets. */
    readonly reason: string;
    /** Whether the cause lies with this one telephone, which may be switched off. */
    readonly isAboutRecipient: boolean;
  };
}

/** The result of a successful check of a channel. */
export interface Readiness {
  /** What the check found, as a sentence for the operator. */
  readonly found: string;
  /** Why messages may not reach everybody, and what to do. */
  readonly warning?: string;
}

export interface Channel {
  /**
   * Sends a letter. If this throws, the caller may send the letter again. The id is the same for each try, so that
   * receivers recognise a repeated letter.
   */
  (to: string, id: string, letter: Letter): Promise<Receipt>;
  /** Tries the channel without sending anything. Its error says what to do, and contains no secret. */
  check(): Promise<Readiness>;
  /** Asks whether a letter has arrived, and returns undefined while that is open. Not every provider can be asked. */
  readonly fetchReport?: ((reportId: string) => Promise<Report | undefined>) | undefined;
  /** Why the newest letter was not accepted. A wrong address does not count. */
  fault?: string | undefined;
}

/** The time in milliseconds after which a server that does not answer counts as failed. */
export const patience = 15_000;

const maxQuoteLength = 300;

/** Turns another server's words into one short line without a full stop. Secrets are hidden, also in base64. */
export function quoted(words: string, secrets: readonly string[]): string {
  let redacted = words;
  for (const secret of secrets.filter(Boolean))
    redacted = redacted.replaceAll(secret, '…').replaceAll(Buffer.from(secret).toString('base64'), '…');
  return redacted
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, maxQuoteLength)
    .replace(/\.$/, '');
}
