// Stands in for a page that the server can't show yet.
import { Incomplete, type Unavailable } from './api/unavailable';
import { Button, Card, Field, Meter, Notice, PageHeader, Row, Stack } from './components';
import { renewDoneCookie } from './forms/done';
import { renderPage } from './frame';
import { useVisit, type Visit } from './visit';

/** What was sent to the page. A form that has made a `secret` is done. */
interface Sent {
  readonly form?: FormData | undefined;
  readonly secret?: string | undefined;
}

function findReason({ isLate, percent, retryAfter }: Unavailable): 'busy' | 'unavailable' | 'updating' | 'preparing' {
  if (retryAfter) return 'busy';
  if (!isLate) return 'unavailable';
  return percent === undefined ? 'updating' : 'preparing';
}

/**
 * Says why the server can't answer now. A page that was only asked for reloads by itself if waiting helps. If a form
 * was sent, the page offers to send it again.
 */
export function waitingPage(visit: Visit & Sent, unavailable: Unavailable): Response {
  const { t, format, form, secret } = visit;
  const { percent, retryAfter, status } = unavailable;
  const reason = unavailable instanceof Incomplete ? 'incomplete' : findReason(unavailable);
  const title = t(`waiting.${reason}.title`);
  const reloads = reason !== 'unavailable' && reason !== 'incomplete' && !form;
  const isUnfinished = form !== undefined && !secret;
  const body = (
    <>
      <PageHeader title={title} />
      <Card>
        <Stack>
          {(!isUnfinished || reason === 'incomplete') && <p>{t(`waiting.${reason}.text`)}</p>}
          {percent !== undefined && (
            <Stack isTight>
              <Meter value={percent} of={100} />
              <p>{t('waiting.progress', { share: format.percent(percent / 100) })}</p>
            </Stack>
          )}
          {reloads && <p>{t('waiting.reloads')}</p>}
          {secret && (
            <Field
              name="secret"
              type="textarea"
              label={t('keys.secret.label')}
              hint={t('keys.secret.hint')}
              value={secret}
              required
            />
          )}
          {isUnfinished && <SendAgain form={form} />}
        </Stack>
      </Card>
    </>
  );
  // If the server named a time to retry, the page waits a minute longer, so that the person's work budget is then
  // enough for a whole download.
  const reloadAfter = retryAfter ? retryAfter + 60 : 5;
  const content = { title, body, status, retryAfter, isNarrow: true, ...(reloads && { reloadAfter }) };
  // The frame need not repeat that entries are missing.
  const withoutNotice = { ...visit, answers: { areIncomplete: false } };
  // `done` is the notice about an earlier form, such as "Saved". After a form it is left out, since it could be taken
  // for the answer to this one. Otherwise its cookie is renewed, so that the reloaded page still shows the notice.
  return form
    ? renderPage({ ...withoutNotice, done: undefined }, content)
    : renewDoneCookie(visit, renderPage(withoutNotice, content));
}

/**
 * Offers to send a form again. Hidden fields carry its values and its idempotency key, so that nothing is saved twice.
 * Hidden fields can't carry files, so a form with files asks for a reload, with which the browser sends them again.
 */
function SendAgain({ form }: { readonly form: FormData }) {
  const { t } = useVisit();
  // A long list that the server keeps is sent by its key alone.
  const fields = [...form].filter(([name]) => !form.has(`kept.${name}`));
  // A form that was refused before it was read has no values.
  const needsReload = fields.length === 0 || fields.some(([, value]) => typeof value !== 'string' && value.size > 0);
  return (
    <form id="again" method="post" encType="multipart/form-data" class="form">
      <Notice tone="wait" role="alert">
        {t('waiting.sendAgainSoon')}
      </Notice>
      {fields.map(([name, value]) => typeof value === 'string' && <input type="hidden" {...{ name, value }} />)}
      {needsReload ? (
        <p>{t('waiting.reloadToSend')}</p>
      ) : (
        <Row>
          <Button look="primary">{t('waiting.sendAgain')}</Button>
        </Row>
      )}
    </form>
  );
}
