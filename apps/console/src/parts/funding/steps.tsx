// The officers' forms for a funding, which raises money for a joint action from members' pledges and from grants.
import { maySend } from '../../api/mutations';
import { Input } from '../../components';
import { isCoordinator, useVisit, type MemberVisit } from '../../visit';
import type { Named } from '../pickers/parties';
import { NextSteps } from '../tasks/next-steps';
import { membersByName } from '../pickers/members-by-name';
import type { Funded } from './query';
import { Planned } from '../corrections/compared-figures';
import type { Suppliers } from './creditor';
import { GrantFields } from './mending';
import { SinceLastChange } from './pledge-forms';

/** Whether the latest funding has no outcome yet. */
export const isOpen = ({ fundings }: Pick<Funded, 'fundings'>): boolean => fundings.at(-1)?.outcome === null;

/** Whether money is being raised or was raised. An attempt that failed does not count. */
export const isFunded = ({ fundings }: Pick<Funded, 'fundings'>): boolean =>
  fundings.some(({ outcome }) => outcome !== 'FAILED' && outcome !== 'CANCELLED');

/** The members whose signed pledges a coordinator can enter now. */
export const membersToPledgeFor = async (visit: MemberVisit, action: Funded) =>
  isOpen(action) && isCoordinator(visit) ? membersByName(visit) : [];

interface FundingStepsProps {
  readonly action: Funded;
  readonly members: readonly Named[];
  /** Whether asking for money is the next step. */
  readonly needsMoney: boolean;
  readonly suppliers?: Suppliers | undefined;
  /** The target that is suggested. */
  readonly target?: string | undefined;
}

/** What officers do to raise money: set a target, enter pledges from paper and grants, and ask for payment. */
export function FundingSteps({ action, members, needsMoney, target, suppliers }: FundingStepsProps) {
  const { t, format } = useVisit();
  const { currency } = action;
  // Only a fair has a `fixedPledge`, the one amount that each member can pledge.
  const { target: currentTarget, fixedPledge } = action.fundings.at(-1) ?? {};
  const deadline = format.fieldInDays(14);
  const fields = {
    openFunding: (
      <>
        <Input name="target" label={t('funding.targetIn', { currency })} currency={currency} value={target} />
        <Input name="closesAt" day="end" label={t('funding.lastDay')} text={deadline} />
      </>
    ),
    closeFunding: null,
    pledge: (
      <>
        <Input name="enterpriseId" options={members} blank="" required />
        <Input name="amount" currency={currency} value={fixedPledge} />
        {currentTarget && <Planned name="amount" amount={currentTarget} />}
        <Input name="evidence" label={t('funding.signedPledge')} required />
      </>
    ),
    recordGrant: <GrantFields action={action} suppliers={suppliers} />,
  };
  const maySendStep = (step: keyof typeof fields) => maySend(action, step);
  const isRaising = isOpen(action);
  const nextSteps = {
    openFunding: needsMoney && maySendStep('openFunding'),
    closeFunding: isRaising && !fixedPledge && maySendStep('closeFunding'),
  };
  const menuSteps = {
    closeFunding: Boolean(fixedPledge) && maySendStep('closeFunding'),
    recordGrant: maySendStep('recordGrant'),
    openFunding: !needsMoney && maySendStep('openFunding'),
  };
  return (
    <NextSteps
      steps={offered(nextSteps)}
      buttons={offered({ pledge: members.length > 0 })}
      also={offered(menuSteps)}
      values={{ actionId: action.id }}
      fieldsOf={(step) => fields[step] && [fields[step], <SinceLastChange action={action} />]}
    />
  );
}

/** The steps whose condition holds, in their order. */
export const offered = <Step extends string>(conditions: Readonly<Record<Step, boolean>>): Step[] =>
  (Object.keys(conditions) as Step[]).filter((step) => conditions[step]);
