// On the page `/splits/check`, an officer checks many splits at once. A split is an expense that one member has paid
// and shares with others. It binds these members already, but counts in the association's results only after this
// check.
import { graphql } from '../../api/graphql';
import { Card, Checkbox, EmptyState, Form, Notice } from '../../components';
import type { Check } from '../../forms/define-form';
import { toForm } from '../../forms/requests';
import type { Page } from '../../page';
import { moneyFields } from '../../parts/joint-actions/summary';
import { add, sum } from '../../parts/money/amounts';
import { withHeader } from '../../parts/page-content';
import { adjustmentFields, ShareAdjustments } from '../../parts/splits/share-adjustments';
import { joinWithDots } from '../../texts/join';
import { unclear } from '../../texts/typed';
import { keepsBooks, useMemberVisit } from '../../visit';
import type { ResultOf } from 'gql.tada';

const document = graphql(
  `
    query SplitsToCheck {
      splitsToCheck {
        id
        title
        partyName
        happenedAt
        checksNeeded
        ...AdjustmentFields
        check {
          version
          checkers {
            name
          }
        }
        payingMembers {
          name
        }
        total {
          ...MoneyFields
        }
        evidence {
          path
        }
        parts {
          enterprise {
            name
          }
          answer
          amount {
            ...MoneyFields
          }
          tax {
            ...MoneyFields
          }
          saved {
            ...MoneyFields
          }
        }
      }
    }
  `,
  [adjustmentFields, moneyFields],
);
type Split = NonNullable<ResultOf<typeof document>['splitsToCheck']>[number];

function Entry({ of: split }: { readonly of: Split }) {
  const { t, format, linkTo } = useMemberVisit();
  const { id, title, partyName, happenedAt, total, parts, check, evidence } = split;
  const payer = format.name(split.payingMembers?.[0]);
  const shares = parts.map(({ enterprise, answer, amount, tax }) =>
    t('split.check.share', { name: format.name(enterprise), amount: format.exact(add(amount, tax)), answer }),
  );
  const saved = sum(parts.flatMap((part) => part.saved ?? []));
  const isDoubtful = Boolean(saved && total) && Number(saved?.amount) > Number(total?.amount);
  const missingCount = (split.checksNeeded ?? 1) - (check?.checkers.length ?? 0) - 1;
  return (
    <div class="stack tight">
      <Checkbox name="ticks" value={`${id} ${check?.version}`} checked={!isDoubtful}>
        <b>{joinWithDots(title, total && format.money(total))}</b>
      </Checkbox>
      <small>{joinWithDots(t('split.check.paidBy', { name: payer }), partyName, format.day(happenedAt))}</small>
      <p>{joinWithDots(...shares)}</p>
      <ShareAdjustments of={split} />
      {saved && <p>{t('split.check.saving', { amount: format.money(saved), count: missingCount })}</p>}
      {isDoubtful && <Notice tone="bad">{t('split.doubts.shopPrice')}</Notice>}
      <p>
        <a href={linkTo('recorded', id)}>{t('common.details')}</a>
        {evidence?.path ? (
          <>
            {' '}
            · <a href={evidence.path}>{t('split.receipt')}</a>
          </>
        ) : (
          ` · ${t('split.check.noReceipt')}`
        )}
      </p>
    </div>
  );
}

export const checkPage: Page = async (visit) => {
  const { t, linkTo } = visit;
  if (!keepsBooks(visit)) return undefined;
  const splits = (await visit.query(document)).splitsToCheck ?? [];
  const back = [linkTo('recorded'), t('navigation.to.recorded')] as const;
  return withHeader(
    { back, title: t('step.checkSplit.title'), note: t('split.check.help'), isNarrow: true },
    <Card>
      {splits.length === 0 ? (
        <EmptyState icon="check" title={t('split.check.none')} />
      ) : (
        <Form
          mutation="checkSplit"
          values={{ mayCount: 'true' }}
          submit={t('split.check.submit')}
          done={t('split.check.done')}
        >
          {splits.map((split) => (
            <Entry of={split} />
          ))}
        </Form>
      )}
    </Card>,
  );
};

/** Turns the ticks into one request for each split. A form that names its record has no ticks. */
export const unpackChecks: Check = (form) => {
  if (form.has('recordId')) return form;
  const rows = form.getAll('ticks').map((tick, index) => {
    const [recordId = '', version = ''] = typeof tick === 'string' ? tick.split(' ') : [];
    return [`each..${index}.`, new URLSearchParams({ recordId, version }).toString()] as const;
  });
  return rows.length > 0 ? toForm([...form, ...rows]) : unclear('NOTHING_TICKED', {});
};
