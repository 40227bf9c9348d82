// Chooses a closed annual statement, and shows it beside its recomputation from the log.
import type { ComponentChildren } from 'preact';
import { localDay } from '@jointly/kernel';
import { graphql, type ResultRow } from '../../api/graphql';
import { Card, LinkButton, Menu, Notice, Row } from '../../components';
import { nameOfYear } from '../../parts/money/year-name';
import { lastMomentBefore } from '../../texts/moments';
import { QueryFailed, useMemberVisit, type MemberVisit } from '../../visit';
import { linkWith, type AuditVisit } from './frame';
import { statementDocument, StatementTables } from './statement-tables';

const document = graphql(`
  query ClosedStatements {
    closedStatements {
      consortium {
        id
        name
      }
      startsAt
      endsAt
      number
      isInForce
      isReached
    }
  }
`);

/**
 * A statement `isInForce` unless its year was reopened since. It `isReached` if the auditor's permit covers the year's
 * entries up to the closing. Only then can it be recomputed.
 */
type Statement = ResultRow<typeof document, 'closedStatements'>;

/** Whether the API refused the query because of this argument. */
export const isArgumentRefused = (error: unknown, argument: string): boolean =>
  error instanceof QueryFailed && error.errors[0]?.extensions?.['field'] === argument;

export const loadClosedStatements = async (visit: MemberVisit): Promise<readonly Statement[]> =>
  (await visit.query(document)).closedStatements ?? [];

/** The key is a part of addresses, so it stays in UTC. */
const toKey = ({ consortium, startsAt, number }: Statement): string =>
  [consortium?.id, localDay(startsAt, 'UTC'), number].filter(Boolean).join('.');

const listDays = ({ format }: MemberVisit, { startsAt, endsAt }: Statement) => ({
  from: format.field(startsAt),
  until: format.field(lastMomentBefore(endsAt)),
});

/**
 * Finds the statement that the address names, by its key or by the days of its year. Without either, it is the latest one
 * in force of the association's own book. With `recorded`, the address asks for the figures of a period instead.
 */
export function chooseStatement(visit: MemberVisit, statements: readonly Statement[]): Statement | undefined {
  const parameters = visit.address.searchParams;
  if (parameters.has('recorded')) return undefined;
  if (parameters.has('statement'))
    return statements.find((statement) => toKey(statement) === parameters.get('statement'));
  const hasAskedDays = (statement: Statement) =>
    Object.entries(listDays(visit, statement)).every(([name, day]) => (parameters.get(name) ?? day) === day);
  return statements.find((statement) => statement.isInForce && !statement.consortium && hasAskedDays(statement));
}

function nameStatement(visit: MemberVisit, statement: Statement): string {
  const title = visit.t('recompute.statement', { year: nameOfYear(visit, statement), number: statement.number });
  return statement.consortium ? `${statement.consortium.name} · ${title}` : title;
}

export function StatementMenu({ statements }: { readonly statements: readonly Statement[] }) {
  const visit = useMemberVisit();
  return (
    <Menu label={visit.t('recompute.statements')}>
      {statements.map((statement) => (
        <a href={linkWith(visit, ['recompute'], { statement: toKey(statement) })}>{nameStatement(visit, statement)}</a>
      ))}
    </Menu>
  );
}

async function loadTables(visit: MemberVisit, { consortium, endsAt: yearEndsAt, number, isReached }: Statement) {
  const { t } = visit;
  if (!isReached)
    return (
      <Notice tone="wait" title={t('recompute.notReached')}>
        {t('audit.permit.withoutLateEntries')}
      </Notice>
    );
  try {
    const { replayStatement } = await visit.query(statementDocument, {
      book: consortium?.id ?? null,
      yearEndsAt,
      number,
    });
    return replayStatement ? (
      <StatementTables of={replayStatement} />
    ) : (
      <Notice tone="wait">{t('recompute.notReached')}</Notice>
    );
  } catch (error) {
    if (isArgumentRefused(error, 'yearEndsAt')) return <Notice tone="wait">{t('recompute.tooLong')}</Notice>;
    throw error;
  }
}

export async function loadStatementComparison(visit: AuditVisit, statement: Statement, menu: ComponentChildren) {
  const { t, linkTo } = visit;
  return (
    <>
      <div class="row ends">
        <h2>{nameStatement(visit, statement)}</h2>
        {menu}
      </div>
      {await loadTables(visit, statement)}
      {statement.isReached && visit.access.start && <Notice>{t('recompute.onlyBalancesBefore')}</Notice>}
      <Card title={t('recompute.further')}>
        {statement.isReached && <p>{t('recompute.onServer')}</p>}
        <Row>
          <LinkButton href={linkTo('audit', 'export')}>{t('audit.steps.export')}</LinkButton>
          <LinkButton href={linkWith(visit, ['recompute'], { recorded: '1', ...listDays(visit, statement) })}>
            {t('recompute.asRecorded')}
          </LinkButton>
        </Row>
      </Card>
    </>
  );
}
