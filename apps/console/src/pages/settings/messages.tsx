import { findLanguage } from '@jointly/languages';
import { languageNames } from '../../language/chosen-language';
import { graphql } from '../../api/graphql';
import { Card, Form, Input, Notice, Table } from '../../components';
import type { PageContent } from '../../frame';
import { isCoordinator, useVisit, type MemberVisit } from '../../visit';
import { joinWithCommas } from '../../texts/join';
import { Phone } from '../../parts/members/phone';
import { settingsPage } from './header';

const document = graphql(`
  query Messages {
    association {
      locale
    }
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
  const { t, format } = visit;
  const { messages: all, association } = await visit.query(document);
  // An installation without a message service reaches nobody. The page says so once, and not for each person.
  const sendsNone = all?.some(({ obstacle }) => obstacle === 'NO_SERVICE');
  return settingsPage(
    { title: t('people.messages.title') },
    <>
      {sendsNone && <Notice>{t('people.messages.obstacles.NO_SERVICE')}</Notice>}
      <Table
        name={t('people.messages.title')}
        rows={all ?? []}
        hasSearch
        columns={{
          name: {
            label: t('common.name'),
            value: ({ person }) => format.name(person),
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
      {isCoordinator(visit) && <Language locale={association?.locale ?? 'en'} />}
    </>,
  );
}

/** The country in the association's tag stays, since telephone numbers are read by it. */
function Language({ locale }: { readonly locale: string }) {
  const { t } = useVisit();
  const { region } = new Intl.Locale(locale);
  const tagOf = (language: string): string => new Intl.Locale(language, region ? { region } : {}).toString();
  const options = Object.fromEntries(Object.entries(languageNames()).map(([tag, name]) => [tagOf(tag), name]));
  return (
    <Card title={t('people.messages.language')} note={t('people.messages.languageHelp')}>
      <Form mutation="changeLanguage" submit={t('common.save')} look="plain">
        <Input
          name="locale"
          label={t('myDetails.language')}
          options={options}
          value={tagOf(findLanguage(locale) ?? 'en')}
        />
      </Form>
    </Card>
  );
}
