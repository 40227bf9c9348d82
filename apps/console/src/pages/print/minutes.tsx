import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { questionOf } from '../consortium/motion';
import { Why } from '../consortium/outcome';
import { meetingDocument } from '../consortium/query';
import { Seal, sealFields } from './seal';
import { joinWithCommas } from '../../texts/join-with-commas';

const document = graphql(
  `
    query Sealed {
      checkpoint {
        ...SealFields
      }
    }
  `,
  [sealFields],
);

/** The minutes of a meeting, to be signed by its chair. */
export async function minutes(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  // The firm is needed only for what a viewer can do in the meeting, which the minutes don't show.
  const { node: found } = await visit.query(meetingDocument, { id, firm: null });
  if (found?.__typename !== 'Meeting') return undefined;
  const { checkpoint } = await visit.query(document, {});
  const { title, startsAt, endsAt, items, consortium } = found;
  return {
    title: t('meeting.minutes'),
    body: (
      <>
        <PageHeader back={[linkTo('meetings', id), title]} title={`${t('meeting.minutes')}: ${title}`}>
          <p>{joinWithCommas(consortium?.enterprise?.name ?? consortium?.title, consortium?.registrationNumber)}</p>
          <p class="small">
            {t('meeting.times', {
              day: format.day(startsAt),
              from: format.time(startsAt),
              until: format.end(endsAt, startsAt),
            })}
          </p>
        </PageHeader>
        {items.map((item) => (
          <section>
            <h2>{questionOf(visit, item)}</h2>
            {item.result && (
              <>
                <p>
                  <b>{t(`meeting.outcomes.${item.result.outcome}`)}</b>
                </p>
                <Why result={item.result} />
                <p class="small">
                  {format.number(item.result.present)}{' '}
                  {t('meeting.result.present', { all: format.number(item.result.electorate) })},{' '}
                  {(['votesFor', 'votesAgainst', 'abstained'] as const)
                    .map((name) => `${format.number(item.result![name])} ${t(`meeting.counts.${name}`)}`)
                    .join(', ')}
                </p>
              </>
            )}
          </section>
        ))}
        <p class="sign">{t('print.chairSignature')}</p>
        <Seal checkpoint={checkpoint} />
      </>
    ),
  };
}
