import { Form, Hidden, Input } from '../../components';
import type { PageContent } from '../../frame';
import { useVisit, type MemberVisit } from '../../visit';
import { loadClusters } from '../../parts/pickers/clusters';
import { formPage } from '../../parts/page-content';

/** The form that adds one member. Its mutation takes a list, so the names of the fields begin with `members.0`. */
export async function addMember(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const clusters = await loadClusters(visit);
  return formPage(
    { back: [linkTo('members'), t('common.members')], title: t('people.members.add') },
    <Form
      mutation="registerEnterprises"
      then={linkTo('members')}
      cancel={linkTo('members')}
      submit={t('common.save')}
      done={t('people.members.added')}
    >
      <Input name="members.0.name" size={32} required />
      <Input name="members.0.village" size={20} />
      <Input
        name="members.0.memberNumber"
        label={t('list.meanings.members.memberNumber')}
        hint={t('people.members.memberNumberHelp')}
        size={10}
      />
      <Input
        name="members.0.registrationNumber"
        label={t('people.members.registrationNumber')}
        hint={t('people.members.registrationNumberHelp')}
        size={20}
      />
      {/* The first member creates the first cluster, which needs a sector. */}
      {clusters.length === 0 && <Input name="sector" size={32} required />}
      {clusters.length > 1 && <Input name="clusterId" options={clusters} blank="–" required />}
      <DelegateFields />
      <a href={linkTo('members', 'names')}>{t('people.names.link')}</a>
    </Form>,
  );
}

/** The fields for the person who represents the member, with the paper that says so. */
export function DelegateFields() {
  const { t } = useVisit();
  return (
    <>
      <Input name="members.0.person" label={t('people.members.delegate')} size={32} required />
      {/* The delegate is entered as a new person. If an officer has the same name, the form asks before saving. */}
      <Hidden values={{ 'members.0.isNewPerson': 'true' }} />
      <Input name="members.0.phones" type="tel" label={t('people.phone')} size={20} autocomplete="off" />
      <Input name="members.0.email" inputMode="email" label={t('people.email')} size={32} autocomplete="off" />
      <Input name="evidence" label={t('people.members.paper')} hint={t('people.members.paperHelp')} required />
    </>
  );
}
