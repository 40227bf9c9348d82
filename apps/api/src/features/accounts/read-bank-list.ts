// Reads the bank statement in the arguments of a query.
import { currencyDigits } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { UnreadableTable } from '@jointly/tables';
import { AmbiguousList, bankMeanings, readList, type BankList } from '@jointly/bank-statements';
import { checkedChoices } from '../../core/fields/list-choices';
import { badInput, forbidden } from '../../core/http/fault';
import { association } from '../parties/association.fields';
import type { Viewer } from '../../core/rights/viewer';
import type { BankRowsArgs } from './bank-list.args';
import { keepsBook } from './book-rights';

/** What to answer if a list can be read in several ways. */
const questions = {
  DAY_ORDER: 'The list does not show whether the day or the month comes first. Set `dayOrder`.',
  DECIMAL_MARK: 'The list does not show its decimal mark. Set `decimalMark`.',
  COLUMNS:
    'It is not clear which column has the day of booking, the amounts received or those paid out. Say so in `choices`.',
} as const;

/** Reads the list. @throws Fault BAD_USER_INPUT if it can't be read, or can be read in several ways */
export async function readBankList(
  { text, dayOrder, decimalMark, choices }: BankRowsArgs,
  currency: string,
): Promise<BankList> {
  const answers = {
    ...checkedChoices(choices, bankMeanings),
    dayOrder: dayOrder ?? undefined,
    decimalMark: decimalMark ? ({ DOT: '.', COMMA: ',' } as const)[decimalMark] : undefined,
  };
  try {
    return await readList({ text, books: { currency, decimals: currencyDigits(currency) }, answers });
  } catch (error) {
    if (error instanceof UnreadableTable) throw badInput(error.message, { reason: error.reason });
    if (!(error instanceof AmbiguousList)) throw error;
    const { question, example } = error;
    throw badInput(`${questions[question]} The list says: ${example}`, { question, example });
  }
}

/** The currency of the books, for those who keep them. @throws Fault FORBIDDEN */
export async function requireBookCurrency(
  viewer: Viewer,
  book: string | null | undefined,
  models: ReadModels,
): Promise<string> {
  if (!(await keepsBook(viewer, book))) throw forbidden('Only people who keep the books can use bank statements.');
  return (await association.answer(viewer, {}, models)).currency;
}
