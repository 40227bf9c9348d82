// The table of a consortium's shareholders (`capTable`), and the sale of shares from one enterprise to another.
// Officers can record that two shareholders are related. The two then count together for the statutes' limit per
// member.
import { compact } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Card, Form, Input, MenuForm, SignedPaperInput, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { nameColumn } from '../../parts/members/member-column';
import { joinWithCommas } from '../../texts/join';
import { keepsBooks, useMemberVisit, useVisit } from '../../visit';
import type { Consortium } from './consortium.query';

interface SharesProps {
  readonly of: Consortium;
}

/** The groups of outsiders. An outsider holds shares, but does not use the consortium's services. */
const outsiders = ['BUYERS', 'SUPPLIERS', 'INVESTORS', 'PUBLIC_BODIES'] as const;

const findRelation = ({ relations }: Consortium, id: string | undefined) =>
  relations.find(({ enterprise }) => enterprise?.id === id);

export function Shares({ of: consortium }: SharesProps) {
  const visit = useMemberVisit();
  const { t, format, who } = visit;
  const mayCorrect = (id: string): boolean => {
    if (!keepsBooks(visit)) return false;
    const isOwnEnterprise = who.me?.enterprises.some((ownEnterprise) => ownEnterprise.id === id);
    if (isOwnEnterprise) return false;
    return consortium.correctableShares.some(({ enterprise }) => enterprise?.id === id);
  };
  // A viewer who may call meetings may also record relations.
  const mayRecordRelations = maySend(consortium, 'callMeeting');
  const hasForms = mayRecordRelations || (keepsBooks(visit) && consortium.correctableShares.length > 0);
  const describeRelation = (id: string | undefined) => {
    const { related, outsiders: kind } = findRelation(consortium, id) ?? {};
    return joinWithCommas(
      related && t('consortium.relation.with', { name: format.name(related) }),
      kind && t(`consortium.relation.outsiders.${kind}`),
    );
  };
  return (
    <Table
      title={t('consortium.shares.title')}
      note={t(consortium.correctableShares.length > 0 ? 'consortium.shares.correctable' : 'consortium.shares.final')}
      rows={consortium.capTable}
      pageSize={10}
      hasSearch={consortium.capTable.length > 10}
      download="capTable"
      empty={false}
      columns={{
        member: { ...nameColumn(visit), note: ({ enterprise }) => describeRelation(enterprise?.id) },
        shares: { label: t('common.shares'), value: 'shares', total: true, place: 'key' },
      }}
      menu={
        hasForms &&
        (({ enterprise, shares }) =>
          enterprise && (
            <>
              {mayCorrect(enterprise.id) && (
                <CorrectShares of={consortium} enterpriseId={enterprise.id} shares={shares} />
              )}
              {mayRecordRelations && <Relation of={consortium} enterpriseId={enterprise.id} />}
            </>
          ))
      }
    />
  );
}

function CorrectShares({
  of: consortium,
  enterpriseId,
  shares,
}: SharesProps & { readonly enterpriseId: string; readonly shares: number }) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('consortium.shares.correct')}
      mutation="correctShares"
      values={{ consortiumId: consortium.id, enterpriseId }}
      submit={t('mend.saveCorrection')}
    >
      <CorrectedInput name="shares" inputMode="numeric" value={`${shares}`} follows={t('consortium.shares.follows')} />
      <SignedPaperInput />
    </MenuForm>
  );
}

/** Records that a shareholder is related to another one, or that it belongs to a group of outsiders. */
function Relation({ of: consortium, enterpriseId }: SharesProps & { readonly enterpriseId: string }) {
  const { t } = useVisit();
  const relation = findRelation(consortium, enterpriseId);
  const shareholders = compact(consortium.capTable.map(({ enterprise }) => enterprise));
  const otherShareholders = shareholders.filter(({ id }) => id !== enterpriseId);
  return (
    <MenuForm
      title={t(relation ? 'consortium.relation.correct' : 'consortium.relation.title')}
      mutation="recordRelation"
      values={{ consortiumId: consortium.id, enterpriseId }}
      submit={t('consortium.relation.submit')}
    >
      <small>{t('consortium.relation.help')}</small>
      <Input
        name="relatedId"
        options={relation?.related ? [relation.related, ...otherShareholders] : otherShareholders}
        blank={t('consortium.relation.none')}
        value={relation?.related?.id ?? ''}
      />
      <Input
        name="outsiders"
        options={t.labels('consortium.relation.outsiders', outsiders)}
        blank={t('consortium.relation.user')}
        value={relation?.outsiders ?? ''}
      />
      <Input name="evidence" />
    </MenuForm>
  );
}

/** Lists the enterprises that want to buy shares of the viewer's firm, each with a form to agree or to withdraw. */
export function ShareTransfers({ of: consortium }: SharesProps) {
  const { t, format, firm } = useMemberVisit();
  // The right to sell the firm's shares is the same as the right to leave the consortium for it. So the viewer may act
  // unless the API refuses `leaveConsortium` for lack of a mandate.
  const maySellShares = consortium.viewerActions.some(
    ({ command, refusal }) => command === 'leaveConsortium' && refusal?.code !== 'NO_MANDATE',
  );
  if (!firm || !maySellShares) return null;
  return consortium.signatures
    .filter(({ seller }) => seller?.id === firm.id)
    .map(({ enterprise, shares, isAgreed }) => (
      <Card
        title={t('consortium.transfer.title', { name: format.name(enterprise), shares })}
        note={t(isAgreed ? 'consortium.transfer.agreed' : 'consortium.transfer.help')}
      >
        <Form
          mutation="agreeToShareTransfer"
          values={{
            consortiumId: consortium.id,
            enterpriseId: firm.id,
            buyerId: enterprise?.id,
            withdraws: isAgreed ? 'true' : undefined,
          }}
          submit={t(isAgreed ? 'consortium.transfer.withdraw' : 'consortium.transfer.submit')}
          look={isAgreed ? 'plain' : 'primary'}
        />
      </Card>
    ));
}
