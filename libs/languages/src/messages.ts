import { IntlMessageFormat } from 'intl-messageformat';
import type { Texts } from './files';
import { fitSmallWords } from './small-words';

/** The messages of one language. Each is parsed when it is first used. */
export class Messages {
  readonly locale: string;
  private readonly parsed = new Map<string, IntlMessageFormat>();

  constructor(
    private readonly language: string,
    private readonly texts: Texts,
  ) {
    this.locale = this.text('language.locale') ?? language;
  }

  /** The message as it is in the file. An empty message counts as missing, as translation tools write it. */
  text(key: string): string | undefined {
    return (Object.hasOwn(this.texts, key) && this.texts[key]) || undefined;
  }

  /** Values are put in after parsing, so braces and tags in them stay text. Throws if a value is missing. */
  format(key: string, values?: object): unknown {
    const text = this.text(key);
    // A text without a placeholder, a tag or ICU's escape character needs no parsing.
    if (text === undefined || !/[{<']/.test(text)) return text;
    const fitted = values ? fitSmallWords(text, this.language, values) : text;
    const message = this.parsed.get(fitted) ?? new IntlMessageFormat(fitted, this.locale);
    this.parsed.set(fitted, message);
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
