import { graphql } from '../../api/graphql';
import { SelectField, Field, MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { Cluster, clustersDocument } from '../bulk-purchase/open';
import { otherRules, RulesFields, usualRules } from './rules';

const document = graphql(`
  query Custodians {
    association {
      roles {
        person {
          id
          name
        }
      }
    }
  }
`);

/** What the form does not ask for: the association owns the machine, and the usual rules apply. */
const values = { kind: 'EQUIPMENT', 'owner.kind': 'ASSOCIATION', ...otherRules(usualRules) };

/** Adds a machine that members will share. */
export async function addMachine(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, who, query } = visit;
  const [{ association }, { clusters }] = await Promise.all([query(document, {}), query(clustersDocument, {})]);
  const officers = (association?.roles ?? []).flatMap(({ person }) => person ?? []);
  return {
    title: t('equipment.add'),
    body: (
      <>
        <PageHeader back={[linkTo('equipment'), t('frame.tabs.equipment')]} title={t('equipment.add')} />
        <section>
          <MutationForm mutation="registerAsset" values={values} then={linkTo('equipment')} class="line">
            <Field name="title" label={t('people.name')} size={32} required />
            <Cluster label={t('purchase.open.cluster')} of={clusters?.nodes} />
            <SelectField
              name="custodians"
              label={t('equipment.custodian')}
              value={who.me?.person?.id ?? ''}
              options={Object.fromEntries(officers.map(({ id, name }) => [id, name ?? t('common.erasedName')]))}
            />
            <details class="plain wide">
              <summary>{t('equipment.steps.changeAccessRules.title')}</summary>
              <div class="line">
                <RulesFields rules={usualRules} />
              </div>
            </details>
            <button class="do">{t('equipment.add')}</button>
          </MutationForm>
        </section>
      </>
    ),
  };
}
