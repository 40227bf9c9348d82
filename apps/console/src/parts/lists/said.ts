/*
 * What a person says about a list travels in the form of its preview. The field `said` has all that was said before, by
 * the names of its fields: `column.C`, `cell.C6`, `out.6`, `answer.DAY_ORDER`. Each field that is shown has a hidden
 * twin, such as `was.column.C`, so that a change is told from what the preview proposed.
 */
import { cellPattern, type ListChoices } from '@jointly/tables';
import { parsedField, readText } from '../../forms/form-text';

export type Said = Readonly<Record<string, string>>;

/** What follows the prefix in each such name, with its value. */
const saidOf = (said: Said, prefix: string) =>
  Object.entries(said).flatMap(([name, value]) =>
    name.startsWith(prefix) ? [[name.slice(prefix.length), String(value)] as const] : [],
  );

/** The fields that differ from what the preview showed. */
export function changesIn(form: FormData): Said {
  const fields = Object.fromEntries(form) as Said;
  const changed = saidOf(fields, 'was.').filter(([name, shown]) => String(fields[name] ?? '').trim() !== shown.trim());
  return Object.fromEntries(changed.map(([name]) => [name, String(fields[name] ?? '')]));
}

/** A button `ask` can say something too. A meaning moves to the column chosen last, unless `several` columns can have it. */
export function readSaid(form: FormData, several: readonly string[] = []): Said {
  const [earlier, byButton] = ['said', 'ask'].map((name) => parsedField(readText(form, name) || '{}') as Said);
  const changes = changesIn(form);
  const moved = saidOf(changes, 'column.').flatMap(([, meaning]) => (several.includes(meaning) ? [] : meaning));
  const freed = saidOf(earlier!, 'column.').filter(([, meaning]) => moved.includes(meaning));
  const none = Object.fromEntries(freed.map(([column]) => [`column.${column}`, 'none']));
  return { ...earlier, ...none, ...changes, ...byButton };
}

/** Without a word about the columns, they are left to what is remembered. */
export function toChoices(said: Said, meanings: readonly string[]): ListChoices {
  const columns = saidOf(said, 'column.')
    .filter(([column, meaning]) => /^[A-Z]{1,2}$/.test(column) && [...meanings, 'none'].includes(meaning))
    .map(([column, meaning]) => ({ column, meaning }));
  return {
    ...(columns.length > 0 && { columns }),
    cells: saidOf(said, 'cell.')
      .filter(([cell]) => new RegExp(cellPattern).test(cell))
      .slice(0, 500)
      .map(([cell, text]) => ({ cell, text: text.slice(0, 500) })),
    leftOut: saidOf(said, 'out.').flatMap(([place, isTicked]) => (isTicked ? place : [])),
    answers: saidOf(said, 'answer.').flatMap(([question, answer]) => (answer ? { question, answer } : [])),
  };
}
