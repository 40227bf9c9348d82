import { graphql } from '../../api/graphql';
import { Card, Facts, LinkButton, Notice, Row } from '../../components';
import {
  entryFields,
  linkToEntry,
  formatMoment,
  describeActor,
  describeOtherDay,
  Papers,
  describeEntry,
  describeStep,
  type Entry,
} from './entry-parts';
import { Fields, recordedFields } from './fields';
import { inAuditFrame, linkWith, type AuditPage, type AuditVisit } from './frame';

const document = graphql(
  `
    query LogEntry($sequence: Int!) {
      logEntry(sequence: $sequence) {
        ...EntryFields
        causedBy
        detailCount
        details {
          ...RecordedFields
        }
      }
    }
  `,
  [entryFields, recordedFields],
);

/** One event with all that it says: its people, its dates, its papers and its fields. */
export const entryPage: AuditPage = async (visit, number = '') => {
  const { t, access } = visit;
  if (!/^[1-9]\d{0,8}$/.test(number)) return undefined;
  const { logEntry: entry } = await visit.query(document, { sequence: Number(number) });
  // The review and approvals name entries that were recorded outside the period of a permit.
  const outside = <Notice>{t('audit.entry.outside', { number })}</Notice>;
  if (!entry) return access.isFull ? undefined : { ...inAuditFrame(visit, { tab: 'history' }, outside), status: 404 };
  const { sequence, details, detailCount, causedBy } = entry;
  const title = t('audit.entry.number', { sequence });
  return inAuditFrame(
    visit,
    { tab: 'history', title },
    <>
      <Card title={describeEntry(visit, entry)} note={title} footer={listLinks(visit, entry)}>
        <Facts
          of={[
            [t('audit.history.action'), entry.within?.name],
            [t('audit.entry.recorded'), formatMoment(visit, entry.recordedAt)],
            [t('audit.entry.dated'), describeOtherDay(visit, entry)],
            [t('audit.entry.recordedBy'), describeActor(visit, entry.recordedBy)],
            causedBy !== null && [
              t('audit.entry.cause'),
              <a href={linkToEntry(visit, causedBy)}>{t('audit.entry.number', { sequence: causedBy })}</a>,
            ],
            ...listDecisions(visit, entry),
          ]}
        />
        <Papers of={entry} />
        {entry.papers.map(({ sha256 }) => (
          <small>{t('audit.entry.hash', { hash: sha256.replace(/.{16}(?!$)/g, '$& ') })}</small>
        ))}
      </Card>
      <Fields title={t('common.details')} of={details} />
      {detailCount > details.length && (
        <p>{t('audit.entry.firstRows', { count: details.length, total: detailCount })}</p>
      )}
    </>,
  );
};

const listDecisions = (visit: AuditVisit, { decisions }: Entry) =>
  decisions.map((decision) => {
    const { sequence, recordedAt } = decision;
    const label = describeStep(visit, decision, decisions);
    return [label, <a href={linkToEntry(visit, sequence)}>{formatMoment(visit, recordedAt)}</a>] as const;
  });

function listLinks(visit: AuditVisit, { within, sequence, type, topic }: Entry) {
  const { t } = visit;
  const action = ['PLAN', 'PEOPLE', 'RULES'].includes(topic) ? undefined : within?.id;
  const replayed = topic === 'MONEY' && visit.access.isFull ? 'books' : action;
  return (
    <Row>
      {replayed && (
        <LinkButton href={linkWith(visit, ['replay'], { of: replayed, entry: `${sequence}` })}>
          {t('audit.entry.replay')}
        </LinkButton>
      )}
      <LinkButton href={linkWith(visit, ['history'], { about: action, type })} look="quiet">
        {t('audit.entry.similar')}
      </LinkButton>
    </Row>
  );
}
