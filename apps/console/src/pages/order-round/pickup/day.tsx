// The page on which officers choose a day and a place, and print its sheet.
import { uniq } from 'es-toolkit';
import { idsOf } from '@jointly/kernel';
import { readDay, readParameter } from '../../../address/parameters';
import { withQuery } from '../../../address/with-query';
import { Card, CheckboxList, EmptyState, Field, Row } from '../../../components';
import type { Page } from '../../../page';
import { printPage } from '../../../parts/page-content';
import { joinWithDots } from '../../../texts/join';
import { isStaff, keepsBooks, useMemberVisit, type MemberVisit, type Visit } from '../../../visit';
import { loadPart, PartNotice } from './parts';
import { dayDocument, type PickupRound } from './query';
import { DaySheet, nameRound } from './sheet';

export const handsOutGoods = (visit: MemberVisit): boolean =>
  isStaff(visit) && (keepsBooks(visit) || Boolean(visit.who.me?.roles.includes('INSPECTOR')));

const toDayField = ({ format }: Visit, at: string): string => format.timeField(at).slice(0, 'YYYY-MM-DD'.length);

/** Links to the sheet of a round's day. A round without a day is added to today's sheet. */
export function linkToPickup(visit: MemberVisit, round: Pick<PickupRound, 'id' | 'deliveryAt' | 'receivedAt'>): string {
  const at = round.deliveryAt ?? round.receivedAt;
  const day = toDayField(visit, at ?? visit.format.now);
  return withQuery(visit.linkTo('rounds', 'pickup'), at ? { day } : { day, also: round.id });
}

const listPlaces = (rounds: readonly PickupRound[]): string[] =>
  uniq(rounds.flatMap(({ places, pickUp }) => (places.length > 0 ? places.map(({ name }) => name) : (pickUp ?? []))));

interface ChoiceProps {
  readonly at: string;
  readonly place: string | undefined;
  readonly rounds: readonly PickupRound[];
  readonly otherRounds: readonly PickupRound[];
}

function Choice({ at, place, rounds, otherRounds }: ChoiceProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const places = listPlaces(rounds).map((name) => ({ id: name, name }));
  const options = otherRounds.map((round) => ({
    id: round.id,
    name: joinWithDots(nameRound(visit, round), round.deliveryAt && format.day(round.deliveryAt)),
  }));
  return (
    <form method="get" class="form no-print">
      <div class="inline">
        <Field type="date" name="day" label={t('common.date')} value={toDayField(visit, at)} required />
        {places.length > 1 && (
          <Field
            name="place"
            label={t('round.places.place')}
            blank={t('round.places.all')}
            options={places}
            value={place}
          />
        )}
      </div>
      {options.length > 0 && <CheckboxList name="also" label={t('pickup.also')} options={options} ticked={rounds} />}
      <Row>
        <button>{t('common.show')}</button>
      </Row>
    </form>
  );
}

export const pickupPage: Page = async (visit) => {
  const { t, format, query, linkTo, address } = visit;
  const { pickupDay: day } = await query(dayDocument, { at: readDay(visit, 'day', 'start') ?? null });
  if (!day) return undefined;
  const { at } = day;
  const addedIds = address.searchParams.getAll('also');
  const rounds = [...day.rounds, ...day.otherRounds.filter(({ id }) => addedIds.includes(id))];
  // The form still sends its place after the day was changed. If the new day lacks that place, all places are shown.
  const place = listPlaces(rounds).find((name) => name.trim() === readParameter(visit, 'place'));
  const part = await loadPart(visit, { roundIds: idsOf(rounds), place: place ?? null });
  const title = joinWithDots(t('pickup.on', { day: format.dayAndYear(at) }), place);
  return printPage(
    { title: t('pickup.title'), note: t('pickup.about'), back: [linkTo('rounds'), t('navigation.to.rounds')] },
    <>
      <Choice at={at} place={place} rounds={rounds} otherRounds={day.otherRounds} />
      <PartNotice part={part} />
      {rounds.length > 0 ? (
        <DaySheet title={title} rounds={rounds} pickups={part.pickups} />
      ) : (
        <Card>
          <EmptyState icon="truck" title={t('pickup.nothing')}>
            {t('pickup.nothingHint')}
          </EmptyState>
        </Card>
      )}
    </>,
  );
};
