import { lastMomentBefore } from '../../texts/moments';
import type { Visit } from '../../visit';
import type { Item } from './query';
import { ruleValue } from './statutes';

/** A motion as a question in the reader's language. */
export function describeMotion(visit: Visit, { motion }: Pick<Item, 'motion'>): string {
  const { t, format } = visit;
  const { subject, office, part, enterprise, person, supplier, asset, purchase, action, amount, rules } = motion;
  const { purpose, payee, endsAt } = motion;
  if (subject === 'RESOLUTION') return motion.text ?? '';
  const changedRules = rules?.map((rule) => `${rule.clause}: ${ruleValue(visit, rule)}`) ?? [];
  return t(`meeting.motions.${subject}`, {
    // Motions of earlier releases name no purpose, and no payee but a registered supplier.
    hasPayee: String(Boolean(supplier ?? payee)),
    hasPurpose: String(Boolean(purpose)),
    who: payee ?? format.name(enterprise ?? person ?? supplier),
    day: endsAt ? format.dayAndYear(lastMomentBefore(endsAt)) : '',
    // `part` is the fraction of a debt that a guarantee covers.
    what: office
      ? t(`consortium.offices.${office}`)
      : (part ?? purpose ?? (asset ?? purchase ?? action)?.title ?? format.list(changedRules)),
    amount: amount ? format.money(amount) : '',
  });
}
