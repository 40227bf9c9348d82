// The page on which a person changes their own telephone number, e-mail address, language and messages. A contact is
// the telephone number or the e-mail address. In `myMessages`, `offered` lists the contacts to which this installation
// can send. `stopped` lists those on which the person wants no messages, and `refused` those that turned out not to
// exist.
import { orThrow } from '@jointly/kernel';
import type { ResultOf } from 'gql.tada';
import { findLanguage } from '@jointly/languages';
import { graphql } from '../../api/graphql';
import { languageNames } from '../../language/chosen-language';
import { Card, Checkbox, Form, Input, MutationContext, Notice, Row, Stack } from '../../components';
import { LanguageButtons } from '../../components/shell/shell';
import type { PageContent } from '../../frame';
import { useVisit, type MemberVisit } from '../../visit';
import { hours } from '../../messages/hours';
import { changesOnly } from '../../parts/members/send-changes';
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
  const detailsProps = {
    person: orThrow(me?.person, 'the viewer'),
    choice: orThrow(myMessages, 'the choice of messages'),
  };
  const languageTag = findLanguage(detailsProps.choice.language ?? association?.locale) ?? 'en';
  const language = orThrow(languageNames()[languageTag], 'the name of the language');
  return withHeader(
    { title: t('myDetails.title'), note: t('myDetails.help'), isNarrow: true },
    <>
      <Card>
        <Form mutation="changeOwnContacts" values={changesOnly} submit={t('common.save')}>
          <Contact {...detailsProps} contact="PHONE" />
          <Contact {...detailsProps} contact="EMAIL" />
          <DailyMessage {...detailsProps} />
        </Form>
      </Card>
      <Card title={t('myDetails.language')} note={t('myDetails.languageHelp', { language })}>
        <Row>
          <LanguageButtons />
        </Row>
      </Card>
    </>,
  );
}

function Contact({ person, choice, contact }: DetailsProps & { readonly contact: 'PHONE' | 'EMAIL' }) {
  const { t } = useVisit();
  const isPhone = contact === 'PHONE';
  const name = isPhone ? 'phone' : 'email';
  const currentContact = person[name];
  // A new contact waits until it is confirmed.
  const unconfirmedNewContact = isPhone ? person.newPhone : person.newEmail;
  const label = t(isPhone ? 'people.phone' : 'people.email');
  const isConfirmed = person.confirmedContacts.includes(contact);
  const isStopped = choice.stopped.includes(contact);
  const isRefused = choice.refused.includes(contact);
  const needsApproval = currentContact && !unconfirmedNewContact && (!isConfirmed || isRefused);
  return (
    <Stack isTight>
      <Input
        name={name}
        type={isPhone ? 'tel' : undefined}
        label={label}
        hint={currentContact && t('people.members.emptyToRemove')}
        value={currentContact}
        size={24}
      />
      {needsApproval && <input type="hidden" name={`resends.${name}`} />}
      {unconfirmedNewContact && (
        <Notice tone="wait">{t('myDetails.waiting', { contact: unconfirmedNewContact })}</Notice>
      )}
      {currentContact && !unconfirmedNewContact && !isConfirmed && <Notice>{t('myDetails.unconfirmed')}</Notice>}
      {currentContact && isRefused && <Notice tone="bad">{t('myDetails.refused')}</Notice>}
      {currentContact && !choice.offered.includes(contact) && <Notice>{t(`myDetails.notOffered.${contact}`)}</Notice>}
      {currentContact && isStopped && <Notice>{t('myDetails.stopped')}</Notice>}
    </Stack>
  );
}

function DailyMessage({ choice: { offered, stopped, hour } }: DetailsProps) {
  const { t } = useVisit();
  if (offered.length === 0) return null;
  return (
    <MutationContext.Provider value="chooseMessages">
      <h2>{t('message.settings.title')}</h2>
      {(['PHONE', 'EMAIL'] as const).map((contact) => (
        <Checkbox name="stopped" value={contact} checked={stopped.includes(contact)}>
          {t(`myDetails.stop.${contact}`)}
        </Checkbox>
      ))}
      <Input name="hour" label={t('message.settings.hour')} value={String(hour)} options={Object.fromEntries(hours)} />
    </MutationContext.Provider>
  );
}
