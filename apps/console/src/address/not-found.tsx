// The page for an address that names nothing. It is the same for things that the viewer may not see.
import type { ComponentChildren } from 'preact';
import { Card, LinkButton, Row } from '../components';
import type { PageContent } from '../frame';
import { takesPart, useMemberVisit, type MemberVisit, type Visit } from '../visit';
import { noFirm } from './no-firm';

/** Punctuation, spaces and quotation marks that are easily copied with a link. */
const copiedEnding = /(?:[.,;:!)\]'*]|%(?:20|22|27|3E)){1,5}$/;

function WaysOn() {
  const { t, address, sections, linkAs } = useMemberVisit();
  const [, ...path] = address.pathname.split('/').filter(Boolean);
  const link = linkAs(noFirm, ...path) + address.search;
  const section = path.length > 1 && sections?.find(({ page }) => page === path[0]);
  return (
    <Row>
      {copiedEnding.test(link) && (
        <LinkButton href={link.replace(copiedEnding, '')} look="primary">
          {t('address.withoutEnding')}
        </LinkButton>
      )}
      {section && <LinkButton href={linkAs(noFirm, section.page)}>{t(`navigation.to.${section.page}`)}</LinkButton>}
      <LinkButton href={linkAs(noFirm)}>{t('address.goHome')}</LinkButton>
    </Row>
  );
}

export function notFoundPage(member: MemberVisit, title?: string): PageContent {
  const { t } = member;
  if (!takesPart(member)) return { title: t('frame.noRole'), body: <h1>{t('frame.noRole')}</h1>, status: 403 };
  return withWaysOn(member, <WaysOn />, title);
}

/** The page for a name that no association can have, such as "village.". It does not tell which associations exist. */
export function noAssociationPage(visit: Visit, name: string): PageContent {
  const { t } = visit;
  const hasEnding = copiedEnding.test(name);
  return withWaysOn(
    visit,
    <Row>
      <LinkButton href={hasEnding ? `/${name.replace(copiedEnding, '')}` : '/'} look="primary">
        {t(hasEnding ? 'address.withoutEnding' : 'address.goHome')}
      </LinkButton>
    </Row>,
  );
}

function withWaysOn({ t }: Visit, waysOn: ComponentChildren, title = t('frame.notFound')): PageContent {
  const body = (
    <>
      <h1>{title}</h1>
      <Card>
        <p>{t('address.checkLink')}</p>
        {waysOn}
      </Card>
    </>
  );
  return { title, body, status: 404, isNarrow: true };
}
