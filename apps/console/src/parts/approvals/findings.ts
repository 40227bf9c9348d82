// What an auditor finds, as a sentence with its figures.
import type { ResultOf } from 'gql.tada';
import { compact } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import type { Visit } from '../../visit';

export const findingFields = graphql(`
  fragment FindingFields on Finding {
    id
    rule
    variant
    firstAt
    lastAt
    isAnswered
    isStillFound
    sequences
    subject
    count
    outOf
    hours
    days
    valueBefore
    valueAfter
    reason
    parts {
      title
    }
    amount {
      amount
      currency
    }
    limit {
      amount
      currency
    }
    price {
      amount
      currency
    }
    usualPrice {
      amount
      currency
    }
    quantity {
      value
      unit
    }
    supplier {
      name
    }
    enterprise {
      name
    }
    persons {
      name
    }
    notes {
      text
      writtenAt
      writtenBy {
        name
      }
    }
  }
`);
export type Finding = ResultOf<typeof findingFields>;

/** A finding, or a warning before an approval. A warning has only some of a finding's fields. */
type Figures = Pick<Finding, 'rule' | 'variant'> &
  Partial<Omit<Finding, 'parts'>> & {
    readonly parts: readonly { readonly title: string }[];
  };

/** Formats the old or new value of a changed setting. The finding's `subject` names the setting. */
function ruleValueInWords({ t, format }: Visit, { rule, subject }: Figures, value: string | null | undefined): string {
  if (rule === 'PAY_TO_CHANGED') return value ?? '';
  const isZeroLimitForSealedBids = subject === 'sealedBidsAbove' && Number(value) === 0;
  if (!value || isZeroLimitForSealedBids) return t('change.none');
  if (subject === 'disclosure') return t.optional(`code.disclosure.${value}`) ?? t.optional(`code.${value}`) ?? value;
  return subject === 'invoiceTolerance' ? format.percent(value) : format.number(value);
}

/** Rounds more than three days to whole days. */
const roundHours = (hours: number): number => (hours > 72 ? 24 * Math.round(hours / 24) : hours);

/** Puts a finding into words. Each audit rule has one sentence, which uses only some of the values prepared here. */
export function findingInWords(visit: Visit, finding: Figures): string {
  const { t, format } = visit;
  const { rule, variant, parts, subject, amount, limit, price, usualPrice, hours, supplier, enterprise } = finding;
  const formatPrice = (unitPrice: Finding['price'] | undefined) =>
    unitPrice ? `${format.price(unitPrice)} ${unitPrice.currency}` : '';
  const changedRuleLabel = rule === 'RULE_PUT_BACK' && t.optional(`change.field.${subject}`);
  const names = compact([supplier, enterprise, ...(finding.persons ?? [])]).map(format.name);
  const values = {
    variant: variant ?? '',
    title: parts[0]?.title ?? '',
    subject: changedRuleLabel || (subject ?? ''),
    names: format.list(names),
    amount: amount ? format.money(amount) : '',
    limit: limit ? format.money(limit) : '',
    quantity: finding.quantity ? format.quantity(finding.quantity) : '',
    price: formatPrice(price),
    usualPrice: formatPrice(usualPrice),
    count: finding.count ?? 0,
    outOf: finding.outOf ?? 0,
    days: finding.days ?? 0,
    before: ruleValueInWords(visit, finding, finding.valueBefore),
    after: ruleValueInWords(visit, finding, finding.valueAfter),
    entries: format.list((finding.sequences ?? []).map((sequence) => format.number(sequence))),
    hasPrices: price && usualPrice ? 'yes' : 'no',
    time: format.hours(roundHours(hours ?? 0)),
    month: finding.firstAt ? format.month(finding.firstAt) : '',
  };
  const reason = finding.reason ? ` ${t('findings.reasonGiven', { reason: finding.reason })}` : '';
  return t(`findings.says.${rule}`, values) + reason;
}
