import { writtenDay, writtenFigure } from '@jointly/tables';
import type { Formatter } from '../../../texts/formatter';
import type { Question } from './bank.query';

interface Option {
  readonly value: string;
  readonly label: string;
}

/** The ways in which an example from a list can be read, each with the answer that chooses it. */
export function optionsFor({ question, example }: Question, format: Formatter): Option[] {
  if (question === 'DAY_ORDER') {
    const { day, monthFirst, yearFirst } = writtenDay(example) ?? {};
    const orders = { DAY_FIRST: day, MONTH_FIRST: monthFirst, YEAR_FIRST: yearFirst };
    // Noon is used, since midnight in UTC is still the day before in some time zones.
    return Object.entries(orders).flatMap(([value, date]) =>
      date ? [{ value, label: format.day(format.noonOf(date)) }] : [],
    );
  }
  // “1.250” is 1,250 if the decimal mark is a comma, and 1.25 if it is a dot. `asDecimal.mark` is the example's mark.
  const [asThousands, asDecimal] = writtenFigure(example)?.values ?? [];
  if (!asThousands || !asDecimal) return [];
  const [mark, otherMark] = asDecimal.mark === '.' ? ['DOT', 'COMMA'] : ['COMMA', 'DOT'];
  return [
    { value: otherMark, label: format.number(asThousands.value) },
    { value: mark, label: format.number(asDecimal.value) },
  ];
}
