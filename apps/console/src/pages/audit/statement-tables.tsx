// These tables put each line of a signed statement beside the amount that follows from the log.
import { nameStatementRow } from '@jointly/languages';
import { graphql, type ResultField } from '../../api/graphql';
import { Notice, Table } from '../../components';
import { isZero, subtract } from '../../parts/money/amounts';
import { useMemberVisit, type MemberVisit } from '../../visit';

export const statementDocument = graphql(`
  query ReplayStatement($book: ID, $yearEndsAt: DateTime!, $number: Int!) {
    replayStatement(book: $book, yearEndsAt: $yearEndsAt, number: $number) {
      closedAt
      reopenedAt
      agrees
      lines {
        part
        name
        group
        actionTitle
        categoryAccount
        categoryName
        agrees
        signed {
          amount
          currency
        }
        recomputed {
          amount
          currency
        }
        previousSigned {
          amount
          currency
        }
        previousRecomputed {
          amount
          currency
        }
      }
    }
  }
`);

type Statement = ResultField<typeof statementDocument, 'replayStatement'>;
type Line = Statement['lines'][number];

const parts = ['income', 'expenses', 'assets', 'liabilities', 'funds', 'notes'] as const;

function nameLine({ t }: MemberVisit, line: Line): string {
  if (line.name !== 'ACCOUNTS') return t(`recompute.line.${line.name}`);
  return nameStatementRow(t, line.part.toLowerCase(), { ...line, group: line.group ?? '' });
}

function describeResult({ t, format }: MemberVisit, { agrees, signed, recomputed }: Line): string {
  if (agrees) return t('recompute.agrees');
  const difference = subtract(signed, recomputed);
  return isZero(difference)
    ? t('recompute.differsBefore')
    : t('recompute.differsBy', { difference: format.money(difference) });
}

function buildColumns(visit: MemberVisit, lines: readonly Line[]) {
  const { t } = visit;
  const hasYearBefore = lines.some((line) => !isZero(line.previousSigned) || !isZero(line.previousRecomputed));
  const yearBefore = {
    previousSigned: { label: t('recompute.yearBefore'), value: 'previousSigned' },
    previousRecomputed: { label: t('recompute.yearBeforeRecomputed'), value: 'previousRecomputed' },
  } as const;
  return {
    line: { label: t('recompute.what'), value: (line: Line) => nameLine(visit, line) },
    signed: { label: t('recompute.signed'), value: 'signed' },
    recomputed: { label: t('recompute.recomputed'), value: 'recomputed' },
    ...(hasYearBefore && yearBefore),
    result: {
      label: t('recompute.result'),
      value: (line: Line) => describeResult(visit, line),
      tone: ({ agrees }: Line) => (agrees ? 'good' : 'bad'),
      place: 'key',
    },
  } as const;
}

export function StatementTables({ of: { agrees, closedAt, reopenedAt, lines } }: { readonly of: Statement }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <>
      {reopenedAt && <Notice tone="wait">{t('recompute.reopened')}</Notice>}
      <Notice
        tone={agrees ? 'good' : 'bad'}
        title={t(agrees ? 'recompute.statementAgrees' : 'recompute.statementDiffers')}
      >
        {t('recompute.untilClosing', { day: format.dayAndYear(closedAt) })}
      </Notice>
      {parts.map((part) => {
        const rows = lines.filter((line) => line.part === part.toUpperCase());
        return (
          rows.length > 0 && (
            <Table
              id={part}
              title={t(`recompute.part.${part}`)}
              note={part === 'notes' && t('recompute.savingsAndIncome')}
              rows={rows}
              pageSize={Infinity}
              columns={buildColumns(visit, rows)}
            />
          )
        );
      })}
    </>
  );
}
