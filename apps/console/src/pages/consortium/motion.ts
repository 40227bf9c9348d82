import { lastMomentBefore } from '../../texts/moments';
import type { Visit } from '../../visit';
import type { Item } from './query';
import { formatRuleValue } from './statutes';

/** A motion as a question in the reader's language. */
export function describeMotion(visit: Visit, { motion }: Pick<Item, 'motion'>): string {
  const { t, format } = visit;
  const { subject, enterprise, person, supplier, amount, purpose, payee, endsAt } = motion;
  if (subject === 'RESOLUTION') return motion.text ?? '';
  return t(`meeting.motions.${subject}`, {
    // Each subject's text uses only some of these values. The two flags choose its wording, because a motion that an
    // earlier release stored may lack a payee or a purpose.
    hasPayee: String(Boolean(supplier ?? payee)),
    hasPurpose: String(Boolean(purpose)),
    who: payee ?? format.name(enterprise ?? person ?? supplier),
    day: endsAt ? format.dayAndYear(lastMomentBefore(endsAt)) : '',
    what: describeTopic(visit, motion),
    amount: amount ? format.money(amount) : '',
  });
}

/** Names what a motion is about: an office, a guaranteed fraction, a purpose, a joint action, or the changed rules. */
function describeTopic(visit: Visit, motion: Item['motion']): string {
  const { office, part: guaranteedFraction, purpose, asset, purchase, action, rules } = motion;
  if (office) return visit.t(`consortium.offices.${office}`);
  const jointAction = asset ?? purchase ?? action;
  const changedRules = rules?.map((rule) => `${rule.clause}: ${formatRuleValue(visit, rule)}`) ?? [];
  return guaranteedFraction ?? purpose ?? jointAction?.title ?? visit.format.list(changedRules);
}
