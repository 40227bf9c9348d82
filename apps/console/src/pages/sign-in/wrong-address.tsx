import { Card, LinkButton, Row } from '../../components';
import { readText } from '../../forms/form-text';
import type { PageContent } from '../../frame';
import { withHeader } from '../../parts/page-content';
import type { Visit } from '../../visit';

/**
 * The error page for a form that was sent from an address other than the server's `publicUrl`. It links to the same
 * page at the public address. If the form had a whole sign-in code, the link contains that code.
 */
export function wrongAddress({ t, address }: Visit, publicUrl: string | undefined, form?: FormData): PageContent {
  const code = form ? readText(form, 'code').replace(/[^\dA-Z]/gi, '') : '';
  const isWholeCode = code.length === 10;
  // A path that began with two slashes would lead to another host.
  const path = isWholeCode ? `/enter/${code}` : `${address.pathname.replace(/^\/+/, '/')}${address.search}`;
  const body = (
    <Card>
      <p>{publicUrl ? t('wrongAddress.text', { address: publicUrl }) : t('wrongAddress.unknown')}</p>
      <Row>
        <LinkButton href={`${publicUrl ?? ''}${path}`} look="primary">
          {t(publicUrl ? 'wrongAddress.open' : 'wrongAddress.openAgain')}
        </LinkButton>
      </Row>
      <small>{t('wrongAddress.forOperator')}</small>
    </Card>
  );
  return { ...withHeader({ title: t('wrongAddress.title') }, body), status: 403 };
}
