import { camelCase } from 'es-toolkit';
import { findWritingDirection, type Direction } from './direction';
import { findLanguage, readLanguageFile, type Key } from './files';
import { Messages } from './messages';

/** The values of a message's placeholders. A plural needs a number. */
export type Values = Readonly<Record<string, string | number>>;

/** The names that follow a prefix in keys: `NameIn<'code.role'>` is "AUDITOR", "TREASURER" and so on. */
export type NameIn<Prefix extends string, Of = Key> = Of extends `${Prefix}.${infer Name}` ? Name : never;

/** A refusal as the API returns it. */
export interface Refusal {
  readonly code: string;
  /** The sentence in English. */
  readonly message: string;
  /** The values in the message, such as amounts and dates. */
  readonly values?: readonly { readonly name: string; readonly text: string }[];
}

/** Gives the texts of one language. What the language lacks is given in English. */
export interface Translate {
  (key: Key, values?: Values): string;
  /** The name of the language's file, such as "fr". */
  readonly language: string;
  /** Decides how figures and dates are written, such as "fr-FR". */
  readonly locale: string;
  readonly direction: Direction;
  /** A message with elements. A value can be an element, and a tag such as `<b>` takes a function that makes one. */
  rich<Element>(key: Key, values: RichValues<Element>): string | Element | (string | Element)[];
  /** Whether this key has a text. */
  has(key: string): boolean;
  /** The text of a key that may not exist, such as one that ends in a value from the API. */
  optional(key: string, values?: Values): string | undefined;
  /** The texts of some names after a prefix, in the given order, such as the options of a field. */
  labels<Prefix extends string, Name extends NameIn<Prefix>>(
    prefix: Prefix,
    names: readonly Name[],
  ): Record<Name, string>;
  /**
   * Returns the sentence that describes an event of this type. `valueOf` is called for each placeholder, and
   * an empty value becomes "none". The text can include another one: `<t>code.role.{role}</t>` inserts that key's text.
   */
  event(type: string, valueOf: (name: string) => string): string;
  /** The sentence that pages show for a refusal. For some refusals it is plainer than the API's sentence. */
  refusal(refusal: Refusal): string;
  /** The API's own sentence for a refusal, translated into this language. */
  refusalOfApi(refusal: Refusal): string;
}

type RichValues<Element> = Readonly<
  Record<string, string | number | Element | ((content: (string | Element)[]) => Element)>
>;

const translators = new Map<string, Translate>();
let englishMessages: Messages | undefined;

function english(): Messages {
  englishMessages ??= new Messages('en', readLanguageFile('en'));
  return englishMessages;
}

/** The texts in the language of a tag such as "fr-SN", or in English if there is no file for it. */
export function translatorFor(tag: string | null | undefined): Translate {
  const language = findLanguage(tag) ?? 'en';
  const cached = translators.get(language);
  if (cached) return cached;
  const translator = createTranslator(language);
  translators.set(language, translator);
  return translator;
}

/** Writes the sentence of an event. The values are a proxy, so that only those that the text names are worked out. */
function writeEvent(t: Translate['optional'], type: string, valueOf: (name: string) => string): string {
  // This handles the tag `<t>`, whose content is the key of another text.
  const insertText = ([key]: [string]): string => t(key, values) ?? '…';
  const readValue = (_: Values, name: string) => {
    if (name === 't') return insertText;
    // The server's operator, who founds an association, is the only actor without a name in it.
    if (name === 'actor') return valueOf(name) || t('event.operator', {});
    return valueOf(name) || 'none';
  };
  const values: Values = new Proxy({}, { has: () => true, get: readValue });
  return insertText([`event.${type}`]);
}

function createTranslator(language: string): Translate {
  const ownMessages = language === 'en' ? english() : new Messages(language, readLanguageFile(language));
  const format = (key: string, values?: object) => ownMessages.tryFormat(key, values) ?? english().format(key, values);
  const t = (key: string, values?: Values) => format(key, values) as string;
  return Object.assign((key: Key, values?: Values) => t(key, values), {
    language,
    locale: ownMessages.locale,
    direction: findWritingDirection(ownMessages.locale),
    rich: format as Translate['rich'],
    has: (key: string) => english().text(key) !== undefined,
    optional: t,
    labels: (prefix: string, names: readonly string[]) =>
      Object.fromEntries(names.map((name) => [name, t(`${prefix}.${name}`)])) as never,
    event: (type: string, valueOf: (name: string) => string) => writeEvent(t, type, valueOf),
    refusal: (refusal: Refusal) =>
      explainMissingRole(refusal, t, ownMessages.locale) ?? writeRefusal(refusal, ownMessages),
    refusalOfApi: (refusal: Refusal) => translateApiRefusal(refusal, ownMessages) ?? refusal.message,
  });
}

/**
 * Returns the sentence that pages show for a refusal. A refusal can have two texts:
 * - `formError.CODE` is a wording for pages. It exists where the API's sentence names the API's fields, and where a
 *   page refuses without asking the API.
 * - `refusal.CODE` translates the API's sentence, so it is not used in English.
 *
 * The reader's language comes before English. In each language, the wording for pages comes first.
 */
function writeRefusal(refusal: Refusal, ownMessages: Messages): string {
  const findPageWording = (messages: Messages) =>
    messages.tryFormat(`formError.${refusal.code}`, indexValuesByName(refusal));
  const ownSentence = findPageWording(ownMessages) ?? translateApiRefusal(refusal, ownMessages);
  const sentence = ownSentence ?? findPageWording(english()) ?? refusal.message;
  return sentence as string;
}

/** Returns undefined if the language has no translation, or is English, in which the API writes. */
function translateApiRefusal(refusal: Refusal, ownMessages: Messages): string | undefined {
  if (ownMessages === english()) return undefined;
  return ownMessages.tryFormat(`refusal.${refusal.code}`, indexValuesByName(refusal)) as string | undefined;
}

const indexValuesByName = ({ values = [] }: Refusal) =>
  Object.fromEntries(values.map(({ name, text }) => [name, text]));

/** Every association has these roles, and its members know who holds them. Other roles are often vacant. */
const familiarRoles = ['COORDINATOR', 'TREASURER'];

/**
 * Says whom to ask, with the names that roles have on pages. The API names them in English, as in "somebody with the
 * role cda or award committee". Any other phrase has a text of its own, such as `whoMay.theSystem` for "the system".
 * Returns undefined for a refusal that names nobody.
 */
function explainMissingRole({ code, values }: Refusal, t: Translate['optional'], locale: string): string | undefined {
  const who = values?.find(({ name }) => name === 'who')?.text ?? '';
  const [, namesInApi] = who.split('somebody with the role ');
  if (!namesInApi) {
    const translated = t(`whoMay.${camelCase(who.replace('’', ''))}`);
    return code === 'NOT_PERMITTED' && translated ? t('refusal.NOT_PERMITTED', { who: translated }) : undefined;
  }
  const roles = namesInApi.split(' or ').map((name) => name.toUpperCase().replaceAll(' ', '_'));
  const familiar = roles.filter((role) => familiarRoles.includes(role));
  const names = (familiar.length > 0 ? familiar : roles).map((role) => t(`code.role.${role}`) ?? role);
  return t('formError.NEEDS_ROLE', { roles: new Intl.ListFormat(locale, { type: 'disjunction' }).format(names) });
}
