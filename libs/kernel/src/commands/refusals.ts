// Refusals are declared in tables: each code with the sentence for the person who is refused.
import type { Refusal } from '../events/event';
import { formatMoney } from '../values/money';
import { ifSet } from '../values/if-set';
import { withUnit } from '../values/quantity';
import { remedySchema, type Figure, type Remedy } from './remedy';

/**
 * What a table holds for a code: the sentence, which says what happened and what to do. Figures stand in it by name:
 * "At most {most} members." If it is a list, the input field that the sentence is always about follows, and the remedy
 * where that differs from the usual one. The usual remedy is to correct the field or, without a field, to load the data
 * again.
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
export const refusals =
  <const Table extends RefusalTable>(table: Table) =>
  <Code extends keyof Table & string>(code: Code, ...[figures]: Arguments<Table[Code]>): Refusal => {
    const { sentence, ...defaults } = readEntry(table[code]!);
    const { field = defaults.field, ...values }: Readonly<Record<string, Figure | undefined>> = figures ?? {};
    const { remedy = field === undefined ? 'REFRESH' : 'FIX_INPUT' } = defaults;
    const message = sentence.replace(/\{(\w+)\}/g, (_, name: string) => formatFigure(values[name]!));
    return {
      code,
      message,
      remedy,
      ...ifSet({ field }),
      ...(Object.keys(values).length > 0 && { values: values as Record<string, Figure> }),
    };
  };

function readEntry(entry: TableEntry) {
  const [sentence, ...about] = typeof entry === 'string' ? [entry] : entry;
  return { sentence, field: about.find((one) => !isRemedy(one)), remedy: about.find(isRemedy) };
}

const isRemedy = (word: string): word is Remedy => word in remedySchema.words;

/** A figure in the form that people read: "1250.50 ETB", "360 kg". */
export function formatFigure(figure: Figure | UnitPrice): string {
  if (typeof figure !== 'object') return String(figure);
  if ('amount' in figure) return `${figure.amount} ${figure.currency}`;
  return 'minor' in figure ? `${formatMoney(figure)} ${figure.currency}` : withUnit(figure.value, figure.unit);
}

/** Each code with its sentence, for the catalogue of errors. */
export const sentencesOf = (table: RefusalTable): [code: string, sentence: string][] =>
  Object.entries(table).map(([code, entry]) => [code, readEntry(entry).sentence]);

/** The refusals that any command can get before its own rules are asked. */
export const commandRefusals = {
  IDEMPOTENCY_KEY_REUSED: [
    'This idempotencyKey was used before with different input. Use a new key for a new request.',
    'idempotencyKey',
  ],
  OCCURRED_IN_THE_FUTURE: ['This time is in the future. Enter when it really happened.', 'occurredAt'],
} as const satisfies RefusalTable;
