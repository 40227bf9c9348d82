// The forms that record and change the grants of a funding. A funding has no `outcome` while it is open.
import { maySend } from '../../api/mutations';
import { Input, isOpened, MenuForm, MenuFormWithReason } from '../../components';
import { isStaff, useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { CorrectedInput, Planned } from '../corrections/compared-figures';
import { isZero } from '../money/amounts';
import { loadActiveSuppliers, type Named } from '../pickers/parties';
import { GrantorField, type Suppliers } from './creditor';
import { canChange, type Funded, type FundingProps, type Grant } from './query';
import { hasRightTo } from './rights';

/** A command that is refused only with this code is one that the viewer has the right to send. */
const fundingClosedCode = 'FUNDING_CLOSED';

/** Asks whether and when money that is not spent goes back to the grantor. */
function RepaymentField({ value }: { readonly value: Grant['goesBack'] }) {
  const { t } = useVisit();
  const options = t.labels('funding.repayments', ['FIRST', 'ALIKE', 'NEVER']);
  return <Input name="goesBack" type="radio" label={t('funding.goesBack')} value={value} options={options} />;
}

export function GrantFields({
  action,
  suppliers,
}: {
  readonly action: Funded;
  readonly suppliers?: Suppliers | undefined;
}) {
  const { t } = useVisit();
  const target = action.fundings.at(-1)?.target;
  return (
    <>
      <Input name="grantor" label={t('funding.grantor')} />
      <Input name="amount" currency={action.currency} />
      {target && <Planned name="amount" amount={target} />}
      <RepaymentField value="FIRST" />
      <GrantorField suppliers={suppliers} />
      <Input name="evidence" label={t('funding.grantLetter')} />
    </>
  );
}

/** The form that adds a grant after the funding was closed. */
export function AddLateGrant({ action, suppliers }: { readonly action: Funded; readonly suppliers: readonly Named[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (!isStaff(visit) || !maySend(action, 'addLateGrant')) return null;
  // Only active suppliers were loaded, but `GrantFields` expects each to have its status.
  const activeSuppliers = suppliers.map((supplier) => ({ ...supplier, status: 'ACTIVE' }));
  return (
    <MenuForm
      title={t('funding.addGrant')}
      note={t('funding.follows.lateGrant')}
      mutation="addLateGrant"
      row={action.id}
      values={{ actionId: action.id }}
      submit={t('common.sendForApproval')}
    >
      <GrantFields action={action} suppliers={activeSuppliers} />
    </MenuForm>
  );
}

/** Whether the viewer is an officer with the right to record grants, whether or not the funding is still open. */
const managesGrants = (visit: MemberVisit, action: Funded): boolean =>
  isStaff(visit) && hasRightTo(action, 'recordGrant', fundingClosedCode);

/** Whether the grantor still has something to pay: it has not paid, and its final share, `borne`, is not zero. */
const isOutstanding = ({ isPaid, borne }: Grant): boolean => !isPaid && !(borne && isZero(borne));

interface GrantProps extends FundingProps {
  readonly grant: Grant;
}

export function MendGrant({ action, funding, grant }: GrantProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { id: grantId, grantor, amount, goesBack } = grant;
  if (!managesGrants(visit, action)) return null;
  const entry = { row: grantId, values: { grantId } };
  const canBillAgain = funding.outcome && funding.id === action.fundings.at(-1)?.id && canChange(action, funding);
  const consequenceText = t(funding.outcome ? 'funding.follows.calledGrant' : 'funding.follows.grant');
  return (
    <>
      {canChange(action, funding) && (
        <MenuForm {...entry} title={t('mend.correct')} mutation="correctGrant">
          <Input name="grantor" label={t('funding.grantor')} value={grantor} required={grantor !== null} />
          <CorrectedInput name="amount" currency={amount.currency} value={amount} follows={consequenceText} />
          <RepaymentField value={goesBack} />
        </MenuForm>
      )}
      {isOutstanding(grant) && (
        <MenuFormWithReason
          {...entry}
          title={t('mend.withdraw')}
          note={t(canBillAgain ? 'funding.withdrawCalledGrantHelp' : 'funding.withdrawGrantHelp')}
          mutation="withdrawGrant"
          isDangerous
        />
      )}
    </>
  );
}

/** The suppliers that can give or advance a grant. They are loaded only for those forms. */
export async function loadAdvancers(visit: MemberVisit): Promise<readonly Named[]> {
  const formNeedsSuppliers = isOpened(visit, 'bridgeGrant') || isOpened(visit, 'addLateGrant');
  return isStaff(visit) && formNeedsSuppliers ? loadActiveSuppliers(visit) : [];
}

/**
 * The form that says who advances a grant's money until the grantor pays. Officers can choose a supplier or nobody.
 * Only a member's own delegate can offer the member's money. The form needs a grantor with an account.
 */
export function AdvanceGrant({ action, grant, advancers }: GrantProps & { readonly advancers: readonly Named[] }) {
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  const { id: grantId, party: grantorWithAccount, bridge: currentAdvancer } = grant;
  if (!grantorWithAccount || !isOutstanding(grant)) return null;
  const isOfficer = managesGrants(visit, action);
  const mayOffer = firm && !currentAdvancer && hasRightTo(action, 'pledge', fundingClosedCode);
  if (!isOfficer && !mayOffer) return null;
  return (
    <MenuForm
      title={t(isOfficer ? 'field.partyId' : 'funding.advance')}
      heading={t('funding.advanceOf', { grantor: format.name({ name: grant.grantor }) })}
      note={t('funding.advanceHelp')}
      mutation="bridgeGrant"
      row={grantId}
      values={isOfficer ? { grantId } : { grantId, partyId: firm?.id }}
      submit={t('common.save')}
    >
      {isOfficer && (
        <Input name="partyId" options={advancers} blank={t('funding.nobody')} value={currentAdvancer?.id} />
      )}
      <Input name="evidence" label={t('funding.grantLetter')} />
    </MenuForm>
  );
}
