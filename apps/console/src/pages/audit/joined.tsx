// A table in the auditor's review. It lists the people who joined through the association's invitation link, with the
// two officers who let each of them in. These people act for a member without having signed any document.
import type { VariablesOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Table } from '../../components';
import type { AuditVisit } from './frame';

const document = graphql(`
  query JoinedByLink($start: DateTime, $end: DateTime) {
    auditAccess {
      joinedByLink(periodStartsAt: $start, periodEndsAt: $end) {
        start
        endedAt
        person {
          id
          name
        }
        enterprise {
          name
        }
        givenBy {
          name
        }
        confirmedBy {
          id
          name
        }
      }
    }
  }
`);

export async function loadJoinedTable({ t, format, query }: AuditVisit, period: VariablesOf<typeof document>) {
  const rows = (await query(document, period)).auditAccess?.joinedByLink ?? [];
  return (
    <Table
      id="joined"
      title={t('review.joined.title')}
      note={t('review.joined.help')}
      outcome={t('review.joined.count', { count: rows.length })}
      rows={rows}
      pageSize={10}
      empty={false}
      columns={{
        person: {
          label: t('common.name'),
          value: ({ person }) => format.name(person),
          note: ({ endedAt }) => endedAt && t('review.joined.ended', { day: format.dayAndYear(endedAt) }),
        },
        member: { label: t('common.member'), value: ({ enterprise }) => format.name(enterprise) },
        matched: { label: t('review.joined.matchedBy'), value: ({ givenBy }) => format.name(givenBy) },
        date: { label: t('review.joined.matchedOn'), day: 'start', place: 'brief' },
        approved: {
          label: t('review.joined.approvedBy'),
          value: ({ confirmedBy }) => format.name(confirmedBy),
          note: ({ person, confirmedBy }) => person?.id === confirmedBy?.id && t('review.joined.own'),
        },
      }}
    />
  );
}
