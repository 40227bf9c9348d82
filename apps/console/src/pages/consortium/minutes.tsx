import { graphql } from '../../api/graphql';
import { PrintSheet, Stack } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { describeMotion } from './motion';
import { CountAndClause } from './outcome';
import { meetingDocument } from './query';
import { Seal, sealFields } from '../../parts/print/seal';
import { joinWithCommas } from '../../texts/join';
import { printPage } from '../../parts/page-content';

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
  const { node: meeting } = await visit.query(meetingDocument, { id, firm: null });
  if (meeting?.__typename !== 'Meeting') return undefined;
  // The footer prints a signed checkpoint of the event log. It proves later that the events were not changed.
  const { checkpoint } = await visit.query(document);
  const { title, startsAt, endsAt, items, consortium } = meeting;
  return printPage(
    { back: [linkTo('meetings', id), title], title: t('meeting.minutes') },
    <PrintSheet
      from={joinWithCommas(consortium?.enterprise?.name ?? consortium?.title, consortium?.registrationNumber)}
      title={`${t('meeting.minutes')}: ${title}`}
      details={t('meeting.times', {
        day: format.dayAndYear(startsAt),
        from: format.time(startsAt),
        until: format.end(endsAt, startsAt),
      })}
      signatures={[t('print.chairSignature')]}
      footer={<Seal checkpoint={checkpoint} />}
    >
      {meeting.isCountedEarly && <p>{t('meeting.countedEarly')}</p>}
      {items.map((item) => (
        <Stack isTight>
          <h3>{describeMotion(visit, item)}</h3>
          {item.result && (
            <>
              <p>
                <b>{t(`meeting.outcomes.${item.result.outcome}`)}</b>
              </p>
              <CountAndClause result={item.result} />
            </>
          )}
        </Stack>
      ))}
    </PrintSheet>,
  );
}
