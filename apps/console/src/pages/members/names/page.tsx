import { Field, Form, Input } from '../../../components';
import type { Page } from '../../../page';
import { linkToHomeAfterImport } from '../../../parts/members/import-outcome';
import { formPage } from '../../../parts/page-content';
import { loadClusters } from '../../../parts/pickers/clusters';

/** The page that adds members by their names alone. Without contact persons, that needs no paper and no approval. */
export const addNames: Page = async (visit) => {
  const { t, linkTo } = visit;
  const clusters = await loadClusters(visit);
  return formPage(
    { back: [linkTo('members'), t('common.members')], title: t('firstSteps.members') },
    <Form mutation="registerEnterprises" then={linkToHomeAfterImport(visit)} submit={t('people.names.submit')}>
      <Field name="names" type="textarea" label={t('people.names.label')} hint={t('people.names.help')} required />
      {clusters.length === 0 && <Input name="sector" size={32} />}
      {clusters.length > 1 && <Input name="clusterId" options={clusters} blank="–" required />}
      <a href={linkTo('members', 'import')}>{t('people.names.import')}</a>
    </Form>,
  );
};
