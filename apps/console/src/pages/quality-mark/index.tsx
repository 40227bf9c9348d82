import { graphql } from '../../api/graphql';
import { Field, LongTextField, MutationForm, NumberField, EvidenceField } from '../../forms';
import { PageHeader } from '../../frame';
import type { Page } from '../../page';
import { useVisit } from '../../visit';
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
  if (id !== undefined) return mark(visit, id);
  const { t, linkTo, who } = visit;
  const all = (await visit.query(document, {})).qualityMarks?.nodes ?? [];
  const isCoordinator = who.me?.roles.includes('COORDINATOR');
  return {
    title: t('qualityMark.listTitle'),
    body: (
      <>
        <PageHeader title={t('qualityMark.listTitle')} />
        {all.length === 0 && <p>{t('qualityMark.empty')}</p>}
        <ul class="rows large">
          {all.map(({ id: markId, title }) => (
            <li>
              <a href={linkTo('marks', markId)}>{title}</a>
            </li>
          ))}
        </ul>
        {isCoordinator && <SetUp isFirst={all.length === 0} />}
      </>
    ),
  };
};

function SetUp({ isFirst }: { readonly isFirst: boolean }) {
  const { t } = useVisit();
  return (
    <details open={isFirst}>
      <summary>{t('qualityMark.create.title')}</summary>
      <MutationForm mutation="setUpQualityMark" class="line">
        <Field name="title" label={t('qualityMark.create.name')} size={32} required />
        <LongTextField name="requirements" label={t('qualityMark.create.requirements')} />
        <NumberField
          name="years"
          label={t('qualityMark.create.years')}
          inputMode="numeric"
          size={4}
          value="1"
          required
        />
        <EvidenceField label={t('qualityMark.create.paper')} required />
        <button class="do">{t('qualityMark.create.submit')}</button>
      </MutationForm>
    </details>
  );
}
