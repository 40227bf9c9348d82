// The form fields for the rules by which members book a shared asset. The forms ask only for the main rules, and send
// the other rules unchanged in hidden fields.
import { uniq, omit } from 'es-toolkit';
import { CheckboxWithFields, Facts, Input, Stack } from '../../components';
import { useVisit } from '../../visit';
import type { Asset } from './asset.query';

type Rules = Asset['rules'];

const weekdays = ['MO', 'TU', 'WE', 'TH', 'FR', 'SA', 'SU'] as const;
const yesOrNoRules = ['canBeKeptOvernight', 'nonMembers', 'isBilledAsBooked', 'isInvoicedMonthly'] as const;
const workingHours = { start: '08:00', end: '18:00' };

/**
 * Rules that suit most machines: members book them at once, from Monday to Saturday, for three days at most.
 * `AccessRules` in the API's schema explains each rule.
 */
export const usualRules: Rules = {
  approval: 'NONE',
  pieces: null,
  nonMembers: false,
  openingHours: weekdays.slice(0, 6).map((weekday) => ({ weekday, ...workingHours })),
  canBeKeptOvernight: true,
  pauseMinutes: null,
  minimumMinutes: 60,
  maximumMinutes: 3 * 24 * 60,
  horizonDays: 90,
  holdMinutes: 24 * 60,
  approvalHours: 48,
  cutOffHours: 24,
  noShowMinutes: 60,
  quota: null,
  // For reliability, a late release counts half as much as a no-show.
  lateReleaseOutcome: '0.5',
  returnGraceHours: 4,
  reviewDays: 0,
  associationFee: null,
  isBilledAsBooked: true,
  isInvoicedMonthly: true,
};

/** Returns the rules that `RulesFields` does not ask for, as values for hidden form fields. */
export function buildHiddenRuleValues({ quota, ...flatRules }: Rules): Record<string, string> {
  const rulesWithFields = [
    'pieces',
    'openingHours',
    'maximumMinutes',
    'pauseMinutes',
    'approval',
    'cutOffHours',
    'horizonDays',
    ...yesOrNoRules,
  ] as const;
  const hiddenRules = {
    ...omit(flatRules, rulesWithFields),
    'quota.period': quota?.period,
    'quota.minutes': quota?.minutes,
  };
  const values: Record<string, string> = {};
  for (const [name, value] of Object.entries(hiddenRules)) {
    if (value != null) values[`rules.${name}`] = String(value);
  }
  // An absent pause or number would stay as it is, so an emptied field is sent as 0 or 1.
  if (flatRules.pauseMinutes) values['else.rules.pauseMinutes'] = '0';
  if (flatRules.pieces) values['else.rules.pieces'] = '1';
  return values;
}

/** The form offers these lengths for the longest booking, in hours, beside the present one. */
const usualLongestHours = [2, 4, 8, 24, 72, 168];

export function PieceCountInput({ value }: { readonly value?: number | null }) {
  const { t } = useVisit();
  return (
    <Input
      name="rules.pieces"
      label={t('equipment.pieces.all')}
      hint={t('equipment.pieces.help')}
      value={value}
      inputMode="numeric"
    />
  );
}

/** Asks who can book an asset, on which days, and for how long. */
export function RulesFields({ rules }: { readonly rules: Rules }) {
  const { t, format } = useVisit();
  const longestHourChoices = uniq([...usualLongestHours, rules.maximumMinutes / 60]).sort(
    (left, right) => left - right,
  );
  // A weekday has a row for each of its openings. A day on which the asset is closed has one row that is not ticked.
  const openingRows = weekdays.flatMap((weekday, weekdayIndex) => {
    const openings = rules.openingHours.filter((openingHour) => openingHour.weekday === weekday);
    const noOpening = undefined;
    const rowOpenings = openings.length > 0 ? openings : [noOpening];
    return rowOpenings.map((opening) => ({ weekday, weekdayIndex, opening }));
  });
  return (
    <>
      <fieldset>
        <legend>{t('equipment.openingDays')}</legend>
        <small>{t('equipment.openingHelp')}</small>
        <Stack isTight>
          {openingRows.map(({ weekday, weekdayIndex, opening }, index) => {
            // Field names that begin with `each.` form a row, which is sent only if its box is ticked. The box's value
            // adds the weekday to the row. forms/requests.ts explains such names.
            const rowPrefix = `each.rules.openingHours.${index}.`;
            const { start, end } = opening ?? workingHours;
            return (
              <CheckboxWithFields
                name={rowPrefix}
                value={`weekday=${weekday}`}
                checked={opening !== undefined}
                label={format.dayOfWeek(weekdayIndex)}
              >
                <Input name={`${rowPrefix}start`} label={t('equipment.booking.from')} value={start} size={5} />
                <Input name={`${rowPrefix}end`} label={t('equipment.booking.until')} value={end} size={5} />
              </CheckboxWithFields>
            );
          })}
        </Stack>
      </fieldset>
      <Input
        name="rules.maximumMinutes"
        label={t('equipment.longestBooking')}
        value={`${rules.maximumMinutes}`}
        options={Object.fromEntries(longestHourChoices.map((count) => [count * 60, format.hours(count)]))}
      />
      <Input
        name="rules.pauseMinutes"
        label={t('change.field.pauseMinutes')}
        hint={t('equipment.pauseHelp')}
        value={rules.pauseMinutes ?? undefined}
        inputMode="numeric"
      />
      <Input name="rules.horizonDays" label={t('equipment.horizon')} value={rules.horizonDays} inputMode="numeric" />
      <Input name="rules.cutOffHours" label={t('equipment.cutOff')} value={rules.cutOffHours} inputMode="numeric" />
      <Input
        name="rules.approval"
        type="radio"
        label={t('equipment.approval')}
        value={rules.approval}
        options={t.labels('equipment.approvals', ['NONE', 'REQUIRED'])}
      />
      {yesOrNoRules.map((name) => (
        <Input
          name={`rules.${name}`}
          type="radio"
          label={t(`equipment.rules.${name}.label`)}
          value={`${rules[name] ?? false}`}
          options={t.labels(`equipment.rules.${name}`, ['false', 'true'])}
        />
      ))}
    </>
  );
}

/** Shows the main rules. */
export function RuleFacts({ rules }: { readonly rules: Rules }) {
  const { t, format } = useVisit();
  const openings = rules.openingHours.map(({ weekday, start, end }) => (
    <div>
      {format.dayOfWeek(weekdays.indexOf(weekday))}, {start} – {end}
    </div>
  ));
  return (
    <Facts
      of={[
        (rules.pieces ?? 1) > 1 && [t('equipment.pieces.all'), rules.pieces],
        [t('equipment.openingDays'), openings.length > 0 ? openings : t('equipment.booking.allDay')],
        [t('equipment.longestBooking'), format.hours(rules.maximumMinutes / 60)],
        [t('change.field.pauseMinutes'), rules.pauseMinutes],
        [t('equipment.horizon'), rules.horizonDays],
        [t('equipment.cutOff'), rules.cutOffHours],
        [t('equipment.approval'), t(`equipment.approvals.${rules.approval}`)],
        ...yesOrNoRules.map(
          (name) => [t(`equipment.rules.${name}.label`), t(`equipment.rules.${name}.${rules[name] ?? false}`)] as const,
        ),
      ]}
    />
  );
}
