// The decisions of officers to spend or to borrow that an officer can still withdraw.
import { MenuForm, Table } from '../../components';
import { isViewer, useMemberVisit } from '../../visit';
import type { Consortium } from './consortium.query';

export function OfficerDecisions({ of }: { readonly of: Consortium }) {
  const { t, who } = useMemberVisit();
  if (!of.officers.some(({ person }) => isViewer(who, person))) return null;
  return (
    <Table
      id="decisions"
      title={t('consortium.decisions.title')}
      note={t('consortium.decisions.help')}
      rows={of.withdrawableDecisions}
      pageSize={10}
      empty={false}
      columns={{
        decision: {
          label: t('consortium.decisions.decision'),
          value: ({ subject, purpose }) =>
            purpose ?? t(subject === 'BORROW' ? 'meeting.subjects.BORROW' : 'meeting.subjects.SPEND'),
          note: ({ supplier, payee }) => supplier?.name ?? payee,
        },
        amount: { label: t('common.amount'), value: 'amount', place: 'key' },
      }}
      menu={({ id: decisionId }) => (
        <MenuForm
          title={t('mend.withdraw')}
          mutation="withdrawOfficerDecision"
          values={{ consortiumId: of.id, decisionId }}
          submit={t('consortium.decisions.withdraw')}
          isDangerous
        >
          <small>{t('consortium.decisions.withdrawHelp')}</small>
        </MenuForm>
      )}
    />
  );
}
