// Member numbers are neither encrypted nor erased. So a column that may have other numbers needs the person's word.
import { intersection } from 'es-toolkit';
import type { ListLine, ListTable } from '@jointly/tables';
import type { Meaning } from './member-columns';
import { isPlaceholder } from './placeholders';

/** Identity cards and telephones have six digits or more, apart from leading zeros. */
const mayBePersonal = (text: string): boolean =>
  text.includes('@') || text.replace(/\P{Nd}/gu, '').replace(/^0+/, '').length >= 6;

const hasNumber = (text: string): boolean => /(?!0)\p{Nd}/u.test(text);

/** Returns the function that says whether a row's cell is to be stored as its member number. */
export function ownNumberChecker(table: ListTable<Meaning>) {
  const isGuessed = intersection(table.columns.memberNumber ?? [], table.proposed.memberNumber ?? []).length > 0;
  const isColumnUnsure = isGuessed || table.hasMostly('memberNumber', mayBePersonal);
  const hasNumbers = table.hasMostly('memberNumber', hasNumber);
  return (line: ListLine<Meaning>): boolean => {
    const text = line.text('memberNumber');
    if (!text || isPlaceholder(text)) return false;
    if (hasNumbers && !hasNumber(text)) {
      line.doubt('NOT_UNDERSTOOD', 'memberNumber');
      return false;
    }
    const isUnsure = isColumnUnsure || mayBePersonal(text);
    return !isUnsure || line.ask('OWN_NUMBERS', ['YES', 'NO'], 'memberNumber') === 'YES';
  };
}
