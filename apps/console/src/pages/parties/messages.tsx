import { graphql } from '../../api/graphql';
import { Notice, Table } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { joinWithCommas } from '../../texts/join-with-commas';
import { Phone, SettingsHeader } from './tabs';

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
  const { t } = visit;
  const { messages: all } = await visit.query(document, {});
  // An installation without a message service reaches nobody. The page says so once, and not for each person.
  const sendsNone = all?.some(({ obstacle }) => obstacle === 'NO_SERVICE');
  return {
    title: t('people.messages.title'),
    body: (
      <>
        <SettingsHeader visit={visit} title={t('people.messages.title')} />
        {sendsNone && <Notice>{t('people.messages.obstacles.NO_SERVICE')}</Notice>}
        <Table
          name={t('people.messages.title')}
          rows={all ?? []}
          hasSearch
          columns={{
            name: {
              label: t('people.name'),
              value: ({ person }) => person?.name ?? t('common.erasedName'),
              note: ({ obstacle }) => !sendsNone && obstacle && t(`people.messages.obstacles.${obstacle}`),
            },
            last: {
              label: t('people.messages.last'),
              value: ({ writtenAt }) => (writtenAt ? { at: writtenAt } : null),
              note: ({ subjects }) =>
                joinWithCommas(...(subjects ?? []).map((one) => one && 'title' in one && one.title)),
            },
            phone: { label: t('people.phone'), cell: ({ person }) => <Phone number={person?.phone} /> },
          }}
        />
      </>
    ),
  };
}
