// Warns of past actions whose bills an opening list may contain a second time.
import { graphql } from '../../../api/graphql';
import { Notice } from '../../../components';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query RecordsBilledUntil($datedAt: DateTime!) {
    recordsBilledUntil(datedAt: $datedAt) {
      id
      title
      happenedAt
    }
  }
`);

export async function warnOfBilledRecords({ t, format, linkTo, query }: MemberVisit, datedAt: string) {
  const { recordsBilledUntil: records } = await query(document, { datedAt });
  if (!records?.length) return null;
  return (
    <Notice tone="bad">
      {t('opening.billedRecords')}
      {records.map(({ id, title, happenedAt }) => (
        <>
          <br />
          <a href={linkTo('recorded', id)}>{title}</a>, {format.dayAndYear(happenedAt)}
        </>
      ))}
    </Notice>
  );
}
