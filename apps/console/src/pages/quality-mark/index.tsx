import { graphql } from '../../api/graphql';
import { AddButton, EmptyState, Form, Input, Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import { isCoordinator, type MemberVisit } from '../../visit';
import { mark } from './mark';
import { withHeader, formPage } from '../../parts/page-content';
import { route, forCoordinators } from '../../page';

const document = graphql(`
  query Marks {
    qualityMarks(first: 100) {
      nodes {
        id
        title
        calledOffAt
      }
    }
  }
`);

/** `/marks`: the quality marks that the association gives to members' products, or one of them. */
export const marks = route({ '': markList, new: forCoordinators(createMark) }, mark);

async function markList(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const activeMarks = (await visit.query(document)).qualityMarks?.nodes.filter(({ calledOffAt }) => !calledOffAt) ?? [];
  const createButton = isCoordinator(visit) && (
    <AddButton href={linkTo('marks', 'new')} look="primary">
      {t('qualityMark.create.title')}
    </AddButton>
  );
  return withHeader(
    { title: t('qualityMark.listTitle'), actions: activeMarks.length > 0 && createButton },
    <TaskCard
      empty={
        <EmptyState icon="audit" title={t('qualityMark.empty')} action={createButton}>
          {t('qualityMark.help')}
        </EmptyState>
      }
    >
      {activeMarks.map((activeMark) => (
        <Task icon="audit" title={activeMark.title} href={linkTo('marks', activeMark.id)} />
      ))}
    </TaskCard>,
  );
}

function createMark({ t, linkTo }: MemberVisit): PageContent {
  return formPage(
    {
      back: [linkTo('marks'), t('qualityMark.listTitle')],
      title: t('qualityMark.create.title'),
      note: t('qualityMark.help'),
    },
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
    </Form>,
  );
}
