// The printed sheet of a day: one row for each member, with its goods from all suppliers.
import { orThrow } from '@jointly/kernel';
import { PrintSheet, Stack, Table } from '../../../components';
import { joinWithDots } from '../../../texts/join';
import { nameOfBook, useMemberVisit, type Visit } from '../../../visit';
import { nameOfPlace } from '../places/words';
import { isPositive } from '../words';
import type { Pickup, PickupRound } from './query';

export const nameRound = ({ format }: Visit, { supplier, title }: PickupRound): string =>
  joinWithDots(format.name(supplier), title);

interface SheetProps {
  readonly title: string;
  readonly rounds: readonly PickupRound[];
  readonly pickups: readonly Pickup[];
}

/** A line that fell short stays on the sheet, even with nothing to collect, since the member will ask for it. */
function Goods({ basket, rounds }: Pick<SheetProps, 'rounds'> & { readonly basket: Pickup['baskets'][number] }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const round = orThrow(
    rounds.find(({ id }) => id === basket.round?.id),
    'the round of a basket',
  );
  const lines = basket.lines.filter(({ quantity, taken }) => isPositive(quantity) || isPositive(taken));
  return (
    <div>
      <small>
        {joinWithDots(nameRound(visit, round), round.places.length > 0 && nameOfPlace(visit, basket.place))}
      </small>
      <ul class="goods">
        {lines.map(({ article: { name, unit }, quantity, taken }) => (
          <li>
            {name}: <b>{format.quantity({ value: taken ?? quantity, unit })}</b>
            {Number(taken) < Number(quantity) && <p>{t('pickup.wanted', { quantity: format.number(quantity) })}</p>}
          </li>
        ))}
      </ul>
    </div>
  );
}

export function DaySheet({ title, rounds, pickups }: SheetProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const renderGoods = ({ baskets }: Pickup) => (
    <Stack isTight>
      {baskets.map((basket) => (
        <Goods basket={basket} rounds={rounds} />
      ))}
    </Stack>
  );
  const describeState = ({ orderedAt, receivedAt }: PickupRound) =>
    !receivedAt && t(orderedAt ? 'round.slips.early' : 'pickup.notOrdered');
  return (
    <PrintSheet from={nameOfBook(visit)} title={title}>
      <ul>
        {rounds.map((round) => (
          <li>{joinWithDots(nameRound(visit, round), round.pickUp, describeState(round))}</li>
        ))}
      </ul>
      <Table
        name={title}
        rows={pickups}
        pageSize={Infinity}
        isBare
        empty={false}
        columns={{
          member: { label: t('common.member'), value: ({ enterprise }) => format.name(enterprise) },
          goods: { label: t('round.toCollect'), cell: renderGoods, place: 'full', isSelfExplanatory: true },
        }}
      />
    </PrintSheet>
  );
}
