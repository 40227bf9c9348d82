// The signatures under a consortium's statutes, with the forms that give, correct and withdraw one. An enterprise signs
// for a number of shares, as a founder or in order to join later. `firm` is the enterprise that the viewer acts for.
// A coordinator can also record another member's signature from a signed paper.
import { Decimal } from 'decimal.js';
import { maySend } from '../../api/mutations';
import { Card, Form, Input, MenuForm, Row, SignedPaperInput, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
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

function calculatePriceOfShares(founding: Founding, shares: number) {
  const price = founding.rules.find(({ rule }) => rule === 'SHARE_PRICE')?.value ?? '0';
  // The value of a rule is a number such as `100`, or a fraction such as `100/3`.
  const [numerator = '0', denominator = '1'] = price.split('/');
  const amount = new Decimal(numerator).times(shares).div(denominator).toDecimalPlaces(4).toFixed();
  // `exchange` is set if the statutes name their amounts in a foreign currency.
  const currency = founding.exchange ? founding.exchange.currency : founding.currency;
  return { amount, currency };
}

export function Sign({ of: consortium, members, isSigning, holdsShares }: SignProps) {
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  const { id: consortiumId, statutesVersion, signatures } = consortium;
  // A signature is outdated if the statutes have since changed to the founder's disadvantage.
  const validSignatures = signatures.filter(({ isOutdated }) => !isOutdated);
  const signerIds = new Set(validSignatures.map(({ enterprise }) => enterprise?.id));
  const unsignedMembers = members.filter(({ id }) => !signerIds.has(id));
  const pricePerShare = format.money(calculatePriceOfShares(consortium, 1));
  // Members see only their own signature, so a count of signatures would be wrong for them.
  const foundersTitle = keepsBooks(visit)
    ? t('consortium.sign.signedCount', { count: validSignatures.length })
    : t('step.signStatutes.title');
  // After a refusal, the page finds the refused form by its fixed values. The empty `corrects` tells these forms from
  // those that correct a signature, and `form: 'paper'` marks the form for a signed paper.
  const values = { consortiumId, statutesVersion, corrects: '' };
  const sharesField = (shares = 1) => (
    <Input
      name="shares"
      hint={isSigning && t('consortium.sign.help', { price: pricePerShare })}
      inputMode="numeric"
      value={`${shares}`}
      expected={null}
    />
  );
  const paperFormProps = {
    mutation: 'signStatutes' as const,
    values: { ...values, form: 'paper' },
    submit: t('consortium.sign.record'),
    children: [<Input name="enterpriseId" options={unsignedMembers} />, sharesField(), <SignedPaperInput />],
  };
  // While founders sign, recording their papers is an everyday step. Later it is rare.
  const paperLook = firm ? 'plain' : 'primary';
  const paperForm = unsignedMembers.length > 0 && (
    <MenuForm
      {...paperFormProps}
      title={t('consortium.sign.onPaper')}
      row="paper"
      button={isSigning ? paperLook : undefined}
    />
  );
  const mayFirmSign = firm && !holdsShares && !signerIds.has(firm.id) && maySend(consortium, 'signStatutes');
  // A firm whose signature is outdated signs again, and the form begins with its earlier number of shares.
  const earlierSignature = firm && signatures.find(({ enterprise }) => enterprise?.id === firm.id);
  if (!isSigning && !mayFirmSign && signatures.length === 0) return paperForm;
  return (
    <Card
      title={isSigning ? foundersTitle : t('consortium.join.title')}
      note={isSigning ? undefined : t('consortium.join.help')}
    >
      <Signatures of={consortium} members={members} isSigning={isSigning} />
      {mayFirmSign && (
        <Form
          mutation="signStatutes"
          values={{ ...values, enterpriseId: firm.id }}
          submit={t('consortium.sign.submit', { firm: firm.name })}
        >
          {sharesField(earlierSignature?.shares)}
        </Form>
      )}
      <Row>{paperForm}</Row>
    </Card>
  );
}

function Signatures({ of: consortium, members, isSigning }: Omit<SignProps, 'holdsShares'>) {
  const visit = useMemberVisit();
  const { t, format, firm } = visit;
  const mayCorrectOrWithdraw = (signerId: string | undefined): boolean => {
    // A firm withdraws its own signature with `leaveConsortium`, so that right is checked.
    if (firm && signerId === firm.id) return maySend(consortium, 'leaveConsortium');
    // Another member's signature is changed from a signed paper.
    return members.some((member) => member.id === signerId);
  };
  return (
    <Table
      id="signatures"
      name={t('step.signStatutes.title')}
      rows={consortium.signatures}
      empty={false}
      columns={{
        member: { ...nameColumn(visit), note: ({ isOutdated }) => isOutdated && t('consortium.sign.outdated') },
        shares: {
          label: t('common.shares'),
          value: ({ shares }) => t('consortium.shares.count', { shares }),
          note: ({ shares }) => format.money(calculatePriceOfShares(consortium, shares)),
          place: 'key',
        },
        next: !isSigning && {
          label: t('consortium.join.next'),
          cell: (signature) => <Admission of={consortium} signature={signature} />,
        },
      }}
      menu={(signature) =>
        mayCorrectOrWithdraw(signature.enterprise?.id) && <MendSignature of={consortium} signature={signature} />
      }
    />
  );
}

function MendSignature({
  of: consortium,
  signature,
}: {
  readonly of: Founding;
  readonly signature: Founding['signatures'][number];
}) {
  const { t, firm } = useMemberVisit();
  const isOwnSignature = signature.enterprise?.id === firm?.id;
  const paperInput = !isOwnSignature && <SignedPaperInput />;
  const values = { consortiumId: consortium.id, enterpriseId: signature.enterprise?.id };
  const correction = {
    ...values,
    statutesVersion: consortium.statutesVersion,
    sellerId: signature.seller?.id,
    corrects: 'true',
  };
  return (
    <>
      <MenuForm
        title={t('mend.correct')}
        mutation="signStatutes"
        values={correction}
        row={signature.enterprise?.id}
        submit={t('mend.saveCorrection')}
      >
        <CorrectedInput name="shares" inputMode="numeric" value={`${signature.shares}`} />
        {paperInput}
      </MenuForm>
      <MenuForm
        title={t('mend.withdraw')}
        mutation="leaveConsortium"
        values={values}
        submit={t('consortium.sign.withdraw')}
        done={t('consortium.sign.withdrawn')}
        isDangerous
      >
        {paperInput}
      </MenuForm>
    </>
  );
}
