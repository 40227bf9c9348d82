import type { Key } from '@jointly/languages';
import type { MemberVisit } from '../../visit';
import { plus } from '../account/owed';
import type { Participant, StaffPurchase } from './staff.query';

interface AnswersProps {
  readonly visit: MemberVisit;
  readonly purchase: StaffPurchase;
}

const isBound = ({ commitment }: Participant): boolean => commitment?.status === 'BINDING';
const isPaid = ({ allocations }: Participant): boolean => allocations.every(({ settled }) => settled);
const owesPrepayment = (one: Participant): boolean => isBound(one) && one.prepayment?.settled === false;

/** Whether it may still order what it asked for. */
const asksOnly = (one: Participant): boolean => Boolean(one.demand) && !isBound(one) && one.response !== 'DECLINED';

/** What members asked for who have not ordered. Whoever sees only the totals gets their difference. */
export function askedNotOrdered({ participants, demanded, committed }: StaffPurchase): number {
  if (participants.some(({ demand }) => demand))
    return participants.filter(asksOnly).reduce((sum, { demand }) => sum + Number(demand!.quantity.value), 0);
  return Math.max(0, Number(demanded?.quantity.value) - Number(committed?.quantity.value));
}

/** What the member has to pay: the payment before the order, or else all its open bills. */
function dueFrom({ prepayment, allocations }: Participant) {
  if (prepayment?.settled === false) return prepayment.amount;
  const [first, ...others] = allocations
    .filter(({ settled, amount }) => !settled && Number(amount.amount) > 0)
    .map(({ charge, amount }) => charge?.open ?? amount);
  return first && others.reduce((sum, { amount }) => ({ ...sum, amount: plus(sum.amount, amount) }), first);
}

/** What the member gets, once that is shared out; until then what it wants. */
const quantityOf = ({ acceptedQuantity, commitment, demand }: Participant): number =>
  Number((acceptedQuantity ?? (commitment ?? demand)?.quantity)?.value ?? 0);

/**
 * Lists of members by their answer or payment, so that officers see whom to call. The largest quantities come first.
 * Empty lists are left out.
 */
export function Answers({ visit, purchase }: AnswersProps) {
  const { t } = visit;
  const all = [...purchase.participants].sort((a, b) => quantityOf(b) - quantityOf(a));
  // The lists of each phase. In every other phase, only the committed members are listed.
  const lists = {
    OPEN: [
      ['purchase.participants.noAnswer', all.filter(({ response }) => response === 'NONE')],
      ['purchase.participants.asked', all.filter(({ demand }) => demand)],
      ['purchase.participants.declined', all.filter(({ response }) => response === 'DECLINED')],
    ],
    COMMITTING: [
      ['purchase.participants.unpaid', all.filter(owesPrepayment)],
      ['purchase.participants.notCommitted', all.filter(asksOnly)],
      ['purchase.participants.noAnswer', all.filter(({ response }) => response === 'NONE')],
      ['purchase.participants.declined', all.filter(({ response }) => response === 'DECLINED')],
      ['purchase.participants.committed', all.filter((one) => isBound(one) && !owesPrepayment(one))],
    ],
    SETTLING: [
      [
        'purchase.participants.shares',
        all.filter((one) => one.allocations.length === 0 && quantityOf(one) > 0 && isBound(one)),
      ],
      ['purchase.participants.unpaid', all.filter((one) => !isPaid(one))],
      ['purchase.participants.paid', all.filter((one) => one.allocations.length > 0 && isPaid(one))],
    ],
    CLOSED: [['purchase.participants.received', all.filter(isBound)]],
  } as const;
  const shownLists = (lists as Partial<Record<string, readonly (readonly [Key, Participant[]])[]>>)[purchase.phase] ?? [
    ['purchase.participants.committed', all.filter(isBound)],
  ];
  return (
    <div class="three">
      {shownLists.map(
        ([title, people]) =>
          people.length > 0 && (
            <section>
              <h2>{t(title, { count: people.length })}</h2>
              <ul class="rows">
                {people.map((one) => (
                  <Row visit={visit} one={one} />
                ))}
              </ul>
            </section>
          ),
      )}
    </div>
  );
}

function Row({ visit: { t, format, linkTo }, one }: { readonly visit: MemberVisit; readonly one: Participant }) {
  const { enterprise, declineReason, acceptedQuantity } = one;
  const due = dueFrom(one);
  const quantity = quantityOf(one);
  return (
    <li>
      <a href={linkTo('members', enterprise?.id ?? '')}>{enterprise?.name ?? t('common.erasedName')}</a>
      <b>{due ? format.exact(due) : quantity > 0 ? format.number(quantity) : ''}</b>
      {/* Whoever hands out the goods needs the member's share, also beside what it still has to pay. */}
      {due && acceptedQuantity && <small>{format.quantity(acceptedQuantity)}</small>}
      {declineReason && declineReason !== 'OTHER' && <small>{t(`purchase.declineReasons.${declineReason}`)}</small>}
    </li>
  );
}
