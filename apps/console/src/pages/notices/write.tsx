// The page on which an officer writes a notice. It can be sent only from its preview, which counts the messages.
import { graphql, type ResultField } from '../../api/graphql';
import { Alert, Button, Facts, Hidden, Input, MutationForm, Notice, Row } from '../../components';
import { readText } from '../../forms/form-text';
import type { Page } from '../../page';
import { findPathOfAction } from '../../parts/joint-actions/folders';
import { formPage } from '../../parts/page-content';
import { useVisit, type MemberVisit } from '../../visit';
import { refusalFields } from '../../api/refusal.query';
import { loadBoard } from './board';

const document = graphql(
  `
    query NoticePreview($actionId: ID, $text: String!) {
      noticePreview(actionId: $actionId, text: $text) {
        memberCount
        mailCount
        phoneCount
        textMessage
        segmentsPerPhone
        textMessageCount
        waitsForMorning
        refusal {
          ...RefusalFields
          path
        }
      }
      reach(actionId: $actionId) {
        notifiedCount
        unreachedNames
      }
    }
  `,
  [refusalFields],
);

type Messages = ResultField<typeof document, 'noticePreview'> & ResultField<typeof document, 'reach'>;

const waitsForMorning = (messages: Messages): boolean =>
  messages.waitsForMorning && messages.mailCount + messages.phoneCount + messages.notifiedCount > 0;

async function loadMessages({ query }: MemberVisit, actionId: string | null, text: string): Promise<Messages | null> {
  const { noticePreview, reach } = await query(document, { actionId, text });
  return noticePreview && reach && { ...noticePreview, ...reach };
}

function Preview({ text, messages }: { readonly text: string; readonly messages: Messages }) {
  const { t, format } = useVisit();
  const { memberCount, mailCount, phoneCount, segmentsPerPhone, textMessageCount, unreachedNames } = messages;
  return (
    <>
      <Hidden values={{ text }} />
      <Notice>
        <p dir="auto">{phoneCount > 0 ? messages.textMessage : text}</p>
      </Notice>
      <Facts
        of={[
          [t('notices.members'), format.number(memberCount)],
          [t('push.notifications'), format.number(messages.notifiedCount)],
          [t('notices.mails'), format.number(mailCount)],
          [t('notices.phones'), format.number(phoneCount)],
        ]}
        total={[t('notices.textMessages'), format.number(textMessageCount)]}
      />
      {textMessageCount > phoneCount && <small>{t('notices.segments', { count: segmentsPerPhone })}</small>}
      {memberCount === 0 && <Notice tone="wait">{t('notices.nobody')}</Notice>}
      {waitsForMorning(messages) && <Notice tone="wait">{t('notices.night')}</Notice>}
      {unreachedNames.length > 0 && (
        <details>
          <summary>{t('notices.unreached', { count: unreachedNames.length })}</summary>
          <p>{format.list(unreachedNames.toSorted(format.compare))}</p>
        </details>
      )}
      <Row>
        <Button look="primary">{t('notices.send')}</Button>
        <Button name="ask" value="change">
          {t('notices.change')}
        </Button>
      </Row>
    </>
  );
}

function Draft({ text, refusal }: { readonly text: string; readonly refusal: Messages['refusal'] | undefined }) {
  const { t, format, refused } = useVisit();
  return (
    <>
      <Alert>{refusal && !refused?.reasons.length && format.refusal(refusal)}</Alert>
      <Input
        name="text"
        type="textarea"
        label={t('notices.text')}
        hint={t('notices.hint')}
        maxLength={300}
        value={text}
      />
      <Row>
        <Button look="primary" name="ask" value="preview">
          {t('common.preview')}
        </Button>
      </Row>
    </>
  );
}

export const noticePage: Page = async (visit, ...path) => {
  const { t, linkTo } = visit;
  const [actionId] = path;
  if (!(await loadBoard(visit, actionId))?.mayWrite) return undefined;
  const form = visit.refused?.form ?? visit.form;
  const text = form ? readText(form, 'text') : '';
  const isWritten = form !== undefined && form.get('ask') !== 'change';
  const messages = isWritten ? await loadMessages(visit, actionId ?? null, text) : null;
  const back = linkTo(...(findPathOfAction(actionId ?? '') ?? []));
  return formPage(
    {
      title: t('notices.write'),
      note: t(actionId ? 'notices.toParticipants' : 'notices.toAll'),
      back: [back, t('common.cancel')],
    },
    <MutationForm
      class="form"
      mutation="sendNotice"
      values={{ actionId }}
      then={back}
      done={t(messages && waitsForMorning(messages) ? 'notices.sentAtNight' : 'done.sendNotice')}
    >
      {messages && !messages.refusal ? (
        <Preview text={text} messages={messages} />
      ) : (
        <Draft text={text} refusal={messages?.refusal} />
      )}
    </MutationForm>,
  );
};
