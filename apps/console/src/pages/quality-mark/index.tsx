import { graphql } from '../../api/graphql';
import { Card, EmptyState, Form, Input, LinkButton, PageHeader, Task, Tasks } from '../../components';
import type { PageContent } from '../../frame';
import type { Page } from '../../page';
import type { MemberVisit } from '../../visit';
import { mark } from './mark';

const document = graphql(`
  query Marks {
    qualityMarks(first: 100) {
      nodes {
        id
        title
      }
    }
  }
`);

/** `/marks`: the quality marks that the association gives to members' products, or one of them. */
export const marks: Page = async (visit, id) => {
  const { t, linkTo, who } = visit;
  const isCoordinator = who.me?.roles.includes('COORDINATOR');
  if (id === 'new') return isCoordinator ? createMark(visit) : undefined;
  if (id !== undefined) return mark(visit, id);
  const all = (await visit.query(document, {})).qualityMarks?.nodes ?? [];
  const title = t('qualityMark.listTitle');
  const create = isCoordinator && (
    <LinkButton href={linkTo('marks', 'new')} look="primary" icon="add">
      {t('qualityMark.create.title')}
    </LinkButton>
  );
  const body = (
    <>
      <PageHeader title={title} actions={all.length > 0 && create} />
      <Card isFlush>
        {all.length === 0 && (
          <EmptyState icon="audit" title={t('qualityMark.empty')} action={create}>
            {t('qualityMark.help')}
          </EmptyState>
        )}
        <Tasks>
          {all.map((one) => (
            <Task icon="audit" title={one.title} href={linkTo('marks', one.id)} />
          ))}
        </Tasks>
      </Card>
    </>
  );
  return { title, body };
};

function createMark({ t, linkTo }: MemberVisit): PageContent {
  const title = t('qualityMark.create.title');
  const body = (
    <>
      <PageHeader back={[linkTo('marks'), t('qualityMark.listTitle')]} title={title} note={t('qualityMark.help')} />
      <Card>
        <Form
          mutation="setUpQualityMark"
          then={linkTo('marks', '{id}')}
          submit={t('qualityMark.create.submit')}
          cancel={linkTo('marks')}
        >
          <Input name="title" label={t('qualityMark.create.name')} />
          <Input name="requirements" type="textarea" hint={t('qualityMark.create.requirementsHelp')} />
          <Input name="years" label={t('qualityMark.create.years')} inputMode="numeric" value="1" />
          <Input name="evidence" label={t('qualityMark.create.paper')} />
        </Form>
      </Card>
    </>
  );
  return { title, body, isNarrow: true };
}
