// The page on which a second person approves entries: payments, which they compare with the bank statement, and other
// changes of accounts. Each entry is a proposal, whose `changes` list the fields that were entered.
import { graphql, type ResultRow } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { Badge, Button, EmptyState, Notice, Table, type TableColumns } from '../../../components';
import { sumValues } from '../../../components/table/columns';
import type { PageContent } from '../../../frame';
import type { Money } from '../../../texts/formatter';
import { joinWithCommas } from '../../../texts/join';
import { useVisit, keepsBooks, type MemberVisit } from '../../../visit';
import { changeFields, ChangesInBrief } from '../../../parts/approvals/changes';
import { recordFields, RecordInBrief } from '../../../parts/members/record-in-brief';
import { withHeader } from '../../../parts/page-content';
import { doubtFields, Related } from './doubts';
import {
  getEnteredValue,
  getKind,
  givesCredit,
  hasField,
  isPaidIn,
  isPaidOut,
  movesMoney,
  signedAmount,
} from './waiting-entry';
import { describeEffect, effectFields } from './effect';
import { RejectForm } from '../../../parts/approvals/decisions';
import { getTransferSign, nameChangedAccount } from './transfer';
import { nameTaxTransfer } from '../till';
import { findActionPage, findPaidSale } from '../ticking/action-page';
import { findSharedOrigin, OriginOfAll, OriginOfRow, type SharedOrigin } from './origin';
import { subtract, isAboveZero } from '../../../parts/money/amounts';
import { CreditBadge } from '../../../parts/money/owed';
import { noReference } from '../../../parts/money/reference';

const document = graphql(
  `
    query Payments {
      proposals(kinds: [PAYMENT]) {
        id
        kind
        proposedAt
        paidAt
        reference
        proposedBy {
          name
        }
        amount {
          amount
          currency
        }
        enterprise {
          name
          ...RecordFields
          owed {
            credit {
              amount
              currency
            }
            open {
              amount
              currency
            }
          }
        }
        evidence {
          path
        }
        supplier {
          id
          name
        }
        doubts {
          ...DoubtFields
        }
        paymentEffect {
          ...EffectFields
        }
        ...ChangeFields
      }
    }
  `,
  [changeFields, doubtFields, effectFields, recordFields],
);

type Entry = ResultRow<typeof document, 'proposals'>;

/** Describes what a transfer changes in its two accounts, such as "−50.00 in the bank, +50.00 in cash". */
function describeTransfer(visit: MemberVisit, entry: Entry): string {
  const sides = ['from', 'to'] as const;
  // Between two bank accounts, or with the tax office, "the bank" would be unclear, so the main account is named.
  const namesBank = sides.every((side) => ['BANK', 'TAX'].includes(getEnteredValue(entry, side) ?? ''));
  const changes = sides.map((side) => {
    const account = getEnteredValue(entry, side);
    if (!account || !entry.amount) return undefined;
    const increases = getTransferSign(side, account) > 0;
    const usualName =
      namesBank && account === 'BANK' ? visit.t('money.banks.main') : nameChangedAccount(visit, account);
    const name = getEnteredValue(entry, `${side}AccountName`) ?? usualName;
    return `${increases ? '+' : '−'}${visit.format.exact(entry.amount)} ${name}`;
  });
  return joinWithCommas(...changes);
}

/** The API lists this many proposals at once. */
const mostListed = 200;

/**
 * The page. It lists only the entries that the viewer may approve, so payments of the viewer's own firm are missing.
 * @param actionId the joint action whose page led here, and comes next
 */
export async function confirm(visit: MemberVisit, actionId?: string): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const proposals = (await visit.query(document)).proposals ?? [];
  const entries = proposals.filter(({ kind }) => kind === 'PAYMENT');
  const total = sumValues(entries.filter(movesMoney).map(signedAmount)) as Money | undefined;
  // A viewer who keeps no books approves in place of an officer, unless the entries are in a consortium's book.
  const standsInForOfficer = !keepsBooks(visit) && !entries.some((entry) => hasField(entry, 'book'));
  // After a buyer's payment is approved, the page of its sale comes next, since the members are paid there.
  const buyerId = entries.find((entry) => entry.supplier && isPaidIn(entry))?.supplier?.id;
  const nextActionId = actionId ?? (buyerId && keepsBooks(visit) && (await findPaidSale(visit, buyerId)));
  const actionPage = nextActionId ? await findActionPage(visit, nextActionId) : undefined;
  const shared = findSharedOrigin(visit, entries);
  const title = t('money.confirm.title');
  return withHeader(
    {
      back: actionPage ?? [linkTo('money'), t('money.title')],
      title,
      note: t(standsInForOfficer ? 'money.confirm.standInHelp' : 'money.confirm.help'),
    },
    <>
      {proposals.length >= mostListed && <Notice>{t('money.confirm.more')}</Notice>}
      <OriginOfAll shared={shared} />
      <Table
        name={title}
        title={entries.length > 0 && t('money.toApprove', { count: entries.length })}
        note={total && t('money.confirm.total', { amount: format.money(total) })}
        rows={entries}
        pageSize={Infinity}
        download="confirm"
        fileCells={{
          kind: (entry) => describeKind(visit, entry),
          date: (entry) => ({ at: entry.paidAt ?? entry.proposedAt }),
          reference: (entry) => entry.reference,
        }}
        columns={buildColumns(visit, shared)}
        menu={(entry) => (
          <RejectForm id={entry.id} title={t('money.confirm.reject')}>
            <div>
              <Details entry={entry} />
            </div>
          </RejectForm>
        )}
        select={{ name: 'each.decisions.*.', value: ({ id }) => `proposalId=${id}&verdict=FOR`, isTicked: isRoutine }}
        form={{ mutation: 'decide', then: actionPage?.[0], done: t('money.confirm.done') }}
        buttons={<Button look="primary">{t('approval.approveSelected')}</Button>}
        empty={<EmptyState icon="check" title={t('money.confirm.empty')} />}
      />
    </>,
  );
}

/**
 * Returns the name of the entry's member or supplier. An entry without one is named after the owner of its book. The
 * exception is a payment into a consortium's book, which comes from the association.
 */
function getPartyName({ format, who }: MemberVisit, entry: Entry): string {
  const party = entry.enterprise ?? entry.supplier;
  if (party) return format.name(party);
  const consortiumName = getEnteredValue(entry, 'book');
  if (consortiumName && !isPaidIn(entry)) return consortiumName;
  return format.name(who.association);
}

function describeKind(visit: MemberVisit, entry: Entry): string {
  const { t } = visit;
  const kind = getKind(entry);
  const route = { fromAccount: getEnteredValue(entry, 'from'), toAccount: getEnteredValue(entry, 'to') };
  if (kind === 'TRANSFER') return nameTaxTransfer(visit, route) ?? t('money.entryKinds.TRANSFER');
  if (kind !== 'PAYMENT') return t(`money.entryKinds.${kind}`);
  return t(isPaidOut(entry) ? 'money.entryKinds.PAYMENT_OUT' : 'money.entryKinds.PAYMENT_IN');
}

function buildColumns(visit: MemberVisit, shared: SharedOrigin): TableColumns<Entry> {
  const { t, format } = visit;
  const note = (entry: Entry) => (
    <>
      <div>{joinWithCommas(describeKind(visit, entry), describeTransfer(visit, entry))}</div>
      <OriginOfRow entry={entry} shared={shared} />
      <Owed entry={entry} />
      {entry.paymentEffect && <div>{describeEffect(visit, entry.paymentEffect)}</div>}
      {givesCredit(entry) && <RecordInBrief of={entry.enterprise} />}
    </>
  );
  return {
    name: { label: t('money.columns.party'), value: (entry) => getPartyName(visit, entry), note },
    changes: {
      label: t('common.details'),
      cell: (entry) => <Details entry={entry} isDayStated={Boolean(shared.day)} />,
      place: 'full',
    },
    amount: {
      label: t('common.amount'),
      value: signedAmount,
      cell: (entry) => {
        const amount = signedAmount(entry);
        return amount && <bdi>{format.exact(amount).replace('-', '−')}</bdi>;
      },
      place: 'key',
    },
  };
}

/** Shows the warnings and the entered fields. Warnings are in this column because it has the whole width on a phone. */
function Details({ entry, isDayStated }: { readonly entry: Entry; readonly isDayStated?: boolean }) {
  const { t, format } = useVisit();
  const { reference, doubts } = entry;
  // These fields are left out here, since the row shows them elsewhere or they say nothing.
  const shownElsewhere = ['party', 'amount', 'kind'];
  const namesAccount = hasField(entry, 'fromAccountName') || hasField(entry, 'toAccountName');
  if (getKind(entry) === 'TRANSFER' || namesAccount)
    shownElsewhere.push('from', 'to', 'fromAccountName', 'toAccountName');
  if (isDayStated) shownElsewhere.push('paidAt');
  if (reference === noReference) shownElsewhere.push('reference');
  if (reference === getEnteredValue(entry, 'reason')) shownElsewhere.push('reason');
  return (
    <>
      <Related as="replaces" to={doubts?.replaces} />
      <Related as="repeats" to={doubts?.repeats} />
      {doubts?.missing && (
        <Notice tone="bad">{t('money.confirm.belowZero', { amount: format.money(doubts.missing) })}</Notice>
      )}
      <ChangesInBrief of={entry} stated={shownElsewhere} />
    </>
  );
}

/**
 * Compares a member's payment with what the member owes the association, so that a mistyped amount is noticed.
 * `overpaid` is the payment less the debt, and less what it recovers of a write-off. Returns undefined if the entry can't be compared.
 */
function compareWithOwed(entry: Entry) {
  const open = unlessWithheld(() => entry.enterprise?.owed?.open);
  const isToAssociation = isPaidIn(entry) && !hasField(entry, 'book');
  if (!open || !entry.amount || !isToAssociation) return undefined;
  // A correction opens again what the wrong entry had paid, so it can't be compared with what is open.
  if (entry.doubts?.replaces) return undefined;
  const excess = subtract(entry.amount, open);
  return { open, overpaid: entry.paymentEffect ? subtract(excess, entry.paymentEffect.recovered) : excess };
}

/** Whether the entry is ticked for approval at first. An entry with a warning, a write-off and a reversal are not. */
function isRoutine(entry: Entry): boolean {
  const isWriteOffOrReversal = ['WRITE_OFF', 'REVERSAL'].includes(getKind(entry));
  const isLoss = getEnteredValue(entry, 'to') === 'LOSS';
  if (isWriteOffOrReversal || isLoss || hasField(entry, 'aboveLimit')) return false;
  const hasDoubts = Object.values(entry.doubts ?? {}).some(Boolean);
  if (hasDoubts) return false;
  const isOverpaid = isAboveZero(compareWithOwed(entry)?.overpaid);
  return !isOverpaid;
}

function Owed({ entry }: { readonly entry: Entry }) {
  const { t, format } = useVisit();
  const owed = compareWithOwed(entry);
  if (!owed) return null;
  const { open, overpaid } = owed;
  return (
    <div>
      {t('money.confirm.owes', { amount: format.exact(open) })} <CreditBadge of={entry.enterprise?.owed} />{' '}
      {isAboveZero(overpaid) && (
        <Badge tone="bad">{t('money.cash.overpaid', { amount: format.exact(overpaid) })}</Badge>
      )}
    </div>
  );
}
