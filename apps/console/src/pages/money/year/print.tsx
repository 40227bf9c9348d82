// The annual statement on paper, for the general assembly. Its footer has a seal, which is a checkpoint of the log. A
// closed year has the checkpoint of its closing, and a draft has the latest checkpoint.
import { graphql } from '../../../api/graphql';
import { PrintSheet, Download } from '../../../components';
import type { Sheet } from '../../../downloads/sheet';
import type { PageContent } from '../../../frame';
import type { MemberVisit } from '../../../visit';
import { Seal, sealFields } from '../../../parts/print/seal';
import type { Book } from '../book';
import { balanceDay, CashCount, PartTables, stateInWords, yearNames } from './figures';
import { buildParts, type Part } from './statement-parts';
import { loadStatement, type Statement } from './statement.query';
import { linkToYear, loadYears } from './years';
import { nameOfYear } from '../../../parts/money/year-name';
import { printPage } from '../../../parts/page-content';
import { listHeadings } from '../../../downloads/columns';

const closedDocument = graphql(`
  query ClosingSeal($book: ID!, $yearEndsAt: DateTime!, $number: Int!) {
    checkpoint: closingCheckpoint(book: $book, yearEndsAt: $yearEndsAt, number: $number) {
      note
      onPaper
    }
  }
`);

const draftDocument = graphql(
  `
    query DraftSeal {
      checkpoint {
        ...SealFields
      }
    }
  `,
  [sealFields],
);

export async function printedStatement(visit: MemberVisit, book: Book): Promise<PageContent | undefined> {
  const { t } = visit;
  const { year } = await loadYears(visit, book);
  const statement = year && (await loadStatement(visit, book, year));
  if (!year || !statement) return undefined;
  const { closing, lateEntryCount } = statement;
  const { checkpoint } = await (closing
    ? visit.query(closedDocument, { book: book.id, yearEndsAt: year.endsAt, number: closing.number })
    : visit.query(draftDocument));

  const title = t(year.status === 'CLOSED' || closing ? 'year.printTitle' : 'year.draftTitle', {
    year: nameOfYear(visit, year),
  });
  const signatures = [
    t('year.signs.proposed', { name: statement.proposerName ?? '' }),
    t('year.signs.approved', { name: statement.approverName ?? '' }),
  ];
  return printPage(
    {
      back: [linkToYear(visit, book, 'statement', year), t('money.tabs.statement')],
      title,
      actions: <Download sheet={() => buildSheet(visit, title, statement)} isBare />,
    },
    <PrintSheet
      from={statement.bookName}
      title={title}
      details={t('money.amountsIn', { currency: book.currency })}
      signatures={signatures}
      footer={<Seal checkpoint={checkpoint} covers={closing?.sequence} />}
    >
      <p>{stateInWords(visit, statement, year.status === 'CLOSED')}</p>
      <h3>{t('year.incomeAndExpenses')}</h3>
      <PartTables of={statement} parts={['income', 'expenses']} />
      <h3>{t('year.balanceOn', { day: visit.format.dayAndYear(balanceDay(visit, statement)) })}</h3>
      <PartTables of={statement} parts={['assets', 'liabilities', 'saved']} />
      <CashCount statement={statement} />
      <p>
        {t('year.passedOn')} {lateEntryCount > 0 && t('year.lateEntries', { count: lateEntryCount })}
      </p>
    </PrintSheet>,
  );
}

/** Builds the download's rows for one part of the statement: its lines and its total, without subtotals. */
function buildRows({ title, lines, total }: Part) {
  const listedLines = lines.filter(({ isSubtotal }) => !isSubtotal);
  if (total) listedLines.push(total);
  return listedLines.map(({ label, amount, previous }) => [title, label, amount, previous]);
}

function buildSheet(visit: MemberVisit, name: string, statement: Statement): Sheet {
  const { income, expenses, assets, liabilities, saved } = buildParts(visit, statement, 'download');
  const rows = [income, expenses, assets, liabilities, saved].flatMap(buildRows);
  const [year, previous] = yearNames(visit, statement);
  const { currency } = statement.surplus;
  return { name, head: listHeadings(visit.t, 'annualStatement', { year, previous, currency }), rows };
}
