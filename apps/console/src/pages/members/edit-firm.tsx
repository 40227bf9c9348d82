// What a coordinator can change about a member.
import { withQuery } from '../../address/with-query';
import { Hidden, Input, MenuForm, MenuLink, MutationContext } from '../../components';
import { useMemberVisit } from '../../visit';
import { DelegateFields } from './add';
import { currentMandates } from '../../parts/members/current-mandates';
import { changesOnly } from '../../parts/members/send-changes';
import type { Named } from '../../parts/pickers/parties';
import { Erase } from './erase';
import type { Enterprise } from './firm.query';
import { ContactsForOfficers } from './contacts-for-officers';
import { Namesakes, OfficerAsDelegate } from './officer-as-delegate';

/** An officer's role, or a delegate's mandate to act for a member. */
interface RoleOrMandate {
  readonly person: Named | null;
}

interface FirmProps {
  readonly enterprise: Enterprise;
  readonly officers: readonly RoleOrMandate[];
  readonly clusters: readonly Named[];
}

export function EditFirm({ enterprise, officers, clusters }: FirmProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { id, name, membership } = enterprise;
  const delegates = currentMandates(visit, enterprise).flatMap(({ person }) => person ?? []);
  const delegateIds = delegates.map((person) => person.id);
  const listNonDelegates = (rolesOrMandates: readonly RoleOrMandate[]) =>
    rolesOrMandates.flatMap(({ person }) => person ?? []).filter((person) => !delegateIds.includes(person.id));
  const otherOfficers = listNonDelegates(officers);
  const formerDelegates = listNonDelegates(enterprise.mandates);
  // The personal data of former delegates can be erased. The member's own data can be erased once it has left.
  const erasableEntries = membership === 'MEMBER' ? formerDelegates : [enterprise, ...formerDelegates];
  return (
    <>
      <Namesakes officers={otherOfficers} delegates={delegates} />
      <ContactsForOfficers enterprise={enterprise} officerIds={officers.map(({ person }) => person?.id)} />
      <Details enterprise={enterprise} clusters={clusters} />
      {/* For a member that is in the register already, this mutation adds the person who acts for it. */}
      <MenuForm
        title={t('people.members.addDelegate')}
        button={membership === 'MEMBER' && delegates.length === 0 ? 'primary' : undefined}
        note={t.rich('people.members.orByLink', {
          a: (text) => <a href={visit.linkTo('members', 'invite')}>{text}</a>,
        })}
        mutation="registerEnterprises"
        values={{ 'members.0.id': id, 'members.0.name': name ?? undefined }}
        submit={t('common.save')}
      >
        <DelegateFields />
      </MenuForm>
      <OfficerAsDelegate enterpriseId={id} officers={otherOfficers} />
      {membership === 'MEMBER' ? (
        <MenuForm
          title={t('people.members.endMembership')}
          mutation="endMembership"
          values={{ enterpriseId: id }}
          isDangerous
        >
          <Input name="reason" label={t('common.reason')} hint={t('people.members.endMembershipHelp')} size={32} />
        </MenuForm>
      ) : (
        <MenuForm title={t('people.members.readmit')} mutation="admitMember" values={{ enterpriseId: id }} />
      )}
      <MenuLink href={withQuery(visit.linkTo('members', 'duplicate'), { member: id })} label={t('people.join.title')} />
      <Erase of={erasableEntries} />
    </>
  );
}

function Details({ enterprise, clusters }: Omit<FirmProps, 'officers'>) {
  const { t } = useMemberVisit();
  const { id, name, village, sector, memberNumber } = enterprise;
  return (
    <MenuForm
      title={t('common.editDetails')}
      mutation="correctEntry"
      values={{ id, ...changesOnly }}
      submit={t('common.save')}
    >
      <Input name="name" value={name} hint={t('people.members.newNameHelp')} size={32} required />
      <Input name="village" value={village} size={20} required={village !== null} />
      <Input name="sector" label={t('people.clusters.sector')} value={sector} size={32} required />
      <Input
        name="memberNumber"
        label={t('list.meanings.members.memberNumber')}
        hint={t('people.members.memberNumberHelp')}
        value={memberNumber}
        size={10}
        required={memberNumber !== null}
      />
      <Input
        name="registrationNumber"
        label={t('people.members.registrationNumber')}
        hint={t('people.members.newNumberHelp')}
        size={20}
      />
      <Classification enterprise={enterprise} clusters={clusters} />
    </MenuForm>
  );
}

/** The fields of the details that `reclassifyEnterprise` saves. */
function Classification({ enterprise: { id, size, kind, cluster }, clusters }: Omit<FirmProps, 'officers'>) {
  const { t } = useMemberVisit();
  const sizes = t.labels('code.size', ['MICRO', 'SMALL', 'MEDIUM']);
  const kinds = t.labels('code.kind', ['FIRM', 'ARTISAN', 'FAMILY']);
  const mayChooseCluster = clusters.length > 1 && clusters.some((option) => option.id === cluster?.id);
  return (
    <MutationContext.Provider value="reclassifyEnterprise">
      <Hidden values={{ enterpriseId: id }} />
      <Input name="size" options={sizes} value={size} hint={t('people.members.reclassifyHelp')} required />
      {kind !== 'CONSORTIUM' && (
        <Input name="kind" label={t('people.members.kind')} options={kinds} value={kind} required />
      )}
      {mayChooseCluster ? (
        <Input name="clusterId" options={clusters} value={cluster?.id} required />
      ) : (
        <Hidden values={{ clusterId: cluster?.id }} />
      )}
    </MutationContext.Provider>
  );
}
