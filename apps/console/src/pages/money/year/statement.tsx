// The tab "Statement": the income, expenses and balance of one year.
import {
  Card,
  Columns,
  LinkButton,
  Menu,
  MenuFormWithReason,
  Notice,
  PaperLink,
  Row,
  Stat,
  Stats,
} from '../../../components';
import type { PageContent } from '../../../frame';
import { withoutSign } from '../../../parts/money/amounts';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { BookHeader, type Book } from '../book';
import { linkToAgeing } from '../open-items/ageing';
import { balanceDay, CashCount, PartTables, stateInWords } from './figures';
import { loadStatement, type Statement } from './statement.query';
import { linkToJournal, linkToYear, loadYears, type Year } from './years';
import { nameOfYear } from '../../../parts/money/year-name';

interface InYear {
  readonly book: Book;
  readonly year: Year;
}

export async function statementPage(visit: MemberVisit, book: Book): Promise<PageContent | undefined> {
  const { t } = visit;
  const { years, year } = await loadYears(visit, book);
  const statement = year && (await loadStatement(visit, book, year));
  if (!year || !statement) return undefined;
  const inYear = { book, year };
  const title = t('year.title', { year: nameOfYear(visit, year) });
  const body = (
    <>
      <BookHeader book={book} tab="statement" />
      <div class="row ends">
        <div>
          <h2>{title}</h2>
          <small>{stateInWords(visit, statement, year.status === 'CLOSED')}</small>
        </div>
        <Row>
          {years.length > 1 && (
            <Menu label={t('year.change')}>
              {years.map((listedYear) => (
                <a href={linkToYear(visit, book, 'statement', listedYear)}>{nameOfYear(visit, listedYear)}</a>
              ))}
            </Menu>
          )}
          <LinkButton href={linkToJournal(visit, book, year)}>{t('year.journal.title')}</LinkButton>
          <LinkButton href={linkToYear(visit, book, 'annual-statement', year, statement.closing?.number)}>
            {t('print.button')}
          </LinkButton>
        </Row>
      </div>
      <NextStep {...inYear} years={years} />
      <Figures book={book} statement={statement} />
      {statement.lateEntryCount > 0 && <Notice>{t('year.lateEntries', { count: statement.lateEntryCount })}</Notice>}
      <Notice>{t('year.passedOn')}</Notice>
      {statement.expenses.rows.some(({ group }) => group === 'LOSSES') && <small>{t('year.lossesHelp')}</small>}
      {year.closings.length > 0 && <Closings {...inYear} statement={statement} />}
    </>
  );
  return { title, body };
}

/** Links to a closing or reopening that waits for approval. If none waits, it links to the year that can be closed. */
function NextStep({ book, year, years }: InYear & { readonly years: readonly Year[] }) {
  const yearWithProposal = years.find(({ proposal }) => proposal);
  if (yearWithProposal) {
    const step = yearWithProposal.proposal?.kind === 'YEAR_CLOSING' ? 'closing' : 'reopening';
    return <StepNotice book={book} year={yearWithProposal} step={step} />;
  }
  // `wasKept` is false for a year that has only the opening balances of the book.
  const yearToClose = [year, ...years].find(({ isNextToClose, wasKept }) => isNextToClose && wasKept);
  return book.mayRecord && yearToClose ? <StepNotice book={book} year={yearToClose} step="close" /> : null;
}

function StepNotice({ book, year, step }: InYear & { readonly step: 'close' | 'closing' | 'reopening' }) {
  const visit = useMemberVisit();
  return (
    <Notice tone="wait">
      <a href={linkToYear(visit, book, 'close-year', year)}>
        {visit.t(`year.next.${step}`, { year: nameOfYear(visit, year) })}
      </a>
    </Notice>
  );
}

function Figures({ book, statement }: { readonly book: Book; readonly statement: Statement }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { income, expenses, surplus } = statement;
  const day = balanceDay(visit, statement);
  return (
    <>
      <Stats>
        <Stat label={t('year.parts.income')} value={income.total} unit="" />
        <Stat label={t('year.parts.expenses')} value={expenses.total} unit="" />
        <Stat
          label={t(surplus.amount.startsWith('-') ? 'year.deficit' : 'year.surplus')}
          value={withoutSign(surplus)}
          unit=""
        />
      </Stats>
      <Columns>
        <Card title={t('year.incomeAndExpenses')}>
          <PartTables of={statement} parts={['income', 'expenses', 'saved']} />
          {statement.closing && statement.membersSaved.length > 0 && <small>{t('year.savedAtClosing')}</small>}
        </Card>
        <Card
          title={t('year.balanceOn', { day: format.dayAndYear(day) })}
          footer={(['receivables', 'payables'] as const).map((side) => (
            <a href={linkToAgeing(book, side, format.field(day))}>{t(`year.lists.${side}`)}</a>
          ))}
        >
          <PartTables of={statement} parts={['assets', 'liabilities']} />
        </Card>
      </Columns>
    </>
  );
}

/**
 * The card about a year's closings: the cash count, links to the other closings, and the form that reopens the year.
 */
function Closings({ book, year, statement }: InYear & { readonly statement: Statement }) {
  const { closing, cashCount } = statement;
  const visit = useMemberVisit();
  const { t, format } = visit;
  const otherClosings = year.closings.filter(({ number }) => number !== closing?.number);
  return (
    <Card
      title={t('year.closing')}
      action={
        closing &&
        cashCount?.evidence?.path && <PaperLink href={cashCount.evidence.path}>{t('year.countSheet')}</PaperLink>
      }
    >
      <CashCount statement={statement} />
      {otherClosings.map(({ number, closedAt }) => (
        <a href={linkToYear(visit, book, 'statement', year, number)}>
          {t('year.otherStatement', { number, day: format.dayAndYear(closedAt) })}
        </a>
      ))}
      {book.mayRecord && year.isLatestClosed && !year.proposal && (
        <MenuFormWithReason
          isDangerous
          title={t('year.reopen', { year: nameOfYear(visit, year) })}
          mutation="reopenYear"
          values={{ book: book.consortium, yearEndsAt: year.endsAt }}
          done={t('year.reopenProposed')}
        />
      )}
    </Card>
  );
}
