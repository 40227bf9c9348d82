// The pages on which a bookkeeper ticks what was paid: in one joint action, or on one side of a book.
import { mapAsync, uniq } from 'es-toolkit';
import { isIdOf } from '@jointly/kernel';
import { readParameter } from '../../../address/parameters';
import { Card, EmptyState, Field, Notice } from '../../../components';
import { findConsortiumId } from '../../../parts/joint-actions/book';
import { add, isAboveZero } from '../../../parts/money/amounts';
import { loadOpenDebts, loadRefunds, nameDebtor, type OpenDebt } from '../../../parts/money/open-debts';
import { withHeader } from '../../../parts/page-content';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../../visit';
import { loadBook, withBookOwnerShown, type Book } from '../book';
import { withCostNotes } from '../items/unnamed-costs';
import { sides, type Side } from '../open-items/ageing';
import { findActionPage } from './action-page';
import { describeDebt, TickForm } from './form';

export async function paymentsOfAction(visit: MemberVisit, actionId: string) {
  const back = await findActionPage(visit, actionId);
  if (!back) return undefined;
  const consortiumId = findConsortiumId(actionId);
  // A consortium's officers may read only its own book.
  const selection = { actionId, book: keepsBooks(visit) ? null : (consortiumId ?? null) };
  const debts = [...(await loadOpenDebts(visit, selection)), ...(await loadRefunds(visit, selection))];
  // The founders of a consortium pay into the association's book, so the debts say which book it is.
  const bookIds = uniq([...debts.filter(isLeftToEnter), ...debts].map((debt) => debt.book?.id));
  const books = await mapAsync(debts.length > 0 ? bookIds : [consortiumId], (id) => loadBook(visit, id));
  const book = books.find(({ mayRecord }) => mayRecord);
  if (!book) return undefined;
  const debtsInBook = debts.filter((debt) => debt.book?.id === book.consortium);
  const page = await tickPage(visit, { book, debts: debtsInBook, back, actionId });
  return page && withBookOwnerShown(book, page);
}

export async function paymentsOfSide(visit: MemberVisit, book: Book, side: Side) {
  const debts = await loadOpenDebts(visit, { book: book.id, inFavourOf: sides[side] });
  return tickPage(visit, { book, debts, back: book.backTo(side) });
}

/** False if entries that wait for approval already cover the whole debt. */
const isLeftToEnter = ({ leftToEnter }: OpenDebt): boolean => isAboveZero(leftToEnter);

interface Listing {
  readonly book: Book;
  readonly debts: readonly OpenDebt[];
  readonly back: readonly [href: string, title: string];
  readonly actionId?: string;
}

/** A longer list gets a search. */
const longestShortList = 20;

async function tickPage(visit: MemberVisit, { book, debts, back, actionId }: Listing) {
  const { t } = visit;
  if (!book.mayRecord) return undefined;
  const unentered = debts.filter(isLeftToEnter);
  const offered = unentered.filter(({ foreignOpen }) => !foreignOpen);
  const search = readParameter(visit, 'q');
  const rows = (book.consortium ? offered : await withCostNotes(visit, offered)).filter((debt) =>
    `${nameDebtor(visit, debt)} ${describeDebt(visit, debt)}`.toLowerCase().includes(search.toLowerCase()),
  );
  const waitingCount = debts.length - unentered.length;
  return withHeader(
    { back, title: t('step.enterPayments.title'), note: rows.length > 0 && t('money.tick.help') },
    <>
      {waitingCount > 0 && <Notice tone="wait">{t('money.tick.waiting', { count: waitingCount })}</Notice>}
      <UnpaidBuyer debts={debts} />
      {unentered.map((debt) => debt.foreignOpen && <ForeignBill debt={debt} />)}
      {(search || offered.length > longestShortList) && (
        <form class="inline" role="search">
          <Field name="q" label={t('money.tick.find')} value={search} />
          <button>{t('table.search')}</button>
        </form>
      )}
      {rows.length > 0 && (
        <Card>
          <TickForm book={book} debts={rows} then={back[0]} actionId={actionId} />
        </Card>
      )}
      {rows.length === 0 && search && <Notice>{t('money.tick.notFound')}</Notice>}
      {unentered.length === 0 && <EmptyState icon="check" title={t('money.tick.none')} />}
    </>,
  );
}

/** The payment of a bill in another currency has two amounts, and so has a form of its own. */
function ForeignBill({ debt }: { readonly debt: OpenDebt }) {
  const visit = useMemberVisit();
  const values = { name: nameDebtor(visit, debt), currency: debt.foreignOpen?.currency ?? '' };
  return (
    <Notice>
      <a href={visit.linkTo('money', 'items', debt.id)}>{visit.t('money.tick.foreign', values)}</a>
    </Notice>
  );
}

/** Warns before members are paid for a sale whose buyer has not paid. */
function UnpaidBuyer({ debts }: Pick<Listing, 'debts'>) {
  const visit = useMemberVisit();
  const ofSales = debts.filter(({ action }) => isIdOf(action?.id, 'jointSale'));
  const [bill, ...furtherBills] = ofSales.filter(
    ({ direction, party }) => direction === 'IN' && party?.__typename === 'Supplier',
  );
  const hasPayouts = ofSales.some(({ direction, party }) => direction === 'OUT' && party?.__typename === 'Enterprise');
  if (!bill || !hasPayouts) return null;
  const owed = add(bill.open, ...furtherBills.flatMap(({ party, open }) => (party?.id === bill.party?.id ? open : [])));
  const values = { name: nameDebtor(visit, bill), amount: visit.format.money(owed) };
  return <Notice tone="wait">{visit.t('money.tick.buyerOwes', values)}</Notice>;
}
