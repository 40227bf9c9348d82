import { Field, NumberField } from '../forms';
import type { MemberVisit, Visit } from '../visit';

/** An association with its totals; null if there are none that the person may see. */
interface Group {
  readonly member: MemberVisit;
  readonly totals: {
    readonly members: number;
    readonly takingPart: number;
    readonly saved: { readonly amount: string; readonly currency: string } | null;
  } | null;
}

/** A day in the quarter that the address names, or in the last one that is over. */
export function dayIn({ address, format }: Visit): string {
  const named = address.searchParams.get('day');
  if (named && !Number.isNaN(Date.parse(named))) return format.field(new Date(named).toISOString());
  // Three months ago, on the 15th, since not every month has a 31st.
  const last = new Date(format.now);
  last.setUTCMonth(last.getUTCMonth() - 3, 15);
  return format.field(last.toISOString());
}

const sumOf = (all: readonly number[]): number => all.reduce((sum, one) => sum + one, 0);

/** The totals of several associations side by side, and added up in one currency at rates that the person states. */
export function Totals({ visit, groups }: { readonly visit: Visit; readonly groups: readonly Group[] }) {
  const { t, format, address } = visit;
  const groupsWithTotals = groups.flatMap(({ member, totals }) =>
    totals ? [{ ...totals, name: member.who.association?.name }] : [],
  );
  // Amounts in other currencies are converted to the first one.
  const [commonCurrency = '', ...others] = new Set(groupsWithTotals.flatMap(({ saved }) => saved?.currency ?? []));
  const typedRate = (currency: string) => address.searchParams.get(`rate-${currency}`) ?? '';
  const rateOf = (currency: string) =>
    currency === commonCurrency ? 1 : Number(format.read(typedRate(currency), {}) || NaN);
  const all = sumOf(groupsWithTotals.map(({ saved }) => (saved ? Number(saved.amount) * rateOf(saved.currency) : 0)));
  const rows = [
    ...groupsWithTotals.map(({ name, members, takingPart, saved }) => [
      name,
      members,
      takingPart,
      saved && format.money(saved),
    ]),
    [
      t('results.total'),
      sumOf(groupsWithTotals.map(({ members }) => members)),
      sumOf(groupsWithTotals.map(({ takingPart }) => takingPart)),
      Number.isNaN(all) ? null : `${format.number(all, { maximumFractionDigits: 0 })} ${commonCurrency}`,
    ],
  ];
  return (
    <section>
      <h2>{t('totals.title')}</h2>
      <form class="line">
        <Field type="date" name="day" label={t('totals.dayInQuarter')} value={dayIn(visit)} />
        {others.map((currency) => (
          <NumberField
            name={`rate-${currency}`}
            label={t('totals.exchangeRate', { one: currency, other: commonCurrency })}
            value={typedRate(currency)}
          />
        ))}
        <button>{t('print.showPeriod')}</button>
      </form>
      {groupsWithTotals.length === 0 ? (
        <p>{t('totals.empty')}</p>
      ) : (
        <table>
          <tr>
            {[
              '',
              t('programme.cycle.figures.members'),
              t('programme.cycle.figures.takingPart'),
              t('programme.cycle.figures.saved'),
            ].map((title) => (
              <th scope="col">{title}</th>
            ))}
          </tr>
          {rows.map((row) => (
            <tr>
              {row.map((cell, place) => (
                <td class={place > 0 ? 'r' : undefined}>
                  {typeof cell === 'number' ? format.number(cell) : (cell ?? '–')}
                </td>
              ))}
            </tr>
          ))}
        </table>
      )}
    </section>
  );
}
