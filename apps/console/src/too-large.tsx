import { Alert, LinkButton, PageHeader, Row } from './components';
import { findMostMegabytes } from './forms/upload-limit';
import { renderPage } from './frame';
import type { Visit } from './visit';

/** Answers a form that was too large to be read. The id `again` makes the script keep the form, and show the alert. */
export function renderTooLarge(visit: Visit): Response {
  const { t, address } = visit;
  const title = t('frame.tooLarge.title');
  const body = (
    <div id="again" class="stack">
      <PageHeader title={title} />
      <Alert>{t('frame.tooLarge.text', { megabytes: findMostMegabytes(visit) })}</Alert>
      <Row>
        <LinkButton href={address.pathname + address.search} look="primary">
          {t('frame.tooLarge.back')}
        </LinkButton>
      </Row>
    </div>
  );
  return renderPage(visit, { title, body, status: 413 });
}
