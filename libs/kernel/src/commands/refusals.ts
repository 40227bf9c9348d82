// Refusals are declared in tables: each code with the sentence for the person who is refused.
import type { Refusal } from '../events/event';
import { formatMoney } from '../values/money';
import { ifSet } from '../values/if-set';
import { orThrow } from '../values/or-throw';
import { withUnit } from '../values/quantity';
import { remedySchema, type Figure, type Remedy } from './remedy';

/**
 * What a table holds for a code. The sentence says what happened and what to do, and names its figures in braces:
 *
 *     TOO_MANY_INVITED: 'At most {most} members.'
 *     TOO_EARLY: ['Choose a later day.', 'startsAt']
 *     NOT_PAID_YET: ['The payment has not arrived.', 'WAIT']
 *
 * In a list, the sentence is followed by the input field that it is about, by a remedy, or by both. The default remedy
 * is to correct the field or, without a field, to load the data again.
 */
type TableEntry = string | readonly [sentence: string, ...about: (Remedy | Uncapitalize<string>)[]];

/** Sentences by their code. */
export type RefusalTable = Readonly<Record<string, TableEntry>>;

type Sentence<Entry extends TableEntry> = Entry extends readonly [infer Text, ...unknown[]] ? Text : Entry;
/** The names that stand in braces in a sentence. */
type Names<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Names<Rest> : never;
/** The price of one unit, with as many decimals as needed. */
type UnitPrice = { readonly amount: string; readonly currency: string };
type Values<Entry extends TableEntry> = Readonly<Record<Names<Sentence<Entry>>, Figure>> & { readonly field?: string };
/** A sentence with figures needs their values. For other sentences, the argument may be left out. */
type Arguments<Entry extends TableEntry> = [Names<Sentence<Entry>>] extends [never]
  ? [Values<Entry>?]
  : [Values<Entry>];

/**
 * Makes the function that returns refusals with the codes of a table, such as `refusal('TOO_MANY_INVITED', { most })`.
 * An unknown code, or a sentence without its values, does not compile. `field` replaces the input field that the table
 * names.
 */
export function refusals<const Table extends RefusalTable>(table: Table) {
  return <Code extends keyof Table & string>(code: Code, ...[figures]: Arguments<Table[Code]>): Refusal =>
    buildRefusal(code, orThrow<TableEntry>(table[code], 'the sentence of a refusal'), figures ?? {});
}

function buildRefusal(code: string, entry: TableEntry, figures: Readonly<Record<string, Figure | undefined>>): Refusal {
  const { sentence, field: defaultField, remedy: declaredRemedy } = readEntry(entry);
  const { field = defaultField, ...values } = figures;
  const defaultRemedy = field === undefined ? 'REFRESH' : 'FIX_INPUT';
  // Each name in braces is replaced by its figure.
  const message = sentence.replace(/\{(\w+)\}/g, (_, name: string) => {
    const figure = values[name];
    // A missing figure spoils the sentence, but must not turn the refusal into an error.
    return figure === undefined ? 'undefined' : formatFigure(figure);
  });
  const hasValues = Object.keys(values).length > 0;
  return {
    code,
    message,
    remedy: declaredRemedy ?? defaultRemedy,
    ...ifSet({ field: field as string | undefined }),
    ...(hasValues && { values: values as Record<string, Figure> }),
  };
}

function readEntry(entry: TableEntry) {
  const [sentence, ...details] = typeof entry === 'string' ? [entry] : entry;
  return { sentence, field: details.find((detail) => !isRemedy(detail)), remedy: details.find(isRemedy) };
}

const isRemedy = (word: string): word is Remedy => word in remedySchema.words;

/** A figure in the form that people read: "1250.50 ETB", "360 kg". */
export function formatFigure(figure: Figure | UnitPrice): string {
  if (typeof figure !== 'object') return String(figure);
  if ('amount' in figure) return `${figure.amount} ${figure.currency}`;
  return 'minor' in figure ? `${formatMoney(figure)} ${figure.currency}` : withUnit(figure.value, figure.unit);
}

/** Each code with its sentence, for the catalogue of errors. */
export const listRefusalSentences = (table: RefusalTable): [code: string, sentence: string][] =>
  Object.entries(table).map(([code, entry]) => [code, readEntry(entry).sentence]);

/** The refusals that any command can get before its own rules are asked. */
export const commandRefusals = {
  IDEMPOTENCY_KEY_REUSED: [
    'This idempotencyKey was used before with different input. Use a new key for a new request.',
    'idempotencyKey',
  ],
  OCCURRED_IN_THE_FUTURE: ['This time is in the future. Enter when it really happened.', 'occurredAt'],
} as const satisfies RefusalTable;
