import { Bar } from '../../pictures/bar';
import type { MemberVisit } from '../../visit';
import type { Campaign, Funding } from './query';

const sum = (all: readonly { readonly amount: { readonly amount: string } }[]): number =>
  all.reduce((total, { amount }) => total + Number(amount.amount), 0);

/** What a member bore in the end; before that, what it was asked to pay, or what it pledged. */
const latestAmount = ({ borne, called, amount }: Funding['pledges'][number]) => borne ?? called ?? amount;

interface RaisedProps {
  readonly visit: MemberVisit;
  readonly funding: Funding;
}

/** What was contributed, and by whom. If the viewer may not see the sum yet, what is needed. */
export function Raised({ visit: { t, format }, funding }: RaisedProps) {
  const { target, pledged, granted, outcome, pledges, grants } = funding;
  const maySeeSums = pledged !== null;
  const fromGrants = Number(granted.amount);
  const pledgedSum = Number(pledged?.amount ?? 0);
  // After the funding is closed, members owe no more than is needed, and nothing if it failed or was cancelled.
  const needed = outcome === 'FAILED' || outcome === 'CANCELLED' ? 0 : Math.max(0, Number(target.amount) - fromGrants);
  const fromMembers = outcome ? Math.min(pledgedSum, needed) : pledgedSum;
  const goal = `${format.whole(target, 'ceil')} ${target.currency}`;
  const validPledges = pledges.filter(({ status }) => status !== 'WITHDRAWN' && status !== 'NOT_CALLED');
  return (
    <section>
      <h2>{maySeeSums ? t('campaign.raised') : t('campaign.needed')}</h2>
      <p class="big">
        <b>{maySeeSums ? format.number(fromMembers + fromGrants) : format.whole(target, 'ceil')}</b>{' '}
        {maySeeSums ? t('common.ofTotal', { figure: goal }) : target.currency}
      </p>
      {maySeeSums ? (
        <Bar
          whole={Math.max(Number(target.amount), fromMembers + fromGrants)}
          parts={
            // Until the funding is closed, pledges have the colour of what is not certain yet.
            outcome
              ? [{ of: 'ours', value: fromMembers + fromGrants }]
              : [
                  { of: 'ours', value: fromGrants },
                  { of: 'maybe', value: fromMembers },
                ]
          }
        />
      ) : (
        <p class="small">{t('campaign.totalHidden')}</p>
      )}
      <ul class="rows">
        {grants.map(({ grantor, amount }) => (
          <li>
            <span>{grantor ?? t('common.erasedName')}</span>
            <b>{format.exact(amount)}</b>
          </li>
        ))}
        {validPledges.map((pledge) => (
          <li>
            <span>{pledge.enterprise?.name ?? t('common.erasedName')}</span>
            <b>{format.exact(latestAmount(pledge))}</b>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Each budget line with what was spent. */
export function Budget({
  visit: { t, format },
  campaign,
}: {
  readonly visit: MemberVisit;
  readonly campaign: Campaign;
}) {
  const { budget, costs } = campaign;
  if (!budget) return null;
  const longest = Math.max(...budget.lines.map(({ amount }) => Number(amount.amount)));
  return (
    <section class="saved">
      <h2>{t('campaign.budget')}</h2>
      {budget.lines.map(({ name, amount }) => {
        const spent = sum(costs.filter(({ line, status }) => line === name && status === 'COUNTED'));
        const whole = Math.max(Number(amount.amount), spent);
        return (
          <div class="item">
            <p class="ends">
              {name}
              <span>
                <b>{format.number(spent)}</b> {t('common.ofTotal', { figure: format.whole(amount, 'floor') })}
              </span>
            </p>
            <Bar length={whole / Math.max(longest, whole)} whole={whole} parts={[{ of: 'ours', value: spent }]} />
          </div>
        );
      })}
    </section>
  );
}
