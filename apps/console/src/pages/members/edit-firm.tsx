// What a coordinator can change about a member.
import { Card, FoldedForm, Form, Input, Notice } from '../../components';
import { useVisit, useMemberVisit } from '../../visit';
import { DelegateFields } from './add';
import { currentMandates } from '../../parts/members/current-mandates';
import type { Named } from '../../parts/pickers/parties';
import type { Enterprise } from './firm.query';
import { OfficerAsDelegate } from './officer-as-delegate';

/** A role or a mandate. */
interface Holder {
  readonly person: Named | null;
}

interface FirmProps {
  readonly enterprise: Enterprise;
  readonly officers: readonly Holder[];
}

export function EditFirm({ enterprise, officers }: FirmProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { id, name, village, membership } = enterprise;
  const delegateIds = currentMandates(visit, enterprise).map(({ person }) => person?.id);
  const withoutDelegates = (all: readonly Holder[]) =>
    all.flatMap(({ person }) => (person && !delegateIds.includes(person.id) ? person : []));
  return (
    <Card title={t('people.members.manage')}>
      <FoldedForm title={t('common.editDetails')} mutation="correctEntry" values={{ id }} submit={t('common.save')}>
        <Input name="name" label={t('people.members.newName')} hint={t('people.members.newNameHelp')} size={32} />
        <Input name="village" value={village ?? ''} size={20} />
      </FoldedForm>
      {/* For a member that is in the register already, this mutation adds the person who acts for it. */}
      <FoldedForm
        title={t('people.members.addDelegate')}
        mutation="registerEnterprises"
        values={{ 'members.0.id': id, 'members.0.name': name ?? undefined }}
        submit={t('common.save')}
      >
        <DelegateFields />
      </FoldedForm>
      <OfficerAsDelegate enterpriseId={id} officers={withoutDelegates(officers)} />
      {membership === 'MEMBER' ? (
        <FoldedForm
          title={t('people.members.endMembership')}
          mutation="endMembership"
          values={{ enterpriseId: id }}
          submit={t('people.members.endMembership')}
          look="danger"
        >
          <Input name="reason" label={t('common.reason')} hint={t('people.members.endMembershipHelp')} size={32} />
        </FoldedForm>
      ) : (
        <Form mutation="admitMember" values={{ enterpriseId: id }} submit={t('people.members.readmit')} look="plain" />
      )}
      <a href={`${visit.linkTo('members', 'duplicate')}?member=${id}`}>{t('people.join.title')}</a>
      <Erase of={[...(membership === 'MEMBER' ? [] : [enterprise]), ...withoutDelegates(enterprise.mandates)]} />
    </Card>
  );
}

const erasureReasons = ['NO_LONGER_NEEDED', 'CONSENT_WITHDRAWN', 'OBJECTION', 'LEGAL_OBLIGATION', 'UNLAWFUL'] as const;

/** Erases the personal data of a former member or contact person. */
function Erase({ of }: { readonly of: readonly Named[] }) {
  const { t } = useVisit();
  const named = of.filter(({ name }) => name);
  if (named.length === 0) return null;
  return (
    <FoldedForm title={t('people.erase.title')} mutation="eraseEntry" submit={t('people.erase.submit')} look="danger">
      <Notice tone="bad">{t('people.erase.warning')}</Notice>
      <Input name="id" label={t('common.name')} options={named} blank="–" required />
      <Input name="reason" label={t('common.reason')} options={t.labels('people.erase.reasons', erasureReasons)} />
    </FoldedForm>
  );
}
