import { graphql } from '../../api/graphql';
import { Field, MutationForm, EvidenceField } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query BeforeAdding {
    clusters(first: 1) {
      totalCount
    }
  }
`);

/** Adds one member by hand. */
export async function addMember(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const { clusters } = await visit.query(document, {});
  return {
    title: t('people.members.add'),
    body: (
      <>
        <PageHeader back={[linkTo('members'), t('people.members.title')]} title={t('people.members.add')} />
        <section>
          <MutationForm mutation="registerEnterprises" then={linkTo('members')} class="line">
            <Field name="members.0.name" label={t('people.name')} size={32} required />
            <Field name="members.0.village" label={t('people.village')} size={20} />
            <Field name="members.0.registrationNumber" label={t('people.members.registrationNumber')} size={20} />
            <p class="small wide">{t('people.members.registrationNumberHelp')}</p>
            {/* The first member's sector is also that of the first cluster. */}
            {clusters?.totalCount === 0 && (
              <Field name="sector" label={t('people.members.sector')} size={32} required />
            )}
            <DelegateFields visit={visit} />
            <button class="do">{t('people.save')}</button>
          </MutationForm>
        </section>
      </>
    ),
  };
}

/** The fields for the person who represents the member, with the paper that says so. */
export const DelegateFields = ({ visit: { t } }: { readonly visit: MemberVisit }) => (
  <>
    <Field name="members.0.person" label={t('people.members.delegate')} size={32} required />
    <Field name="members.0.phones" type="tel" label={t('people.phone')} size={20} autocomplete="off" />
    <EvidenceField label={t('people.members.paper')} required />
    {/* Begins a new line. */}
    <span class="wide" />
  </>
);
