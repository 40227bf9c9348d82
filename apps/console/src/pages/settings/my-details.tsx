// A person's own telephone number, e-mail address, language and messages.
import { orThrow } from '@jointly/kernel';
import type { ResultOf } from 'gql.tada';
import { findLanguage } from '@jointly/languages';
import { graphql } from '../../api/graphql';
import { languageNames } from '../../language/chosen-language';
import { Card, Checkbox, Form, Input, Notice, Row, Stack } from '../../components';
import { LanguageButtons } from '../../components/shell/shell';
import type { PageContent } from '../../frame';
import { useVisit, type MemberVisit } from '../../visit';
import { hours } from '../../messages/hours';
import { withHeader } from '../../parts/page-content';

const document = graphql(`
  query MyDetails {
    association {
      locale
    }
    me {
      person {
        phone
        email
        newPhone
        newEmail
        confirmedContacts
      }
    }
    myMessages {
      offered
      stopped
      refused
      hour
      language
    }
  }
`);

type Data = ResultOf<typeof document>;

interface DetailsProps {
  readonly person: NonNullable<NonNullable<Data['me']>['person']>;
  readonly choice: NonNullable<Data['myMessages']>;
}

export async function myDetails(visit: MemberVisit): Promise<PageContent> {
  const { t } = visit;
  const { association, me, myMessages } = await visit.query(document);
  const parts = { person: orThrow(me?.person, 'the viewer'), choice: orThrow(myMessages, 'the choice of messages') };
  const languageTag = findLanguage(parts.choice.language ?? association?.locale) ?? 'en';
  const language = orThrow(languageNames()[languageTag], 'the name of the language');
  return withHeader(
    { title: t('myDetails.title'), note: t('myDetails.help'), isNarrow: true },
    <>
      <Contact {...parts} contact="PHONE" />
      <Contact {...parts} contact="EMAIL" />
      <Card title={t('myDetails.language')} note={t('myDetails.languageHelp', { language })}>
        <Row>
          <LanguageButtons />
        </Row>
      </Card>
      <DailyMessage {...parts} />
    </>,
  );
}

function Contact({ person, choice, contact }: DetailsProps & { readonly contact: 'PHONE' | 'EMAIL' }) {
  const { t } = useVisit();
  const isPhone = contact === 'PHONE';
  const name = isPhone ? 'phone' : 'email';
  const present = person[name];
  // A new contact waits until it is confirmed.
  const waiting = isPhone ? person.newPhone : person.newEmail;
  const label = t(isPhone ? 'people.phone' : 'people.email');
  const isConfirmed = person.confirmedContacts.includes(contact);
  const isStopped = choice.stopped.includes(contact);
  return (
    <Card>
      <Stack>
        {waiting && <Notice tone="wait">{t('myDetails.waiting', { contact: waiting })}</Notice>}
        {present && !waiting && !isConfirmed && <Notice>{t('myDetails.unconfirmed')}</Notice>}
        {present && choice.refused.includes(contact) && <Notice tone="bad">{t('myDetails.refused')}</Notice>}
        {present && !choice.offered.includes(contact) && <Notice>{t(`myDetails.notOffered.${contact}`)}</Notice>}
        {present && isStopped && <Notice>{t('myDetails.stopped')}</Notice>}
        {/* The fixed value tells the forms apart after a refusal. */}
        <Form
          mutation="changeOwnContacts"
          class="inline"
          values={{ 'notice.of': contact }}
          submit={t('common.save')}
          look="plain"
        >
          <Input
            name={name}
            type={isPhone ? 'tel' : undefined}
            label={label}
            value={present ?? ''}
            size={24}
            required
          />
        </Form>
        {present && (
          <Form
            mutation="changeOwnContacts"
            values={{ removes: contact }}
            submit={t('people.members.removeContact', { contact: present })}
            look="plain"
          />
        )}
      </Stack>
    </Card>
  );
}

function DailyMessage({ choice: { offered, stopped, hour } }: DetailsProps) {
  const { t } = useVisit();
  if (offered.length === 0) return null;
  return (
    <Card title={t('message.settings.title')}>
      <Form mutation="chooseMessages" submit={t('common.save')} look="plain">
        {(['PHONE', 'EMAIL'] as const).map((contact) => (
          <Checkbox name="stopped" value={contact} checked={stopped.includes(contact)}>
            {t(`myDetails.stop.${contact}`)}
          </Checkbox>
        ))}
        <Input
          name="hour"
          label={t('message.settings.hour')}
          value={String(hour)}
          options={Object.fromEntries(hours)}
        />
      </Form>
    </Card>
  );
}
