import type { MessageServer } from '@jointly/console-contract';
import { Button, Card, Field, Notice, Row } from '../../components';
import { readText } from '../../forms/form-text';
import { renderPage } from '../../frame';
import { withHeader } from '../../parts/page-content';
import type { Visit } from '../../visit';

/**
 * OAuth's authorization endpoint leads to this page. The person gets a code by message or from two officers, and types
 * it into the app. The page has no field for the code, because a code works once and the app needs it.
 */
export function appCodePage(visit: Visit, messages: MessageServer | undefined, form?: FormData): Response {
  const { t } = visit;
  const contact = form && readText(form, 'to');
  if (contact) messages?.sendCodes(contact, '/');
  const content = (
    <>
      {messages && contact && (
        <Notice tone="good" role="status">
          {t('signIn.app.sent')}
        </Notice>
      )}
      <Card>
        <p>{t('signIn.app.help')}</p>
        {messages && (
          <form method="post" action="/enter/app" class="form">
            <Field name="to" label={t('signIn.requestCode.contact')} required />
            <Row>
              <Button look="primary">{t('signIn.requestCode.submit')}</Button>
            </Row>
          </form>
        )}
        <p>{t('signIn.app.fromOfficers')}</p>
      </Card>
    </>
  );
  return renderPage(visit, withHeader({ title: t('signIn.app.title') }, content));
}
