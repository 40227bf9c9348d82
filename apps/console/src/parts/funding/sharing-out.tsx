// Shows the terms by which a shared asset's surplus is shared out, and the distributions so far. The terms name the
// `reserves` that get a share of the surplus, the `interest` on members' capital, and the method for the `rest`.
import { graphql, type ResultField } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Card, Facts, FieldGroup, Input, MenuForm, showsNextRow, Table } from '../../components';
import { useVisit, type MemberVisit } from '../../visit';
import type { Funded } from './query';
import { hasRightTo } from './rights';

const document = graphql(`
  query SharingOut($id: ID!) {
    sharedAsset(id: $id) {
      sharingTerms {
        rest
        interest
        reserves {
          reserve
          share
          upTo {
            amount
            currency
          }
        }
      }
      distributions {
        id
        status
        undoes
        countedAt
        surplus {
          amount
          currency
        }
      }
    }
  }
`);

type Sharing = ResultField<typeof document, 'sharedAsset'>;
type Terms = Sharing['sharingTerms'];

const mostReserves = 10;
const tones = { PROPOSED: 'wait', APPROVED: 'good', REJECTED: undefined, TAKEN_BACK: undefined } as const;

export async function sharingOut(visit: MemberVisit, action: Funded) {
  const { t, format } = visit;
  const sharing = (await visit.query(document, { id: action.id })).sharedAsset;
  if (!sharing) return null;
  const { rest, interest, reserves } = sharing.sharingTerms;
  return (
    <>
      <Card title={t('sharing.title')}>
        <Facts
          of={[
            ...reserves.map(
              ({ reserve, share }) => [reserve ?? t('sharing.freeReserve'), format.typedPercent(share)] as const,
            ),
            [t('sharing.interest'), interest && format.typedPercent(interest)],
            [t('field.rest'), t(`code.${rest}`)],
          ]}
        />
      </Card>
      <SharingEntries action={action} terms={sharing.sharingTerms} />
      <Distributions action={action} distributions={sharing.distributions} />
    </>
  );
}

function SharingEntries({ action, terms }: { readonly action: Funded; readonly terms: Terms }) {
  const { t } = useVisit();
  const entry = { row: action.id, values: { actionId: action.id } };
  return (
    <>
      {maySend(action, 'proposeDistribution') && (
        <MenuForm
          {...entry}
          title={t('sharing.propose')}
          note={t('sharing.proposeHelp')}
          mutation="proposeDistribution"
          submit={t('common.sendForApproval')}
        />
      )}
      {maySend(action, 'agreeOnSharing') && (
        <MenuForm
          {...entry}
          title={t('sharing.edit')}
          note={t('sharing.help')}
          mutation="agreeOnSharing"
          submit={t('common.save')}
        >
          <TermsFields terms={terms} currency={action.currency} />
        </MenuForm>
      )}
    </>
  );
}

function TermsFields({
  terms: { rest, interest, reserves },
  currency,
}: {
  readonly terms: Terms;
  readonly currency: string;
}) {
  const { t } = useVisit();
  // The form has a row for each reserve, and up to three empty ones.
  const rowCount = Math.min(mostReserves, reserves.length + 3);
  const rows = Array.from({ length: rowCount }, (_, index) => reserves[index]);
  return (
    <>
      {rows.map((row, index) => (
        <FieldGroup label={t('sharing.reserve', { number: index + 1 })}>
          <Input
            name={`reserves.${index}.share`}
            label={t('sharing.reserveShare')}
            value={row?.share}
            placeholder={showsNextRow}
          />
          <Input name={`reserves.${index}.reserve`} label={t('sharing.reserveName')} value={row?.reserve} />
          <Input
            name={`reserves.${index}.upTo`}
            label={t('sharing.reserveLimit', { currency })}
            currency={currency}
            value={row?.upTo}
            expected={null}
          />
        </FieldGroup>
      ))}
      <Input name="interest" label={t('sharing.interest')} hint={t('sharing.interestHelp')} value={interest} />
      <Input name="rest" options={t.labels('code', ['USE', 'SHARES', 'EQUAL', 'KEPT'])} value={rest} />
    </>
  );
}

function Distributions({ action, distributions }: { readonly action: Funded } & Pick<Sharing, 'distributions'>) {
  const { t, format } = useVisit();
  // A distribution that only undoes an earlier one gets no row. The earlier one has the status TAKEN_BACK.
  const rows = distributions.filter(({ undoes }) => !undoes).toReversed();
  const latestApproved = rows.find(({ status }) => status === 'APPROVED');
  // Undoing uses the same mutation as proposing. These three refusals apply only to a new distribution.
  const mayUndo = hasRightTo(action, 'proposeDistribution', 'NO_SURPLUS', 'NOBODY_TO_SHARE', 'TOO_MANY_PARTS');
  const renderMenu = ({ id, countedAt }: (typeof rows)[number]) =>
    id === latestApproved?.id && (
      <MenuForm
        title={t('mend.withdraw')}
        heading={t('frame.mendingTitle', {
          way: t('mend.withdraw'),
          name: t('sharing.ofDay', { day: format.shortDay(countedAt) }),
        })}
        note={t('sharing.withdrawHelp')}
        mutation="proposeDistribution"
        row={id}
        values={{ actionId: action.id, undoes: id }}
        isDangerous
      />
    );
  return (
    <Table
      id="distributions"
      title={t('sharing.distributions')}
      rows={rows}
      empty={false}
      columns={{
        day: { label: t('common.date'), day: 'countedAt' },
        status: {
          label: t('funding.status'),
          value: ({ status }) => t(`sharing.statuses.${status}`),
          tone: ({ status }) => tones[status],
        },
        surplus: { label: t('common.amount'), value: 'surplus', place: 'key' },
      }}
      menu={mayUndo && renderMenu}
    />
  );
}
