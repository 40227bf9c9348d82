import { bank as bankList } from '@jointly/bank-statements';
import { currencyDigits, orThrow } from '@jointly/kernel';
import type { PageContent } from '../../../frame';
import { ListForm } from '../../../parts/lists/list-form';
import { loadList } from '../../../parts/lists/load-list';
import { withHeader } from '../../../parts/page-content';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { loadMatches, partiesByName } from './bank.query';
import { Comparison } from './comparison';
import { loadComparison, readAccountAndBalance } from './comparison.query';
import { Payments } from './payments';

/**
 * The bank's list, uploaded or pasted. It is read again with each form, so nothing is stored until its rows are
 * entered.
 */
export async function bank(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, who } = visit;
  const { currency } = orThrow(who.association, 'the association');
  const known = { currency, decimals: currencyDigits(currency) };
  const list = await loadList(visit, bankList, known, { book: book.consortium });
  const header = { back: book.back, title: t('money.bank.title') };
  // Without a readable list, the page asks for one. A string says why the list that was sent can't be read.
  if (typeof list !== 'object')
    return withHeader(
      { ...header, isNarrow: true },
      <ListForm
        label={t('money.bank.file')}
        paste={t('money.bank.paste')}
        accept=",.xml,.sta,.mt940,.940,.ofx,.qfx"
        fault={list}
      />,
    );
  const { typed, problem, ...accountAndBalance } = readAccountAndBalance(visit, book);
  const variables = { ...list.content, ...accountAndBalance, choices: list.choices, book: book.consortium };
  const rows = await loadMatches(visit, list.rows, variables);
  const compared = rows.some(({ value }) => value) && (await loadComparison(visit, variables));
  return withHeader(
    header,
    <>
      <Payments book={book} balance={typed} list={{ ...list, rows }} parties={await partiesByName(visit)} />
      {compared && <Comparison book={book} values={list.carried} of={compared} typed={typed} problem={problem} />}
    </>,
  );
}
