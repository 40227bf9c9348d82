import { bank as bankList, type BankRow, type BankSummary } from '@jointly/bank-statements';
import { currencyDigits, orThrow } from '@jointly/kernel';
import { Field, Row } from '../../../components';
import type { PageContent } from '../../../frame';
import { UpdateButton } from '../../../parts/lists/fields';
import { ListForm } from '../../../parts/lists/list-form';
import { loadList, type LoadedList } from '../../../parts/lists/load-list';
import { withHeader } from '../../../parts/page-content';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { findKeptStatement, isAfterImport, linkToComparison } from './after-import';
import { loadMatches, partiesByName } from './bank.query';
import { Comparison } from './comparison';
import { loadComparison, readAccountAndBalance } from './comparison.query';
import { Payments } from './payments';
import { skipIfForeign } from './row';
import { listTills } from '../till';

type Statement = LoadedList<BankRow, BankSummary>;

/**
 * The page that imports a bank's list of payments, which is uploaded or pasted. It previews the payments, and after the
 * import it compares the list with the cash book. Nothing is stored until the list's rows are entered.
 */
export async function bank(firstVisit: MemberVisit, book: Book): Promise<PageContent> {
  const visit = { ...firstVisit, form: firstVisit.form ?? findKeptStatement(firstVisit, book) };
  const { t, who } = visit;
  const { currency } = orThrow(who.association, 'the association');
  const currencyOfList = { currency, decimals: currencyDigits(currency), isPreview: true };
  const list = await loadList(visit, bankList, currencyOfList, { book: book.consortium });
  const header = { back: book.back, title: t('money.bank.title') };
  // Without a readable list, the page asks for one. A string says why the list that was sent can't be read.
  if (typeof list !== 'object') return withHeader({ ...header, isNarrow: true }, askForList(visit, book, list));
  // A list that was just uploaded has no settings yet.
  const isCompared = isAfterImport(visit) && visit.form?.has('said') && !visit.form.has('do');
  return withHeader(
    header,
    isCompared ? await compare(visit, book, list, list.carried) : await preview(visit, book, list),
  );
}

function askForList(visit: MemberVisit, book: Book, fault: string | undefined) {
  const { t } = visit;
  const isGone = isAfterImport(visit) && !visit.form;
  return (
    <ListForm
      label={t('money.bank.file')}
      paste={t('money.bank.paste')}
      accept=",.xml,.sta,.mt940,.940,.ofx,.qfx"
      fault={isGone ? t('list.unreadable.EXPIRED') : fault}
    >
      {book.hasSeveralBanks && (
        <Field name="through" label={t('money.compare.account')} options={listTills(visit, book)} blank="" required />
      )}
    </ListForm>
  );
}

/** Reads which account the list is of, and returns it with the variables that send the list to the API. */
function describeStatement(visit: MemberVisit, book: Book, list: Statement) {
  const { typed, problem, ...accountAndBalance } = readAccountAndBalance(visit, book);
  const variables = { ...list.content, ...accountAndBalance, choices: list.choices, book: book.consortium };
  const till = variables.bankAccount ?? variables.account ?? (list.summary?.isOfMessages ? 'MOBILE' : 'BANK');
  return { typed, problem, variables, till };
}

async function compare(visit: MemberVisit, book: Book, list: Statement, values?: Statement['carried']) {
  const { variables, ...statement } = describeStatement(visit, book, list);
  const comparison = await loadComparison(visit, variables);
  return comparison && <Comparison book={book} values={values} of={comparison} {...statement} />;
}

async function preview(visit: MemberVisit, book: Book, list: Statement) {
  const { typed, variables, till } = describeStatement(visit, book, list);
  const rows = await loadMatches(visit, list.rows, variables);
  const payments = rows.flatMap(({ value }) => value ?? []);
  const canCompare = payments.length > 0 && list.isConfirmed;
  const isComparedNow = Boolean(list.said['compare']) || payments.every(({ certainty }) => certainty === 'ENTERED');
  const comparison = canCompare && isComparedNow && (await compare(visit, book, list));
  const hasBalance =
    Boolean(list.summary?.closing ?? typed) || list.columns.some(({ meaning }) => meaning === 'balance');
  // Another of several servers would not have the statement.
  const isComparedLater = visit.isAlone && hasBalance;
  const sentAgain = { ...list.carried, through: till, closingBalance: typed };
  return (
    <Payments
      book={book}
      till={till}
      balance={typed}
      comparison={comparison}
      list={{ ...list, rows: rows.map((row) => skipIfForeign(visit, row)) }}
      parties={await partiesByName(visit)}
      then={isComparedLater ? linkToComparison(book, sentAgain) : book.linkTo()}
    >
      {canCompare && !isComparedNow && (
        <Row>
          <UpdateButton says={{ compare: 'true' }}>{visit.t('money.compare.now')}</UpdateButton>
        </Row>
      )}
    </Payments>
  );
}
