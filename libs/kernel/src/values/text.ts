// Text that people type, and that other programs read.

/**
 * Matches the text between the dots and the @ of an address. It excludes the characters that mail programs read as the
 * end of an address, a second address or a comment.
 */
const addressPart = '[^\\s@.,;:<>()[\\]\\\\"\\x00-\\x1f\\x7f-\\x9f]+';

/** Exactly one e-mail address, without a name. */
export const emailPattern = `^${addressPart}(\\.${addressPart})*@${addressPart}(\\.${addressPart})+$`;

export const isEmailAddress = (text: string): boolean => new RegExp(emailPattern).test(text);

/**
 * A name or a title for a line of a message or a calendar. Line breaks and control characters become a space. Marks
 * that reverse the text after them are removed.
 */
export const oneLine = (text: string): string =>
  text
    .replace(/[\u202a-\u202e\u2066-\u2069]/g, '')
    .replace(/[ \p{Cc}\u2028\u2029]+/gu, ' ')
    .trim();
