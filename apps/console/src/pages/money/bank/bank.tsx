import { bank as bankList } from '@jointly/bank-statements';
import { currencyDigits, orThrow } from '@jointly/kernel';
import { Field } from '../../../components';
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
import { skipIfForeign } from './row';
import { listTills } from '../till';

/**
 * The page that imports a bank's list of payments, which is uploaded or pasted. It previews the payments, and compares
 * the list with the cash book. Each form sends the list again, so nothing is stored until its rows are entered.
 */
export async function bank(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, who } = visit;
  const { currency } = orThrow(who.association, 'the association');
  const currencyOfList = { currency, decimals: currencyDigits(currency), isPreview: true };
  const list = await loadList(visit, bankList, currencyOfList, { book: book.consortium });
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
      >
        {book.hasSeveralBanks && (
          <Field name="through" label={t('money.compare.account')} options={listTills(visit, book)} blank="" required />
        )}
      </ListForm>,
    );
  const { typed: typedBalance, problem: balanceProblem, ...accountAndBalance } = readAccountAndBalance(visit, book);
  const variables = { ...list.content, ...accountAndBalance, choices: list.choices, book: book.consortium };
  const till = variables.bankAccount ?? variables.account ?? (list.summary?.isOfMessages ? 'MOBILE' : 'BANK');
  const rows = await loadMatches(visit, list.rows, variables);
  const comparison = rows.some(({ value }) => value) && (await loadComparison(visit, variables));
  return withHeader(
    header,
    <>
      <Payments
        book={book}
        till={till}
        balance={typedBalance}
        list={{ ...list, rows: rows.map((row) => skipIfForeign(visit, row)) }}
        parties={await partiesByName(visit)}
      />
      {comparison && (
        <Comparison
          book={book}
          till={till}
          values={list.carried}
          of={comparison}
          typed={typedBalance}
          problem={balanceProblem}
        />
      )}
    </>,
  );
}
