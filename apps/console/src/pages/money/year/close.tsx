// The page that closes a financial year. It lists unfinished work, and has the form in which an officer confirms the
// bank's balance and enters the counted cash. A second person approves the closing, or a reopening, on the same page.
import { findKey, uniq } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { Card, Checkbox, Form, Hidden, Input, Notice, Task, TaskCard } from '../../../components';
import { hasLimitedPermit } from '../../../components/shell/sections';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { question } from '../../../forms/questions';
import type { PageContent } from '../../../frame';
import { lastMomentBefore } from '../../../texts/moments';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { ApprovalCard } from '../../../parts/approvals/approval-card';
import { Changes } from '../../../parts/approvals/changes';
import { proposalFields } from '../../../parts/approvals/decisions';
import { WithdrawOrReject } from '../../../parts/approvals/withdraw-or-reject';
import { findPathOfAction } from '../../../parts/joint-actions/folders';
import type { Book, InBook } from '../book';
import { linkToYear, loadYears, type Year } from './years';
import { nameOfYear } from '../../../parts/money/year-name';
import { withHeader } from '../../../parts/page-content';
import { joinWithCommas } from '../../../texts/join';
import { nameBankAccount } from '../till';

const document = graphql(`
  query BeforeClosing($book: ID!, $endsAt: DateTime!) {
    unfinishedWork(book: $book, yearEndsAt: $endsAt) {
      kind
      count
      actions(first: 20) {
        id
      }
      amount {
        amount
        currency
      }
    }
    trialBalance(book: $book, periodEndsAt: $endsAt) {
      account
      balance {
        amount
        currency
      }
    }
  }
`);

const waitingDocument = graphql(
  `
    query WaitingYear($id: ID!) {
      proposals(kinds: [YEAR_CLOSING, YEAR_REOPENING]) {
        id
      }
      node(id: $id) {
        __typename
        ... on Proposal {
          ...ProposalFields
          mayWithdraw
          mayReject
        }
      }
    }
  `,
  [proposalFields],
);

type Figures = ResultOf<typeof document>;

/**
 * Refuses the form if it has no note although something is in doubt: entries wait for approval, the bank's balance was
 * not compared, or the counted cash differs from the books.
 */
export const requireNoteOnDoubts: Check = (form, { format }) => {
  const countedCash = format.read(readText(form, 'cashCounted.amount'), {
    currency: readText(form, 'cashCounted.currency'),
  });
  // An unreadable amount raises no doubt here, since the API refuses it.
  const cashDiffers = typeof countedCash === 'string' && Number(countedCash) !== Number(form.get('cashInBooks'));
  const doubts = { WAITING: form.has('waiting'), BANK: !form.has('isBankCompared'), CASH: cashDiffers };
  const firstDoubt = findKey(doubts, Boolean);
  const hasNote = readText(form, 'note').trim() !== '';
  return firstDoubt && !hasNote ? question('NOTE_NEEDED', '', { fault: firstDoubt }, 'note') : form;
};

export async function closeYear(visit: MemberVisit, book: Book): Promise<PageContent | undefined> {
  const { t } = visit;
  const { years, year: namedOrCurrentYear } = await loadYears(visit, book);
  // Unless the address names a year, the page is about the next one to close, if there is one.
  const nextToClose = years.find(({ isNextToClose }) => isNextToClose);
  const year = visit.address.searchParams.has('year') ? namedOrCurrentYear : (nextToClose ?? namedOrCurrentYear);
  if (!year) return undefined;
  const figures = await visit.query(document, { book: book.id, endsAt: year.endsAt });
  const isReopening = year.proposal?.kind === 'YEAR_REOPENING';
  const title = t(isReopening ? 'year.reopen' : 'year.close.title', { year: nameOfYear(visit, year) });
  const form = year.isNextToClose && book.mayRecord && (
    <CountForm book={book} year={year} figures={figures} title={title} />
  );
  return withHeader(
    {
      back: [linkToYear(visit, book, 'statement', year), t('money.tabs.statement')],
      title,
      note: year.status !== 'CLOSED' && t('year.close.help'),
      isNarrow: true,
    },
    <>
      {year.status !== 'CLOSED' && <Unfinished book={book} work={figures.unfinishedWork ?? []} />}
      {year.proposal
        ? await loadProposalCard(visit, book, year.proposal.id)
        : form || <Notice>{t(`year.close.not.${year.status}`)}</Notice>}
    </>,
  );
}

/** One joint action has its page, and several of one kind have their list. Those of several kinds meet in the tasks. */
function findPathOfActions(actions: readonly { readonly id: string }[]): string[] {
  const paths = actions.map(({ id }) => findPathOfAction(id) ?? ['tasks']);
  if (paths.length === 1) return paths.flat();
  const lists = uniq(paths.flatMap((path) => path.slice(0, 1)));
  return lists.length === 1 ? lists : ['tasks'];
}

function Unfinished({ book, work }: InBook & { readonly work: NonNullable<Figures['unfinishedWork']> }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const links = {
    UNCONFIRMED_ENTRIES: linkTo('money', 'confirm'),
    UNAPPROVED_INVOICES: linkTo('tasks'),
    UNINVOICED_ORDERS: linkTo('purchases'),
    UNSHARED_COSTS: linkTo(...findPathOfActions(work.flatMap(({ actions }) => actions))),
    UNNAMED_ITEMS: book.linkTo('pay'),
    DISPUTED_ITEMS: linkTo('disputes'),
    OVERDUE_DEBTS: withQuery(book.linkTo('receive'), { show: 'overdue' }),
    NEGATIVE_MONEY: book.linkTo(),
    UNCREDITED_EMPTIES: book.linkTo('empties'),
  };
  if (work.length === 0) return <Notice tone="good">{t('year.close.nothingUnfinished')}</Notice>;
  return (
    <TaskCard title={t('year.close.unfinished')} note={t('year.close.unfinishedHelp')}>
      {work.map(({ kind, count, amount }) => (
        <Task
          icon="warning"
          tone="wait"
          href={hasLimitedPermit(visit) ? undefined : links[kind]}
          title={t(`year.unfinished.${kind}`, { count })}
          note={amount && format.money(amount)}
        />
      ))}
    </TaskCard>
  );
}

function CountForm({ book, year, figures, title }: InBook & { year: Year; figures: Figures; title: string }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { currency } = book;
  const getBalance = (name: string) =>
    figures.trialBalance?.find(({ account }) => account === name)?.balance ?? { amount: '0', currency };
  const bankBalances = book.bankAccounts.map(
    ({ account }) => `${format.money(getBalance(account))} (${nameBankAccount(visit, book, account)})`,
  );
  const cash = getBalance('cash');
  const waitingEntryCount = figures.unfinishedWork?.find(({ kind }) => kind === 'UNCONFIRMED_ENTRIES')?.count;
  const lastDay = lastMomentBefore(year.endsAt);
  const statementLink = linkToYear(visit, book, 'statement', year);
  return (
    <Card
      title={t('year.close.count')}
      note={t('year.close.countHelp', { amount: format.money(cash), day: format.dayAndYear(lastDay) })}
    >
      <Form
        mutation="closeYear"
        submit={title}
        values={{ book: book.consortium, yearEndsAt: year.endsAt }}
        then={statementLink}
        cancel={statementLink}
        done={t('year.close.proposed')}
      >
        <Hidden values={{ cashInBooks: cash.amount, waiting: waitingEntryCount }} />
        <Checkbox name="isBankCompared">
          {t('year.close.bankCompared', {
            bank: book.hasSeveralBanks ? joinWithCommas(...bankBalances) : format.money(getBalance('bank')),
            mobile: format.money(getBalance('mobile')),
          })}
        </Checkbox>
        {book.link('bank', 'money.importStatement')}
        <Input
          name="cashCounted"
          label={t('year.close.counted', { currency })}
          currency={currency}
          expected={cash}
          size={14}
        />
        <Input name="countedAt" day="start" value={lastDay} required />
        <Input name="evidence" label={t('year.close.sheet')} />
        <Input name="note" label={t('year.close.note')} />
      </Form>
    </Card>
  );
}

/**
 * Returns the card of a proposed closing or reopening. A viewer who may decide on it gets the form to approve it. Its
 * proposer can withdraw it.
 */
async function loadProposalCard(visit: MemberVisit, book: Book, id: string) {
  const { t } = visit;
  const { node, proposals } = await visit.query(waitingDocument, { id });
  if (node?.__typename !== 'Proposal') return null;
  // `proposals` has only the proposals on which the viewer may decide.
  if (proposals?.some((proposal) => proposal.id === node.id)) return <ApprovalCard proposal={node} />;
  return (
    <Card
      title={t('year.close.waiting')}
      footer={book.mayRecord && <WithdrawOrReject proposal={node} title={t('decision.withdrawRequest')} />}
    >
      <Changes of={node} />
    </Card>
  );
}
