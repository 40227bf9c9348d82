// The debts of members that a consortium guarantees, with the forms that update, correct and claim them. The lender is
// listed as a `supplier`, and `part` is the fraction of the debt that the guarantee covers.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Input, MenuForm, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { nameColumn } from '../../parts/members/member-column';
import { isAboveZero } from '../../parts/money/amounts';
import { useVisit } from '../../visit';

export const guaranteeFields = graphql(`
  fragment GuaranteeFields on Guarantee {
    id
    part
    isClaimWithdrawable
    enterprise {
      id
      name
    }
    supplier {
      name
    }
    debt {
      amount
      currency
    }
    earlierDebt {
      amount
      currency
    }
    claimed {
      amount
      currency
    }
  }
`);

type Guarantee = ResultOf<typeof guaranteeFields>;

interface GuaranteesProps {
  readonly consortiumId: string;
  readonly guarantees: readonly Guarantee[];
  readonly mayRecord: boolean;
}

export function Guarantees({ consortiumId, guarantees, mayRecord }: GuaranteesProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const hasFinalClaim = guarantees.some(({ claimed, isClaimWithdrawable }) => claimed && !isClaimWithdrawable);
  return (
    <Table
      id="guarantees"
      title={t('consortium.guarantees.title')}
      note={mayRecord && hasFinalClaim && t('consortium.guarantees.claimStands')}
      rows={guarantees}
      pageSize={10}
      empty={false}
      columns={{
        member: { ...nameColumn(visit), note: ({ supplier }) => supplier?.name },
        part: { label: t('consortium.guarantees.part'), value: 'part' },
        debt: {
          label: t('field.debt'),
          value: 'debt',
          note: ({ claimed }) => claimed && t('consortium.guarantees.claimed', { amount: format.money(claimed) }),
          place: 'key',
        },
      }}
      menu={
        mayRecord &&
        ((guarantee) =>
          guarantee.claimed ? (
            <WithdrawClaim consortiumId={consortiumId} guarantee={guarantee} />
          ) : (
            <DebtForms consortiumId={consortiumId} guarantee={guarantee} />
          ))
      }
    />
  );
}

interface RowProps {
  readonly consortiumId: string;
  readonly guarantee: Guarantee;
}

/** The form that withdraws a claim. A guarantee is claimed when the consortium has to pay the lender for the member. */
function WithdrawClaim({ consortiumId, guarantee: { id: guaranteeId, enterprise, isClaimWithdrawable } }: RowProps) {
  const { t, format } = useVisit();
  if (!isClaimWithdrawable) return null;
  return (
    <MenuForm
      title={t('consortium.guarantees.withdraw')}
      mutation="withdrawGuaranteeClaim"
      values={{ consortiumId, guaranteeId, enterpriseId: enterprise?.id }}
      isDangerous
    >
      <small>{t('consortium.guarantees.withdrawHelp', { member: format.name(enterprise) })}</small>
    </MenuForm>
  );
}

/**
 * The forms that correct the recorded debt, record a newer figure for it, and record the lender's claim. `earlierDebt`
 * is the debt before the latest figure was recorded, so without it there is no figure to correct.
 */
function DebtForms({ consortiumId, guarantee }: RowProps) {
  const { t, format } = useVisit();
  const { id: guaranteeId, enterprise, debt, earlierDebt, part } = guarantee;
  const { currency } = debt;
  const values = { consortiumId, guaranteeId };
  const debtInput = { name: 'debt', label: t('consortium.guarantees.debt', { currency }), currency };
  return (
    <>
      {earlierDebt && (
        <MenuForm
          title={t('mend.correct')}
          mutation="correctGuaranteedDebt"
          values={{ ...values, enterpriseId: enterprise?.id }}
          submit={t('mend.saveCorrection')}
        >
          <small>{t('consortium.guarantees.correctHelp', { amount: format.money(earlierDebt) })}</small>
          <CorrectedInput {...debtInput} value={debt} />
        </MenuForm>
      )}
      {isAboveZero(debt) && (
        <>
          <MenuForm
            title={t('consortium.guarantees.update')}
            mutation="recordGuaranteedDebt"
            values={values}
            submit={t('consortium.guarantees.saveDebt')}
          >
            <Input {...debtInput} expected={debt} />
            <Input name="evidence" label={t('consortium.guarantees.list')} />
          </MenuForm>
          <MenuForm
            title={t('consortium.guarantees.claim')}
            mutation="callGuarantee"
            values={values}
            submit={t('consortium.guarantees.saveClaim')}
            isDangerous
          >
            <small>{t('consortium.guarantees.claimHelp', { part, member: format.name(enterprise) })}</small>
            <Input {...debtInput} value={debt} />
            <Input name="evidence" label={t('consortium.guarantees.claimPaper')} />
          </MenuForm>
        </>
      )}
    </>
  );
}
