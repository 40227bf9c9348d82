// Reads the grid as it was typed. A row is known by its path, such as `rows.3`, and a line by `rows.3.lines.0`.
import { uniq } from 'es-toolkit';

export const listPaths = (form: FormData, list: string): string[] =>
  uniq(
    [...form.keys()]
      .filter((name) => name.startsWith(`${list}.`))
      .map((name) => `${list}.${Number.parseInt(name.slice(list.length + 1))}`),
  );

/** These fields are empty until somebody types an answer. Members, units and the maximum price are preset. */
const answerField = /\.(quantity|quantity\.value|amount\.amount|at|name|isWithdrawal)$/;

export const isFilled = (form: FormData, path: string): boolean =>
  [...form].some(
    ([name, value]) =>
      name.startsWith(`${path}.`) && answerField.test(name) && typeof value === 'string' && value.trim() !== '',
  );
