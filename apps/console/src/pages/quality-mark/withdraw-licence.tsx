// The form by which officers take back a licence that was given by mistake.
import { maySend } from '../../api/mutations';
import { MenuForm, ReasonField, SignedPaperInput } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';
import type { Holder, Mark } from './query';

/**
 * Whether the viewer may withdraw this holder's licence. Nobody withdraws the licence of an enterprise that they act
 * for. `actionsOnOthers` lists what the viewer may do about other enterprises.
 */
export const mayWithdrawLicence = ({ who }: MemberVisit, mark: Mark, { isWithdrawable, enterprise }: Holder): boolean =>
  isWithdrawable &&
  maySend({ viewerActions: mark.actionsOnOthers }, 'withdrawMarkLicence') &&
  !who.me?.enterprises.some(({ id }) => id === enterprise?.id);

export function WithdrawLicence({ mark, holder }: { readonly mark: Mark; readonly holder: Holder }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (!holder.enterprise || !mayWithdrawLicence(visit, mark, holder)) return null;
  return (
    <MenuForm
      title={t('qualityMark.withdrawLicence.title')}
      isDangerous
      mutation="withdrawMarkLicence"
      values={{ markId: mark.id, enterpriseId: holder.enterprise.id }}
      submit={t('common.sendForApproval')}
    >
      <small>{t('qualityMark.withdrawLicence.help')}</small>
      <ReasonField />
      <SignedPaperInput />
    </MenuForm>
  );
}
