import type { Translate } from '@jointly/languages';
import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { graphql } from '../../api/graphql';
import { FoldedForm, MoneyField, SelectField } from '../../forms';
import { joinWithCommas } from '../../texts/join-with-commas';
import { useVisit, type MemberVisit } from '../../visit';
import type { RefusedChange } from './refused-changes';

const placesIn = (t: Translate) => t.labels('money.difference.places', ['BANK', 'CASH', 'MOBILE']);

export const recordedMoneyFields = graphql(`
  fragment RecordedMoney on LedgerAccount {
    account
    balance {
      amount
      currency
    }
  }
`);

interface Props {
  readonly book: string | undefined;
  readonly recorded: readonly ResultOf<typeof recordedMoneyFields>[];
  /** What was entered in this book and waits for a second person. */
  readonly waiting: readonly {
    readonly kind: string;
    readonly reason: string | null;
    readonly amount: { readonly amount: string };
  }[];
  readonly refused: readonly RefusedChange[];
}

/**
 * Shows where the money is by the records, which changes wait for a second person or were refused, and forms for changes.
 */
export function Differences({ book, recorded, waiting, refused }: Props) {
  const { t, format, who } = useVisit() as MemberVisit;
  const { currency = '' } = who.association ?? {};
  return (
    <section>
      <h2>{t('money.difference.title')}</h2>
      <ul class="rows">
        {Object.entries(placesIn(t)).map(([place, name]) => (
          <li>
            <span>{name}</span>
            <b>
              {format.exact(
                recorded.find(({ account }) => account === place.toLowerCase())?.balance ?? {
                  amount: '0.00',
                  currency,
                },
              )}
            </b>
          </li>
        ))}
        {waiting
          .filter(({ kind }) => kind === 'TRANSFER')
          .map(({ reason, amount }) => (
            <li>
              <span>{reason}</span>
              <b>{format.exact({ ...amount, currency })}</b>
              <small>{t('common.awaitingApproval')}</small>
            </li>
          ))}
        {refused.map(({ reason, amount }) => (
          <li>
            <span>{t('money.confirm.kinds.TRANSFER')}</span>
            <b>{format.exact(amount)}</b>
            <small>{joinWithCommas(t('dispute.outcomes.TURNED_DOWN'), reason)}</small>
          </li>
        ))}
      </ul>
      <Changes book={book} />
    </section>
  );
}

/**
 * Forms for money that the records don't contain, such as from before the first entry, for money that is missing, and for
 * money that was moved. The first two change the reserve.
 */
function Changes({ book }: Pick<Props, 'book'>) {
  const { t } = useVisit();
  return (
    <>
      <ChangeForm
        title={t('money.difference.surplus')}
        values={{ book, from: 'RESERVE' }}
        help={t('money.difference.help')}
      >
        <SelectField name="to" label={t('money.difference.place')} options={placesIn(t)} />
      </ChangeForm>
      {/* The members of a consortium decide what is taken out of its books. */}
      {book === undefined && (
        <ChangeForm
          title={t('money.difference.shortfall')}
          values={{ to: 'RESERVE' }}
          help={t('money.difference.help')}
        >
          <SelectField name="from" label={t('money.difference.place')} options={placesIn(t)} />
        </ChangeForm>
      )}
      <ChangeForm title={t('money.difference.moved')} values={{ book }} help={t('money.bank.approvalHelp')}>
        <SelectField name="from" label={t('money.difference.movedFrom')} options={placesIn(t)} value="CASH" />
        <SelectField name="to" label={t('money.difference.movedTo')} options={placesIn(t)} value="BANK" />
      </ChangeForm>
    </>
  );
}

interface ChangeFormProps {
  /** What happened. It is also the reason that is recorded. */
  readonly title: string;
  readonly values: Readonly<Record<string, string | undefined>>;
  readonly help: string;
  /** The fields for the places of the money. */
  readonly children: ComponentChildren;
}

function ChangeForm({ title, values, help, children }: ChangeFormProps) {
  const { t, who } = useVisit() as MemberVisit;
  const { currency = '' } = who.association ?? {};
  return (
    <FoldedForm mutation="enterTransfer" title={title} class="line" values={{ ...values, reason: title }}>
      <MoneyField name="amount" label={t('meeting.call.amount', { currency })} currency={currency} required />
      {children}
      <button>{t('common.save')}</button>
      <p class="small wide">{help}</p>
    </FoldedForm>
  );
}
