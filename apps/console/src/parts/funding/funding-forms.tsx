// The menu entries that change a funding as a whole. A funding has no `outcome` while it is open.
import { maySend } from '../../api/mutations';
import { Input, MenuForm, MenuFormWithReason } from '../../components';
import { useVisit } from '../../visit';
import { CorrectedInput } from '../corrections/compared-figures';
import { wasCalled, type FundingProps } from './query';

export function MoveDeadline({ action, funding: { id, outcome, closesAt } }: FundingProps) {
  const { t } = useVisit();
  if (outcome || !maySend(action, 'moveFundingDeadline')) return null;
  const title = t('funding.moveDeadline');
  return (
    <MenuForm
      title={title}
      heading={title}
      note={t('funding.moveHelp')}
      mutation="moveFundingDeadline"
      row={id}
      values={{ actionId: action.id }}
      submit={t('mend.moveDate')}
    >
      <Input name="closesAt" day="end" label={t('funding.lastDay')} value={closesAt} />
    </MenuForm>
  );
}

/** The target of the latest funding can be corrected while it is open, and after it has succeeded. */
export function CorrectTarget({ action, funding: { id, target, outcome } }: FundingProps) {
  const { t } = useVisit();
  const { currency } = action;
  const hasFailed = outcome === 'FAILED' || outcome === 'CANCELLED';
  if (hasFailed || !maySend(action, 'correctFundingTarget')) return null;
  const title = t('funding.correctTarget');
  return (
    <MenuForm
      title={title}
      heading={title}
      note={t(outcome ? 'funding.targetHelpAfterCall' : 'funding.targetHelp')}
      mutation="correctFundingTarget"
      row={id}
      values={{ actionId: action.id }}
      submit={t('mend.saveCorrection')}
    >
      <CorrectedInput name="target" label={t('funding.targetIn', { currency })} currency={currency} value={target} />
    </MenuForm>
  );
}

/**
 * Cancels the latest funding that is open or still holds its money. If there is no such funding, the same mutation
 * recalculates the members' losses in a funding that was cancelled after they were asked to pay.
 */
export function CallOffFunding({ action, funding }: FundingProps) {
  const { t } = useVisit();
  if (!maySend(action, 'cancelFunding')) return null;
  const activeFunding = action.fundings.findLast(({ outcome }) => !outcome || outcome === 'REACHED');
  const mayHaveLoss = funding.outcome === 'CANCELLED' && wasCalled(funding);
  if (!activeFunding && !mayHaveLoss) return null;
  const title = t(activeFunding ? 'funding.callOff' : 'funding.recountLoss');
  return (
    <MenuFormWithReason
      title={title}
      heading={title}
      note={t(funding.outcome ? 'funding.callOffRaisedHelp' : 'funding.callOffHelp')}
      mutation="cancelFunding"
      row={funding.id}
      values={{ actionId: action.id, fundingId: activeFunding?.id }}
      isDangerous={activeFunding !== undefined}
    />
  );
}
