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

/** Matches a whole number from 1 to 999,999,999. */
const sequencePattern = /^[1-9]\d{0,8}$/;

/** The page of one event, with its people, its dates, its papers and its fields. */
export const entryPage: AuditPage = async (visit, number = '') => {
  const { t } = visit;
  if (!sequencePattern.test(number)) return undefined;
  const { logEntry: entry } = await visit.query(document, { sequence: Number(number) });
  if (!entry) return visit.access.isFull ? undefined : outsidePermitPage(visit, number);
  const { sequence, details, detailCount, causedBy } = entry;
  const title = t('audit.entry.number', { sequence });
  return inAuditFrame(
    visit,
    { tab: 'history', title },
    <>
      <Card title={describeEntry(visit, entry)} note={title} footer={renderLinks(visit, entry)}>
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
          <small>{t('audit.entry.hash', { hash: splitHash(sha256) })}</small>
        ))}
      </Card>
      <Fields title={t('common.details')} of={details} />
      {detailCount > details.length && (
        <p>{t('audit.entry.firstRows', { count: details.length, total: detailCount })}</p>
      )}
    </>,
  );
};

/**
 * The page that says that an entry is outside the viewer's permit. Auditors can get here, because the review and
 * approvals can link to entries that were recorded outside the permit's period.
 */
function outsidePermitPage(visit: AuditVisit, number: string) {
  const notice = <Notice>{visit.t('audit.entry.outside', { number })}</Notice>;
  return { ...inAuditFrame(visit, { tab: 'history' }, notice), status: 404 };
}

/** Puts a space between blocks of 16 characters. */
const splitHash = (hash: string): string => hash.replace(/.{16}(?!$)/g, '$& ');

const listDecisions = (visit: AuditVisit, { decisions }: Entry) =>
  decisions.map((decision) => {
    const { sequence, recordedAt } = decision;
    const label = describeStep(visit, decision, decisions);
    return [label, <a href={linkToEntry(visit, sequence)}>{formatMoment(visit, recordedAt)}</a>] as const;
  });

/** Links to the replay at this entry, and to the history of similar entries. */
function renderLinks(visit: AuditVisit, { within, sequence, type, topic }: Entry) {
  const { t } = visit;
  // `within` is usually the entry's joint action. But entries of these topics belong to no joint action.
  const isOutsideActions = ['PLAN', 'PEOPLE', 'RULES'].includes(topic);
  const actionId = isOutsideActions ? undefined : within?.id;
  const replaysBooks = topic === 'MONEY' && visit.access.isFull;
  const replaySubject = replaysBooks ? 'books' : actionId;
  return (
    <Row>
      {replaySubject && (
        <LinkButton href={linkWith(visit, ['replay'], { of: replaySubject, entry: `${sequence}` })}>
          {t('audit.entry.replay')}
        </LinkButton>
      )}
      <LinkButton href={linkWith(visit, ['history'], { about: actionId, type })} look="quiet">
        {t('audit.entry.similar')}
      </LinkButton>
    </Row>
  );
}
