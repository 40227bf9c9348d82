// The signatures under the statutes, with the forms that give, correct and withdraw one.
import { Decimal } from 'decimal.js';
import { maySend } from '../../api/mutations';
import { Card, FoldedForm, Form, Input, SignedPaperInput, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { FormsInCell } from '../../parts/corrections/row-forms';
import { nameColumn } from '../../parts/members/member-column';
import type { Named } from '../../parts/pickers/parties';
import { keepsBooks, useMemberVisit } from '../../visit';
import { Admission } from './admission';
import type { Founding } from './founding.query';

interface SignProps {
  readonly of: Founding;
  /** The members whose signature the viewer can record from a paper. */
  readonly members: readonly Named[];
  /** False after the founding, when an enterprise signs in order to be admitted. */
  readonly isSigning: boolean;
  readonly holdsShares: boolean;
}

function priceOfShares(founding: Founding, shares: number) {
  const price = founding.rules.find(({ rule }) => rule === 'SHARE_PRICE')?.value ?? '0';
  const [numerator = '0', denominator = '1'] = price.split('/');
  const amount = new Decimal(numerator).times(shares).div(denominator).toDecimalPlaces(4).toFixed();
  return { amount, currency: (founding.exchange ?? founding).currency };
}

export function Sign({ of, members, isSigning, holdsShares }: SignProps) {
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  const { id: consortiumId, statutesVersion, signatures } = of;
  const signerIds = new Set(signatures.flatMap(({ enterprise, isOutdated }) => (isOutdated ? [] : enterprise?.id)));
  const otherMembers = members.filter(({ id }) => !signerIds.has(id));
  const price = format.money(priceOfShares(of, 1));
  // Members see only their own signature, so its number would be wrong for them.
  const foundersTitle = keepsBooks(visit)
    ? t('consortium.sign.signedCount', { count: signatures.filter(({ isOutdated }) => !isOutdated).length })
    : t('step.signStatutes.title');
  const look = maySend(of, 'foundConsortium') || (!isSigning && maySend(of, 'callMeeting')) ? 'plain' : 'primary';
  const form = { mutation: 'signStatutes', look } as const;
  const values = { consortiumId, statutesVersion, corrects: '' };
  const sharesField = (shares = 1) => (
    <Input
      name="shares"
      hint={isSigning && t('consortium.sign.help', { price })}
      inputMode="numeric"
      value={`${shares}`}
      expected={null}
    />
  );
  const onPaper = {
    ...form,
    values: { ...values, form: 'paper' },
    submit: t('consortium.sign.record'),
    children: [<Input name="enterpriseId" options={otherMembers} />, sharesField(), <SignedPaperInput />],
  };
  return (
    <Card
      title={isSigning ? foundersTitle : t('consortium.join.title')}
      note={isSigning ? undefined : t('consortium.join.help')}
    >
      <Signatures of={of} members={members} isSigning={isSigning} />
      {firm && !holdsShares && !signerIds.has(firm.id) && maySend(of, 'signStatutes') && (
        <Form
          {...form}
          values={{ ...values, enterpriseId: firm.id }}
          submit={t('consortium.sign.submit', { firm: firm.name })}
        >
          {sharesField(signatures.find(({ enterprise }) => enterprise?.id === firm.id)?.shares)}
        </Form>
      )}
      {otherMembers.length > 0 &&
        (firm || !isSigning ? (
          <FoldedForm {...onPaper} title={t('consortium.sign.onPaper')} look="plain" />
        ) : (
          <Form {...onPaper} />
        ))}
    </Card>
  );
}

function Signatures({ of, members, isSigning }: Omit<SignProps, 'holdsShares'>) {
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  const mayMend = (id: string | undefined) =>
    firm && id === firm.id ? maySend(of, 'leaveConsortium') : members.some((member) => member.id === id);
  return (
    <Table
      id="signatures"
      name={t('step.signStatutes.title')}
      rows={of.signatures}
      empty={false}
      columns={{
        member: { ...nameColumn(visit), note: ({ isOutdated }) => isOutdated && t('consortium.sign.outdated') },
        shares: {
          label: t('common.shares'),
          value: ({ shares }) => t('consortium.shares.count', { shares }),
          note: ({ shares }) => format.money(priceOfShares(of, shares)),
          place: 'key',
        },
        next: !isSigning && {
          label: t('consortium.join.next'),
          cell: (signature) => <Admission of={of} signature={signature} />,
        },
        mend: {
          label: t('mend.correct'),
          cell: (signature) =>
            mayMend(signature.enterprise?.id) && (
              <FormsInCell>
                <MendSignature of={of} signature={signature} />
              </FormsInCell>
            ),
          place: 'end',
        },
      }}
    />
  );
}

function MendSignature({
  of,
  signature,
}: {
  readonly of: Founding;
  readonly signature: Founding['signatures'][number];
}) {
  const { t, firm } = useMemberVisit();
  const paper = signature.enterprise?.id !== firm?.id && <SignedPaperInput />;
  const values = { consortiumId: of.id, enterpriseId: signature.enterprise?.id };
  const correction = {
    ...values,
    statutesVersion: of.statutesVersion,
    sellerId: signature.seller?.id,
    corrects: 'true',
  };
  return (
    <>
      <FoldedForm
        title={t('mend.correct')}
        mutation="signStatutes"
        values={correction}
        submit={t('mend.saveCorrection')}
        look="plain"
      >
        <CorrectedInput name="shares" inputMode="numeric" value={`${signature.shares}`} />
        {paper}
      </FoldedForm>
      <FoldedForm
        title={t('mend.withdraw')}
        mutation="leaveConsortium"
        values={values}
        submit={t('consortium.sign.withdraw')}
        done={t('consortium.sign.withdrawn')}
        look="danger"
      >
        {paper}
      </FoldedForm>
    </>
  );
}
