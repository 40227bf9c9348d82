import { IntlMessageFormat, type Formatters } from 'intl-messageformat';
import type { Texts } from './files';
import { createFormatters } from './formatters';
import { fitSmallWords } from './small-words';

/** The messages of one language. Each is parsed when it is first used. */
export class Messages {
  readonly locale: string;
  private readonly formatters: Formatters;
  private readonly parsed = new Map<string, IntlMessageFormat>();

  constructor(
    private readonly language: string,
    private readonly texts: Texts,
  ) {
    this.locale = this.text('language.locale') ?? language;
    this.formatters = createFormatters(this.locale);
  }

  /** The message as it is in the file. Translation tools write a missing one as "", so that gives undefined. */
  text(key: string): string | undefined {
    if (!Object.hasOwn(this.texts, key)) return undefined;
    return this.texts[key] || undefined;
  }

  /**
   * Returns the message with its values put in, or undefined if the key has no message. The values are put in after
   * parsing, so braces and tags in them stay text. Throws if a value is missing.
   */
  format(key: string, values?: object): unknown {
    const text = this.text(key);
    // A text without a placeholder, a tag or ICU's escape character needs no parsing.
    if (text === undefined || !/[{<']/.test(text)) return text;
    // Some words depend on the value that follows them, as French "de Anna" becomes "d’Anna".
    const fittedText = values ? fitSmallWords(text, this.language, values) : text;
    const message =
      this.parsed.get(fittedText) ??
      new IntlMessageFormat(fittedText, this.locale, undefined, { formatters: this.formatters });
    this.parsed.set(fittedText, message);
    return message.format(values as never);
  }

  /** Undefined if the message is missing, is malformed, or needs a value that is not given. */
  tryFormat(key: string, values?: object): unknown {
    try {
      return this.format(key, values);
    } catch {
      return undefined;
    }
  }
}
