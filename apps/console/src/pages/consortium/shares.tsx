// The shareholders, how they are related, and sales of shares.
import { maySend } from '../../api/mutations';
import { Card, FoldedForm, Form, Input, SignedPaperInput, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { FormsInCell } from '../../parts/corrections/row-forms';
import { nameColumn } from '../../parts/members/member-column';
import { joinWithCommas } from '../../texts/join';
import { keepsBooks, useMemberVisit, useVisit } from '../../visit';
import type { Consortium } from './consortium.query';

interface SharesProps {
  readonly of: Consortium;
}

const outsiders = ['BUYERS', 'SUPPLIERS', 'INVESTORS', 'PUBLIC_BODIES'] as const;

const findRelation = ({ relations }: Consortium, id: string | undefined) =>
  relations.find(({ enterprise }) => enterprise?.id === id);

export function Shares({ of }: SharesProps) {
  const visit = useMemberVisit();
  const { t, format, who } = visit;
  const mayCorrect = (id: string) =>
    keepsBooks(visit) &&
    !who.me?.enterprises.some((own) => own.id === id) &&
    of.correctableShares.some(({ enterprise }) => enterprise?.id === id);
  // Those who call meetings also record relations.
  const mayRelate = maySend(of, 'callMeeting');
  const describeRelation = (id: string | undefined) => {
    const { related, outsiders: kind } = findRelation(of, id) ?? {};
    return joinWithCommas(
      related && t('consortium.relation.with', { name: format.name(related) }),
      kind && t(`consortium.relation.outsiders.${kind}`),
    );
  };
  return (
    <Table
      title={t('consortium.shares.title')}
      note={t(of.correctableShares.length > 0 ? 'consortium.shares.correctable' : 'consortium.shares.final')}
      rows={of.capTable}
      pageSize={10}
      hasSearch={of.capTable.length > 10}
      download="capTable"
      empty={false}
      columns={{
        member: { ...nameColumn(visit), note: ({ enterprise }) => describeRelation(enterprise?.id) },
        shares: { label: t('common.shares'), value: 'shares', total: true, place: 'key' },
        relation: (mayRelate || (keepsBooks(visit) && of.correctableShares.length > 0)) && {
          label: t(mayRelate ? 'consortium.relation.title' : 'mend.correct'),
          cell: ({ enterprise, shares }) =>
            enterprise && (
              <FormsInCell>
                {mayCorrect(enterprise.id) && <CorrectShares of={of} enterpriseId={enterprise.id} shares={shares} />}
                {mayRelate && <Relation of={of} enterpriseId={enterprise.id} />}
              </FormsInCell>
            ),
          place: 'end',
        },
      }}
    />
  );
}

function CorrectShares({
  of,
  enterpriseId,
  shares,
}: SharesProps & { readonly enterpriseId: string; readonly shares: number }) {
  const { t } = useVisit();
  return (
    <FoldedForm
      title={t('consortium.shares.correct')}
      mutation="correctShares"
      values={{ consortiumId: of.id, enterpriseId }}
      submit={t('mend.saveCorrection')}
      look="plain"
    >
      <CorrectedInput name="shares" inputMode="numeric" value={`${shares}`} follows={t('consortium.shares.follows')} />
      <SignedPaperInput />
    </FoldedForm>
  );
}

function Relation({ of, enterpriseId }: SharesProps & { readonly enterpriseId: string }) {
  const { t } = useVisit();
  const relation = findRelation(of, enterpriseId);
  const others = of.capTable.flatMap(({ enterprise }) =>
    enterprise && enterprise.id !== enterpriseId ? enterprise : [],
  );
  return (
    <FoldedForm
      title={t(relation ? 'consortium.relation.correct' : 'consortium.relation.title')}
      mutation="recordRelation"
      values={{ consortiumId: of.id, enterpriseId }}
      submit={t('consortium.relation.submit')}
      look="plain"
    >
      <small>{t('consortium.relation.help')}</small>
      <Input
        name="relatedId"
        options={relation?.related ? [relation.related, ...others] : others}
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
    </FoldedForm>
  );
}

/** Each enterprise that signed for the shares of the viewer's firm, with the firm's agreement. */
export function ShareTransfers({ of }: SharesProps) {
  const { t, format, firm } = useMemberVisit();
  // Whoever may give notice for the firm also sells its shares.
  const mayAct = of.viewerActions.some(
    ({ command, refusal }) => command === 'leaveConsortium' && refusal?.code !== 'NO_MANDATE',
  );
  if (!firm || !mayAct) return null;
  return of.signatures
    .filter(({ seller }) => seller?.id === firm.id)
    .map(({ enterprise, shares, isAgreed }) => (
      <Card
        title={t('consortium.transfer.title', { name: format.name(enterprise), shares })}
        note={t(isAgreed ? 'consortium.transfer.agreed' : 'consortium.transfer.help')}
      >
        <Form
          mutation="agreeToShareTransfer"
          values={{
            consortiumId: of.id,
            enterpriseId: firm.id,
            buyerId: enterprise?.id,
            withdraws: isAgreed ? 'true' : undefined,
          }}
          submit={t(isAgreed ? 'mend.withdraw' : 'consortium.transfer.submit')}
          look="plain"
        />
      </Card>
    ));
}
