import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { joinWithCommas } from '../../texts/join-with-commas';

const document = graphql(`
  query Messages {
    messages {
      obstacle
      writtenAt
      person {
        name
        phone
      }
      subjects {
        ... on BulkPurchase {
          title
        }
      }
    }
  }
`);

/** The newest message to each person. People whom messages do not reach come first. */
export async function messages(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, format } = visit;
  const { messages: all } = await visit.query(document, {});
  // An installation without a message service reaches nobody. The page says so once, and not for each person.
  const sendsNone = all?.some(({ obstacle }) => obstacle === 'NO_SERVICE');
  return {
    title: t('people.messages.title'),
    body: (
      <>
        <PageHeader back={[linkTo('people'), t('people.title')]} title={t('people.messages.title')} />
        {sendsNone && <p>{t('people.messages.obstacles.NO_SERVICE')}</p>}
        <ul class="rows large">
          {(all ?? []).map(({ obstacle, writtenAt, person, subjects }) => (
            <li>
              <span>
                {person?.name ?? t('common.erasedName')}
                <small>
                  {joinWithCommas(
                    !sendsNone && obstacle && t(`people.messages.obstacles.${obstacle}`),
                    writtenAt && `${format.day(writtenAt)}, ${format.time(writtenAt)}`,
                    ...(subjects ?? []).map((one) => one && 'title' in one && one.title),
                  )}
                </small>
              </span>
              {person?.phone && <a href={`tel:${person.phone}`}>{person.phone}</a>}
            </li>
          ))}
        </ul>
      </>
    ),
  };
}
