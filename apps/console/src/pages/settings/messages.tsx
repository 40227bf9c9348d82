import { sortBy } from 'es-toolkit';
import { findLanguage } from '@jointly/languages';
import { languageNames } from '../../language/chosen-language';
import { graphql } from '../../api/graphql';
import { Badge, Card, Form, Input, Notice, Table } from '../../components';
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
    notifiedPersonIds
    messages {
      obstacle
      hasFailedCode
      writtenAt
      person {
        id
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

/**
 * The page that lists the newest message to each person. An `obstacle` is the reason why messages don't reach a person.
 * Those whom no notification reaches either come first, with those whose sign-in code has failed.
 */
export async function messages(visit: MemberVisit): Promise<PageContent> {
  const { t, format } = visit;
  const { messages: newestMessages, notifiedPersonIds, association } = await visit.query(document);
  const notifiedIds = new Set(notifiedPersonIds);
  const rows = (newestMessages ?? []).map((row) => {
    const isNotified = notifiedIds.has(row.person?.id ?? '');
    return { ...row, isNotified, isUnreached: !isNotified && row.obstacle !== null };
  });
  const unreachedCount = rows.filter(({ isUnreached }) => isUnreached).length;
  // An installation without a message service reaches nobody. The page says so once, and not for each person.
  const hasNoMessageService = newestMessages?.some(({ obstacle }) => obstacle === 'NO_SERVICE');
  const failedCount = newestMessages?.filter(({ hasFailedCode }) => hasFailedCode).length ?? 0;
  return settingsPage(
    { title: t('people.messages.title') },
    <>
      {hasNoMessageService && <Notice>{t('people.messages.obstacles.NO_SERVICE')}</Notice>}
      {unreachedCount > 0 && <Notice tone="wait">{t('push.unreachedPeople', { count: unreachedCount })}</Notice>}
      {failedCount > 0 && (
        <Notice tone="bad">
          {t('people.messages.failedCodes', { count: failedCount })}{' '}
          <a href={visit.linkTo('people', 'codes')}>{t('people.codes.title')}</a>
        </Notice>
      )}
      <Table
        name={t('people.messages.title')}
        rows={sortBy(rows, [({ isUnreached, hasFailedCode }) => !isUnreached && !hasFailedCode])}
        hasSearch
        columns={{
          name: {
            label: t('common.name'),
            value: ({ person }) => format.name(person),
            note: ({ obstacle, hasFailedCode }) =>
              joinWithCommas(
                hasFailedCode && t('people.messages.failedCode'),
                !hasNoMessageService && obstacle && t(`people.messages.obstacles.${obstacle}`),
              ),
          },
          reach: {
            label: t('push.reach'),
            place: 'end',
            cell: ({ isNotified, isUnreached }) =>
              isUnreached ? (
                <Badge tone="bad">{t('push.unreached')}</Badge>
              ) : (
                isNotified && <Badge tone="good">{t('push.on')}</Badge>
              ),
          },
          last: {
            label: t('people.messages.last'),
            value: ({ writtenAt }) => (writtenAt ? { at: writtenAt } : null),
            note: ({ subjects }) =>
              joinWithCommas(...(subjects ?? []).map((subject) => subject && 'title' in subject && subject.title)),
          },
          phone: { label: t('people.phone'), cell: ({ person }) => <Phone number={person?.phone} /> },
        }}
      />
      {isCoordinator(visit) && <LanguageForm locale={association?.locale ?? 'en'} />}
    </>,
  );
}

/**
 * The form for the association's language. The region of its locale, such as "ET" in "en-ET", stays the same, because
 * telephone numbers are read as numbers of that country.
 */
function LanguageForm({ locale }: { readonly locale: string }) {
  const { t } = useVisit();
  const { region } = new Intl.Locale(locale);
  const addRegion = (language: string): string => new Intl.Locale(language, region ? { region } : {}).toString();
  const options = Object.fromEntries(Object.entries(languageNames()).map(([tag, name]) => [addRegion(tag), name]));
  return (
    <Card title={t('people.messages.language')} note={t('people.messages.languageHelp')}>
      <Form mutation="changeLanguage" submit={t('common.save')} look="plain">
        <Input
          name="locale"
          label={t('myDetails.language')}
          options={options}
          value={addRegion(findLanguage(locale) ?? 'en')}
        />
      </Form>
    </Card>
  );
}
