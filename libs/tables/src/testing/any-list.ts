// The property that every kind of list has to keep: no list is misread in silence, and a clean one asks nothing.
import * as fc from 'fast-check';
import type { ColumnChoice } from '../choices';
import { Dice } from './dice';
import type { KnownList } from './known-list';
import { save } from './saving';
import { drawSheet, type SheetRow } from './sheet';
import { drawSpelling, type Spelling } from './spelling';

/** What the person who made the list would answer. */
export interface TrueAnswers extends Pick<Spelling, 'dayOrder' | 'decimalMark'> {
  readonly columns: readonly ColumnChoice[];
}

export type Outcome =
  | {
      /** What is taken without a word, in the form of `gives`. */
      readonly results: readonly string[];
      /** The numbers of the rows that are shown with a problem or a doubt. */
      readonly named: readonly number[];
    }
  /** A question or a refusal, with the cell, the column or the text that it is about. */
  | { readonly asksAbout: string };

export interface TestedKind<List extends KnownList> {
  /** Draws the rows, the headings and the traits that only this kind has. */
  readonly draw: (dice: Dice) => List;
  /** Reads the file. After a question, it is read again with the answers. */
  readonly read: (file: Uint8Array, list: List, answers?: TrueAnswers) => Promise<Outcome>;
}

/** Reads lists of a kind in random combinations of traits. @throws with the smallest list that breaks the property */
export function checkAnyList<List extends KnownList>(kind: TestedKind<List>, lists = 300): Promise<void> {
  const property = fc.property(fc.gen(), async (generate) => {
    const dice = new Dice(generate);
    const list = kind.draw(dice);
    const { rows, columns } = drawSheet(list, dice);
    const spelling = drawSpelling(dice);
    const { bytes, text } = save(rows, spelling, dice);
    const first = await kind.read(bytes, list);
    const { dayOrder, decimalMark } = spelling;
    const last = 'asksAbout' in first ? await kind.read(bytes, list, { columns, dayOrder, decimalMark }) : first;
    const fault = faultOfQuestion(first, dice) ?? faultOfResult(last, rows);
    if (fault) throw new Error(`${fault}\nTraits: ${dice.traits.join(', ')}\n${text.replace(/\r\n?/g, '\n')}`);
  });
  // The lists are the same in each run. `SEED=7 npx jest …` tries others.
  return fc.assert(property, { numRuns: lists, seed: Number(process.env['SEED'] ?? 1) });
}

function faultOfQuestion(outcome: Outcome, { mayAsk }: Dice): string | undefined {
  const places = 'asksAbout' in outcome ? [outcome.asksAbout] : outcome.named.map((row) => `row ${row}`);
  if (places.includes('')) return 'A question names no place.';
  return places.length > 0 && !mayAsk ? `A clean list asks about ${places.join(', ')}.` : undefined;
}

/** Each result comes from a line, and each line that is not named gives all its results. */
function faultOfResult(outcome: Outcome, rows: readonly SheetRow[]): string | undefined {
  if ('asksAbout' in outcome) return `The answers do not help: it still asks about ${outcome.asksAbout}.`;
  const left = [...outcome.results];
  const take = (result: string): boolean => left.includes(result) && left.splice(left.indexOf(result), 1).length > 0;
  const resultsOf = (areNamed: boolean) =>
    rows.flatMap(({ gives = [] }, index) => (outcome.named.includes(index + 1) === areNamed ? gives : []));
  const missing = resultsOf(false).filter((result) => !take(result));
  resultsOf(true).forEach(take);
  if (missing.length + left.length === 0) return undefined;
  return `Misread in silence. Missing: ${JSON.stringify(missing)}. Invented: ${JSON.stringify(left)}.`;
}
