// The page that prints the statements of account of all members. Each statement begins a new sheet. If they are too
// long for one page, the parameter `skip` says how many members the earlier pages have covered.
import { intersection, union } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import { Withheld } from '../../../api/withheld';
import { EmptyState, LinkButton } from '../../../components';
import type { PageContent } from '../../../frame';
import { withParameter, type MemberVisit } from '../../../visit';
import { enterprisesByName } from '../../../parts/pickers/members-by-name';
import { PeriodForm } from '../../../parts/pickers/period';
import { backToBook, StatementSheet } from './statement';
import { readBookId, loadIssuer, loadStatement, type Statement } from './statement.query';
import { printPage } from '../../../parts/page-content';
import { isZero } from '../../../parts/money/amounts';
import { readWholeNumber } from '../../../address/parameters';

const document = graphql(`
  query AccountsOfMembers($book: ID) {
    trialBalance(book: $book) {
      account
    }
  }
`);

/** One page has about this many lines, which keeps it below 500 kB. A link leads to the next members. */
const mostLines = 1_200;

/** The head and the foot of a sheet take as much room as this many lines. */
const linesForHeadAndFoot = 5;

/** A member without a line in the period and without a balance gets no sheet. */
function needsSheet({ nodes }: Statement): boolean {
  const [broughtForward, ...linesOfPeriod] = nodes;
  return linesOfPeriod.length > 0 || !isZero(broughtForward.balance);
}

/**
 * Loads the ids of the members that have an account in the book, including former members, in the order of their names.
 */
async function loadMembers(visit: MemberVisit): Promise<string[]> {
  const { trialBalance } = await visit.query(document, { book: readBookId(visit) });
  if (!trialBalance) throw new Withheld();
  // A member's account is called "party:<its id>".
  const memberIds = trialBalance.flatMap(({ account }) => /^party:(enterprise_.+)/.exec(account)?.[1] ?? []);
  const idsSortedByName = (await enterprisesByName(visit, { membership: null })).map(({ id }) => id);
  // Members that the viewer can't find in the register of enterprises come last.
  return union(intersection(idsSortedByName, memberIds), memberIds);
}

/**
 * Loads as many statements as fit on a page, beginning with the member at the index `start`. `end` is the index of the
 * first member that did not fit.
 */
async function loadSheets(visit: MemberVisit, memberIds: readonly string[], start: number) {
  const sheets: Statement[] = [];
  let end = start;
  let lineCount = 0;
  for (const memberId of memberIds.slice(start)) {
    if (lineCount >= mostLines) break;
    const statement = await loadStatement(visit, memberId);
    lineCount += (statement?.nodes.length ?? 0) + linesForHeadAndFoot;
    if (statement && needsSheet(statement)) sheets.push(statement);
    end++;
  }
  return { sheets, end };
}

export async function statements(visit: MemberVisit): Promise<PageContent> {
  const { t } = visit;
  const [memberIds, issuer] = await Promise.all([loadMembers(visit), loadIssuer(visit)]);
  const skippedCount = readWholeNumber(visit, 'skip') ?? 0;
  const { sheets, end } = await loadSheets(visit, memberIds, skippedCount);
  const nextPageLink = end < memberIds.length && withParameter(visit, 'skip', `${end}`);
  return printPage(
    {
      back: backToBook(visit),
      title: t('print.allStatements'),
      note: t('print.statementCount', { count: sheets.length }),
      actions: nextPageLink && (
        <LinkButton href={nextPageLink}>{t('print.nextMembers', { count: memberIds.length - end })}</LinkButton>
      ),
    },
    <>
      <PeriodForm />
      {sheets.length === 0 && <EmptyState title={t('table.empty')} />}
      {sheets.map((sheet, index) => (
        <StatementSheet of={sheet} issuer={issuer} isLater={index > 0} />
      ))}
    </>,
  );
}
