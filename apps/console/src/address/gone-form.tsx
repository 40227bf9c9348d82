import { LinkButton, Row } from '../components';
import type { PageContent } from '../frame';
import type { MemberVisit } from '../visit';

/** Stands in for the page of a refused form whose record is gone. It leads to the joint action, or to the section. */
export function goneFormPage({ t, linkTo }: MemberVisit, path: readonly string[]): PageContent {
  const title = t('frame.formGone');
  const isBelowSubject = path.length > 2 && path[1]?.includes('_');
  const body = (
    <>
      <h1>{title}</h1>
      <Row>
        <LinkButton href={linkTo(...path.slice(0, isBelowSubject ? 2 : 1))} look="primary">
          {t('frame.seePresentState')}
        </LinkButton>
      </Row>
    </>
  );
  return { title, body, isNarrow: true };
}
