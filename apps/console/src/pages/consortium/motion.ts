import type { Visit } from '../../visit';
import type { Item } from './query';
import { ruleValue } from './statutes';

/** A motion as a question in the reader's language. */
export function describeMotion(visit: Visit, { motion }: Pick<Item, 'motion'>): string {
  const { t, format } = visit;
  const { subject, office, part, enterprise, person, supplier, asset, purchase, amount, rules } = motion;
  if (subject === 'RESOLUTION') return motion.text ?? '';
  const changedRules = rules?.map((one) => `${one.clause}: ${ruleValue(visit, one)}`) ?? [];
  return t(`meeting.motions.${subject}`, {
    // Without a registered supplier, the question does not say who is paid.
    hasPayee: String(Boolean(supplier)),
    who: format.name(enterprise ?? person ?? supplier),
    // `part` is the fraction of a debt that a guarantee covers.
    what: office
      ? t(`consortium.offices.${office}`)
      : (part ?? (asset ?? purchase)?.title ?? format.list(changedRules)),
    amount: amount ? format.money(amount) : '',
  });
}
