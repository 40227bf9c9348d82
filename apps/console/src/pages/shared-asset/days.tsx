import { MutationForm, EvidenceField } from '../../forms';
import { withParameter, type Firm, type MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { choiceIn, joined, type Choice, type Slot } from './hours';
import { Times } from './times';

interface Parts {
  readonly visit: MemberVisit;
  readonly asset: Asset;
}

type Day = Asset['week']['days'][number];

const daysShown = 7;
const dayLength = 86_400_000;

interface ShownDay {
  readonly day: Day;
  readonly choices: readonly Choice[];
  /** Nothing is free, and the choices are for the waiting list. */
  readonly isFull: boolean;
}

/** The days from `from` on that have free times, or have none although the asset is open. */
function daysOf({ format }: MemberVisit, asset: Asset, from: string): ShownDay[] {
  const ahead = [...asset.week.days, ...asset.weekAfter.days].filter(({ span }) => span.end > from);
  // A booking can go on into the next day, so free times of several days are joined.
  const freeTimes = joined(ahead.flatMap((day) => day.free));
  // Nobody can book later than this.
  const horizon = new Date(Date.parse(format.now) + asset.rules.horizonDays * dayLength).toISOString();
  return ahead.slice(0, daysShown).flatMap((day) => {
    const choices = choicesIn(day.free, freeTimes, asset);
    if (choices.length > 0) return { day, choices, isFull: false };
    const openChoices = choicesIn(openAfter(format.now, day), day.open, asset);
    return openChoices.length > 0 && day.span.start < horizon ? { day, choices: openChoices, isFull: true } : [];
  });
}

interface DaysProps extends Parts {
  /** The time from which days are shown. */
  readonly from: string;
  /** How many weeks after now that is. */
  readonly later: number;
  /** The member to book for. Absent if the viewer can't book here. */
  readonly firm: Firm | undefined;
  /** Whether a coordinator books for the member, from a signed paper. */
  readonly isOnPaper: boolean;
}

/** The free times of each day, to book any part of them. For a full day, a member can join the waiting list. */
export function Days({ visit, asset, from, later, firm, isOnPaper }: DaysProps) {
  const { t, format } = visit;
  const days = daysOf(visit, asset, from);
  const refusedStart = visit.refused?.form.get('start');
  return (
    <section class="free">
      <h2>
        {days.some(({ isFull }) => !isFull) ? t('equipment.booking.freeTimes') : t('equipment.booking.noFreeTimes')}
      </h2>
      {days.map(({ day, choices, isFull }) => (
        <>
          <h3>{format.weekday(day.span.start)}</h3>
          {choices.map((choice) => {
            const time = (
              <b>
                {isFull && `${t('equipment.booking.taken')}: `}
                {isWhole(choice, day) ? t('equipment.booking.allDay') : inWords(visit, choice)}
              </b>
            );
            if (!firm) return <p>{time}</p>;
            return (
              <details name="free" open={choice.starts.some((start) => start === refusedStart)}>
                <summary>{time}</summary>
                <Request {...{ visit, asset, choice, isFull, firm, isOnPaper }} />
              </details>
            );
          })}
        </>
      ))}
      <p>
        <a href={withParameter(visit, 'later', `${later + 1}`)}>{t('equipment.booking.laterDays')}</a>
      </p>
    </section>
  );
}

const inWords = ({ format }: MemberVisit, { start, end }: Slot): string =>
  `${format.time(start)} – ${format.time(end)}`;

const isWhole = ({ start, end }: Slot, { span }: Day): boolean => start === span.start && end === span.end;

/** The times to choose from for bookings that begin in one of the `parts`. Each may end later in the same whole. */
const choicesIn = (parts: readonly Slot[], wholes: readonly Slot[], { rules, timeZone }: Asset): Choice[] =>
  parts.flatMap((part) => {
    const whole = wholes.find(({ start, end }) => start <= part.start && part.end <= end);
    return (whole && choiceIn(part, whole, rules, timeZone)) ?? [];
  });

const quarter = 900_000;

/** When the asset is still open on a day, from the next quarter of an hour. */
function openAfter(now: string, { open }: Day): Slot[] {
  const next = new Date(Math.ceil(Date.parse(now) / quarter) * quarter).toISOString();
  return open.filter(({ end }) => end > next).map(({ start, end }) => ({ start: start < next ? next : start, end }));
}

interface RequestProps extends Parts, Pick<DaysProps, 'isOnPaper'> {
  readonly choice: Choice;
  readonly isFull: boolean;
  readonly firm: Firm;
}

/** Books a free time, or joins the waiting list for one that is taken. */
function Request({ visit, asset, choice, isFull, firm, isOnPaper }: RequestProps) {
  const { t } = visit;
  const values = { assetId: asset.id, enterpriseId: firm.id, ...(isFull && { orWait: 'true' }) };
  return (
    <MutationForm mutation="requestBooking" values={values} class="line">
      <Times visit={visit} of={choice} />
      {isOnPaper && <EvidenceField label={t('equipment.onBehalf.paper')} required />}
      <button class="do">
        {isFull ? t('equipment.booking.joinWaitingList') : t('equipment.booking.submit', { firm: firm.name })}
      </button>
      {isOnPaper && <p class="small wide">{t('money.bank.approvalHelp')}</p>}
    </MutationForm>
  );
}
