import { maySend } from '../../api/mutations';
import { Card, Form, MenuForm } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { type Consortium, type SectionProps } from './consortium.query';

/** How many shares the viewer's firm holds. It is undefined if the firm is no shareholder. */
export const findOwnShares = ({ firm }: MemberVisit, of: Consortium) =>
  firm && of.capTable.find(({ enterprise }) => enterprise?.id === firm.id)?.shares;

/** The form with which a shareholder gives notice that it leaves the consortium, or withdraws that notice. */
export function Leave({ of }: SectionProps) {
  const visit = useMemberVisit();
  const { t, firm } = visit;
  if (!firm || !findOwnShares(visit, of)) return null;
  const values = { consortiumId: of.id, enterpriseId: firm.id };
  const hasGivenNotice = of.viewerActions.some(
    ({ command, refusal }) => command === 'leaveConsortium' && refusal?.code === 'LEAVING_ALREADY',
  );
  if (hasGivenNotice)
    return (
      <Card title={t('consortium.leave.title')} note={t('consortium.leave.given', { firm: firm.name })}>
        <Form
          mutation="leaveConsortium"
          values={{ ...values, stays: 'true' }}
          submit={t('consortium.leave.withdraw')}
          done={t('consortium.leave.withdrawn')}
          look="plain"
        />
      </Card>
    );
  if (!maySend(of, 'leaveConsortium')) return null;
  return (
    <MenuForm
      title={t('consortium.leave.title')}
      mutation="leaveConsortium"
      values={values}
      submit={t('consortium.leave.submit', { firm: firm.name })}
      isDangerous
    >
      <p>{t('consortium.leave.help')}</p>
    </MenuForm>
  );
}
