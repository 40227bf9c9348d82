// What the pages of one book share: whose it is, the header and the tabs.
// A book is a set of accounts. The association has one, and so has each consortium.
import { categoryName, type Key } from '@jointly/languages';
import type { ComponentChildren } from 'preact';
import { withQuery } from '../../address/with-query';
import { graphql } from '../../api/graphql';
import { BookShown, LinkButton, MenuLink, Notice, PageHeader, Tabs } from '../../components';
import { hasLimitedPermit } from '../../components/shell/sections';
import type { PageContent } from '../../frame';
import { speakingOfConsortium } from '../../parts/joint-actions/book';
import { isClosed, keepsBooks, useMemberVisit, VisitContext, type MemberVisit } from '../../visit';

const document = graphql(`
  query Book($book: ID!, $isConsortium: Boolean!) {
    owner: node(id: $book) @include(if: $isConsortium) {
      ... on Consortium {
        title
        phase
        enterprise {
          id
        }
        spending {
          mostForExpense {
            amount
            currency
          }
        }
        officers {
          office
          person {
            id
          }
        }
      }
    }
    categories(book: $book) {
      account
      name
      isHidden
    }
    bankAccounts(book: $book) {
      account
      name
      isHidden
    }
    proposals(kinds: [PAYMENT]) {
      kind
    }
  }
`);

export type Book = Awaited<ReturnType<typeof loadBook>>;

/**
 * Loads what all pages of a book need: its owner, its categories, the viewer's rights, and links to its pages.
 * @param consortium the id of the consortium whose book it is; undefined for the association's book
 * @throws Withheld if the viewer may not see the book
 */
export async function loadBook(visit: MemberVisit, consortium: string | undefined) {
  const { t } = visit;
  const id = consortium ?? 'association';
  const linkTo = (...path: string[]) => visit.linkTo('money', ...(consortium ? [consortium] : []), ...path);
  const { owner, proposals, categories, bankAccounts } = await visit.query(document, {
    book: id,
    isConsortium: Boolean(consortium),
  });
  // The association's own book has no `owner`, and so none of these fields.
  const { title = '', phase, enterprise, spending, officers = [] } = owner && 'title' in owner ? owner : {};
  const bookkeeperIds = officers.filter(({ office }) => office !== 'BOARD').map(({ person }) => person?.id);
  const isElectedBookkeeper = bookkeeperIds.includes(visit.who.me?.person?.id);
  const isOpenToAssociationsOfficers = bookkeeperIds.length < 2 || phase === 'DISSOLVED';
  const back = [linkTo(), t('money.title')] as const;
  return {
    id,
    /** The id of the consortium whose book it is. It is undefined for the association's own book. */
    consortium,
    name: title,
    /** A consortium is also registered as an enterprise. This is the id of that enterprise. */
    ownerId: enterprise?.id,
    /** The largest expense that a consortium's officers may make now. */
    mostForExpense: spending?.mostForExpense,
    currency: visit.who.association?.currency ?? '',
    categories: categories ?? [],
    bankAccounts: bankAccounts ?? [{ account: 'bank', name: null, isHidden: null }],
    hasSeveralBanks: (bankAccounts?.length ?? 0) > 1,
    nameCategory: (account: string) =>
      categoryName(t, account, categories?.find((category) => category.account === account)?.name),
    /**
     * Whether the viewer may record entries. A consortium's book is kept by its elected officers. The association's
     * officers may record too while the consortium has fewer than two bookkeepers, and after it is dissolved.
     */
    mayRecord: isElectedBookkeeper || (keepsBooks(visit) && isOpenToAssociationsOfficers),
    /** Until a consortium has an officer, only the payments of its founders are recorded. */
    isFounding: Boolean(consortium) && bookkeeperIds.length === 0,
    toApproveCount: proposals?.filter(({ kind }) => kind === 'PAYMENT').length ?? 0,
    linkTo,
    /** Renders a link to one of the book's pages. */
    link: (page: string, text: Key) => <a href={linkTo(page)}>{t(text)}</a>,
    /** For a page's header: the way back to the book, or to one of its tabs. */
    back,
    backTo: (tab: Tab) =>
      listTabs(visit).includes(tab) ? ([linkTo(...tabPaths[tab]), t(`money.tabs.${tab}`)] as const) : back,
    /** The printed account of one party, or those of all members. */
    linkToStatement: (partyId?: string) =>
      withQuery(partyId ? visit.linkTo('print', 'statement', partyId) : visit.linkTo('print', 'statements', 'all'), {
        book: consortium,
      }),
  };
}

export interface InBook {
  readonly book: Book;
}

/**
 * Wraps a page of a consortium's book, so that it names the consortium below its heading and uses the texts for a
 * consortium. A page of the association's book is returned unchanged.
 */
export function withBookOwnerShown({ consortium: id, name: title }: Book, page: PageContent): PageContent {
  if (!id) return page;
  const body = (
    <BookShown.Provider value={{ id, title }}>
      <WithTextsOfConsortium>{page.body}</WithTextsOfConsortium>
    </BookShown.Provider>
  );
  return { ...page, body };
}

function WithTextsOfConsortium({ children }: { readonly children: ComponentChildren }) {
  const visit = useMemberVisit();
  const value = { ...visit, t: speakingOfConsortium(visit.t) };
  return <VisitContext.Provider value={value}>{children}</VisitContext.Provider>;
}

/** The tabs of a book in their order, with their paths. */
const tabPaths = {
  cashBook: [],
  receivables: ['receive'],
  payables: ['pay'],
  dues: ['dues'],
  statement: ['statement'],
};
type Tab = keyof typeof tabPaths;

/**
 * Lists the tabs that the viewer gets. An auditor whose permit is limited to a period gets only two, because the other
 * tabs show what is open today.
 */
const listTabs = (visit: MemberVisit): readonly Tab[] =>
  hasLimitedPermit(visit) ? ['cashBook', 'statement'] : (Object.keys(tabPaths) as Tab[]);

/** The top of each tab of a book. */
export function BookHeader({ book, tab }: InBook & { readonly tab: Tab }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { consortium, name, currency, toApproveCount } = book;
  // Few consortia charge dues. So a consortium has a link to its dues in the menu, and the tab only while it is open.
  const showsDuesTab = !consortium || tab === 'dues';
  const tabs = listTabs(visit)
    .filter((listedTab) => listedTab !== 'dues' || showsDuesTab)
    .map((listedTab) => ({
      href: book.linkTo(...tabPaths[listedTab]),
      label: t(`money.tabs.${listedTab}`),
      isCurrent: listedTab === tab,
    }));
  return (
    <>
      <PageHeader
        back={consortium ? [linkTo('consortia', consortium), name] : undefined}
        title={t('money.title')}
        note={t('money.amountsIn', { currency })}
        actions={book.mayRecord && !book.isFounding && <Actions book={book} tab={tab} />}
      />
      <Tabs label={t('money.title')} tabs={tabs} />
      {toApproveCount > 0 && (
        <Notice tone="wait">
          <a href={linkTo('money', 'confirm')}>{t('money.toApprove', { count: toApproveCount })}</a>
        </Notice>
      )}
    </>
  );
}

/** The buttons for the daily work, and the menu with rare entries, lists and settings that no tab leads to. */
function Actions({ book, tab }: InBook & { readonly tab: Tab }) {
  // The main button of a list of open items is the one that ticks them.
  const look = tab === 'receivables' || tab === 'payables' ? undefined : 'primary';
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { consortium } = book;
  return (
    <>
      <MenuLink href={book.linkTo('transfer')} label={t('money.forms.transfer.title')} />
      <MenuLink href={book.linkTo('tax')} label={t('money.transfer.TAX')} />
      <MenuLink href={book.linkTo('empties')} label={t('year.groups.EMPTIES')} />
      {consortium && <MenuLink href={book.linkTo('dues')} label={t('money.tabs.dues')} />}
      {consortium && <MenuLink href={book.linkTo('lend')} label={t('money.lendTitle')} />}
      <MenuLink href={book.linkTo('payments')} label={t('money.tabs.payments')} />
      <MenuLink href={withQuery(linkTo('invoices'), { book: consortium })} label={t('money.memberInvoices')} />
      <MenuLink href={linkTo('disputes')} label={t('dispute.list.title')} />
      {!consortium && <MenuLink href={book.linkTo('details')} label={t('money.paymentAccount.details')} />}
      <MenuLink href={book.linkTo('categories')} label={t('money.categories.title')} />
      <MenuLink
        href={book.linkTo('bank-accounts')}
        label={t(book.hasSeveralBanks ? 'money.banks.title' : 'money.banks.add')}
      />
      <MenuLink href={book.linkTo('opening')} label={t('opening.page')} />
      {!isClosed(visit) && (
        <>
          <LinkButton href={book.linkTo('bank')}>{t('money.importStatement')}</LinkButton>
          {!consortium && <LinkButton href={book.linkTo('entry')}>{t('money.forms.entry.title')}</LinkButton>}
          <LinkButton href={book.linkTo(consortium ? 'entry' : 'cash')} look={look} icon="add">
            {t(consortium ? 'money.forms.entry.title' : 'money.cash.title')}
          </LinkButton>
        </>
      )}
    </>
  );
}
